"""The webhook receivers and the Kafka excerpt on the page for an agency's developer."""

from base64 import b64encode
from datetime import UTC, datetime, timedelta

import httpx
import pytest
from standardwebhooks import Webhook

from deploy.kafka.addresses import find_free_ports
from tests.support.doc_examples import find_code_block, start_code_block
from tests.support.examples import EXAMPLES_FOLDER
from tests.support.waiting import eventually

SECRET, OTHER_SECRET = ("whsec_" + b64encode(letter * 32).decode() for letter in (b"a", b"b"))
BODY = '{"type": "reglament.case.ended.v1", "data": {"number": "ҚРҒ/1"}}'


def sign(*secrets: str, age: timedelta = timedelta()) -> dict[str, str]:
    at = datetime.now(UTC) - age
    signatures = " ".join(Webhook(secret).sign("event-1", at, BODY) for secret in secrets)
    return {"webhook-id": "event-1", "webhook-timestamp": str(int(at.timestamp())), "webhook-signature": signatures}


@pytest.mark.server
@pytest.mark.parametrize("language", ["js", "python"])
async def test_receiver_takes_only_fresh_events_with_its_signature(language: str) -> None:
    [port] = find_free_ports(1)

    async def post(headers: dict[str, str], body: str = BODY) -> int:
        return (await http.post(f"http://127.0.0.1:{port}/", content=body, headers=headers)).status_code

    async def refuses_unsigned_event() -> bool:
        assert receiver.returncode is None
        try:
            return await post({}) == 401
        except httpx.ConnectError:
            return False

    async with (
        start_code_block(language, "HOOK_SECRET", HOOK_SECRET=SECRET, PORT=str(port)) as receiver,
        httpx.AsyncClient(trust_env=False) as http,
    ):
        await eventually(refuses_unsigned_event)
        assert await post(sign(OTHER_SECRET)) == 401
        assert await post(sign(SECRET), BODY.replace("1", "2")) == 401
        assert await post(sign(SECRET, age=timedelta(minutes=6))) == 401
        assert await post(sign(SECRET) | {"webhook-signature": "short"}) == 401
        assert await post(sign(OTHER_SECRET, SECRET)) == 204
        assert (await receiver.stdout.readline()).decode() == "reglament.case.ended.v1 ҚРҒ/1\n"


def test_kafka_excerpt_is_part_of_the_tested_consumer() -> None:
    assert find_code_block("python", "@broker.subscriber") in (EXAMPLES_FOLDER / "kafka_consumer.py").read_text()
