"""Compares the certificate validator's monitor with `openssl verify`.

Rebuilds each simulated chain in the given file as X.509 certificates with Ed25519 keys.
CertificateValidatorRoleTest writes that file. Needs the Python package `cryptography`.
"""

import collections
import datetime
import hashlib
import pathlib
import subprocess
import sys
import tempfile
import zlib

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding

NOW = "1800000000"
ROOT = "subject=Root {0}; key=root-{1}-key; issuer=Root {0}; from=2027-01-01; until=2027-03-31; ca=true"


def private_key(name):
    return Ed25519PrivateKey.from_private_bytes(hashlib.sha256(name.encode()).digest())


def distinguished_name(text):
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])


def fields(text):
    return dict(field.split("=", 1) for field in text.split("; "))


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def signer(text, keys):
    """The key that made the simulated signature, or an unrelated one."""
    signed, signature = text.split("; signature=")
    for key in keys:
        data = f"{key}\n{signed}".encode()
        if f"{zlib.crc32(data):08x}{crc32c(data):08x}" == signature:
            return key
    return "forger"


def pem(text, signing_key):
    it = fields(text)
    is_ca = it["ca"] == "true"
    path_length = int(it["pathlen"]) if is_ca and "pathlen" in it else None
    until = it["until"] if "T" in it["until"] else it["until"] + "T23:59:59"
    builder = (
        x509.CertificateBuilder()
        .serial_number(1)
        .subject_name(distinguished_name(it["subject"]))
        .issuer_name(distinguished_name(it["issuer"]))
        .public_key(private_key(it["key"]).public_key())
        .not_valid_before(datetime.datetime.fromisoformat(it["from"]))
        .not_valid_after(datetime.datetime.fromisoformat(until))
        .add_extension(x509.BasicConstraints(is_ca, path_length), critical=True)
    )
    if "names" in it:
        names = [x509.DNSName(name) for name in it["names"].split(",")]
        builder = builder.add_extension(x509.SubjectAlternativeName(names), critical=False)
    return builder.sign(private_key(signing_key), None).public_bytes(Encoding.PEM)


def openssl_accepts(folder, host, chain):
    keys = [fields(text)["key"] for text in chain] + ["root-a-key", "root-b-key"]
    (folder / "chain.pem").write_bytes(b"".join(pem(text, signer(text, keys)) for text in chain))
    command = ["openssl", "verify", "-trusted", "roots.pem", "-untrusted", "chain.pem"]
    command += ["-attime", NOW, "-verify_hostname", host, "chain.pem"]
    return subprocess.run(command, cwd=folder, capture_output=True).returncode == 0


with tempfile.TemporaryDirectory() as name:
    folder = pathlib.Path(name)
    roots = [pem(ROOT.format(it.upper(), it), f"root-{it}-key") for it in "ab"]
    (folder / "roots.pem").write_bytes(b"".join(roots))
    counts = collections.Counter()
    for line in pathlib.Path(sys.argv[1]).read_text().splitlines():
        kind, is_valid, host, *chain = line.split("\t")
        agrees = openssl_accepts(folder, host, chain) == (is_valid == "true")
        counts[agrees] += 1
        if not agrees:
            print("differs:", kind, host, fields(chain[0]).get("names", "(no names)"))
    print(f"{counts[True]} of {counts.total()} agree")
