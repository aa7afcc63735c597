package dev.faultline.engine.web.jwt;

/// The tokens that have a real RS256 signature. They were signed in advance, because RSA signing
/// takes longer than a whole run. They expire 600 s after the start of a run.
///
/// The private keys were discarded. To change a token, generate new keys for [SimulatedKeySource],
/// and sign each token's `header.payload` with `openssl dgst -sha256 -sign KEY`.
enum SignedToken {
  /// Valid.
  ALICE(
      "{'alg':'RS256','kid':'k1'}",
      "{'iss':'https://id.example','sub':'alice','aud':'shop','exp':1800000600}",
      "bXbrk9YVUEDF1jd8Fu1tclDP5eZ86_iB2Zlf2F_aKl0LG-FbhhD67TptHkTcYI9x5L4aiTeh96kL6E4vKOwGy-NF0D-ycZ-tMmJC9ouY_zzDv8WxpLxldLeelNYZ-ckWZZbf5Jx0fxkjJ86ArPBBC1W_PDFmCgop4LIgNj-xa3gTA6VTgKgMRdL5xCLmMAibDzPu0nhNOmNhEohQ573xByZ-Qzwt2RnPI5iSVe14JQfqq9lVxRfi-2aYf_rwEvLTp3_PLDNgFP7XNz_TeBRpQLbsVLuWBGKKv4OfMq9oxFPYgR0lpR2ZvIMdOJZwtCM77pWDGv1ZW90soBVM5N2F2g"),

  /// Valid, for the attacker's own account.
  MALLORY(
      "{'alg':'RS256','kid':'k1'}",
      "{'iss':'https://id.example','sub':'mallory','aud':'shop','exp':1800000600}",
      "FpmfUcRc32zKpR409ZVD8pzAbd6cYWPOP58gfrYOqXmVBgVe3ybhYEMAF_cc_efiUAN8HVO2LY9mk1I953FCGEepKe1ahV5tqHJVCgHLXTCD7KeuERDM9OsqtGzpsVgyHj-O245rYqu1V36Kn76jyhGUv2CbeBa_LZzS7xLdgOCcHo9TL-yUNpBuFazuV-lFKWVfenOV8edAEH5l-eSDDPazG5FIUbXme7ei9O9PI0AIc4f04hX4_iRFuVWobBY-LuB5_-Gj8I0MrFTFHYT40QAlZj81UQyx1_dtlfcBy19dj-cw1rwR5nK3lDltozmcenHAoImlgGTIsguYqF4kCw"),

  /// Issued for another service.
  OTHER_AUDIENCE(
      "{'alg':'RS256','kid':'k1'}",
      "{'iss':'https://id.example','sub':'alice','aud':'shop-reviews','exp':1800000600}",
      "bShys0Nw6YmAcOp0f3izV_nDhxS7a8fPV8PNcIy5YTOMQ2A12wKJQnfzemU6OkW--loF5s4xy-BA01nxJ5bXrAHaztZ_1NQfKw4-aSp7WhYk1qRmhU6PMUe_qQyUIExYzU6oqt2FQrysWvplnABvgOr7TUfj3KVUPZf3PMm8qmNdUvZS9h7NA3a_62EouTlxgPvlPf3Q9JeuAht58MW0PjOtRE51dVmKoOnwOVWhnRj8LZh1Q_YlHVC1zxuZra4ze7jXMV311XVI7mZmhsR2a7x4ekyjZ3kKvyHRSPhqLJaX9PEj5bNLyIZ-Lf08Bd49P-zUi7yDBv_QJA99MeYLzA"),

  /// Signed with the key that the rotation adds.
  NEW_KEY(
      "{'alg':'RS256','kid':'k2'}",
      "{'iss':'https://id.example','sub':'alice','aud':'shop','exp':1800000600}",
      "epOSheMBkbzuj_gXiAyJHeXlNTn80Q5wO8iT1oxAz0rwTiLV5zwH_Gm15HM7B9nVp-VXWz3gFmOciog3VpTfgc4GSKoesAqG7VBS8S1FkjVMjvx0W6I4zQsSfo2EjHY0qByvxmeLjTrRomyNGeMXSvKZ144NPJILJPy3BroVr1sa_G74IfwTBcLGBGDfvI-u2tDtCTlbm2s6yfgp-hoA4SvoWqLfN3npd-k-nErLJ7z_055THyZOhg24djPp5gCOMrnXlKvZSvNZSY6f8fBYTxArvufOeOm2eZfk_EUP9wLn2gJnvMokhXyC-U14pqbOvnSAVFhKJvkfuwvSQh92sg"),

  /// Signed with the key that the rotation removes.
  OLD_KEY(
      "{'alg':'RS256','kid':'k0'}",
      "{'iss':'https://id.example','sub':'alice','aud':'shop','exp':1800000600}",
      "E1IiP9HYYBZVD9LGfzPRTEUgPTPuAYJVcFkjZ-iDyKPsBIVzv768YIROFyGRiXVRB1L4_j491h2ZeG1pdguX1Z2MflIlIj8r5SJxgISg74t6Tzqj5C8uMK_LBLoB4FA0RG1pV4LuCcGyHaa-R5QEPAF-SODehrvgmlfwfP36FWqxJ7ogYa7Rpilf4TeXv5vhQxwq-bbPdUBrP59sqSgb8rxAG58XErN8FDp0AXOFpiCh7sr75msHkyEsPcCTHvSnf1bpvGT9IKeT9Nu5MQW6L1heklV2QN_e4DzNlGacydxLA9dzHxCu1ygEXqK1snfaBxJOA0dmeDWyQW5A4XRjJA"),

  /// Signed with the attacker's key. Its `jku` points to that key, and starts like the issuer's
  /// URL.
  ATTACKER_KEY(
      "{'alg':'RS256','kid':'k1','jku':'https://id.example.mallory.example/keys'}",
      "{'iss':'https://id.example','sub':'alice','aud':'shop','exp':1800000600}",
      "faQAYUcb8dAgQCIseXslFvRi0xgktzc1TU5YksGRifQvpLfX_OkWHUSF5Jhq2LnzNzBB8ssC-psO9qnKAar5y9crP4A6CLANyqA8fkivm2s7dUEVsOxzf24pMphcgYKkJB0fCauwb3iqXqAHwgkl6g5UvI4PIHb6o27trCoFc_J7dcUX2xaJ5hOJ1NV3TkhEedx0OrKBYMq-RuiEXouzdPXp9AT0DnLf6mCNhtuTAzCvwj7opB5h7Wlub7S1l4AM2VQ_RC0hn6gyO-uCg1Qpm781rPMk8saXyIzthStfLq6LfZxFZrSNLVze2B1W-apP6OnaTAltlEerwJquPYOeNQ");

  private final String text;

  SignedToken(String header, String claims, String signature) {
    text = CompactJwt.encode(header) + "." + CompactJwt.encode(claims) + "." + signature;
  }

  /// The token as a client sends it.
  String text() {
    return text;
  }
}
