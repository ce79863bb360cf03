"""Several reads in one request. The access matrix compares every real route's answer and log entries with a batch's."""

import asyncio
from datetime import timedelta
from typing import Annotated
from uuid import UUID, uuid4

import httpx
import pytest
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import APIRouter, Depends, Request, Response

from shared.contracts.intake import CabinetAccessChanged
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller, issue_token
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.web import read_your_writes
from shared.web.access import allow_roles
from shared.web.batched_reads import MAX_PARTS, build_batched_reads_router
from shared.web.command_request import log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS
from shared.web.read_your_writes import ReadYourWrites
from shared.web.service_app import create_app
from tests.support.stores import FixedClock, build_minimal_service, open_empty_store, open_empty_vault

API = "/api/test/v1"
KEY = Ed25519PrivateKey.generate()
Head = Annotated[Caller, Depends(allow_roles(Role.HEAD))]
router = APIRouter(prefix=API, dependencies=[Depends(ReadYourWrites())])


@router.get("/cases/{case}")
async def count_events(request: Request, response: Response, case: UUID, caller: Head) -> int:
    response.headers["ETag"] = '"7"'
    await log_data_access(request, caller, [case])
    return len(await (await request.app.state.node.begin_unit_of_work()).load_events(str(case)))


@router.get("/cases/{case}/paper", **PDF_ROUTE_OPTIONS)
async def download(request: Request, case: UUID, caller: Head) -> Response:
    await log_data_access(request, caller, [case])
    return Response(b"%PDF")


@router.get("/audit", dependencies=[Depends(allow_roles(Role.AUDITOR))])
async def audit() -> str:
    return "secret"


@router.get("/broken")
async def crash() -> str:
    raise RuntimeError


@router.get("/cases/{case}/changing")
async def change_case(request: Request, case: UUID) -> str:
    return (await record_event(request.app.state.node, case)).token


async def record_event(node, case):
    async def command(work):
        await work.load_events(str(case))
        work.record_integration_event(str(case), CabinetAccessChanged(happened_at=work.now))
        return ""

    return await node.execute_command(command, SYSTEM_ACTOR)


@pytest.fixture
async def node(postgres):
    store, vault = await open_empty_store(postgres, "intake"), await open_empty_vault(postgres)
    yield ServiceNode(build_minimal_service("intake"), store, vault, FixedClock())
    await store.close()
    await vault.close()


@pytest.fixture
async def read(node):
    app = create_app("Test", "1", API, KEY.public_key(), b"secret")
    app.state.node = node
    app.include_router(build_batched_reads_router(API))
    app.include_router(router)
    grants = (AccountRoleGrant(role=Role.HEAD, provider="akim"),)
    token = issue_token(KEY, account=uuid4(), grants=grants, language="en", lifetime=timedelta(hours=1))
    headers = {"Authorization": f"Bearer {token}", "Accept-Language": "en"}
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://test", headers=headers) as http:
        yield lambda *paths: http.get(f"{API}/reads", params={"path": [path.format(API) for path in paths]})


async def test_each_part_has_its_own_answer_and_a_failure_stays_in_its_part(read):
    parts = [f"{API}/cases/{uuid4()}", "{}/audit", "{}/broken", "{}/cases/7", "{}/nowhere", "{}/health"]
    answers = (await read(*parts)).json()
    assert [answer["status"] for answer in answers] == [200, 403, 500, 422, 404, 200]
    assert answers[0] == {"status": 200, "headers": {"etag": '"7"'}, "body": 0}
    assert answers[1]["body"]["code"] == "wrong-role"


async def test_a_refused_part_is_in_the_security_log_under_its_own_route(read, node):
    await read("{}/health", "{}/audit")
    [entry] = await node.store.pool.fetch("select details::text from security_log")
    assert f"{API}/audit" in entry[0]


@pytest.mark.parametrize("path", [f"{API}/cases/{UUID(int=1)}/paper", "{}/reads?path=/", "{}/openapi.json", "/metrics"])
async def test_only_json_routes_of_this_api_can_be_parts(read, node, path):
    [answer] = (await read(path)).json()
    assert (answer["status"], answer["body"]["code"]) == (400, "route-cannot-be-batched")
    assert await node.store.pool.fetchval("select count(*) from openings") == 0


@pytest.mark.parametrize("paths", [[], ["{}/health"] * (MAX_PARTS + 1), ["/" + "a" * 1000], ["/a b"], ["health"]])
async def test_a_batch_beyond_the_limits_is_refused_whole(read, paths):
    response = await read(*paths)
    assert (response.status_code, response.json()["errors"][0]["pointer"][:5]) == (422, "/path")


async def test_parts_share_one_load_and_the_next_request_loads_again(read, node, monkeypatch):
    path, queries, query = f"{API}/cases/{(case := uuid4())}", [], node.store.read_events_for_command
    monkeypatch.setattr(node.store, "read_events_for_command", lambda request: queries.append(1) or query(request))
    assert [answer["body"] for answer in (await read(path, path, path)).json()] == [0, 0, 0]
    assert len(queries) == 1
    await record_event(node, case)
    assert [answer["body"] for answer in (await read(path, path)).json()] == [1, 1]


async def test_a_part_sees_the_write_that_it_waited_for_although_an_earlier_part_has_loaded_the_case(read, node):
    path = f"{API}/cases/{(case := uuid4())}"
    reading = asyncio.ensure_future(read(path, f"{path}?after=intake:{case}@1"))
    while not node.store.reader_wakeups:
        await asyncio.sleep(0.005)
    await record_event(node, case)
    assert [answer["body"] for answer in (await reading).json()] == [0, 1]


async def test_parts_share_the_time_to_wait_for_a_write(read, monkeypatch):
    deadlines, wait = [], read_your_writes._wait_until
    monkeypatch.setattr(read_your_writes, "MAX_WAIT_SECONDS", 0.01)
    monkeypatch.setattr(read_your_writes, "_wait_until", lambda *args: deadlines.append(args[-1]) or wait(*args))
    answers = (await read(*(f"{API}/cases/{uuid4()}?after=intake:{uuid4()}@1" for _ in range(3)))).json()
    assert [answer["headers"]["reglament-behind"] for answer in answers] == ["true"] * 3
    assert (len(deadlines), len(set(deadlines))) == (3, 1)


async def test_nothing_is_sent_if_the_access_log_cannot_be_written(read, node, monkeypatch):
    async def fail(*_):
        raise ConnectionResetError

    monkeypatch.setattr(type(node.store.pool), "execute", fail)
    response = await read(f"{API}/cases/{uuid4()}", "{}/health")
    assert response.status_code == 503


async def test_a_part_that_runs_a_command_decides_on_fresh_data_and_later_parts_see_its_event(read):
    path = f"{API}/cases/{(case := uuid4())}"
    answers = (await read(path, f"{path}/changing", f"{path}/changing", path)).json()
    assert [answer["body"] for answer in answers] == [0, f"intake:{case}@1", f"intake:{case}@2", 2]
