"""Observing cases from outside: each command gives one connected trace, and no personal data leaks."""

import asyncio
import json
import re
import zlib
from collections.abc import AsyncIterator
from dataclasses import dataclass
from uuid import uuid4

import httpx
import pytest
import pytest_asyncio
from aiokafka import AIOKafkaConsumer

from reglament.client.client import Client
from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD
from services.notification.queues.sweep import update_overdue_steps_metric
from services.portal.offices.operator.waterfall import MIN_DELAY_SECONDS
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.projections import projection
from shared.kernel.subscriptions import held_events
from shared.telemetry.application_numbers import forget_application_numbers
from shared.telemetry.service import current_service
from shared.telemetry.tracing import continue_trace
from shared.web import request_span
from tests.browser.plain_page import PlainPage, read_text
from tests.journeys.filing import (
    INTAKE,
    PRESENT_MEMBERS,
    ApplicationDriver,
    convene_sitting,
    create_convened_sitting,
    create_registered_application,
)
from tests.journeys.installation import Installation, Json
from tests.journeys.live import watch_cabinet
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually
from tests.telemetry.canaries import EMAIL, NAME, build_canary_application, find_canaries, list_canaries
from tests.telemetry.collector import CollectedSpan
from tests.telemetry.observed import ObservedInstallation
from tests.telemetry.queries import (
    PROMETHEUS_OWN_SERIES,
    get_grouping_labels,
    list_queries_without_agencies,
    parse_selectors,
    parse_series,
)

APPLICATIONS_URL = f"{INTAKE}/applications"
NUMBER = "reglament.application.number"
OUTCOME = "reglament.command.outcome"
TRACE_ID = "0af7651916cd43dd8448eb211c80319c"
LIST_TABLES_SQL = (
    "select format('%I.%I', schemaname, tablename) as name from pg_tables"
    " where schemaname = 'public' and tablename not in ('migrations', 'restore_with_reglament_1_2_or_later')"
)


def build_trace_headers(trace: str) -> dict[str, str]:
    return {"traceparent": f"00-{trace}-b7ad6b7169203331-01"}


async def send_command(
    installation: Installation, caller: Client, path: str, body: Json, headers: dict[str, str]
) -> Json:
    """Send a command with these headers, assert that it succeeds at once and return the response body."""
    response = await installation.send(caller, path, body, headers=headers)
    assert response.is_success, response.text
    result: Json = response.json()
    return result


async def wait_for_spans(watched: ObservedInstallation, trace: str, names: set[str]) -> list[CollectedSpan]:
    """Flush spans until the trace contains all these names, and return the trace's spans."""
    prefix = watched.cluster.prefix if watched.cluster else ""
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while not names <= {
            f"{s.service} {s.name.replace(prefix, '')}" for s in watched.collected.get_trace_spans(trace)
        }:
            await asyncio.to_thread(watched.flush)
            await asyncio.sleep(0.05)
    return watched.collected.get_trace_spans(trace)


async def withdraw_before_open_cabinet(installation: Installation) -> tuple[ApplicationDriver, Json]:
    """Withdraw an application that the commission has, under a known trace, while the applicant's live cabinet is
    open.
    """
    filing = (await create_convened_sitting(installation)).applications[0]
    await filing.get_cabinet_state()
    async with watch_cabinet(installation, filing.applicant.token) as reader:
        await reader.receive_frame()
        await send_command(
            installation, filing.applicant, f"{filing.path}/withdrawal", {}, build_trace_headers(TRACE_ID)
        )
        return filing, await reader.wait_for_version(reader.versions[-1] + 2)


class TestCommandTrace:
    """A withdrawal passes through three services: intake receives it, commission decides it and notification reports
    it.
    """

    @pytest.mark.parametrize("mode", ["embedded", "kafka"], indirect=True, scope="module")
    async def test_command_forms_one_trace_from_request_to_cabinet_update(self, observed: ObservedInstallation) -> None:
        _, frame = await withdraw_before_open_cabinet(observed.installation)
        assert frame["state"]["status"]["code"] == "withdrawn"
        wanted = {
            f"reglament-intake POST {INTAKE}/applications/{{application}}/withdrawal",
            "reglament-intake command request_withdrawal",
            "reglament-intake append WithdrawalRequested",
            "reglament-commission reaction WithdrawalRequested",
            "reglament-notification reaction ApplicationWithdrawn",
            "reglament-notification view cabinet WithdrawalRequested",
            "reglament-notification view cabinet ApplicationWithdrawn",
            "reglament-intake view applications ApplicationWithdrawn",
            "reglament-notification frame",
            "reglament-intake send WithdrawalRequested",
            "reglament-commission process WithdrawalRequested",
            "reglament-commission send ApplicationWithdrawn.commission",
            "reglament-notification process ApplicationWithdrawn.commission",
        }
        spans = await wait_for_spans(observed, TRACE_ID, wanted)
        ids = {span.id for span in spans} | {"b7ad6b7169203331"}
        assert {span.name for span in spans if span.parent not in ids} == set()

    async def test_command_links_to_the_trace_of_its_causal_dependency(self, observed: ObservedInstallation) -> None:
        first, second = uuid4().hex, uuid4().hex
        filing = ApplicationDriver(observed.installation, observed.installation.new_iin())
        await observed.installation.set_clock("2019-11-25 10:10")
        clerk, executor = [
            await observed.installation.stage.get_client(role_name) for role_name in ("clerk", "executor")
        ]
        path = APPLICATIONS_URL
        filing.id = (
            await send_command(
                observed.installation, clerk, path, build_canary_application(filing.number), build_trace_headers(first)
            )
        )["id"]
        await observed.installation.set_clock("2019-11-26 15:00")
        await send_command(observed.installation, executor, f"{filing.path}/admission", {}, build_trace_headers(second))
        spans = await wait_for_spans(observed, second, {"reglament-intake command admit_application"})
        assert first in {link for span in spans for link in span.links}

    async def test_trace_and_correlation_are_stored_with_events_and_logged(
        self, observed: ObservedInstallation
    ) -> None:
        trace, correlation, filing = (
            uuid4().hex,
            str(uuid4()),
            await create_registered_application(observed.installation),
        )
        headers = {**build_trace_headers(trace), "X-Correlation-Id": correlation}
        await send_command(observed.installation, filing.applicant, f"{filing.path}/withdrawal", {}, headers)
        [row] = await observed.installation.system.nodes["intake"].store.pool.fetch(
            "select meta from events where subject = $1 and type = 'WithdrawalRequested'", filing.id
        )
        meta = json.loads(row.meta)
        assert (meta["traceparent"][3:35], meta["correlation"]) == (trace, correlation)
        lines = [json.loads(line) for line in observed.log_output.getvalue().splitlines()]
        [line] = [line for line in lines if line.get("correlation") == correlation]
        assert (line["action"], line["service"], line["traceparent"][3:35]) == ("request", "intake", trace)
        assert (line["method"], line["route"]) == ("POST", f"{INTAKE}/applications/{{application}}/withdrawal")


@dataclass
class CanaryRun:
    """An installation that ran one canary applicant's case to a contract, and received only invalid input about
    another.
    """

    observed: ObservedInstallation
    canaries: tuple[str, ...]
    filing: ApplicationDriver


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def canary_run(observed: ObservedInstallation) -> AsyncIterator[CanaryRun]:
    installation, person, clumsy = (
        observed.installation,
        observed.installation.new_iin(),
        observed.installation.new_iin(),
    )
    filing = ApplicationDriver(installation, person)
    await installation.set_clock("2019-11-25 10:10")
    # a client program may well build its idempotency keys from people's IINs
    filing.id = (
        await installation.send(
            await installation.stage.get_client("clerk"), APPLICATIONS_URL, build_canary_application(person), key=person
        )
    ).json()["id"]
    filing.account = str((await installation.load_case("intake", filing.id)).registered.applicant.account)
    await _send_misplaced_personal_data(observed, clumsy)
    await _run_case_to_contract(filing)
    await asyncio.to_thread(observed.flush)
    yield CanaryRun(
        observed, (*list_canaries(person, clumsy, *(p.number for p in DEMO_OFFICIALS)), DEMO_PASSWORD), filing
    )


async def _send_misplaced_personal_data(watched: ObservedInstallation, number: str) -> None:
    """Send personal data where it does not belong: in headers, an unknown URL, a refused body and a failed login."""
    installation, clerk = watched.installation, await watched.installation.stage.get_client("clerk")
    canary_headers = {"traceparent": NAME.encode().hex(), "tracestate": f"x={number}", "baggage": f"iin={number}"}
    canary_headers |= {"X-Correlation-Id": number, "User-Agent": EMAIL, "Accept-Language": "kk"}
    sent = len(watched.urls)
    await installation.send(clerk, f"{INTAKE}/{number}", {}, headers=canary_headers)
    await installation.send(
        clerk, f"{INTAKE}/applications/{number}/admission", {"email": EMAIL}, headers=canary_headers
    )
    await installation.send(
        clerk, APPLICATIONS_URL, {**build_canary_application(number), "receipt": EMAIL}, headers=canary_headers
    )
    await installation.send(
        clerk, APPLICATIONS_URL, build_canary_application(number[:-1] + "x"), headers=canary_headers, key=number
    )
    await installation.http.post(
        f"{INTAKE}/sessions", json={"number": number, "password": DEMO_PASSWORD}, headers=canary_headers
    )
    del watched.urls[sent:]  # the caller put the data in these URLs, so they are not leaks


async def _run_case_to_contract(filing: ApplicationDriver) -> None:
    installation = filing.installation
    await filing.admit()
    async with watch_cabinet(installation, filing.applicant.token) as reader:
        await reader.receive_frame()
    sitting = await (await convene_sitting(installation, filing)).call_roll()
    await sitting.discuss()
    await sitting.vote({"chair": "for"})
    await sitting.decide(silent=PRESENT_MEMBERS[1:])
    await sitting.draft_protocol()
    await sitting.sign("member-1", "member-2")
    await sitting.approve()
    await filing.notify_applicant()
    await installation.set_clock("2019-12-09 10:00")
    for party in ("provider", "financial-agency", "applicant"):
        await filing.sign_contract(party)
    await installation.wait_until_consistent(filing.id)


class TestNoPersonalDataLeaks:
    async def test_no_personal_data_in_logs(self, canary_run: CanaryRun) -> None:
        lines = canary_run.observed.log_output.getvalue()
        assert '"action": "request"' in lines
        assert find_canaries(lines, canary_run.canaries) == set()

    async def test_no_personal_data_in_spans(self, canary_run: CanaryRun) -> None:
        assert len(canary_run.observed.collected.spans) > 100
        assert (
            find_canaries("\n".join(s.text for s in canary_run.observed.collected.spans), canary_run.canaries) == set()
        )

    async def test_no_personal_data_in_span_stores(self, canary_run: CanaryRun) -> None:
        text = ""
        for node in canary_run.observed.installation.system.nodes.values():
            await node.span_store.write_buffered_spans()
            text += "".join(
                zlib.decompress(r[0]).decode() for r in await node.store.pool.fetch("select content from spans")
            )
        assert ("command approve_protocol" in text, find_canaries(text, canary_run.canaries)) == (True, set())

    async def test_no_personal_data_in_metrics(self, canary_run: CanaryRun) -> None:
        assert find_canaries(await canary_run.observed.fetch_metrics(), canary_run.canaries) == set()

    async def test_no_personal_data_in_urls(self, canary_run: CanaryRun) -> None:
        assert find_canaries("\n".join(canary_run.observed.urls), canary_run.canaries) == set()

    async def test_no_personal_data_in_tables_other_than_read_models(self, canary_run: CanaryRun) -> None:
        """These tables include the events, which are copied to other services, and the idempotency records."""
        for node in canary_run.observed.installation.system.nodes.values():
            for table in await node.store.pool.fetch(LIST_TABLES_SQL):
                rows = await node.store.pool.fetch(f"select t::text as text from {table['name']} t")
                text = "\n".join(r["text"] for r in rows)
                assert (table["name"], find_canaries(text, canary_run.canaries)) == (table["name"], set())

    async def test_canary_search_finds_data_that_is_present(self, canary_run: CanaryRun) -> None:
        """This is the positive control: the cabinet's read model does contain people's own data."""
        store = canary_run.observed.installation.system.nodes["notification"].store
        text = "\n".join(r["text"] for r in await store.pool.fetch("select t::text as text from views.cabinet t"))
        assert NAME in find_canaries(text, canary_run.canaries)

    async def test_no_personal_data_in_kafka_topics(self, canary_run: CanaryRun) -> None:
        cluster = canary_run.observed.cluster
        if cluster is None:
            pytest.skip("facts don't go over Kafka here")
        consumer = AIOKafkaConsumer(
            *(cluster.prefix + t.name for t in TOPICS), **cluster.client_options, auto_offset_reset="earliest"
        )
        async with consumer:
            records = [r for batch in (await consumer.getmany(timeout_ms=5000)).values() for r in batch]
        assert len(records) > 10
        assert find_canaries("\n".join(str(r) for r in records), canary_run.canaries) == set()


class TestSearchableSpans:
    async def test_number_finds_the_trace_of_every_event_of_the_case_in_every_service(
        self, canary_run: CanaryRun
    ) -> None:
        installation, filing = canary_run.observed.installation, canary_run.filing
        number = (await installation.load_case("intake", filing.id)).registered.number
        rows = await installation.system.nodes["intake"].store.read_integration_events_for_subjects([filing.id])
        await asyncio.to_thread(canary_run.observed.flush)
        found = [span for span in canary_run.observed.collected.spans if span.attributes.get(NUMBER) == number]
        assert {json.loads(row.meta)["traceparent"][3:35] for row in rows} <= {span.trace for span in found}
        assert {f"reglament-{s}" for s in ("intake", "expertise", "commission", "notification")} <= {
            span.service for span in found
        }
        assert {
            "command register_application",
            "append ApplicationRegistered",
            "command vote_on_agenda_item",
            "command approve_protocol",
            "reaction ProtocolApproved",
        } <= {span.name for span in found}

    async def test_every_consumer_span_links_to_its_producer_span(self, canary_run: CanaryRun) -> None:
        observed = canary_run.observed
        consumers = [span for span in observed.collected.spans if span.kind == "CONSUMER"]
        await observed.installation.wait_until_consistent(canary_run.filing.id)
        await asyncio.to_thread(observed.flush)
        producers = {span.id: span for span in observed.collected.spans if span.kind == "PRODUCER"}
        shared = ["messaging.system", "messaging.destination.name", "messaging.message.id"]
        shared += ["messaging.destination.partition.id", "messaging.kafka.offset"] if observed.cluster else []
        assert len(consumers) > 10
        for consumer in consumers:
            [producer] = [producers[linked] for linked in consumer.linked_spans]
            assert (producer.trace, producer.service != consumer.service) == (consumer.trace, True)
            assert [producer.attributes[name] for name in shared] == [consumer.attributes[name] for name in shared]
            for span, operation in ((producer, "send"), (consumer, "process")):
                assert span.name == f"{operation} {span.attributes['messaging.destination.name']}"
                assert span.attributes["messaging.operation.name"] == operation

    async def test_command_has_its_outcome_and_number_even_in_a_new_process(
        self, observed: ObservedInstallation
    ) -> None:
        installation, key = observed.installation, uuid4().hex
        filing = await create_registered_application(installation)
        number = (await installation.load_case("intake", filing.id)).registered.number
        executor = await installation.stage.get_client("executor")
        await installation.set_clock("2019-11-26 15:00")
        route = f"POST {INTAKE}/applications/{{application}}/admission"

        async def admit(caller: Client, key: str, **headers: str) -> dict[str, CollectedSpan]:
            forget_application_numbers()
            trace = uuid4().hex
            headers |= build_trace_headers(trace)
            await installation.send(caller, f"{filing.path}/admission", {}, key=key, headers=headers)
            return {span.name: span for span in await wait_for_spans(observed, trace, {f"reglament-intake {route}"})}

        traces = [
            await admit(executor, key, **{"Reglament-Trial": "1"}),
            await admit(executor, key),
            await admit(executor, key),
            await admit(executor, uuid4().hex),
        ]
        commands = [trace["command admit_application"] for trace in traces]
        assert [span.attributes[OUTCOME] for span in commands] == ["dry-run", "accepted", "replayed", "refused"]
        assert {(span.attributes[NUMBER], span.is_error) for span in commands} == {(number, False)}
        assert commands[-1].attributes["reglament.refusal.code"] == "already-done"
        request = (await admit(filing.applicant, key))[route]  # it is refused before a command starts
        assert (request.kind, request.is_error) == ("SERVER", False)
        assert request.attributes.items() >= {
            (NUMBER, number),
            ("reglament.refusal.code", "wrong-role"),
            ("http.response.status_code", 403),
            ("url.scheme", "http"),
            ("url.path", f"{filing.path}/admission"),
        }

    async def test_refused_command_about_a_sitting_has_its_agendas_number(self, observed: ObservedInstallation) -> None:
        installation, trace = observed.installation, uuid4().hex
        sitting = await create_convened_sitting(installation)
        number = (await installation.load_case("intake", sitting.applications[0].id)).registered.number
        await installation.wait_until_consistent(sitting.applications[0].id)
        member, path = await installation.stage.get_client("member-1"), f"{sitting.path}/protocol/signatures"
        forget_application_numbers()
        await installation.send(member, path, {"digest": "0" * 64}, headers=build_trace_headers(trace))
        spans = await wait_for_spans(observed, trace, {"reglament-commission command sign_protocol"})
        assert ("refused", number) in {(span.attributes.get(OUTCOME), span.attributes.get(NUMBER)) for span in spans}

    async def test_failed_command_is_an_error(self, observed: ObservedInstallation) -> None:
        async def divide(_: UnitOfWork) -> str:
            raise ZeroDivisionError

        trace = uuid4().hex
        with continue_trace(build_trace_headers(trace)["traceparent"]), pytest.raises(ZeroDivisionError):
            await observed.installation.system.nodes["intake"].execute_command(divide, SYSTEM_ACTOR)
        [span] = await wait_for_spans(observed, trace, {"reglament-intake command divide"})
        assert (span.attributes[OUTCOME], span.attributes["error.type"]) == ("failed", "ZeroDivisionError")

    async def test_portal_page_and_its_api_calls_are_one_trace(self, observed: ObservedInstallation) -> None:
        trace = uuid4().hex
        await observed.installation.http.get("/", headers=build_trace_headers(trace))
        spans = await wait_for_spans(observed, trace, {"reglament-portal GET", "reglament-portal GET /"})
        calls = {span.id for span in spans if span.kind == "CLIENT"}
        assert {span.parent for span in spans if span.kind == "SERVER" and span.service != "reglament-portal"} & calls


async def open_operators_page(installation: Installation, address: str, awaited: str) -> PlainPage:
    """Open a page as the operator, and reload it until it has this text."""
    cookies, headers = {"session": installation.operator.token}, {"Accept-Language": "en"}
    async with httpx.AsyncClient(base_url=installation.url, cookies=cookies, headers=headers, timeout=60) as http:
        page = PlainPage(http)

        async def has_text() -> bool:
            response = await http.get(address, follow_redirects=True)
            page.show(response, response.status_code)
            return awaited in page.read()

        await eventually(has_text)
    return page


CABINET_SPAN = "view cabinet, expiring, queue, undelivered ApplicationAdmitted"


class TestTracePage:
    async def test_case_that_waited_leads_to_the_slow_reaction_of_another(self, observed, monkeypatch) -> None:
        installation, has_begun, may_end = observed.installation, asyncio.Event(), asyncio.Event()
        slow, late = [await create_registered_application(installation) for _ in range(2)]
        notification = installation.system.nodes["notification"]
        react = notification.reactions["ApplicationAdmitted"]

        async def react_slowly(work, row):
            has_begun.set()
            await may_end.wait()
            await react(work, row)

        async def has_late_case_arrived() -> bool:
            rows = await notification.store.read_integration_events_for_subjects([late.id])
            return "ApplicationAdmitted" in {row.type for row in rows}

        monkeypatch.setitem(notification.reactions, "ApplicationAdmitted", react_slowly)
        await installation.set_clock("2019-11-26 15:00")
        executor, trace = await installation.stage.get_client("executor"), uuid4().hex
        await send_command(
            installation, executor, f"{slow.path}/admission", {}, {"traceparent": f"00-{trace}-{'1' * 16}-00"}
        )
        await has_begun.wait()
        await send_command(installation, executor, f"{late.path}/admission", {}, {})
        await eventually(has_late_case_arrived)
        await asyncio.sleep(MIN_DELAY_SECONDS + 0.2)
        may_end.set()

        number = (await installation.load_case("intake", late.id)).registered.number
        page = await open_operators_page(installation, f"/traces?of={number}", CABINET_SPAN)
        assert "waited" in read_text(page.find("tr", CABINET_SPAN))
        assert read_text(page.find(f"#spans a[href*={trace}]")) == "reaction ApplicationAdmitted"
        page = await open_operators_page(installation, f"/traces?of={trace}", "reaction ApplicationAdmitted")
        assert page.select("tr.slow", "reaction ApplicationAdmitted")
        for name in ("command admit_application", "append ApplicationAdmitted", "process "):
            assert name in page.read(".waterfall")
        assert (await open_operators_page(installation, "/traces", "Recent")).select(f"a[href*={trace}]")

    async def test_dead_letter_of_a_read_model_opens_its_failed_span(self, observed, monkeypatch) -> None:
        installation = observed.installation
        filing, compute = (
            await create_registered_application(installation),
            projection.compute_read_model_rows_from_events,
        )

        def compute_or_fail(name, fold, subject, rows, context):
            is_broken = subject == filing.id and current_service() == "notification"
            return compute(name, (lambda *_: {}["name"]) if is_broken else fold, subject, rows, context)

        await installation.wait_until_consistent(filing.id)
        monkeypatch.setattr(projection, "compute_read_model_rows_from_events", compute_or_fail)
        await installation.set_clock("2019-11-26 15:00")
        await send_command(
            installation, await installation.stage.get_client("executor"), f"{filing.path}/admission", {}, {}
        )
        page = await open_operators_page(installation, "/system", "KeyError")
        address = page.select(f"a[href*=traces/{filing.id}]")[0].get("href")
        page = await open_operators_page(installation, address, "ApplicationAdmitted KeyError")
        assert page.select("tr.failed", CABINET_SPAN)

    async def test_case_lists_a_refused_command_that_wrote_no_event(self, observed) -> None:
        installation, trace = observed.installation, uuid4().hex
        filing = await create_registered_application(installation)
        await installation.send(filing.applicant, f"{filing.path}/admission", {}, headers=build_trace_headers(trace))
        page = await open_operators_page(installation, f"/traces/{filing.id}", "wrong-role")
        assert page.select(f"a[href*={trace}]", "/admission")

    async def test_id_of_a_page_finds_its_failed_read_but_quick_reads_are_not_kept(self, observed, monkeypatch) -> None:
        installation, cookie = observed.installation, {"Cookie": f"session={observed.installation.operator.token}"}
        monkeypatch.setattr(request_span, "SLOW_SPAN_SECONDS", TEST_TIMEOUT_SECONDS)
        quick = await installation.http.get("/system", headers=cookie)
        with monkeypatch.context() as patch:
            patch.setattr(held_events, "list_dead_letter_events", lambda *_: 1 / 0)
            failed = await installation.http.get("/system", headers=cookie)
        page = await open_operators_page(
            installation, f"/traces?of={failed.headers['X-Correlation-Id']}", "Where the time"
        )
        assert page.select("tr.failed", "GET /api/intake/v1/parked 500")
        assert (await installation.operator.get(f"{INTAKE}/spans", of=quick.headers["X-Correlation-Id"]))["items"] == []


def find_unmatched_selectors(exposition: str) -> list[str]:
    series = parse_series(exposition)
    return [
        str(s) for query in list_queries_without_agencies() for s in parse_selectors(query) if not s.matches_any(series)
    ]


class TestExposedMetrics:
    async def test_every_dashboard_and_alert_selector_matches_a_series(self, canary_run: CanaryRun) -> None:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):  # gauges from the database are refreshed every ten seconds
            while missing := find_unmatched_selectors(await canary_run.observed.fetch_metrics()):
                await asyncio.sleep(0.5)
        assert missing == []

    async def test_metrics_have_every_label_that_a_query_groups_by(self, canary_run: CanaryRun) -> None:
        series = parse_series(await canary_run.observed.fetch_metrics())
        for query in list_queries_without_agencies():
            metric_names = {s.name for s in parse_selectors(query)}
            known_labels = {label for name, labels in series if name in metric_names for label in labels}
            known_labels.update(*(labels for name, labels in PROMETHEUS_OWN_SERIES.items() if name in metric_names))
            assert get_grouping_labels(query) <= known_labels, query

    async def test_metrics_contain_no_ids(self, canary_run: CanaryRun) -> None:
        assert re.findall(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}", await canary_run.observed.fetch_metrics()) == []

    async def test_metrics_count_command_outcomes(self, canary_run: CanaryRun) -> None:
        series = parse_series(await canary_run.observed.fetch_metrics())
        seen = {(s["service"], s["outcome"]) for name, s in series if name == "reglament_commands_total"}
        assert {(service, "accepted") for service in ("intake", "commission", "notification")} <= seen

    async def test_metrics_count_overdue_steps(self, canary_run: CanaryRun) -> None:
        installation = canary_run.observed.installation
        filing = await create_registered_application(installation)
        await filing.get_cabinet_state()
        node = installation.system.nodes["notification"]
        await update_overdue_steps_metric(node)
        before = sum_overdue_steps(await canary_run.observed.fetch_metrics())
        await installation.set_clock("2020-01-20 10:00")  # two months later; the check was due within days
        await update_overdue_steps_metric(node)
        assert sum_overdue_steps(await canary_run.observed.fetch_metrics()) > before


def sum_overdue_steps(exposition: str) -> float:
    lines = (line for line in exposition.splitlines() if line.startswith("reglament_overdue_steps{"))
    return sum(float(line.split()[-1]) for line in lines)
