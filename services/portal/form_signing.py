"""Signs and verifies the command data that is embedded in an HTML form.

The signature prevents other sites from forging the form. Submitting the form again sends the same command.
"""

import base64
import hmac
import json
import zlib
from dataclasses import dataclass
from typing import Any

from shared.identity.digests import compute_keyed_digest


class ForgedForm(Exception):
    """The form was not created by this portal, or was created for another account."""


@dataclass(frozen=True)
class FormSigner:
    """Signs and verifies form data. `secret` must be the same in all portal processes and across restarts."""

    secret: bytes

    def sign(self, account: str, command: object) -> str:
        payload = json.dumps(command, ensure_ascii=False, separators=(",", ":"))
        # Compressed, because a form's schema may be long.
        text = base64.urlsafe_b64encode(zlib.compress(payload.encode())).decode()
        return f"{self._compute_signature(account, text)}.{text}"

    def verify(self, account: str, signed: str) -> Any:
        """Return the signed value, whose type the caller knows.

        Raise ForgedForm if the signature is not valid for this account.
        """
        signature, _, text = signed.partition(".")
        if not hmac.compare_digest(signature.encode(), self._compute_signature(account, text).encode()):
            raise ForgedForm
        return json.loads(zlib.decompress(base64.urlsafe_b64decode(text)))

    def _compute_signature(self, account: str, text: str) -> str:
        return compute_keyed_digest(self.secret, account, text)
