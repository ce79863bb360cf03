"""A citizen's diagnosis, sums and reasons are encrypted wherever they are stored, and no page shows them after erasure."""

import asyncio
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from uuid import UUID

import httpx
import pytest
from aiokafka import AIOKafkaConsumer

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.service_apps import build_service_node
from shared.contracts.sensitive import EncryptionContext
from shared.contracts.topics import READERS
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.subscriptions.held_events import list_held_back_events
from shared.transport.cluster import KafkaCluster
from tests.journeys.conftest import EMBEDDED_ONLY
from tests.journeys.installation import Installation
from tests.journeys.test_dry_runs import DRY_RUN_HEADERS
from tests.journeys.test_social_assistance import prepare_hardship_case
from tests.support.waiting import TEST_TIMEOUT_SECONDS

TITLE = "Ауруханадан кейінгі ем"
CORRECTION_REASON = "The surname is Bekova, not Bekov"
MONTHLY_SUM = "43405.80"
SECRETS = re.compile(
    rf"{TITLE}|{CORRECTION_REASON}|[\":]hiv[\":]|\"institution\"|43\s?405[.,]80|86\s?811[.,]60|\"21\.9\"|21,9 "
    r"|Category of §9\.3|Placed in a state"
)
"""The planted title and reason, and the category, sums and ground as codes and as texts."""
PAYMENTS = "/api/commission/v1/payments/sozak-social"
CASE_SERVICES = ("intake", *READERS["intake"])
CASE_TOPICS = ("ApplicationRegistered.v2", "RegistrationCorrected", "ApplicationDecided", "ApplicationDetermined")
MONEY_TOPICS = ("PaymentMade", "GrantStopped", "MoneyReturned")


async def play_stopped_benefit(installation: Installation) -> ExampleCaseDriver:
    """Grant `hiv` for November and December, pay both, stop it from December and record the repayment."""
    case = await prepare_hardship_case(installation, "hiv")
    case.applicant = replace(case.applicant, project={**case.applicant.project, "title": TITLE})
    first, *others = case.example_case.acts
    await case.perform_action(first)
    correction = {"reason": CORRECTION_REASON, "name": "Әлия Бекова"}
    await case.send_command("clerk", f"/api/intake/v1/applications/{case.application}/corrections", correction)
    for act in others:
        await case.perform_action(act)
    await installation.wait_until_consistent(case.application)
    executor, path = await case.stage.get_client("executor"), f"/api/commission/v1/entitlements/{case.application}"
    await executor.command(f"{path}/payments", {})
    stop = {"number": case.applicant.number, "ground": "institution", "since": "2015-12-05"}
    await executor.command(f"{PAYMENTS}/circumstances", stop)
    await executor.command(f"{path}/returns", {"sum": MONTHLY_SUM})
    await installation.wait_until_consistent(case.application)
    return case


async def read_stored_events(installation: Installation, since: dict[str, int]) -> Iterator[tuple[str, str]]:
    """Return the type, and the stream name with the data, of every event after these positions."""
    query = "select type, stream || ' ' || data from events where position > $1 and type not like '%Published'"
    nodes = installation.system.nodes
    rows = [await nodes[service].store.pool.fetch(query, position) for service, position in since.items()]
    return ((row[0], row[1]) for service_rows in rows for row in service_rows)


async def read_last_positions(installation: Installation) -> dict[str, int]:
    nodes = installation.system.nodes
    return {name: await nodes[name].store.pool.fetchval("select max(position) from events") for name in CASE_SERVICES}


async def read_kafka_records(cluster: KafkaCluster, topics: tuple[str, ...], application: str) -> list[str]:
    """Return the application's first record on each of these topics."""
    records: dict[str, str] = {}
    names = [cluster.prefix + topic for topic in topics]
    consumer = AIOKafkaConsumer(*names, auto_offset_reset="earliest", **cluster.client_options)
    async with consumer, asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while len(records) < len(names):
            if (record := await consumer.getone()).key == application.encode():
                records[record.topic] = record.value.decode()
    return list(records.values())


@pytest.mark.both_modes
async def test_no_event_store_or_topic_holds_the_diagnosis(installation: Installation) -> None:
    since = await read_last_positions(installation)
    case = await play_stopped_benefit(installation)
    assert {kind for kind, text in await read_stored_events(installation, since) if SECRETS.search(text)} == set()
    if cluster := installation.system.cluster:
        records = await read_kafka_records(cluster, CASE_TOPICS + MONEY_TOPICS, case.application)
        assert not SECRETS.findall("".join(records))
    state = await case.fetch_case_state("")
    assert (state["project"]["title"], state["given"]["returned"]) == (TITLE, MONTHLY_SUM)
    assert SECRETS.search(state["given"]["gives"]["what"])
    assert SECRETS.search(state["given"]["stopped"]["title"])


@EMBEDDED_ONLY
async def test_topic_granted_to_an_agency_keeps_its_released_form(
    installation: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "agencies.yaml").write_text("- {name: treasury, topics: [ApplicationDetermined]}")
    monkeypatch.setenv("REGLAMENT_AGENCIES", str(tmp_path / "agencies.yaml"))
    node = installation.system.nodes["commission"]
    restarted = build_service_node("commission", node.store, node.vault, node.clock)
    monkeypatch.setattr(node, "unencrypted_events", restarted.unencrypted_events)
    since = await read_last_positions(installation)
    await play_stopped_benefit(installation)
    readable = {kind: text for kind, text in await read_stored_events(installation, since) if SECRETS.search(text)}
    assert list(readable) == ["ApplicationDetermined"]
    assert "veiled" not in readable["ApplicationDetermined"]


async def list_case_paths(installation: Installation, case: ExampleCaseDriver) -> list[str]:
    """Return every API route that reads the case, its sitting or its entitlement, and the portal's pages of them."""
    ids = dict.fromkeys(("application", "entitlement", "subject"), case.application) | {"sitting": case.sitting}
    paths = [f"/cases/{case.application}{page}" for page in ("", "/receipt", "/papers/0", "/papers/1", "/history")]
    paths += [f"/entitlements/{case.application}", f"/sittings/{case.sitting}", f"/traces/{case.application}"]
    for api in (*CASE_SERVICES, "cabinet"):
        for path, operations in (await installation.http.get(f"/api/{api}/v1/openapi.json")).json()["paths"].items():
            names = set(re.findall(r"{(\w+)}", path))
            if "get" in operations and names and names <= ids.keys():
                paths.append(path.format(**ids))
    return paths


async def open_path(installation: Installation, reader: Client, path: str) -> httpx.Response:
    headers = {"Cookie": f"session={reader.token}", "Authorization": f"Bearer {reader.token}", "Accept-Language": "en"}
    return await installation.http.get(path, headers=headers)


async def erase_applicant(installation: Installation, case: ExampleCaseDriver) -> UUID:
    person = (await installation.load_case("intake", case.application)).person
    await case.stage.move_demo_clock(case.parse_local_time("2021-05-06 10:00"))
    await installation.send_ok(installation.operator, f"/api/intake/v1/persons/{person}/erasure")
    await installation.wait_until_consistent(str(person))
    return person


@pytest.mark.parametrize("every_role", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
@pytest.mark.parametrize("form", ["encrypted", "released"])
async def test_erased_case_opens_everywhere_and_shows_nothing(
    installation: Installation, form: str, every_role: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as earlier_release:
        if form == "released":
            earlier_release.setattr(EncryptionContext, "for_event", lambda event, keys, owner: keys)
        case = await play_stopped_benefit(installation)
    readers = [await case.stage.get_client("head"), installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))]
    if every_role:
        readers += [await case.stage.get_client(handle) for handle in ("executor", "secretary", "clerk", "chair")]
        readers += [installation.operator, await case.get_applicant_client()]
    executor, budget = await case.stage.get_client("executor"), "/api/commission/v1/budgets/sozak-social/2015"
    lifting = {"number": case.applicant.number, "ground": "institution", "why": "no-longer-so", "reason": "-"}
    lifted = f"{PAYMENTS}/circumstances/lifted"
    assert (await installation.send(executor, lifted, lifting, headers=DRY_RUN_HEADERS)).status_code == 204
    paths, budget_before = await list_case_paths(installation, case), await readers[0].get(budget)

    await erase_applicant(installation, case)

    for reader in readers:
        for path in paths:
            response = await open_path(installation, reader, path)
            assert response.status_code < 500, path
            assert not SECRETS.findall(response.text), path
    for path in (f"/cases/{case.application}", f"/entitlements/{case.application}"):
        assert "data was erased" in (await open_path(installation, readers[0], path)).text
    assert (await installation.send(executor, lifted, lifting, headers=DRY_RUN_HEADERS)).status_code == 422
    assert await readers[0].get(budget) == budget_before
    for node in map(installation.system.nodes.get, CASE_SERVICES):
        assert not [held for held in await list_held_back_events(node.store) if held.subject == case.application]
        for projector in node.read_model_projectors:
            rows, holds = await projector.read_events_and_compute_rows([case.application])
            assert (holds, SECRETS.findall("".join(rows))) == ([], []), projector.projection.name


@EMBEDDED_ONLY
@pytest.mark.exhaustive
async def test_reason_to_stop_that_is_recorded_after_an_erasure_counts(installation: Installation) -> None:
    case = await play_stopped_benefit(installation)
    await erase_applicant(installation, case)
    executor, reason = (
        await case.stage.get_client("executor"),
        {"number": case.applicant.number, "ground": "institution"},
    )
    await executor.command(f"{PAYMENTS}/circumstances", reason | {"since": "2015-12-05"})
    await executor.command(f"{PAYMENTS}/circumstances/lifted", reason | {"why": "mistaken", "reason": "-"})
