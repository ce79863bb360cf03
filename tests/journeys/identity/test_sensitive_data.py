"""A citizen's diagnosis, sums and reasons are encrypted wherever they are stored, and no page shows them after erasure."""

import asyncio
import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

import pytest
from aiokafka import AIOKafkaConsumer

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.contracts.intake import AnyRegistered
from shared.contracts.sensitive import DataOwner, EncryptionContext
from shared.contracts.topics import CASE_SERVICES
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.subscriptions.held_events import list_dead_letter_events
from shared.transport.cluster import KafkaCluster
from tests.journeys.erasure import erase_applicant, open_path
from tests.journeys.example_cases import play_and_compare
from tests.journeys.filing import create_registered_application
from tests.journeys.identity.signed_documents import assert_portal_case_is_signed, require_certificates
from tests.journeys.installation import DRY_RUN_HEADERS, Installation
from tests.journeys.social_assistance import (
    PAYMENTS,
    approve_list,
    pay_list,
    prepare_hardship_case,
    prepare_short_case,
    propose_list,
)
from tests.support.confirming import send_confirmed
from tests.support.variations import exhaustive_case
from tests.support.waiting import TEST_TIMEOUT_SECONDS

INNOVATION_PROCEDURE = "karaganda-2019/innovation-projects"
TITLE = "Ауруханадан кейінгі ем"
CORRECTION_REASON = "The surname is Bekova, not Bekov"
MONTHLY_SUM = "43405.80"
SECRETS = re.compile(
    rf"{TITLE}|{CORRECTION_REASON}|[\":]hiv[\":]|\"institution\"|43\s?405[.,]80|86\s?811[.,]60|\"21\.9\"|21,9 "
    r"|Category of §9\.3|Placed in a state"
)
"""The planted title and reason, and the category, sums and ground as codes and as texts."""
CASE_TOPICS = ("ApplicationRegistered.v2", "RegistrationCorrected", "ApplicationDecided", "ApplicationDetermined")
MONEY_TOPICS = ("PaymentMade", "GrantStopped", "MoneyReturned")


async def play_stopped_benefit(installation: Installation, *, with_sitting: bool = True) -> ExampleCaseDriver:
    """Grant `hiv` for November and December, pay both, stop it from December and record the repayment."""
    prepare = prepare_hardship_case if with_sitting else prepare_short_case
    case = await prepare(installation, what="hiv")
    case.applicant = replace(case.applicant, project={**case.applicant.project, "title": TITLE})
    first, *others = case.example_case.acts
    await case.perform_action(first)
    correction = {"reason": CORRECTION_REASON, "name": "Әлия Бекова"}
    await case.send_command("clerk", f"/api/intake/v1/applications/{case.application}/corrections", correction)
    for act in others:
        await case.perform_action(act)
    await installation.wait_until_consistent(case.application)
    executor, path = await case.stage.get_client("executor"), f"/api/commission/v1/entitlements/{case.application}"
    await send_confirmed(case.stage, f"{path}/payments", {})
    stop = {"number": case.applicant.number, "ground": "institution", "since": "2015-12-05"}
    await executor.command(f"{PAYMENTS}/circumstances", stop)
    await send_confirmed(case.stage, f"{path}/returns", {"sum": MONTHLY_SUM, "reference": "PP-1"})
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


@pytest.mark.exhaustive
@pytest.mark.parametrize("mode", ["kafka"], indirect=True)
async def test_no_topic_holds_the_diagnosis(installation: Installation) -> None:
    case = await play_stopped_benefit(installation)
    assert installation.system.cluster
    records = await read_kafka_records(installation.system.cluster, CASE_TOPICS + MONEY_TOPICS, case.application)
    assert not SECRETS.findall("".join(records))
    await assert_applicant_sees_the_secrets(case)


async def assert_applicant_sees_the_secrets(case: ExampleCaseDriver) -> None:
    state = await case.fetch_case_state("")
    assert (state["project"]["title"], state["given"]["returned"]) == (TITLE, MONTHLY_SUM)
    assert SECRETS.search(state["given"]["gives"]["what"])
    assert SECRETS.search(state["given"]["stopped"]["title"])


@contextmanager
def store_events_in(form: str) -> Iterator[None]:
    """Store new events as `encrypted`, or as an earlier release did (`released`)."""
    with pytest.MonkeyPatch.context() as patch:
        if form == "released":
            patch.setattr(EncryptionContext, "for_event", lambda event, keys, owner: keys)
        yield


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


BENEFIT_OPTIONS = re.compile(r'"options":\[.*?\],"earlier_help"')
"""The secretary's table offers all of the act's benefits for every case, which says nothing about the applicant."""


async def assert_nothing_is_shown(
    installation: Installation, reader: Client, paths: list[str], secrets: re.Pattern[str]
) -> None:
    for path in paths:
        response = await open_path(installation, reader, path)
        assert response.status_code < 500, path
        assert not secrets.findall(BENEFIT_OPTIONS.sub("", response.text)), path


async def assert_read_models_hold_nothing(installation: Installation, subject: str, secrets: re.Pattern[str]) -> None:
    """Assert that nothing is dead-lettered, and that a rebuild computes the subject's rows without the secrets."""
    for node in (installation.system.nodes[service] for service in CASE_SERVICES):
        assert not [held for held in await list_dead_letter_events(node.store) if held.subject == subject]
        for projector in node.read_model_projectors:
            rows, holds = await projector.compute_read_model_rows(await projector.load_projection_input([subject]))
            assert (holds, secrets.findall("".join(rows))) == ([], []), projector.projection.name


@pytest.mark.parametrize("every_role", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
@pytest.mark.parametrize("form", ["encrypted", exhaustive_case("released")])
async def test_diagnosis_is_stored_encrypted_and_shown_nowhere_after_erasure(
    installation: Installation, form: str, every_role: bool
) -> None:
    since = await read_last_positions(installation)
    with store_events_in(form):
        case = await play_stopped_benefit(installation)
    readable = {kind for kind, text in await read_stored_events(installation, since) if SECRETS.search(text)}
    assert bool(readable) == (form == "released"), readable
    await assert_applicant_sees_the_secrets(case)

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
        await assert_nothing_is_shown(installation, reader, paths, SECRETS)
    for path in (f"/cases/{case.application}", f"/entitlements/{case.application}"):
        assert "data was erased" in (await open_path(installation, readers[0], path)).text
    assert (await installation.send(executor, lifted, lifting, headers=DRY_RUN_HEADERS)).status_code == 422
    assert await readers[0].get(budget) == budget_before
    await assert_read_models_hold_nothing(installation, case.application, SECRETS)

    # A reason to stop that is recorded after the erasure counts, so it can be lifted.
    reason = {"number": case.applicant.number, "ground": "institution"}
    await executor.command(f"{PAYMENTS}/circumstances", reason | {"since": "2015-12-05"})
    await executor.command(lifted, reason | {"why": "mistaken", "reason": "-"})


async def test_business_keeps_its_title_readable_but_not_a_corrections_reason(installation: Installation) -> None:
    since, filing = await read_last_positions(installation), await create_registered_application(installation)
    correction = {"reason": CORRECTION_REASON, "name": "Әлия Бекова"}
    await installation.send_ok("clerk", f"/api/intake/v1/applications/{filing.id}/corrections", correction)
    details = await filing.get_details()
    stored = "".join(text for _, text in await read_stored_events(installation, since))
    assert (details["project"]["title"] in stored, CORRECTION_REASON in stored) == (True, False)
    assert details["corrections"][0]["reason"] == CORRECTION_REASON


@pytest.mark.parametrize("form", ["encrypted", "released"])
async def test_erased_person_on_a_list_keeps_no_ground(installation: Installation, form: str) -> None:
    since, number = await read_last_positions(installation), installation.new_iin()
    with store_events_in(form):
        case = await propose_list(installation, (installation.new_iin(), "Бекзат"), (number, "Айгүл"))
        await approve_list(case)
        executor, reason = await case.stage.get_client("executor"), {"number": number, "ground": "institution"}
        await executor.command(f"{PAYMENTS}/circumstances", reason | {"since": "2016-04-17"})
        await pay_list(installation, case)
        await installation.wait_until_consistent(f"{case.application}:1")
    readable = {kind for kind, text in await read_stored_events(installation, since) if SECRETS.search(text)}
    assert readable == (set() if form == "encrypted" else {"ShareChanged", "entitlement.stopped", "recipient.told"})
    struck = f"/api/intake/v1/applications/{case.application}/people/struck"
    [line] = (await executor.get(struck))["lines"]
    assert SECRETS.search(line["struck"])

    await erase_applicant(installation, case, line["person"])

    paths = [struck, f"/cases/{case.application}/people", f"/api/commission/v1/facts/{case.application}:1"]
    for reader in (executor, installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))):
        await assert_nothing_is_shown(installation, reader, paths, SECRETS)
    assert (await executor.get(struck))["struck"] == 1
    lifting = reason | {"why": "no-longer-so", "reason": "-"}
    assert (await installation.send(executor, f"{PAYMENTS}/circumstances/lifted", lifting)).status_code == 422
    await assert_read_models_hold_nothing(installation, f"{case.application}:1", SECRETS)


async def prepare_citizens_case(
    installation: Installation, procedure: str, example: str, monkeypatch: pytest.MonkeyPatch
) -> tuple[ExampleCaseDriver, re.Pattern[str]]:
    """Return an example case with a planted title and amount, and the pattern of its secrets.

    No bundled act gives a citizen a contract or an expert examination, so every applicant counts as one here.
    """
    monkeypatch.setattr(AnyRegistered, "get_data_owner", lambda event: DataOwner(event.applicant.person))
    published, example_case = load_example_case(procedure, example)
    start = parse_local_time(example_case.acts[0].at, published.edition.act.zone)
    stage = await installation.get_stage(procedure, start)
    case = ExampleCaseDriver(stage, example_case)
    amount = {"amount": "1234567.00"} if "amount" in case.applicant.project else {}
    case.applicant = replace(case.applicant, project={**case.applicant.project, "title": TITLE, **amount})
    grounds = (f'"{ground.code}"|{ground.title.en}' for ground in published.edition.procedure.refusal_grounds)
    return case, re.compile("|".join((TITLE, r"1\s?234\s?567", *grounds)))


async def assert_erasure_leaves_nothing(
    installation: Installation, case: ExampleCaseDriver, secrets: re.Pattern[str]
) -> None:
    await erase_applicant(installation, case)
    paths = await list_case_paths(installation, case)
    for reader in (
        await case.stage.get_client("head"),
        installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR)),
    ):
        await assert_nothing_is_shown(installation, reader, paths, secrets)
    await assert_read_models_hold_nothing(installation, case.application, secrets)


@pytest.mark.typesets
async def test_citizens_case_signed_by_certificate_opens_after_erasure(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This is also the portal case whose result and signatures CI checks."""
    require_certificates(installation, monkeypatch)
    case, secrets = await prepare_citizens_case(installation, INNOVATION_PROCEDURE, "portal-granted", monkeypatch)
    since = await read_last_positions(installation)
    await play_and_compare(case.stage.published, case.example_case, case)
    await installation.wait_until_consistent(case.application)
    assert [kind for kind, text in await read_stored_events(installation, since) if secrets.search(text)] == []
    await assert_portal_case_is_signed(case, "portal-granted")
    await assert_erasure_leaves_nothing(installation, case, secrets)


@pytest.mark.exhaustive
@pytest.mark.parametrize("form", ["encrypted", "released"])
@pytest.mark.parametrize(
    ("procedure", "example"),
    [
        (INNOVATION_PROCEDURE, "portal-granted"),
        ("karaganda-2019/infrastructure", "granted"),
        ("karaganda-2019/new-business-ideas", "refused"),
        ("sozak-2015/hardship", "refused"),
    ],
)
async def test_citizens_case_of_any_procedure_opens_after_erasure(
    installation: Installation, procedure: str, example: str, form: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    case, secrets = await prepare_citizens_case(installation, procedure, example, monkeypatch)
    since = await read_last_positions(installation)
    with store_events_in(form):
        await case.play_all_actions()
        await installation.wait_until_consistent(case.application)
    readable = {kind for kind, text in await read_stored_events(installation, since) if secrets.search(text)}
    assert bool(readable) == (form == "released"), readable
    await assert_erasure_leaves_nothing(installation, case, secrets)
