"""The client repeats a read only while the service is waiting for another service's events."""

import httpx
import pytest

from reglament.client.client import Answered, Client


def build_client(first: httpx.Response) -> Client:
    responses = iter([first, httpx.Response(200, json={"arrived": True})])
    return Client(httpx.AsyncClient(transport=httpx.MockTransport(lambda _: next(responses)), base_url="http://api"))


@pytest.mark.parametrize("status", [404, 409])
async def test_read_is_repeated_until_the_events_arrive(status: int) -> None:
    assert await build_client(httpx.Response(status, headers={"Retry-After": "1"})).get("/") == {"arrived": True}


@pytest.mark.parametrize("status", [404, 409])
async def test_final_refusal_is_raised_at_once(status: int) -> None:
    with pytest.raises(Answered):
        await build_client(httpx.Response(status)).get("/")
