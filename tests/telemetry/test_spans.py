"""Unit tests of spans and trace context, with and without a collector."""

import asyncio
import json
import os
import re
from datetime import UTC, datetime
from importlib.metadata import version
from pathlib import Path
from uuid import uuid4

import httpx
import pytest

from shared.eds.download import DownloadFailed, download_revocation_list
from shared.kernel.store.event_store import Conflict, NewEventRow
from shared.telemetry.correlation import get_current_correlation_id
from shared.telemetry.http_client import TracedHttpClient
from shared.telemetry.recording import record_spans
from shared.telemetry.service import use_service_name
from shared.telemetry.spans import (
    EventSpanSpec,
    cache_application_numbers_from_events,
    continue_event_trace,
    is_exporting_spans,
    is_recording_spans,
    link_event_spans,
    open_span_buffer,
    start_span,
    trace_events,
)
from shared.telemetry.tracing import continue_trace, current_traceparent
from shared.telemetry.viewer import get_trace_viewer_url
from tests.telemetry.collector import CollectedSpan, run_collector

TRACE_ID = "0af7651916cd43dd8448eb211c80319c"
TRACEPARENT = f"00-{TRACE_ID}-b7ad6b7169203331-01"
CORRELATION = "6f1f2c1e-0000-4000-8000-000000000009"


def build_event_row(meta: dict[str, str]) -> NewEventRow:
    at = datetime(2019, 3, 11, tzinfo=UTC)
    return NewEventRow(uuid4(), "intake:a-1", 1, "a-1", "ApplicationRegistered", "{}", json.dumps(meta), at)


class TestWithoutACollector:
    def test_command_gets_an_unsampled_trace_without_collector(self) -> None:
        assert current_traceparent() is None
        with start_span("command"):
            assert re.fullmatch(r"00-[0-9a-f]{32}-[0-9a-f]{16}-00", current_traceparent() or "")
        assert current_traceparent() is None

    def test_nested_spans_keep_the_traceparent_without_collector(self) -> None:
        with start_span("command"):
            outer = current_traceparent()
            with (
                start_span("append"),
                trace_events([EventSpanSpec(build_event_row({"traceparent": TRACEPARENT}), "view")]),
            ):
                assert current_traceparent() == outer

    def test_incoming_trace_is_continued(self) -> None:
        with continue_trace(TRACEPARENT), start_span("command"):
            assert current_traceparent() == TRACEPARENT

    @pytest.mark.parametrize(
        "wrong",
        ["", "00-xyz", TRACEPARENT[:-1], f"00-{'0' * 32}-b7ad6b7169203331-01", TRACEPARENT.replace("00-", "ff-", 1)],
    )
    def test_invalid_traceparent_is_ignored(self, wrong: str) -> None:
        with continue_trace(wrong):
            assert current_traceparent() is None

    def test_empty_endpoint_disables_export(self) -> None:
        with record_spans(""):
            assert not is_exporting_spans()

    def test_disabled_sdk_records_nothing(self, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setenv("OTEL_SDK_DISABLED", "true")
        with run_collector() as collected, record_spans(collected.url):
            assert not is_recording_spans()

    def test_traces_endpoint_variable_alone_enables_export(self, monkeypatch: pytest.MonkeyPatch) -> None:
        with run_collector() as collected:
            monkeypatch.setenv("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", f"{collected.url}/own/traces")
            with record_spans("") as flush:
                with start_span("command"):
                    pass
                flush()
        assert [collected_span.name for collected_span in collected.spans] == ["command"]


def test_manuals_link_to_grafana_is_accepted_and_asks_tempo_for_the_trace(monkeypatch: pytest.MonkeyPatch) -> None:
    [address] = re.findall(
        r"TRACE_VIEWER='(.+)'", (Path(__file__).parents[2] / "docs/operations/monitoring.md").read_text()
    )
    monkeypatch.setenv("TRACE_VIEWER", address)
    [pane] = json.loads(httpx.URL(get_trace_viewer_url().replace("{trace}", TRACE_ID)).params["panes"]).values()
    assert (pane["datasource"], pane["queries"][0]["query"]) == ("tempo", TRACE_ID)


class TestContinueEventTrace:
    def test_event_passes_its_trace_and_correlation_to_its_handler(self) -> None:
        with continue_event_trace(
            build_event_row({"traceparent": TRACEPARENT, "correlation": CORRELATION}), "reaction"
        ):
            assert (current_traceparent(), str(get_current_correlation_id())) == (TRACEPARENT, CORRELATION)

    def test_event_without_trace_gets_a_new_one(self) -> None:
        with continue_event_trace(build_event_row({}), "reaction"):
            assert current_traceparent() not in (None, TRACEPARENT)
            assert get_current_correlation_id() is None


async def export_scenario_spans(scenario: str) -> list[CollectedSpan]:
    """Run the named scenario and return the spans that it exports."""
    with run_collector() as collected, record_spans(collected.url) as flush:
        with use_service_name("intake"), continue_trace(TRACEPARENT):
            _run_scenario(scenario)
        await asyncio.to_thread(flush)
    return collected.spans


def _run_scenario(scenario: str) -> None:
    match scenario:
        case "fails":
            with (
                pytest.raises(ValueError, match="900101300017"),
                start_span("command"),
                trace_events([EventSpanSpec(_build_event_of_other_trace(), "view ApplicationRegistered")]),
            ):
                raise ValueError("IIN 900101300017 isn't known")
        case "rests on another case's fact":
            with start_span("command"):
                link_event_spans(
                    [_build_event_of_other_trace(), build_event_row({"traceparent": TRACEPARENT}), build_event_row({})]
                )
        case "concerns two applications":
            with start_span("escalate", subjects=["a-1", "a-2", "a-1", "sitting"]):
                cache_application_numbers_from_events(
                    build_event_row({})._replace(subject=f"a-{n}", data=json.dumps({"number": f"KRG/2019/00000{n}"}))
                    for n in (1, 2)
                )
        case "takes two facts":
            with trace_events(
                EventSpanSpec(row, "view") for row in (_build_event_of_other_trace(), build_event_row({}))
            ):
                pass


def _build_event_of_other_trace() -> NewEventRow:
    return build_event_row({"traceparent": TRACEPARENT.replace(TRACE_ID, "1" * 32)})


class TestWithACollector:
    async def test_span_records_error_type_but_not_message(self) -> None:
        view, command = await export_scenario_spans("fails")
        assert (view.name, command.name, command.service) == (
            "view ApplicationRegistered",
            "command",
            "reglament-intake",
        )
        for collected_span in (view, command):
            assert '"ValueError"' in collected_span.text
            assert "900101300017" not in collected_span.text

    async def test_command_span_links_to_traces_of_its_dependencies(self) -> None:
        [command] = await export_scenario_spans("rests on another case's fact")
        assert (command.trace, command.parent, command.links) == (TRACE_ID, "b7ad6b7169203331", ("1" * 32,))

    async def test_event_handling_span_belongs_to_the_events_trace(self) -> None:
        [view] = await export_scenario_spans("takes two facts")  # the second event has no trace
        assert (view.name, view.trace) == ("view", "1" * 32)

    async def test_resource_names_the_release(self) -> None:
        [view] = await export_scenario_spans("takes two facts")
        assert view.attributes["service.version"] == version("reglament")

    async def test_span_about_several_applications_gets_a_child_for_each(self) -> None:
        *children, parent = await export_scenario_spans("concerns two applications")
        assert [(child.parent, child.attributes["reglament.application.number"]) for child in children] == [
            (parent.id, "KRG/2019/000001"),
            (parent.id, "KRG/2019/000002"),
        ]

    async def test_client_span_hides_the_url_and_passes_the_trace_only_if_asked(self) -> None:
        sent: list[str | None] = []

        def respond(request: httpx.Request) -> httpx.Response:
            sent.append(request.headers.get("traceparent"))
            return httpx.Response(404)

        with run_collector() as collected, record_spans(collected.url) as flush:
            for passes in (True, False):
                async with TracedHttpClient(passes_trace_on=passes, transport=httpx.MockTransport(respond)) as http:
                    await http.get("https://user:900101300017@api.test/people/900101300017?iin=900101300017")
            await asyncio.to_thread(flush)
        span = collected.spans[0]
        assert sent == [f"00-{span.trace}-{span.id}-01", None]
        assert (span.name, span.kind, span.is_error) == ("GET", "CLIENT", True)
        assert span.attributes.items() >= {
            ("http.request.method", "GET"),
            ("server.address", "api.test"),
            ("server.port", 443),
            ("url.full", "https://api.test/REDACTED"),
            ("http.response.status_code", 404),
            ("error.type", "404"),
        }
        assert "900101300017" not in span.text

    async def test_request_to_the_certification_authority_has_a_client_span(self) -> None:
        with run_collector() as collected, record_spans(collected.url) as flush:
            with pytest.raises(DownloadFailed):  # the fake collector does not answer GET
                await download_revocation_list(f"{collected.url}/list.crl", {})
            await asyncio.to_thread(flush)
        assert [(span.name, span.kind) for span in collected.spans] == [("GET", "CLIENT")]

    @pytest.mark.parametrize(
        ("sampler", "flags", "count"), [("parentbased_always_on", "00", 2), ("always_off", "01", 0)]
    )
    async def test_own_sampler_decides_whatever_the_caller_asks(self, monkeypatch, sampler, flags, count) -> None:
        monkeypatch.setenv("OTEL_TRACES_SAMPLER", sampler)
        traceparent = TRACEPARENT[:-2] + flags
        with run_collector() as collected, record_spans(collected.url) as flush:
            buffer = open_span_buffer("intake")
            with (
                use_service_name("intake"),
                continue_trace(traceparent),
                start_span("command"),
                trace_events([EventSpanSpec(build_event_row({"traceparent": traceparent}), "view")]),
            ):
                pass
            await asyncio.to_thread(flush)
        assert [span.trace for span in collected.spans] == [TRACE_ID] * count
        assert [(span.name, span.trace) for span in buffer.take_all()] == [("view", TRACE_ID), ("command", TRACE_ID)]

    @pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")  # The test's collector runs in a thread.
    def test_forked_child_has_a_single_thread(self) -> None:
        """A child with two threads could not enter a user namespace, which PostgreSQL needs when root starts it."""
        with run_collector() as collected, record_spans(collected.url):
            child = os.fork()
            if child == 0:
                os._exit(len(list(Path("/proc/self/task").iterdir())))
            assert os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) == 1

    async def test_unreachable_collector_does_not_block_work(self) -> None:
        with record_spans("http://127.0.0.1:9"), start_span("command"):
            assert (current_traceparent() or "").endswith("-01")
        assert not is_recording_spans()


def test_lost_race_is_no_error() -> None:
    with record_spans(""), use_service_name("intake"):
        buffer = open_span_buffer("intake")
        with pytest.raises(Conflict), start_span("append"):
            raise Conflict("a-1")
    assert [(span.error, span.outcome) for span in buffer.take_all()] == [(None, "Conflict")]
