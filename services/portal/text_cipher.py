"""Encrypts the texts that the portal puts into cookies and URLs, so that these reveal no personal data."""

import base64
import hashlib

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESSIV

PLAINTEXT_PREFIX = b"."
"""Prepended to every text before encryption, because some versions of OpenSSL refuse to encrypt an empty text."""


class TextCipher:
    """Encrypts a text for one account. `secret` must be the same in all portal processes.

    The same text always gives the same result, so a browser can cache an image whose URL holds encrypted text.
    """

    def __init__(self, secret: bytes) -> None:
        self._cipher = AESSIV(hashlib.sha512(b"text encryption:" + secret).digest())

    def encrypt(self, account: str, text: str) -> str:
        encrypted = self._cipher.encrypt(PLAINTEXT_PREFIX + text.encode(), [account.encode()])
        return base64.urlsafe_b64encode(encrypted).decode().rstrip("=")

    def decrypt(self, account: str, encrypted: str) -> str:
        """Return the text, or an empty one if `encrypted` is empty, damaged or another account's."""
        try:
            text = self._cipher.decrypt(base64.urlsafe_b64decode(f"{encrypted}=="), [account.encode()])
        except InvalidTag, ValueError:
            return ""
        return text.removeprefix(PLAINTEXT_PREFIX).decode()
