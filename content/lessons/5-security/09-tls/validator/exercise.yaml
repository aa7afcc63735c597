engine: web
role: certificate-validator
class: MyValidator
difficulty: easy
title:
  zh: 证书校验器
  en: The certificate validator
task:
  zh: |
    实现 Alice 的**证书校验器**：`MyValidator implements CertificateValidator`。每次握手调用一次 `validate`。证书链从叶子证书开始，每张证书之后是它声称的签发者；根证书可能在末尾，也可能省略。

    返回 `VALID` 表示接受，返回其他任何状态表示拒绝。具体返回哪种拒绝原因不计分。
  en: |
    Implement Alice's **certificate validator**: `MyValidator implements CertificateValidator`. Its method `validate` is called for each handshake. The chain starts with the leaf, and each certificate is followed by its claimed issuer. The root may be included or omitted.

    Return `VALID` to accept the chain, or any other status to reject it. The reason for a rejection is not graded.
steps: 1000000
reveal: trace
stages:
  - title: { zh: 主机名, en: Host name }
    task:
      zh: |
        Mallory 持有其他主机名的有效证书。
      en: |
        Mallory has valid certificates for other host names.
    rules:
      - property: tls-host-name
        zh: 叶子证书的 `dnsNames` 中必须有一个与 `host` 相同，不区分大小写。不要使用 `subject`。
        en: One of the leaf's `dnsNames` must equal `host`, ignoring case. Do not use `subject`.
      - property: tls-accept-valid
        zh: 接受所有满足规则的证书链。
        en: Accept every chain that meets the rules.
    hints:
      - zh: 一张证书可以有多个名称。用 `equalsIgnoreCase` 逐个比较。
        en: A certificate can have several names. Compare each one with `equalsIgnoreCase`.
    solution: Stage1
    families:
      - { id: tls-other-host, visible: 4, hidden: 46, points: 20 }
  - title: { zh: 签名与信任, en: Signatures and trust }
    task:
      zh: |
        Mallory 现在会伪造证书，也会自己造根证书。用 `context.verifySignature` 验证签名。
      en: |
        Mallory now forges certificates, and creates her own roots. Check a signature with `context.verifySignature`.
    rules:
      - property: tls-trusted-chain
        zh: 每张证书必须由下一张的密钥签名，最后一张必须由 `context.roots()` 中某个根的密钥签名。
        en: Each certificate must be signed with the key of the next, and the last one with the key of a root in `context.roots()`.
    hints:
      - zh: 根证书是自签名的，所以无论链中是否包含根，对最后一张证书的检查都一样。
        en: A root is self-signed, so the check of the last certificate is the same whether or not the chain includes the root.
    solution: Stage2
    families:
      - { id: tls-forged, visible: 4, hidden: 36, points: 25 }
  - title: { zh: 签发者与有效期, en: Issuers and dates }
    task:
      zh: |
        签名全部正确的证书链也可能无效。
      en: |
        A chain can be invalid although all its signatures are correct.
    rules:
      - property: tls-issuer
        zh: 每个签发者都必须是 CA，且它与叶子证书之间最多有 `maxPathLength` 张证书。
        en: Each issuer must be a CA, with at most `maxPathLength` certificates between it and the leaf.
      - property: tls-validity
        zh: 每张证书都必须满足 `notBefore` ≤ 当前时间 ≤ `notAfter`。
        en: For every certificate, `notBefore` ≤ now ≤ `notAfter` must hold.
    hints:
      - zh: 下标为 i 的证书与叶子证书之间有 i − 1 张证书。中间证书也会过期。
        en: There are i − 1 certificates between index i and the leaf. Intermediates expire too.
    solution: Stage3
    families:
      - { id: tls-issuers, visible: 3, hidden: 27, points: 15 }
      - { id: tls-dates, visible: 3, hidden: 27, points: 15 }
  - title: { zh: 通配符, en: Wildcards }
    task:
      zh: |
        商店现在使用 `*.shop.example` 这样的名称，Mallory 也一样。
      en: |
        The shop now uses names such as `*.shop.example`, and so does Mallory.
    rules:
      - property: tls-host-name
        zh: 如果名称的第一个标签恰好是 `*`，它匹配主机的一个标签。其他位置的 `*` 不匹配任何内容。
        en: If a name's entire first label is `*`, it matches exactly one label of the host. Any other `*` matches nothing.
    hints:
      - zh: 把主机的第一个标签换成 `*`，再比较是否相等。
        en: Replace the host's first label with `*`, and compare for equality.
    solution: Reference
    families:
      - { id: tls-wildcards, visible: 4, hidden: 46, points: 15 }
      - { id: storm, adversary: 25000, points: 10 }
wrong:
  MatchesHostSuffix:
    breaks: tls-host-name
    stage: 1
    edit: |
      - return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard);
      + return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard) || name.endsWith(host);
  WildcardSpansLabels:
    breaks: tls-host-name
    stage: 4
    edit: |
      - return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard);
      + return name.equalsIgnoreCase(host) || name.startsWith("*.") && host.endsWith(name.substring(1).toLowerCase(java.util.Locale.ROOT));
  CaseSensitiveNames:
    breaks: tls-accept-valid
    stage: 1
    edit: |
      - return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard);
      + return name.equals(host) || name.equals(wildcard);
  TrustsRootByName:
    breaks: tls-trusted-chain
    stage: 2
    edit: |
      - if (context.roots().stream().noneMatch(root -> isIssuedBy(last, root, context))) {
      + if (context.roots().stream().noneMatch(root -> root.subject().equals(last.issuer()))) {
  VerifiesOnlyTheLeaf:
    breaks: tls-trusted-chain
    stage: 2
    edit: |
      - if (!isIssuedBy(chain.get(i - 1), issuer, context)) {
      + if (i == 1 && !isIssuedBy(chain.get(i - 1), issuer, context)) {
  PathLengthOffByOne:
    breaks: tls-issuer
    stage: 3
    edit: |
      - if (i - 1 > issuer.maxPathLength()) {
      + if (i - 2 > issuer.maxPathLength()) {
  CountsLeafInPathLength:
    breaks: tls-accept-valid
    stage: 3
    edit: |
      - if (i - 1 > issuer.maxPathLength()) {
      + if (i > issuer.maxPathLength()) {
  ChecksOnlyLeafDates:
    breaks: tls-validity
    stage: 3
    edit: |
      - for (TlsCertificate certificate : chain) {
      + for (TlsCertificate certificate : chain.subList(0, 1)) {
  IgnoresNotBefore:
    breaks: tls-validity
    stage: 3
    edit: |
      - if (now < certificate.notBefore() || now > certificate.notAfter()) {
      + if (now > certificate.notAfter()) {
  RejectsTheLastSecond:
    breaks: tls-accept-valid
    stage: 3
    edit: |
      - if (now < certificate.notBefore() || now > certificate.notAfter()) {
      + if (now < certificate.notBefore() || now >= certificate.notAfter()) {
  FallsBackToSubject:
    breaks: tls-host-name
    stage: 1
    edit: |
      - if (chain.getFirst().dnsNames().stream().noneMatch(name -> matches(name, host))) {
      + if (chain.getFirst().dnsNames().isEmpty() ? !chain.getFirst().subject().equals(host) : chain.getFirst().dnsNames().stream().noneMatch(name -> matches(name, host))) {
  DatesAsInt:
    breaks: tls-accept-valid
    stage: 3
    edit: |
      - if (now < certificate.notBefore() || now > certificate.notAfter()) {
      + if (now < certificate.notBefore() || now > (int) certificate.notAfter()) {
right: [WalksDownFromTheRoot]
