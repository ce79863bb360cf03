"""Encrypts the cookies that can name a person, so that a browser's storage holds no personal data."""

import base64
import hashlib
import os

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

NONCE_BYTES = 12


class CookieCipher:
    """Encrypts a text for one account. `secret` must be the same in all portal processes."""

    def __init__(self, secret: bytes) -> None:
        self._cipher = AESGCM(hashlib.sha256(b"cookie encryption:" + secret).digest())

    def encrypt(self, account: str, text: str) -> str:
        nonce = os.urandom(NONCE_BYTES)
        encrypted = nonce + self._cipher.encrypt(nonce, text.encode(), account.encode())
        return base64.urlsafe_b64encode(encrypted).decode().rstrip("=")

    def decrypt(self, account: str, cookie: str) -> str:
        """Return the text, or an empty one if the cookie is missing, damaged or another account's."""
        try:
            encrypted = base64.urlsafe_b64decode(f"{cookie}==")
            return self._cipher.decrypt(encrypted[:NONCE_BYTES], encrypted[NONCE_BYTES:], account.encode()).decode()
        except (InvalidTag, ValueError):
            return ""
