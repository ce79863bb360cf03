"""Compute PostgreSQL password verifiers. Sending a verifier keeps the password out of logs and `pg_stat_activity`."""

import hmac
import os
from base64 import b64encode
from hashlib import pbkdf2_hmac, sha256
from unicodedata import normalize

PBKDF2_ITERATIONS = 4096


def compute_scram_verifier(password: str) -> str:
    """Return the password's SCRAM-SHA-256 verifier (RFC 5803), as the server itself would compute it."""
    salt = os.urandom(16)
    salted = pbkdf2_hmac("sha256", normalize("NFKC", password).encode(), salt, PBKDF2_ITERATIONS)
    stored = sha256(hmac.digest(salted, b"Client Key", "sha256")).digest()
    parts = [b64encode(part).decode() for part in (salt, stored, hmac.digest(salted, b"Server Key", "sha256"))]
    return f"SCRAM-SHA-256${PBKDF2_ITERATIONS}:{parts[0]}${parts[1]}:{parts[2]}"
