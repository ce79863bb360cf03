"""A command within its form, under seal: a second press sends the very same, and no other site can make such a form."""

import base64
import hmac
import json
import zlib
from dataclasses import dataclass
from typing import Any

from shared.identity.digests import keyed_digest


class ForgedForm(Exception):
    """A form that isn't ours, or somebody else's."""


@dataclass(frozen=True)
class FormSigner:
    """`secret`: the same in all processes of the portal, also after a restart."""

    secret: bytes

    def sign(self, account: str, command: Any) -> str:
        payload = json.dumps(command, ensure_ascii=False, separators=(",", ":"))
        text = base64.urlsafe_b64encode(zlib.compress(payload.encode())).decode()  # a form's own schema may be long
        return f"{self._compute_signature(account, text)}.{text}"

    def verify(self, account: str, signed: str) -> dict[str, Any]:
        """Raises Forged."""
        signature, _, text = signed.partition(".")
        if not hmac.compare_digest(signature.encode(), self._compute_signature(account, text).encode()):
            raise ForgedForm
        command: dict[str, Any] = json.loads(zlib.decompress(base64.urlsafe_b64decode(text)))
        return command

    def _compute_signature(self, account: str, text: str) -> str:
        return keyed_digest(self.secret, account, text)
