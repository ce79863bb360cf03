"""Tests that a backup made by the released version restores correctly and gives the same API responses as before."""

import gzip
import hashlib
import json
import re
from collections import Counter
from collections.abc import AsyncIterator
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import Any

import httpx
import pytest
import pytest_asyncio

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament import work_check
from reglament.client.client import Answered, Client
from reglament.client.verify import Verification
from reglament.demo import signing
from reglament.demo.login import log_in_with_certificate
from reglament.storage.home import InstallationHome
from services.commission.main import SERVICE as COMMISSION_SERVICE
from shared.contracts.payment_orders import ORDERS_PATH
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyRing
from tests.access.scenes import IBAN
from tests.architecture.sources import ROOT
from tests.faults.process import SystemProcess
from tests.intake.agencies.feed.reading import KARAGANDA, read_to_the_end
from tests.released.answers import UNCOMPARED_MEDIA_TYPES, add_absent_marks, find_differences, reduce_commands
from tests.released.backups import restore_release
from tests.released.corrections import assert_only_corrections_differ
from tests.released.releases import RELEASES, optional_list
from tests.support.agencies import add_agency
from tests.support.variations import variations
from tests.support.waiting import eventually

pytestmark = pytest.mark.server

BACKUPS = variations(RELEASES, always=[RELEASES[1], *RELEASES[-2:]])
with_backups = partial(pytest.mark.parametrize, "restored", indirect=True, ids=lambda release: release.name)
EVERY_RELEASE = with_backups(BACKUPS)
EARLY_RELEASES = with_backups(BACKUPS[:2])
"""These had no register, security log or agencies. Only they have a `next.json`."""
TOKEN_EXCHANGE = {
    "grant_type": "urn:ietf:params:oauth:grant-type:token-exchange",
    "subject_token_type": "urn:ietf:params:oauth:token-type:id_token",
}
PASSWORD = "demonstration-only"
FIELDS_REQUIRED_SINCE = {
    "large-change-of-figure": {"change_confirmed": True},
    "sum-differs-from-vote": {"difference_confirmed": True},
    "unbanked-rule-required": {"unbanked": "cash"},
    "invalid-input": {"reference": "PP-7"},
}
"""What the upgrade pages tell a program to add, by the error that its old request gets."""
DOCUMENT_BY_CODE = re.compile(r"(?P<codes>.*/papers/codes)/(?P<code>[\w-]+)(?P<file>/file)?")
"""The routes that had a document's code in their path. Those that replace them must give the same answers."""
UPLOADED_FILE = re.compile(r"/documents/[0-9a-f]{64}$|/scan$|/scans/\w+$|/archive$")
"""Paths of uploaded files. Releases after d7efafa recorded their SHA-256 digests."""
ORDER_SOURCE = re.compile(
    r"/api/commission/v1/((?P<contract>contracts/[\w-]+)|(?P<list>lists/[\w-]+)/pay-list.xlsx"
    r"|payments/(?P<provider>[\w-]+)/pay-lists/(?P<number>\d+))"
)


class RestoredInstallation:
    """The restored, running installation, with a logged-in client for each person."""

    def __init__(self, http: httpx.AsyncClient, operator: Client, release: Path, home: Path) -> None:
        self.http, self.people = http, {"operator": operator}
        self.release = release
        self.home = home
        self.verification: dict[str, Any] = {}
        self.changed_responses: list[str] = []
        self.numbers = json.loads((release / "people.json").read_text())
        logins_file = release / "logins.json"
        self.logins = json.loads(logins_file.read_text()) if logins_file.exists() else {}
        self.command_names = optional_list(release / "commands.json")
        self.line_marks = optional_list(release / "line_marks.json")

    async def client_for(self, person_name: str) -> Client:
        if person_name not in self.people:
            self.people[person_name] = await self._log_in(person_name)
        return self.people[person_name]

    async def _log_in(self, person_name: str) -> Client:
        login = self.logins.get(person_name, {})
        if "client_id" in login:
            return await self._log_in_as_agency(login)
        if person_name.startswith("holder"):
            return await log_in_with_certificate(self.http, self.numbers[person_name])
        second_factor = {"code": login["recovery_codes"][-1]} if login else {}
        body = {"number": self.numbers[person_name], "password": PASSWORD} | second_factor
        response = await self.http.post("/api/intake/v1/sessions", json=body)
        return Client(self.http, response.raise_for_status().json()["token"])

    async def _log_in_as_agency(self, login: dict[str, str]) -> Client:
        grant = {"grant_type": "client_credentials"}
        if "id_token" in login:
            grant = TOKEN_EXCHANGE | {"subject_token": login["id_token"]}
        credentials = login["client_id"], login["client_secret"]
        response = await self.http.post("/api/agencies/v1/token", data=grant, auth=credentials)
        return Client(self.http, response.raise_for_status().json()["access_token"])

    async def _read(self, path: str, headers: dict[str, str]) -> httpx.Response:
        if not (document := DOCUMENT_BY_CODE.fullmatch(path)):
            return await self.http.get(path, headers=headers)
        route = f"{document['codes']}/{'downloads' if document['file'] else 'searches'}"
        return await self.http.post(route, json={"code": document["code"]}, headers=headers)

    async def fetch(self, person_name: str | None, path: str, language: str, recorded: Any) -> list[Any]:
        """Return the status, media type and content of a GET, retrying until the read model has caught up."""
        headers = {"Accept-Language": language}
        if person_name is not None:
            headers["Authorization"] = f"Bearer {(await self.client_for(person_name)).token}"
        responses: list[httpx.Response] = []

        async def is_up_to_date() -> bool:
            responses.append(await self._read(path, headers))
            if isinstance(recorded, dict) and recorded.get("status") == responses[-1].status_code:
                return True  # A recorded refusal may suggest a retry too.
            return not {"Retry-After", "Reglament-Behind"} & {name.title() for name in responses[-1].headers}

        await eventually(is_up_to_date)
        kind = responses[-1].headers["Content-Type"].partition(";")[0]
        if recorded and responses[-1].is_success and UPLOADED_FILE.search(path):
            return [responses[-1].status_code, kind, hashlib.sha256(responses[-1].content).hexdigest()]
        if kind.startswith(UNCOMPARED_MEDIA_TYPES):
            return [responses[-1].status_code, kind, recorded]  # rendered files only need to arrive with the same type
        content = responses[-1].json() if "json" in kind else responses[-1].text
        if self.command_names and path.endswith("/commands") and responses[-1].is_success:
            content = reduce_commands(content, self.command_names)
        return [responses[-1].status_code, kind, add_absent_marks(path, content, self.line_marks)]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def restored(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[RestoredInstallation]:
    release = request.param
    home = await restore_release(release, tmp_path_factory.mktemp("released"))
    with SystemProcess(home) as system:
        await system.wait_until_ready()
        async with httpx.AsyncClient(base_url=system.url, timeout=30) as http:
            operator = Client(http, InstallationHome.open(system.home).issue_operator_token())
            # The legal clock is stopped in the backup, so no deadline passes during startup.
            await operator.put("/api/demonstration/v1/clock", {"now": (release / "clock").read_text().strip()})
            restored = RestoredInstallation(http, operator, release, home)
            # Both read the backup's own data, so they come before any test changes it.
            restored.verification = await Verification(operator, lambda _: None, patience=20).run()
            restored.changed_responses = await find_changed_responses(restored)
            yield restored


@EVERY_RELEASE
def test_restored_backup_passes_verification(restored: RestoredInstallation) -> None:
    assert restored.verification["differences"] == []


@EVERY_RELEASE
def test_restored_backup_gives_the_released_responses(restored: RestoredInstallation) -> None:
    assert_only_corrections_differ(restored.release, "responses", restored.changed_responses)


@EVERY_RELEASE
async def test_released_streams_fit_the_snapshots_schemas(restored: RestoredInstallation) -> None:
    build_dsn = EmbeddedPostgres(restored.home).build_database_dsn
    async with open_session(build_dsn(get_database_name("vault"))) as session:
        keys = KeyRing(dict(await session.fetch("select person, key from keys")))
    async with open_session(build_dsn(get_database_name("commission"))) as session:
        rows = await session.fetch(f"{SELECT_EVENTS_SQL} order by stream, version", record_class=EventRow)
    streams = groupby(rows, key=lambda row: row.stream)
    aggregates = [
        (schema, COMMISSION_SERVICE.event_registry.replay(schema.aggregate, list(events), keys))
        for stream, events in streams
        if (schema := COMMISSION_SERVICE.snapshots.find_schema(stream))
    ]
    assert aggregates or restored.release == RELEASES[0]  # That one had no benefits.
    for schema, aggregate in aggregates:
        assert vars(schema.deserialize(schema.serialize(aggregate))) == vars(aggregate)


@EVERY_RELEASE
async def test_check_names_the_busy_offices_that_lack_officials(
    restored: RestoredInstallation, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def list_offices(needed: int) -> set[str]:
        monkeypatch.setattr(work_check, "MIN_CONFIRMING_OFFICIALS", needed)
        return {line.name for line in await work_check.check_second_officials(EmbeddedPostgres(restored.home))}

    assert await list_offices(needed=2) < await list_offices(needed=100)


async def find_changed_responses(restored: RestoredInstallation) -> list[str]:
    found = []
    translated = set(optional_list(restored.release / "translated.json"))
    closed_lists = optional_list(restored.release / "closed_lists.json")
    for line in gzip.decompress((restored.release / "answers.jsonl.gz").read_bytes()).splitlines():
        person_name, path, language, *was = json.loads(line)
        now = await restored.fetch(person_name, path, language, recorded=was[2])
        is_closed = partial(is_closed_list, closed_lists, path) if closed_lists else None
        found += [f"{path} {one}" for one in find_differences(was, now, translated=translated, is_closed=is_closed)]
    return found


def is_closed_list(patterns: list[str], path: str, field: str) -> bool:
    return any(re.search(pattern, f"{path} {field}") for pattern in patterns)


@EARLY_RELEASES
async def test_cases_from_before_the_upgrade_are_in_the_register(restored: RestoredInstallation) -> None:
    operator = restored.people["operator"]
    listed = [case["id"] async for page in operator.pages("/api/intake/v1/applications") for case in page["items"]]
    _, _, register = await restored.fetch("operator", "/api/intake/v1/register?limit=200", "en", recorded=None)
    assert register["total"] == len(listed) > 0
    assert {row["id"] for row in register["items"]} == set(listed)


async def copy_expired_security_entries(home: Path, service: str) -> None:
    """The migration leaves out events that are three real years old. Repeat its statement for only those."""
    [migration] = (ROOT / "services" / service / "migrations").glob("*_security_log*.sql")
    copying = migration.read_text().partition(";")[0]
    copying = copying.replace("e.at > now()", "e.at <= now()").replace("e.at + interval", "now() + interval")
    async with open_session(EmbeddedPostgres(home).build_database_dsn(get_database_name(service))) as session:
        await session.execute(f"{copying} on conflict do nothing")


@EARLY_RELEASES
async def test_password_from_a_receipt_opens_one_office(restored: RestoredInstallation) -> None:
    applicant = await restored.client_for(next(name for name in restored.numbers if name.startswith("applicant")))
    assert len((await applicant.get("/api/intake/v1/accounts/me/security"))["limited_to"]) == 1


@EARLY_RELEASES
async def test_security_log_shows_the_grants_from_before_the_upgrade(restored: RestoredInstallation) -> None:
    for service in ("intake", "commission"):
        await copy_expired_security_entries(restored.home, service)
    auditor, member = restored.people["operator"], await restored.client_for("chair")
    account = (await member.get("/api/intake/v1/accounts/me"))["account"]
    roles = await auditor.get("/api/intake/v1/security-log", account=account, kind="role-granted")
    seats = await auditor.get("/api/commission/v1/security-log", account=account, kind="seat-granted")
    assert ("chair", None) in {(entry["details"]["role"], entry["source"]) for entry in roles["items"]}
    assert any(entry["summary"].startswith("chair, ") and entry["actor"] for entry in seats["items"])


@EARLY_RELEASES
async def test_unfinished_cases_and_orders_from_the_backup_can_continue(restored: RestoredInstallation) -> None:
    await assert_unfinished_cases_continue(restored)
    await assert_treasury_reports_on_old_orders(restored)


async def assert_unfinished_cases_continue(restored: RestoredInstallation) -> None:
    refusals = []
    for step in json.loads((restored.release / "next.json").read_text()):
        if "at" in step:
            await restored.people["operator"].put("/api/demonstration/v1/clock", {"now": step["at"]})
        try:
            await send_step(restored, step)
        except Answered as refusal:
            code = refusal.problem["code"]
            refusals.append(f"{step['path']} answers {refusal.status} {code}")
            if code == "nobody-can-be-paid":  # A returned payment waits until the account is entered again.
                await restored.people["executor"].command(f"{step['then'][1]}/account", {"iban": IBAN}, method="PUT")
                await confirm_payments(restored)
            await send_step(restored, step, **FIELDS_REQUIRED_SINCE.get(code, {}))
        if step["who"] == "executor":
            await confirm_payments(restored)
    assert_only_corrections_differ(restored.release, "commands", refusals)


async def send_step(restored: RestoredInstallation, step: dict[str, Any], **fields: object) -> None:
    caller, body = await restored.client_for(step["who"]), step["said"] | fields
    if step.get("signed"):
        body = await signing.add_signature(caller, restored.numbers[step["who"]], step["path"], body)
    await caller.command(step["path"], body)


async def confirm_payments(restored: RestoredInstallation) -> None:
    head = await restored.client_for("head")
    for payer in await head.get("/api/commission/v1/payments"):
        for request in (await head.get(f"/api/commission/v1/payments/{payer['provider']}/confirmations"))["waiting"]:
            done = await head.command(f"/api/commission/v1/confirmations/{request['id']}/approval", {"reference": "7"})
            await head.get("/api/commission/v1/payments", after=done["after"])


@EARLY_RELEASES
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


async def assert_treasury_reports_on_old_orders(restored: RestoredInstallation) -> None:
    """Every line can be confirmed, even the one that was sent back when the unfinished cases continued."""
    operator, outcomes = restored.people["operator"], Counter[str]()
    procedures = ["karaganda-2019/new-business-ideas", "sozak-2015/hardship", "sozak-2015/memorial-days"]
    treasury = await (await add_agency(operator, "pay", procedures=procedures)).log_in()
    today = "2026-01-12"  # The backup's own clock was set back, to before some of its orders.
    await operator.put("/api/demonstration/v1/clock", {"now": f"{today}T06:00:00Z"})
    line_counts = count_lines_of_recorded_orders(restored.release)
    for order in line_counts:
        for line in (await treasury.get(order))["items"]:
            try:
                await treasury.command(
                    f"{order}/outcomes", {"lines": [{"line": line["line"], "outcome": "paid", "on": today}]}
                )
                outcomes[order] += 1
            except Answered as refusal:
                outcomes[refusal.problem["code"]] += 1
    assert outcomes == line_counts
    of_benefits = [] if restored.release.name == "d7efafa" else ["lists", "pay-lists"]
    assert sorted(order.split("/")[5] for order in line_counts) == ["contracts", *of_benefits]


def count_lines_of_recorded_orders(release: Path) -> dict[str, int]:
    """By an order's path: one line for a contract in force, and one for each IIN in the release's table for the bank."""
    counts = {}
    for line in gzip.decompress((release / "answers.jsonl.gz").read_bytes()).splitlines():
        _, path, _, status, _, content = json.loads(line)
        if status != 200 or not (match := ORDER_SOURCE.fullmatch(path)):
            continue
        if not match["contract"]:
            order = match["list"] or f"pay-lists/{match['provider']}/{match['number']}"
            counts[f"{ORDERS_PATH}/{order}"] = sum(bool(re.fullmatch(r"\d{12}", cell)) for cell in content)
        elif content["state"] == "in-force":
            counts[f"{ORDERS_PATH}/{match['contract']}"] = 1
    return counts
