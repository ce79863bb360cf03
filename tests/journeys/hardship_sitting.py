"""A test driver for a sitting of Sozak's special commission on 2 December 2015, with many cases on its agenda."""

from dataclasses import dataclass, replace
from functools import cache
from itertools import product
from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES
from shared.procedure.editions import PublishedEdition, load_all_editions
from tests.journeys.filing import COMMISSION
from tests.journeys.installation import Installation, Json
from tests.journeys.officials import HARDSHIP, prepare_example_case
from tests.support.law_today import prepare_case, remove_examination

HELD_AT = "2015-12-02 10:00"
UNEXAMINED_ACTS = (
    {"do": "register", "receipt": "2015-11-23 10:10", "at": "2015-11-23 10:20"},
    {"do": "convene", "at": "2015-11-27 12:00", "sitting": HELD_AT},
    {"do": "sit", "at": HELD_AT, "what": "hardship", "count": "60"},
    {"do": "decide", "at": "2015-12-02 10:40", "in_favour": 5},
    {"do": "draw-protocol", "at": "2015-12-02 11:00"},
    {"do": "sign-protocol", "at": "2015-12-02 12:00"},
    {"do": "determine", "at": "2015-12-04 10:00"},
    {"do": "notify", "at": "2015-12-07 10:00"},
)
APPLICANT_NAMES = [
    f"{surname} {name}"
    for name, surname in product(
        ("Айгерім", "Сәуле", "Анна", "Гүлнар", "Дина"), ("Омарова", "Ибраева", "Морозова", "Бекова", "Ахметова", "Ким")
    )
]


@cache
def _build_unexamined_edition() -> PublishedEdition:
    return remove_examination(load_all_editions()[HARDSHIP])


async def prepare_unexamined_case(installation: Installation) -> ExampleCaseDriver:
    return await prepare_case(installation, _build_unexamined_edition(), UNEXAMINED_ACTS)


async def create_cases_awaiting_sitting(installation: Installation, count: int) -> list[ExampleCaseDriver]:
    """Take this many cases, each of another person, through the home visit and the income test."""
    cases = [await prepare_example_case(installation, HARDSHIP) for _ in range(count)]
    for case, name in zip(cases, APPLICANT_NAMES, strict=False):
        case.applicant = replace(case.applicant, name=name)
    await take_to_sitting(installation, cases)
    return cases


async def take_to_sitting(installation: Installation, cases: list[ExampleCaseDriver]) -> None:
    """Play the cases side by side until they wait for a sitting."""
    for act in cases[0].example_case.acts:
        await cases[0].stage.move_demo_clock(cases[0].parse_local_time(act.at))
        if act.do == "convene":
            break
        for case in cases:
            await case.get_action_method(act.do)(act)
        for case in cases:
            await installation.wait_until_consistent(case.application)


@dataclass
class HardshipSitting:
    """Drives a sitting of five members over HTTP."""

    installation: Installation
    cases: list[ExampleCaseDriver]
    id: str = ""

    @property
    def stage(self) -> DemoEnvironment:
        return self.cases[0].stage

    @property
    def path(self) -> str:
        return f"{COMMISSION}/sittings/{self.id}"

    @property
    def members(self) -> list[str]:
        """The members' accounts, the chair first."""
        return [self.stage.accounts[handle] for handle in COMMISSION_MEMBER_USERNAMES]

    async def set_clock(self, moment: str) -> None:
        await self.stage.move_demo_clock(self.cases[0].parse_local_time(moment))

    async def send(self, handle: str, path: str, body: Any = None) -> Json:
        return await self.installation.send_ok(await self.stage.get_client(handle), path, body)

    async def send_refused(self, handle: str, path: str, body: Any, code: str, status: int = 409) -> Json:
        client = await self.stage.get_client(handle)
        return await self.installation.send_refused(client, path, body, code=code, status=status)

    async def get(self, handle: str, path: str, **params: Any) -> Any:
        return await (await self.stage.get_client(handle)).get(path, **params)

    async def convene(self, starts_at: str = HELD_AT) -> HardshipSitting:
        """Convene the sitting, and set the clock to its start."""
        agenda = [case.application for case in self.cases]
        start = self.cases[0].parse_local_time(starts_at).isoformat()
        request = {"body": self.stage.body, "starts_at": start, "place": "3-кабинет", "agenda": agenda}
        self.id = (await self.send("executor", f"{COMMISSION}/sittings", request))["id"]
        await self.set_clock(starts_at)
        return self

    def build_results(self, *rows: Json) -> Json:
        """Return a request with everybody present, and with these rows for the first cases."""
        items = [{"application": case.application, **row} for case, row in zip(self.cases, rows, strict=False)]
        return {"present": self.members, "items": items}

    async def record(self, *rows: Json) -> None:
        await self.send("secretary", f"{self.path}/results", self.build_results(*rows))

    async def get_items(self) -> list[Json]:
        return list((await self.get("secretary", self.path))["items"])

    async def draft_protocol(self) -> str:
        """Draft the protocol and return its digest."""
        await self.send("secretary", f"{self.path}/protocol", {})
        return str((await self.get("secretary", f"{self.path}/protocol"))["digest"])

    async def sign(self, digest: str, *handles: str) -> None:
        for handle in handles or COMMISSION_MEMBER_USERNAMES:
            await self.send(handle, f"{self.path}/protocol/signatures", {"digest": digest})

    async def get_state(self, case: ExampleCaseDriver) -> Json:
        await self.installation.wait_until_consistent(case.application)
        return dict(await self.get("head", f"/api/notification/v1/applications/{case.application}"))

    async def get_open_steps(self) -> list[list[str]]:
        """Return the open steps of each case."""
        return [[step["step"] for step in (await self.get_state(case))["open"]] for case in self.cases]


async def convene_hardship_sitting(installation: Installation, count: int) -> HardshipSitting:
    return await HardshipSitting(installation, await create_cases_awaiting_sitting(installation, count)).convene()


async def convene_unexamined_sitting(installation: Installation, count: int) -> HardshipSitting:
    """Convene a sitting on cases that were only registered, for a test that needs neither reports nor incomes."""
    cases = [await prepare_unexamined_case(installation) for _ in range(count)]
    await take_to_sitting(installation, cases)
    return await HardshipSitting(installation, cases).convene()
