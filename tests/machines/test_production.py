"""The set-up that the manual prescribes: nginx with TLS, a stack, and PostgreSQL with TLS and a synchronous standby."""

import asyncio
import os
import random
import shutil
import ssl
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from dataclasses import dataclass, replace
from pathlib import Path

import httpx
import pytest

from deploy.kafka.addresses import find_free_ports
from deploy.postgres.provision import get_database_name
from reglament.storage.backup_encryption import create_key_file
from reglament.storage.home import InstallationHome
from reglament.storage.stores import DATABASES
from shared.contracts.services import SERVICES
from tests.browser.chromium import launch_chromium
from tests.faults.journal import Journal, RetryingTransport
from tests.faults.plans import HARDSHIP_PROCEDURE
from tests.faults.stack import StackProcess
from tests.faults.stack_chaos import StackChaosRun
from tests.faults.workload import run_workload
from tests.machines.production.memory import read_memory_limits, record_peak_memory
from tests.machines.production.nginx import NGINX_PACKAGES, Nginx, configure_proxy, configure_relay
from tests.machines.production.replicated_postgres import (
    ADMIN,
    PASSWORD,
    ReplicatedPostgres,
    fetch_postgres,
    run_replicated_postgres,
)
from tests.machines.production.users import WatchedCase, log_in_with_many_roles, upload_large_scans
from tests.support.certificates import create_listener_pem
from tests.support.system_packages import unpack_packages
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually, run_in_background
from tests.support.webhooks import run_receiver

pytestmark = [pytest.mark.alone, pytest.mark.exhaustive, pytest.mark.timeout(1800)]


@dataclass
class Site:
    """All servers. The stack reaches PostgreSQL through `relay`, which stands for its name in DNS."""

    folder: Path
    stack: StackProcess
    postgres: ReplicatedPostgres
    relay: Nginx
    url: str
    plain_url: str
    tls: ssl.SSLContext

    async def get(self, url: str) -> httpx.Response:
        async with httpx.AsyncClient(verify=self.tls, trust_env=False, timeout=60) as http:
            return await http.get(url)

    async def stop(self) -> None:
        await self.stack.run_cli("down")
        await asyncio.to_thread(self.stack.process.wait)

    async def start(self) -> None:
        self.stack.start()
        await self.stack.wait_until_ready()

    async def run_with_default_tls(self, *command: str | Path) -> None:
        """Run a command without demanding TLS. It must use TLS anyway, because the server accepts nothing else."""
        variables = self.stack.variables | {"PGSSLMODE": "prefer"}
        await replace(self.stack, variables=variables).run_cli(*map(str, command))

    async def run_with_bundled_programs(self, *command: str | Path) -> None:
        """As in the Docker image, unless this machine has a system package of PostgreSQL."""
        variables = self.stack.variables | {"PATH": os.environ["PATH"]}
        await replace(self.stack, variables=variables).run_cli(*map(str, command))


@pytest.fixture
async def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Site]:
    if not (shutil.which("apt-get") and (programs := fetch_postgres(tmp_path / "conda"))):
        pytest.skip("needs apt-get, and either micromamba or an installed PostgreSQL 17 or 18")
    unpack_packages(tmp_path, *NGINX_PACKAGES)
    certificate, trusted = create_listener_pem(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", str(trusted))
    monkeypatch.setattr("tests.faults.workload.CLIENT_COUNT", 3)
    tls = ssl.create_default_context()
    http_port, https_port, postgres_port = find_free_ports(3)
    variables = {
        "ADDRESS": f"https://127.0.0.1:{https_port}",
        "POSTGRES_HOST": "127.0.0.1",
        "POSTGRES_PORT": str(postgres_port),
        "POSTGRES_ADMIN": ADMIN,
        "POSTGRES_ADMIN_PASSWORD": PASSWORD,
        "PGSSLMODE": "verify-full",
        "PGSSLROOTCERT": str(trusted),
        "PATH": f"{os.environ['PATH']}:{programs}",
    }
    stack = StackProcess(tmp_path / "home", replicas=1, variables=variables)
    async with run_replicated_postgres(programs, tmp_path, certificate) as postgres:
        with (
            Nginx(tmp_path, tmp_path / "relay", configure_relay(postgres_port, postgres.primary.port)) as relay,
            Nginx(tmp_path, tmp_path / "proxy", configure_proxy(http_port, https_port, stack.port, certificate)),
            stack,
        ):
            await stack.wait_until_ready()
            yield Site(tmp_path, stack, postgres, relay, variables["ADDRESS"], f"http://127.0.0.1:{http_port}", tls)


async def start_workload(site: Site, running: AsyncExitStack) -> StackChaosRun:
    rng = random.Random(1)
    journal = running.enter_context(Journal(site.folder / "journal"))
    transport = RetryingTransport(journal, rng, httpx.AsyncHTTPTransport(verify=site.tls))
    token = InstallationHome.open(site.stack.home).issue_operator_token()
    receiver = await running.enter_async_context(run_receiver())
    workload = await running.enter_async_context(run_workload(site.url, token, transport, receiver))
    return StackChaosRun(site.stack, workload, rng)


async def check_servers(site: Site) -> None:
    assert (await site.get(f"{site.plain_url}/api/intake/v1/health")).status_code == 403
    assert (await site.get(f"{site.plain_url}/login")).headers["Location"] == "https://grants.example.kz/login"
    assert len((await site.get(f"{site.url}/login")).headers.get_list("Strict-Transport-Security")) == 1
    assert (await site.get(f"{site.url}/metrics")).is_client_error
    requirements = await site.stack.run_cli("check", "--json", exit_codes=(0, 1))
    assert [need["says"] for need in requirements if need["name"] == "backups"] == ["pg_dump can read the server"]


async def restart(site: Site, watched: WatchedCase) -> None:
    await site.stop()
    response = await site.get(site.url)
    assert response.status_code == 503
    assert "Система временно недоступна" in response.text
    assert {"retry-after", "strict-transport-security"} <= set(response.headers)
    await watched.page.get_by_text("may be out of date").wait_for()
    await site.start()


async def switch_over(site: Site) -> None:
    """Move the address only when every service has visited the old primary, which goes on running as the standby."""

    async def has_every_service_visited() -> bool:
        log = site.postgres.standby.log.read_text()
        return all(f"connection authorized: user={service} " in log for service in SERVICES)

    await site.postgres.switch_over()
    await eventually(has_every_service_visited)
    site.relay.reload(configure_relay(int(site.stack.variables["POSTGRES_PORT"]), site.postgres.primary.port))
    await site.stack.wait_until_ready()


async def restore(site: Site, backup: Path, key: Path) -> None:
    await site.stop()
    site.stack.home.rename(site.folder / "old-home")
    for database in map(get_database_name, DATABASES):
        await site.postgres.primary.query(f"alter database {database} rename to old_{database}")
    await site.run_with_bundled_programs("restore", backup, "--key", key)
    await site.start()


async def test_prescribed_set_up_loses_nothing_within_its_memory_limits(site: Site) -> None:
    peaks = Counter[str]()
    series = site.folder / "backups"
    key = site.folder / "backup.key"
    nightly_backup = ("backup", series, "--keep", "1", "--encrypt-to", create_key_file(key))
    await check_servers(site)
    async with run_in_background(record_peak_memory(site.stack.home, peaks)), AsyncExitStack() as running:
        browser = await running.enter_async_context(launch_chromium())
        page = await browser.new_page(base_url=site.url, ignore_https_errors=True)
        run = await start_workload(site, running)
        operator = run.workload.stages[HARDSHIP_PROCEDURE].operator
        await log_in_with_many_roles(page, operator)
        operator.http.timeout = TEST_TIMEOUT_SECONDS  # A login that timed out cannot be sent again.
        watched = await WatchedCase.open(run.workload, page, site.tls)
        scans = await upload_large_scans(operator.http, site.tls)

        await switch_over(site)
        await watched.require_live_updates()
        await restart(site, watched)
        await watched.require_live_updates()
        await page.close()

        await asyncio.gather(site.run_with_bundled_programs(*nightly_backup), watched.finish())
        await run.workload.finish()
        await run.wait_until_idle()
        assert {area: lines for area, lines in (await run.find_damage()).items() if lines} == {}

        await site.run_with_default_tls(*nightly_backup)
        [backup] = series.iterdir()
        await restore(site, backup, key)
        await run.wait_until_idle()
        assert await run.find_damaged_events() == []
        await asyncio.gather(*(scan.require_intact(operator.http) for scan in scans))
    print(run.workload.count_work(), dict(peaks))
    limits = read_memory_limits()
    assert len(peaks) == len(site.stack.list_processes())
    assert {name: peak for name, peak in peaks.items() if peak >= limits[name]} == {}
