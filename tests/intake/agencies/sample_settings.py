"""A sample webhook address and keys for an agency's settings."""

from cryptography.hazmat.primitives.asymmetric import ec
from jwt.algorithms import ECAlgorithm

SECRET, HOOK = b"a secret", "https://treasury.example.kz/events"
PRIVATE_KEY = ec.generate_private_key(ec.SECP256R1())
PUBLIC_JWK = ECAlgorithm.to_jwk(PRIVATE_KEY.public_key(), as_dict=True)
