"""The key of one Dask cluster. Whoever can connect to a scheduler can run code in its process."""

from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat


def new_identity() -> str:
    """A key and its certificate as PEM. One of `Security.temporary` is not yet valid on a VM whose clock is slow."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "omerta-dask")])
    now, span = datetime.now(UTC), timedelta(days=3650)
    builder = x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number(), now - span, now + span)
    secret = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return (secret + builder.sign(key, SHA256()).public_bytes(Encoding.PEM)).decode()
