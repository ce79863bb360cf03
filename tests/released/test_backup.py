"""Tests that a backup made by the released version restores correctly and gives the same API responses as before."""

import gzip
import hashlib
import json
import re
import tarfile
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import httpx
import pytest
import pytest_asyncio

from reglament.client.client import Answered, Client
from reglament.client.verify import Verification
from reglament.demo import signing
from reglament.demo.login import log_in_with_certificate
from reglament.storage.home import InstallationHome
from reglament.storage.restore import restore_full_backup
from shared.contracts.payment_orders import ORDERS_PATH
from tests.access.scenes import IBAN
from tests.faults.process import SystemProcess
from tests.intake.agencies.feed.reading import KARAGANDA, read_to_the_end
from tests.released.answers import UNCOMPARED_MEDIA_TYPES, find_differences
from tests.released.corrections import assert_only_corrections_differ
from tests.released.releases import RELEASES_WITH_BACKUP, optional_list
from tests.support.agencies import add_agency
from tests.support.variations import variations
from tests.support.waiting import eventually

pytestmark = pytest.mark.server

PASSWORD = "demonstration-only"
UPLOADED_FILE = re.compile(r"/documents/[0-9a-f]{64}$|/scan$|/archive$")
"""Paths of uploaded files. Releases after d7efafa recorded their SHA-256 digests."""
ORDER_SOURCE = re.compile(
    r"/api/commission/v1/((?P<contract>contracts/[\w-]+)|(?P<list>lists/[\w-]+)/pay-list.xlsx"
    r"|payments/(?P<provider>[\w-]+)/pay-lists/(?P<number>\d+))"
)


class RestoredInstallation:
    """The restored, running installation, with a logged-in client for each person."""

    def __init__(self, http: httpx.AsyncClient, operator: Client, release: Path) -> None:
        self.http, self.people = http, {"operator": operator}
        self.release = release
        self.numbers = json.loads((release / "people.json").read_text())

    async def client_for(self, person_name: str) -> Client:
        if person_name not in self.people and person_name.startswith("holder"):
            self.people[person_name] = await log_in_with_certificate(self.http, self.numbers[person_name])
        if person_name not in self.people:
            self.people[person_name] = await self.people["operator"].log_in(self.numbers[person_name], PASSWORD)
        return self.people[person_name]

    async def fetch(self, person_name: str | None, path: str, language: str, recorded: Any) -> list[Any]:
        """Return the status, media type and content of a GET, retrying until the read model has caught up."""
        headers = {"Accept-Language": language}
        if person_name is not None:
            headers["Authorization"] = f"Bearer {(await self.client_for(person_name)).token}"
        responses: list[httpx.Response] = []

        async def is_up_to_date() -> bool:
            responses.append(await self.http.get(path, headers=headers))
            return not {"Retry-After", "Reglament-Behind"} & {name.title() for name in responses[-1].headers}

        await eventually(is_up_to_date)
        kind = responses[-1].headers["Content-Type"].partition(";")[0]
        if recorded and responses[-1].is_success and UPLOADED_FILE.search(path):
            return [responses[-1].status_code, kind, hashlib.sha256(responses[-1].content).hexdigest()]
        if kind.startswith(UNCOMPARED_MEDIA_TYPES):
            return [responses[-1].status_code, kind, recorded]  # rendered files only need to arrive with the same type
        content = responses[-1].json() if "json" in kind else responses[-1].text
        return [responses[-1].status_code, kind, content]


@pytest_asyncio.fixture(
    scope="module",
    loop_scope="session",
    params=variations(RELEASES_WITH_BACKUP, always=RELEASES_WITH_BACKUP[-1:]),
    ids=lambda release: release.name,
)
async def restored(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[RestoredInstallation]:
    release = request.param
    folder = tmp_path_factory.mktemp("released")
    with tarfile.open(release / "backup.tar") as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)  # added in 3.11.4, expected from 3.12
        packed.extractall(folder / "backup")
    await restore_full_backup(folder / "home", folder / "backup")
    with SystemProcess(folder / "home") as system:
        await system.wait_until_ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=30) as http:
            operator = Client(http, InstallationHome.open(system.home).issue_operator_token())
            # The legal clock is stopped in the backup, so no deadline passes during startup.
            await operator.put("/api/demonstration/v1/clock", {"now": (release / "clock").read_text().strip()})
            yield RestoredInstallation(http, operator, release)


async def test_restored_backup_passes_verification(restored: RestoredInstallation) -> None:
    assert (await Verification(restored.people["operator"], lambda _: None, patience=20).run())["differences"] == []


async def test_restored_backup_gives_the_released_responses(restored: RestoredInstallation) -> None:
    found = []
    translated = set(optional_list(restored.release / "translated.json"))
    for line in gzip.decompress((restored.release / "answers.jsonl.gz").read_bytes()).splitlines():
        person_name, path, language, *was = json.loads(line)
        now = await restored.fetch(person_name, path, language, recorded=was[2])
        found += [f"{path} {difference}" for difference in find_differences(was, now, translated=translated)]
    assert_only_corrections_differ(restored.release, "responses", found)


async def test_cases_from_before_the_upgrade_are_in_the_register(restored: RestoredInstallation) -> None:
    operator = restored.people["operator"]
    listed = [case["id"] async for page in operator.pages("/api/intake/v1/applications") for case in page["items"]]
    _, _, register = await restored.fetch("operator", "/api/intake/v1/register?limit=200", "en", recorded=None)
    assert register["total"] == len(listed) > 0
    assert {row["id"] for row in register["items"]} == set(listed)


async def test_security_log_shows_the_grants_from_before_the_upgrade(restored: RestoredInstallation) -> None:
    auditor, member = restored.people["operator"], await restored.client_for("chair")
    account = (await member.get("/api/intake/v1/accounts/me"))["account"]
    roles = await auditor.get("/api/intake/v1/security-log", account=account, kind="role-granted")
    seats = await auditor.get("/api/commission/v1/security-log", account=account, kind="seat-granted")
    assert ("chair", None) in {(entry["details"]["role"], entry["source"]) for entry in roles["items"]}
    assert any(entry["summary"].startswith("chair, ") and entry["actor"] for entry in seats["items"])


async def test_unfinished_case_from_the_backup_can_continue(restored: RestoredInstallation) -> None:
    refusals = []
    for step in json.loads((restored.release / "next.json").read_text()):
        if "at" in step:
            await restored.people["operator"].put("/api/demonstration/v1/clock", {"now": step["at"]})
        caller, body = await restored.client_for(step["who"]), step["said"]
        if step["path"].endswith("/pay-lists"):  # A returned payment waits until the account is entered again.
            with pytest.raises(Answered) as refusal:
                await caller.command(step["path"], body)
            refusals.append(f"{step['path']} answers {refusal.value.status} {refusal.value.problem['code']}")
            await caller.command(f"{step['then'][1]}/account", {"iban": IBAN}, method="PUT")
        if step.get("signed"):
            body = await signing.add_signature(caller, restored.numbers[step["who"]], step["path"], body)
        assert await caller.command(step["path"], body), step["path"]
    assert_only_corrections_differ(restored.release, "commands", refusals)


async def test_first_agency_reads_the_cases_from_before_the_upgrade(restored: RestoredInstallation) -> None:
    operator = restored.people["operator"]
    events, _ = await read_to_the_end(await (await add_agency(operator, "cases", "money")).log_in())
    cases = [case async for page in operator.pages("/api/intake/v1/applications") for case in page["items"]]
    registered = {event["subject"] for event in events if event["type"] == "reglament.case.registered.v1"}
    assert registered == {case["id"] for case in cases if case["procedure"] == KARAGANDA}
    assert ("contract", "3000000.00") in {(event["data"].get("outcome"), event["data"].get("sum")) for event in events}
    assert [
        held for held in await operator.get("/api/intake/v1/parked", waiting=True) if held["reader"] == "feed"
    ] == []


async def test_treasury_reports_on_the_orders_from_before_the_upgrade(restored: RestoredInstallation) -> None:
    """Every line can be confirmed, except the one that was sent back if the unfinished cases have continued."""
    operator, outcomes = restored.people["operator"], Counter[str]()
    procedures = ["karaganda-2019/new-business-ideas", "sozak-2015/hardship", "sozak-2015/memorial-days"]
    treasury = await (await add_agency(operator, "pay", procedures=procedures)).log_in()
    today = "2026-01-12"  # The backup's own clock was set back, to before some of its orders.
    await operator.put("/api/demonstration/v1/clock", {"now": f"{today}T06:00:00Z"})
    for order in list_recorded_orders(restored.release):
        for line in (await treasury.get(order))["items"]:
            try:
                await treasury.command(
                    f"{order}/outcomes", {"lines": [{"line": line["line"], "outcome": "paid", "on": today}]}
                )
                outcomes[order.split("/")[5]] += 1
            except Answered as refusal:
                outcomes[refusal.problem["code"]] += 1
    returned = min(outcomes.pop("payment-already-returned", 0), 1)
    of_benefits = {"lists": 2, "pay-lists": 2 - returned}
    assert outcomes == {"contracts": 1} | ({} if restored.release.name == "d7efafa" else of_benefits)


def list_recorded_orders(release: Path) -> set[str]:
    """Return the paths of the orders whose contract in force or table for the bank is among the recorded responses."""
    orders = set()
    for line in gzip.decompress((release / "answers.jsonl.gz").read_bytes()).splitlines():
        _, path, _, status, _, content = json.loads(line)
        if status == 200 and (match := ORDER_SOURCE.fullmatch(path)):
            if match["provider"]:
                orders.add(f"{ORDERS_PATH}/pay-lists/{match['provider']}/{match['number']}")
            elif match["list"] or content["state"] == "in-force":
                orders.add(f"{ORDERS_PATH}/{match['list'] or match['contract']}")
    return orders
