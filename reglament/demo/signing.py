"""Digital signatures for demo users.

Calls the simulated NCALayer (the national signing app) as the portal's JavaScript does, but asks for no time stamp.
"""

import json
from base64 import b64encode
from typing import Any

import httpx
import websockets

from reglament.client.client import Client

NCALAYER_PATH = "/api/demonstration/v1/ncalayer"
SIGNING_PARAMS = {"decode": True, "encapsulate": False, "digested": False}


async def request_signature(http: httpx.AsyncClient, text: str, **signer: str) -> str:
    """Return a CMS signature of the text.

    `signer` identifies the signer by personal number (`iin`), organisation number (`bin`) or both.
    """
    request = {
        "data": b64encode(text.encode()).decode(),
        "format": "cms",
        "signingParams": SIGNING_PARAMS,
        "signerParams": signer,
        "locale": "kk",
    }
    message = {"module": "kz.gov.pki.knca.basics", "method": "sign", "args": request}
    address = str(http.base_url).rstrip("/").replace("http", "ws", 1) + NCALAYER_PATH
    async with websockets.connect(address, proxy=None) as socket:
        await socket.recv()  # Skip the server's greeting.
        await socket.send(json.dumps(message))
        return str(json.loads(await socket.recv())["body"]["result"][0])


async def add_signature(caller: Client, number: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
    """Return a command's request body with a digital signature of its content added."""
    request = await caller.to_sign(path, body)
    signer = {"iin": number} | ({"bin": request["bin"]} if "bin" in request else {})
    return {**body, "signature": await request_signature(caller.http, request["text"], **signer)}
