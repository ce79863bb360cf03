"""The legal clock of the fault tests never moves back, or a step would seem to come before the one that it follows."""

import json
import random
from datetime import UTC, datetime, timedelta

import httpx

from reglament.client.client import Client
from reglament.examples.loading import load_example_case
from tests.faults.in_process import PROCEDURE
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.story import SharedStage

START = datetime(2019, 11, 25, 3, tzinfo=UTC)


async def test_a_clock_change_whose_response_is_lost_is_not_repeated(tmp_path):
    readings = [START]

    def answer_and_lose_the_first_change(request):
        if request.method == "PUT":
            readings.append(datetime.fromisoformat(json.loads(request.content)["now"]))
            if len(readings) == 2:
                readings.append(readings[-1] + timedelta(seconds=7))
                raise httpx.ReadError("the server was killed")
        return httpx.Response(200, json={"now": readings[-1].isoformat()})

    with Journal(tmp_path / "journal") as journal:
        transport = RetryingTransport(journal, random.Random(1), httpx.MockTransport(answer_and_lose_the_first_change))
        async with httpx.AsyncClient(base_url="http://house", transport=transport) as http:
            stage = SharedStage(http, Client(http, "token"), load_example_case(PROCEDURE, "granted")[0])
            await stage.move_demo_clock(START + timedelta(minutes=10))

    assert readings == [START, START + timedelta(minutes=10), START + timedelta(minutes=10, seconds=7)]
