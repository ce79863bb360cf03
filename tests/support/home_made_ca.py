"""A certificate authority as an administrator makes it by hand."""

import ssl
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ec import SECP256R1, generate_private_key
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

HOST = "127.0.0.1"


def create_home_made_ca(folder: Path) -> ssl.SSLContext:
    """Write `ca.pem` without a key usage extension, and return the context of a server that this authority certified."""
    ca_key, server_key = generate_private_key(SECP256R1()), generate_private_key(SECP256R1())
    ca_name, now = x509.Name.from_rfc4514_string("CN=Office CA"), datetime.now(UTC)
    builder = x509.CertificateBuilder(ca_name, not_valid_before=now, not_valid_after=now + timedelta(days=1))
    ca = builder.subject_name(ca_name).public_key(ca_key.public_key()).serial_number(1)
    ca = ca.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
    server = builder.subject_name(x509.Name.from_rfc4514_string("CN=server")).public_key(server_key.public_key())
    server = server.serial_number(2).add_extension(
        x509.SubjectAlternativeName([x509.IPAddress(ip_address(HOST))]), critical=False
    )
    (folder / "ca.pem").write_bytes(ca.sign(ca_key, SHA256()).public_bytes(Encoding.PEM))
    (folder / "server.pem").write_bytes(
        server.sign(ca_key, SHA256()).public_bytes(Encoding.PEM)
        + server_key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem")
    return context
