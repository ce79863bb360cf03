"""How somebody in a demonstration signs by certificate: as a page's script does it, with what answers in NCALayer's place."""

import json
from base64 import b64encode
from typing import Any

import httpx
import websockets

from reglament.client.client import Client

NCALAYER_PATH = "/api/demonstration/v1/ncalayer"
SIGNING_PARAMS = {"decode": True, "encapsulate": False, "digested": False}


async def request_signature(http: httpx.AsyncClient, text: str, **signer: str) -> str:
    """`whose`: iin, bin, or both."""
    request = {
        "data": b64encode(text.encode()).decode(),
        "format": "cms",
        "signingParams": SIGNING_PARAMS,
        "signerParams": signer,
    }
    message = {"module": "kz.gov.pki.knca.basics", "method": "sign", "args": request}
    address = str(http.base_url).rstrip("/").replace("http", "ws", 1) + NCALAYER_PATH
    async with websockets.connect(address, proxy=None) as socket:
        await socket.recv()  # its greeting
        await socket.send(json.dumps(message))
        return str(json.loads(await socket.recv())["body"]["result"])


async def log_in(http: httpx.AsyncClient, number: str) -> Client:
    """A person by their IIN."""
    caller = Client(http)
    text = (await caller.session("/challenges"))["text"]
    signature = await request_signature(http, text, iin=number)
    caller.token = (await caller.session("/certificate", text=text, signature=signature, number=number))["token"]
    return caller


async def add_signature(caller: Client, number: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
    """A command's body, with a signature of what it says."""
    request = await caller.to_sign(path, body)
    signer = {"iin": number} | ({"bin": request["bin"]} if "bin" in request else {})
    return {**body, "signature": await request_signature(caller.http, request["text"], **signer)}
