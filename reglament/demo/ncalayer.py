"""What a demonstration has in NCALayer's place: the same message over a socket, answered for whoever is asked for."""

import asyncio
import json
from base64 import b64decode
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from asn1crypto import pem
from fastapi import WebSocket, WebSocketDisconnect

from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.certificates import Holder

HELLO = {"result": {"version": "1.4"}}
KNOWN = ("kz.gov.pki.knca.basics", "sign")


async def listen(socket: WebSocket, authority: DemonstrationAuthority) -> None:
    """Until the page goes."""
    await socket.accept()
    await socket.send_json(HELLO)
    try:
        while True:
            message = json.loads(await socket.receive_text())
            now = await authority.clock.now()
            told = await asyncio.to_thread(answer, message, authority, now)
            await socket.send_text(json.dumps(told, ensure_ascii=False))
    except (WebSocketDisconnect, ValueError, KeyError):  # gone, or no text of JSON
        return


def answer(message: Any, authority: DemonstrationAuthority, now: datetime) -> dict[str, Any]:
    if not isinstance(message, dict) or (message.get("module"), message.get("method")) != KNOWN:
        return {"status": False, "code": "MODULE_NOT_FOUND", "message": "MODULE_NOT_FOUND", "details": ""}
    try:
        return {"status": True, "body": {"result": _result(message["args"], authority, now)}}
    except (KeyError, TypeError, AttributeError, ValueError):
        return {"status": False, "code": "INVOCATION_ERROR", "message": "INVOCATION_ERROR", "details": ""}


def _result(asked: Any, authority: DemonstrationAuthority, now: datetime) -> str | list[str]:
    whose = asked.get("signerParams", {})
    holder = authority.holder(whose.get("iin"), whose.get("bin"))
    data, how = asked["data"], asked.get("signingParams", {})
    several = data if isinstance(data, list) else [data]
    signed = [_signed(one, how, holder, now) for one in several]
    return signed if isinstance(data, list) else signed[0]


def _signed(data: str, how: Mapping[str, Any], holder: Holder, now: datetime) -> str:
    content = b64decode(data) if how.get("decode") else data.encode()
    return str(pem.armor("CMS", holder.sign(content, now)).decode())
