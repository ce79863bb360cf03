"""An office in an installation under Docker, whose cases go through all their steps."""

import json
import re
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from functools import partial
from pathlib import Path

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH
from reglament.storage.home import InstallationHome
from tests.benchmarks.day_casework import STAGES, Casework
from tests.benchmarks.day_offices import get_today, list_office_codes, set_up_office, write_acts
from tests.benchmarks.day_people import Browsers
from tests.benchmarks.day_stack import RunningStack
from tests.deploy.manual_commands import INSTALL
from tests.docker.host import DockerHost
from tests.support.login_attempts import log_in_first_time
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

[ACT] = list_office_codes(1)
FIRST_OPERATOR = {"number": "900514400217", "name": "Сәуле Омарова", "password": "a long phrase about the steppe"}


async def install(host: DockerHost, release: Path, commands: list[str] = INSTALL) -> Casework:
    """Follow the manual with an act in `deploy/own`, sign up, and staff the act's office."""
    write_acts(release, host.root / "acts", 1)
    host.run("cp -r ../acts deploy/own; chmod a+rx deploy/own; chmod -R a+rX deploy/own/acts")
    host.run("echo REGLAMENT_REGULATIONS=/own/acts >> .env")
    printed = await host.follow(commands)
    assert "cannot read" not in printed
    [code] = re.findall(r"with the code (\S+)", printed)
    async with _connect(host) as browsers:
        operator = browsers.stack.operator
        await Client(operator.http).command(f"{INTAKE_PATH}/installation/operator", {"code": code, **FIRST_OPERATOR})
        await eventually(partial(_is_act_published, operator))  # A worker publishes it when the API is already ready.
        casework = Casework(await set_up_office(operator, ACT))
        budget = f"{COMMISSION_PATH}/budgets/{casework.office.code}/{get_today().year}"
        await browsers.get(casework.pick_official("head")).api.command(budget, {"amount": "10000000"}, method="PUT")
    return casework


async def _is_act_published(operator: Client) -> bool:
    with suppress(Answered):
        await operator.get(f"{INTAKE_PATH}/procedures/{ACT}/hardship")
        return True
    return False


@asynccontextmanager
async def _connect(host: DockerHost) -> AsyncIterator[Browsers]:
    home = InstallationHome.open(host.clone / ".reglament")
    async with AsyncExitStack() as exits:
        http = httpx.AsyncClient(base_url=host.url, timeout=TEST_TIMEOUT_SECONDS, trust_env=False)
        operator = Client(await exits.enter_async_context(http), home.issue_operator_token())
        yield Browsers(RunningStack(0, home, operator), exits)


async def play_case(host: DockerHost, casework: Casework) -> str:
    async with _connect(host) as browsers:
        await casework.register(browsers)
        for stage in STAGES[:-1]:
            if stage == "sitting":
                await casework.hold_sitting(browsers, 1, signs_with_eds=False)
            else:
                await casework.take_step(browsers, stage, may_retry=True)
    return casework.waiting["ended"][-1].id


async def list_granted_cases(host: DockerHost, casework: Casework) -> set[str]:
    """Verify the installation, and read the register. Each case's page must open."""
    assert json.loads(host.run("reglament verify --json 2> /dev/null"))["clean"]
    async with _connect(host) as browsers:
        head = browsers.get(casework.pick_official("head"))
        register = await head.api.get(f"{INTAKE_PATH}/register", outcome="granted")
        for entry in register["items"]:
            await head.open_page(f"/cases/{entry['id']}")
    return {entry["id"] for entry in register["items"]}


async def read_first_operators_name(host: DockerHost) -> str:
    """The login needs the installation's secret, and the name needs the vault."""
    async with _connect(host) as browsers:
        login = log_in_first_time(browsers.stack.operator.http, FIRST_OPERATOR["number"], FIRST_OPERATOR["password"])
        return str((await (await login).get(f"{INTAKE_PATH}/accounts/me"))["name"])
