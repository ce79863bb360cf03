"""Demo stand-in for NCALayer, the national signing app. It speaks the same WebSocket protocol and signs for anyone."""

import asyncio
import json
from base64 import b64decode
from datetime import datetime
from typing import Any

from asn1crypto import pem
from fastapi import WebSocket, WebSocketDisconnect

from reglament.demo.certificate_authority import DemoCertificateAuthority

NCALAYER_GREETING_MESSAGE = {"result": {"version": "1.4"}}
NCALAYER_SIGN_MODULE_AND_METHOD = ("kz.gov.pki.knca.basics", "sign")


async def serve_ncalayer_socket(socket: WebSocket, authority: DemoCertificateAuthority) -> None:
    """Answer signing requests until the browser disconnects."""
    await socket.accept()
    await socket.send_json(NCALAYER_GREETING_MESSAGE)
    try:
        while True:
            message = json.loads(await socket.receive_text())
            now = await authority.clock.now()
            response = await asyncio.to_thread(handle_ncalayer_message, message, authority, now)
            await socket.send_text(json.dumps(response, ensure_ascii=False))
    except (
        WebSocketDisconnect,
        ValueError,
        RecursionError,
        KeyError,
    ):  # The client disconnected or sent something other than JSON text.
        return


def handle_ncalayer_message(message: Any, authority: DemoCertificateAuthority, now: datetime) -> dict[str, Any]:
    if (
        not isinstance(message, dict)
        or (message.get("module"), message.get("method")) != NCALAYER_SIGN_MODULE_AND_METHOD
    ):
        return {"success": False, "errorCode": "MODULE_NOT_FOUND"}
    try:
        return {"status": True, "body": {"result": _sign_all_payloads(message["args"], authority, now)}}
    except KeyError, TypeError, AttributeError, ValueError:
        return {"status": False, "code": "INVOCATION_ERROR", "message": "INVOCATION_ERROR", "details": ""}


def _sign_all_payloads(arguments: Any, authority: DemoCertificateAuthority, now: datetime) -> str | list[str]:
    """Return one signature for each text. Like NCALayer, return a list even for a single text.

    Programs written for earlier releases of this emulator expect a string for a single text, and still get one. They
    are recognised by the missing `locale` argument, which clients of the real NCALayer send.
    """
    signer = arguments.get("signerParams", {})
    holder = authority.get_certificate_and_key(signer.get("iin"), signer.get("bin"))
    data, signing_params = arguments["data"], arguments.get("signingParams", {})
    items = data if isinstance(data, list) else [data]
    contents = [b64decode(item) if signing_params.get("decode") else item.encode() for item in items]
    service = None if signing_params.get("tsaProfile") is None else authority.time_stamping_service
    signed: list[str] = [pem.armor("CMS", holder.sign(content, now, service)).decode() for content in contents]
    return signed if isinstance(data, list) or "locale" in arguments else signed[0]
