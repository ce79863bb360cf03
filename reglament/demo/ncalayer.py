"""Demo stand-in for NCALayer, the national signing app. It speaks the same WebSocket protocol and signs for anyone."""

import asyncio
import json
from base64 import b64decode
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from asn1crypto import pem
from fastapi import WebSocket, WebSocketDisconnect

from reglament.demo.certificate_authority import DemonstrationAuthority
from reglament.demo.certificates import CertificateHolder

GREETING = {"result": {"version": "1.4"}}
SUPPORTED_MODULE_AND_METHOD = ("kz.gov.pki.knca.basics", "sign")


async def serve_ncalayer_socket(socket: WebSocket, authority: DemonstrationAuthority) -> None:
    """Answer signing requests until the browser disconnects."""
    await socket.accept()
    await socket.send_json(GREETING)
    try:
        while True:
            message = json.loads(await socket.receive_text())
            now = await authority.clock.now()
            response = await asyncio.to_thread(handle_message, message, authority, now)
            await socket.send_text(json.dumps(response, ensure_ascii=False))
    except (
        WebSocketDisconnect,
        ValueError,
        KeyError,
    ):  # The client disconnected or sent something other than JSON text.
        return


def handle_message(message: Any, authority: DemonstrationAuthority, now: datetime) -> dict[str, Any]:
    if not isinstance(message, dict) or (message.get("module"), message.get("method")) != SUPPORTED_MODULE_AND_METHOD:
        return {"status": False, "code": "MODULE_NOT_FOUND", "message": "MODULE_NOT_FOUND", "details": ""}
    try:
        return {"status": True, "body": {"result": _sign_all(message["args"], authority, now)}}
    except (KeyError, TypeError, AttributeError, ValueError):
        return {"status": False, "code": "INVOCATION_ERROR", "message": "INVOCATION_ERROR", "details": ""}


def _sign_all(arguments: Any, authority: DemonstrationAuthority, now: datetime) -> str | list[str]:
    signer = arguments.get("signerParams", {})
    holder = authority.get_holder(signer.get("iin"), signer.get("bin"))
    data, signing_params = arguments["data"], arguments.get("signingParams", {})
    items = data if isinstance(data, list) else [data]
    signed = [_sign_item(item, signing_params, holder, now) for item in items]
    return signed if isinstance(data, list) else signed[0]


def _sign_item(data: str, signing_params: Mapping[str, Any], holder: CertificateHolder, now: datetime) -> str:
    content = b64decode(data) if signing_params.get("decode") else data.encode()
    return str(pem.armor("CMS", holder.sign(content, now)).decode())
