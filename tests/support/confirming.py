"""Has a second official confirm the commands that move money."""

from typing import Any

from reglament.client.client import Client
from reglament.demo.environment import DemoEnvironment
from reglament.demo.step_requests import COMMISSION_PATH

BANK_REFERENCE = "PP-17"


async def list_waiting_ids(official: Client, provider: str) -> list[str]:
    queue = await official.get(f"{COMMISSION_PATH}/payments/{provider}/confirmations")
    return [request["id"] for request in queue["waiting"]]


async def send_confirmed(stage: DemoEnvironment, path: str, body: Any = None, **options: Any) -> dict[str, Any]:
    """Send a command as the executor, and return the response to the head's confirmation of it."""
    head = await stage.get_client("head")
    earlier = await list_waiting_ids(head, stage.provider_code)
    await (await stage.get_client("executor")).command(path, body or {}, **options)
    [request] = set(await list_waiting_ids(head, stage.provider_code)) - set(earlier)
    approval = {"reference": BANK_REFERENCE} if path.endswith("/sent-back") else {}
    return await head.command(f"{COMMISSION_PATH}/confirmations/{request}/approval", approval)
