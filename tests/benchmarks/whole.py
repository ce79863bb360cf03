"""A whole case over HTTP: nine commands, then the cabinet that has come as far; with all that an installation does for it."""

import asyncio
import json
from asyncio.subprocess import DEVNULL
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import cycle
from pathlib import Path
from typing import Any
from uuid import UUID

import httpx
import jwt
import yaml

from reglament.client.client import Client
from reglament.demo.cast import engage
from reglament.demo.people import OFFICIALS
from reglament.storage.home import Home
from shared.identity.roles import Role
from tests.benchmarks import table
from tests.benchmarks.costs import AT_ONCE, costs, play, playing
from tests.benchmarks.frame import FLOOR, Goal, Line, Report, Scale, Side, take_turns
from tests.benchmarks.postgres import home
from tests.benchmarks.processes import started
from tests.benchmarks.releases import CHECKOUT, released
from tests.benchmarks.steps import BODIES, MEMBERS, newcomer, package
from tests.benchmarks.town import token

ACT, PROCEDURE, PROVIDER = "benchmarks", "new-business-ideas", "benchmarks-region"
INTAKE, COMMISSION, CABINET = "/api/intake/v1", "/api/commission/v1", "/api/notification/v1"
SEATS = {"chair": "chair", "deputy": "deputy", "member-1": "member", "secretary": "secretary"}


def ago(minutes: float) -> str:
    return (datetime.now(UTC) - timedelta(minutes=minutes)).isoformat()


def given() -> dict[str, Any]:
    """What a clerk types in today."""
    typed = package(newcomer()).model_dump(mode="json", exclude_unset=True)  # earlier releases lack newer fields
    return typed | {"procedure": f"{ACT}/{PROCEDURE}", "receipt": ago(15), "at": ago(12)}


def write_act(release: Path, folder: Path) -> None:
    """The release's act of Karaganda as one that is in force today: a real installation takes nothing under others."""
    theirs = release / "shared" / "regulations" / "karaganda-2019"
    act, procedure = (yaml.safe_load((theirs / f"{name}.yaml").read_text()) for name in ("act", PROCEDURE))
    act |= {"code": ACT, "in_force": {"since": "2020-01-01", "assumed": True}}
    act["sections"] = [section for section in act["sections"] if section["procedure"] == PROCEDURE]
    del act["repealed_by"]
    procedure["provider"] |= {"code": PROVIDER, "number_prefix": "BEN"}
    folder.mkdir()
    (folder / "act.yaml").write_text(yaml.safe_dump(act, allow_unicode=True))
    (folder / f"{PROCEDURE}.yaml").write_text(yaml.safe_dump(procedure, allow_unicode=True))


class Installation:
    """Officials of a running installation, who take one case after another."""

    def __init__(self, http: httpx.AsyncClient, opened: Home) -> None:
        self.http, self.opened = http, opened
        self.operator = Client(http, opened.operator_token())

    async def set(self, bodies: int) -> "Installation":
        self.accounts = await engage(self.operator, OFFICIALS, [PROVIDER])
        self.bodies = cycle([await self._body() for _ in range(bodies)])
        self.clerk, self.executor = self._official("clerk", Role.CHANCELLERY), self._official("executor", Role.EXECUTOR)
        self.secretary = self._official("secretary", Role.SECRETARY)
        self.members = [self._official(handle, Role.MEMBER) for handle in MEMBERS]
        return self

    async def _body(self) -> str:
        path = f"{COMMISSION}/bodies"
        body = (await self.operator.command(path, {"kind": "competition-commission", "provider": PROVIDER}))["id"]
        for handle, seat in SEATS.items():
            held = {"account": self.accounts[handle], "seat": seat, "since": "2020-01-01", "name": handle}
            await self.operator.command(f"{path}/{body}/appointments", held)
        return str(body)

    def _official(self, handle: str, role: Role) -> Client:
        account = UUID(self.accounts[handle])
        return Client(self.http, token(self.opened.private_key, account, role, provider=PROVIDER))

    async def case(self) -> None:
        case = (await self.clerk.command(f"{INTAKE}/applications", given()))["id"]
        await self.executor.command(f"{INTAKE}/applications/{case}/admission", {"at": ago(10)})
        called = {"starts_at": ago(5), "place": "3-кабинет", "agenda": [case], "at": ago(8)}
        sitting = await self.executor.command(f"{COMMISSION}/sittings", {"body": next(self.bodies), **called})
        path = f"{COMMISSION}/sittings/{sitting['id']}"
        present = [self.accounts[handle] for handle in MEMBERS]
        await self.secretary.command(f"{path}/roll-call", {"present": present, "at": ago(5)})
        await self.secretary.command(f"{path}/items/{case}/note", {"note": "Жоба таныстырылды.", "at": ago(4)})
        for member in self.members:
            await member.command(f"{path}/items/{case}/votes", {"choice": "for"})
        reasons = {"reasons": "Шарттарға сәйкес.", "at": ago(3)}
        decided = await self.secretary.command(f"{path}/items/{case}/decision", reasons)
        state = await self.executor.get(f"{CABINET}/applications/{case}", after=decided["after"])
        assert any(step["step"] == "draw-protocol" for step in state["open"])


async def by_hand(http: httpx.AsyncClient) -> None:
    """The same at the case table."""
    package, officials = given(), [f"official {number}" for number in range(len(table.STEPS))]
    headers = [{"Authorization": f"Bearer {jwt.encode({'sub': who}, table.SECRET)}"} for who in officials]
    registered = (await http.post("/cases", json=package, headers=headers[0])).raise_for_status()
    case = f"/cases/{registered.json()['id']}"
    for step, official in list(zip(table.STEPS, headers, strict=True))[1:]:
        done = {"at": ago(5), "reasons": "Шарттарға сәйкес."}
        (await http.post(f"{case}/{step}", json=done, headers=official)).raise_for_status()
    state = (await http.get(case, headers=headers[0])).raise_for_status().json()
    assert len(state["steps"]) == len(table.STEPS)


async def _table(stack: AsyncExitStack, count: int) -> Side:
    process = await stack.enter_async_context(started("python", "-m", "tests.benchmarks.table", release=CHECKOUT))
    assert process.stdout
    url = f"http://127.0.0.1:{int(await process.stdout.readline())}"
    http = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=60))
    return playing(process.pid, partial(play, lambda: by_hand(http)), count)


async def _installation(stack: AsyncExitStack, count: int, bodies: int, release: Path) -> Side:
    folder = stack.enter_context(home())
    write_act(release, folder / "act")
    given = {"REGLAMENT_HOME": str(folder / "home"), "REGLAMENT_REGULATIONS": str(folder / "act"), "PORT": "0"}
    process = await stack.enter_async_context(started("reglament", "run", release=release, stdout=DEVNULL, **given))
    serving = folder / "home" / "serving.json"
    while not serving.exists():
        assert process.returncode is None
        await asyncio.sleep(0.05)
    url = json.loads(serving.read_text())["url"]
    http = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=60))
    installation = await Installation(http, Home.open(folder / "home")).set(bodies)
    return playing(process.pid, partial(play, installation.case), count)


async def measure(scale: Scale) -> Report:
    lines = [Line(f"{n} at once", "cases/s") for n in AT_ONCE]
    lines += costs(scale, FLOOR, Goal(5, 3, fewer=True), Goal(3, 2, fewer=True))
    count, bodies = scale.count(100, 16), scale.count(BODIES, 8)
    async with AsyncExitStack() as stack:
        floor, subject = await _table(stack, count), await _installation(stack, count, bodies, CHECKOUT)
        others = dict[str, Side]()
        if scale.beside:
            earlier = stack.enter_context(released(scale.beside))
            others[scale.beside] = await _installation(stack, count, bodies, earlier)
        for warm in (floor, subject, *others.values()):
            await warm()
        await take_turns(scale.rounds, lines, floor, subject, **others)
    return Report(
        "A whole case over HTTP",
        "A conventional FastAPI and SQLAlchemy application. For each step it checks the token and the body, locks "
        "and updates the case's row, adds a journal row and commits. Finally it reads the case with its journal.",
        "`reglament run` receives the nine commands from registration to decision, with all services, event copies,"
        " reactions and read models running. Finally the client reads the cabinet state that includes the last "
        "command.",
        lines,
        ["Each side has its own PostgreSQL, whose CPU time is included. The client's CPU time is not."],
    )
