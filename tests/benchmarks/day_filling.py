"""Part of the `day` benchmark: fill a real installation once a day, and start copies of it with any release.

One fixed release fills it, so that every run and both sides of a comparison start from the same data.
"""

import asyncio
import hashlib
import pickle
import shutil
import subprocess
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from reglament.demo.step_requests import COMMISSION_PATH
from tests.benchmarks.day_agencies import AGENCY_COUNT, Agencies, FeedReader
from tests.benchmarks.day_casework import STAGES, Casework
from tests.benchmarks.day_offices import MCI_TENGE, get_today, list_office_codes, set_up_office, write_acts
from tests.benchmarks.day_people import Browsers
from tests.benchmarks.day_signing import run_certificate_authority
from tests.benchmarks.day_stack import RunningStack, run_stack
from tests.benchmarks.people import generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.recipients_table import import_with_approval, write_recipients_table
from tests.benchmarks.releases import CHECKOUT, PREVIOUS_VERSION, extract_release
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.agencies import AddedAgency, add_agency
from tests.support.webhooks import WebhookReceiver, run_receiver

CACHE_FOLDER = CHECKOUT / "build" / "day"
CASES_PER_FILLED_SITTING = 10


@dataclass(frozen=True)
class FillingSize:
    """`cases_by_stage` is for each office. Each of the first `pay_lists` offices has imported benefits for one list."""

    offices: int
    cases_by_stage: dict[str, int]
    pay_lists: int
    pay_list_lines: int


@dataclass
class FilledRegion:
    """What a run must know about the installation. An agency is its name, its secret and its place in the feed."""

    offices: list[Casework]
    agencies: list[tuple[str, str, str]]
    treasury: tuple[str, str]


@dataclass
class RunningRegion:
    stack: RunningStack
    browsers: Browsers
    offices: list[Casework]
    agencies: Agencies
    treasury: AddedAgency


@asynccontextmanager
async def run_region(release: Path, size: FillingSize) -> AsyncIterator[RunningRegion]:
    """Start a copy of the filled installation. A later release upgrades it first."""
    cached = await _fill_unless_cached(size)
    filled: FilledRegion = pickle.loads((cached / "region.pickle").read_bytes())
    async with AsyncExitStack() as exits:
        folder = exits.enter_context(temporary_folder())
        _copy_with_owners(cached, folder)
        stack, receiver = await _start(exits, release, folder)
        readers = [
            FeedReader(AddedAgency(stack.operator, name, secret, ""), at) for name, secret, at in filled.agencies
        ]
        for reader in readers:
            await reader.agency.change(hook=receiver.url)
        treasury = AddedAgency(stack.operator, *filled.treasury, "")
        yield RunningRegion(stack, Browsers(stack, exits), filled.offices, Agencies(receiver, readers), treasury)


async def _start(exits: AsyncExitStack, release: Path, folder: Path) -> tuple[RunningStack, WebhookReceiver]:
    receiver, mail = await exits.enter_async_context(run_receiver()), FakeSmtpServer()
    await exits.enter_async_context(mail.open())
    settings = {
        "REGLAMENT_REGULATIONS": str(folder / "acts"),
        "REGLAMENT_EDS": str(await exits.enter_async_context(run_certificate_authority(folder))),
        "SMTP_HOST": "127.0.0.1",
        "SMTP_PORT": str(mail.port),
    }
    return await exits.enter_async_context(run_stack(folder / "home", release, is_demo=False, **settings)), receiver


def _copy_with_owners(source: Path, target: Path) -> None:
    """PostgreSQL's files may belong to another user."""
    subprocess.run(["cp", "-a", f"{source}/.", target], check=True)


async def _fill_unless_cached(size: FillingSize) -> Path:
    """The cache lasts for the day, because the cases' deadlines run."""
    sources = [Path(__file__).with_name(f"day_{name}.py").read_text() for name in ("filling", "casework", "offices")]
    cached = CACHE_FOLDER / f"{get_today()}-{hashlib.sha256(repr([size, sources]).encode()).hexdigest()[:12]}"
    if not (cached / "region.pickle").exists():
        with extract_release(PREVIOUS_VERSION) as release, temporary_folder() as folder:
            write_acts(release, folder / "acts", size.offices)
            async with AsyncExitStack() as exits:
                stack, receiver = await _start(exits, release, folder)
                filled = await _fill(Browsers(stack, exits), receiver, size)
            shutil.rmtree(CACHE_FOLDER, ignore_errors=True)
            cached.mkdir(parents=True)
            _copy_with_owners(folder, cached)
            (cached / "region.pickle").write_bytes(pickle.dumps(filled))
    return cached


async def _fill(browsers: Browsers, receiver: WebhookReceiver, size: FillingSize) -> FilledRegion:
    operator = browsers.stack.operator
    offices = [Casework(await set_up_office(operator, code)) for code in list_office_codes(size.offices)]
    procedures = [casework.office.procedure for casework in offices]
    treasury = await add_agency(operator, "pay", procedures=procedures)
    added = [
        await add_agency(operator, "cases", "terms", "money", procedures=procedures, hook=receiver.url)
        for _ in range(AGENCY_COUNT)
    ]
    await asyncio.gather(*(_fill_office(browsers, casework, size.cases_by_stage) for casework in offices))
    numbers = generate_iins(size.pay_lists * size.pay_list_lines)
    for casework in offices[: size.pay_lists]:
        await _import_benefits(browsers, casework, list(islice(numbers, size.pay_list_lines)))
    agencies = Agencies(receiver, [FeedReader(agency) for agency in added])
    await agencies.catch_up()
    readers = [(one.agency.name, one.agency.client_secret, one.cursor) for one in agencies.readers]
    return FilledRegion(offices, readers, (treasury.name, treasury.client_secret))


async def _fill_office(browsers: Browsers, casework: Casework, cases_by_stage: dict[str, int]) -> None:
    budget = f"{COMMISSION_PATH}/budgets/{casework.office.code}/{get_today().year}"
    await browsers.get(casework.pick_official("head")).api.command(budget, {"amount": "10000000000"}, method="PUT")
    for _ in range(sum(cases_by_stage.values())):
        await casework.register(browsers)
    for stage in STAGES[:-1]:
        while surplus := len(casework.waiting[stage]) - cases_by_stage[stage]:
            if stage == "sitting":
                await casework.hold_sitting(browsers, min(surplus, CASES_PER_FILLED_SITTING), signs_with_eds=False)
            else:
                await casework.take_step(browsers, stage, may_retry=True)


async def _import_benefits(browsers: Browsers, casework: Casework, numbers: list[str]) -> None:
    """This month is due to each of them."""
    with temporary_folder() as folder:
        file, head = folder / "recipients.xlsx", browsers.get(casework.pick_official("head")).api
        write_recipients_table(
            file, numbers, paid_through="none", decided_on=f"{get_today():01.%m.%Y}", tenge=MCI_TENGE
        )
        executor = browsers.get(casework.pick_official("executor")).api
        await import_with_approval(head, executor, casework.office.code, file)
