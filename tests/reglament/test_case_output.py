"""Tests for the terminal output of a case: timeline order, time zone, indentation and line width."""

from io import StringIO
from typing import Any, ClassVar

from rich.console import Console

from reglament.client import explain, trace
from reglament.client.timeline import Show, until
from reglament.demo.printing import ExampleCasePrinter
from shared.identity.roles import Role
from shared.texts.texts import get_display_name_for_code

CASE_STATE: dict[str, Any] = {
    "number": "UST/2024/000001",
    "procedure": {"title": "Grants"},
    "provider": {"title": "Ustirt region"},
    "zone": "Asia/Qyzylorda",
    "status": {"code": "in-progress", "title": "In progress"},
    "edition": "0" * 64,
    "total_due": None,
    "open": [],
    "contradictions": [],
}


def make_action_entry(event: str, title: str, at: str) -> dict[str, Any]:
    details = {"role_name": "executor", "part": None, "paragraph": "§5", "due": None}
    return {"fact": event, "title": title, "at": at, "outcome": "done", "standing": "stands", **details}


def make_message_entry(message: str, title: str, at: str) -> dict[str, Any]:
    return {"id": message, "title": title, "at": at}


class TestTimelineOutput:
    def test_timeline_prints_actions_and_messages_in_time_order(self) -> None:
        output = StringIO()
        timeline = [
            make_action_entry("1", "Convening", "2024-10-14T10:00:00+05:00"),
            make_action_entry("2", "The sitting", "2024-10-21T10:00:00+05:00"),
        ]
        messages = [make_message_entry("3", "The application is on the agenda", "2024-10-14T10:00:00+05:00")]
        Show(Console(file=output, width=200))({**CASE_STATE, "timeline": timeline, "messages": messages})
        lines = [line for line in output.getvalue().splitlines() if line.startswith(("14.", "21."))]
        assert lines == [
            "14.10.2024 10:00  ✓ Convening",
            "14.10.2024 10:00  ✉ The application is on the agenda",
            "21.10.2024 10:00  ✓ The sitting",
        ]

    def test_timeline_prints_each_entry_only_once(self) -> None:
        output = StringIO()
        show = Show(Console(file=output, width=200))
        state = {
            **CASE_STATE,
            "timeline": [make_action_entry("1", "Convening", "2024-10-14T10:00:00+05:00")],
            "messages": [],
        }
        show(state)
        show(state)
        assert output.getvalue().count("Convening") == 1


class TestIdenticalActions:
    def test_timeline_groups_identical_actions_with_a_count(self) -> None:
        output = StringIO()
        timeline = [make_action_entry(str(member), "Signing", "2024-10-23T14:30:00+05:00") for member in range(3)]
        Show(Console(file=output, width=80))({**CASE_STATE, "timeline": timeline, "messages": []})
        assert [line for line in output.getvalue().splitlines() if "Signing" in line] == [
            "23.10.2024 14:30  ✓ Signing ×3"
        ]


class TestEventWithoutStep:
    def test_explain_uses_the_acts_time_zone_for_events_without_a_step(self) -> None:
        stored_event = {
            "id": "1",
            "type": "ExpertsNamed",
            "stream": "expertise:2",
            "recorded_at": "2024-10-16T05:00:00Z",
            "meta": {"role": "institute-head"},
            "data": {"happened_at": "2024-10-16T04:30:00Z"},
        }
        # All of Kazakhstan has been five hours ahead of UTC since March 2024.
        [event] = explain.tell({**CASE_STATE, "timeline": []}, [stored_event])["facts"]
        assert event["at"] == "2024-10-16T09:30:00+05:00"


class TestExplainOutput:
    def test_explain_indents_details_and_names_the_calendar_once(self) -> None:
        output = StringIO()
        line = "Term: 2 working days; Calendar: of this country, with hours and rules of counting that are assumed"
        event = {"at": "2024-10-16T09:30:00+05:00", "event": "ApplicationAdmitted", "paragraph": "§5", "lines": [line]}
        events = [{**event, "place": place} for place in (1, 2)]
        explain.show({**CASE_STATE, "facts": events}, Console(file=output, width=60))
        lines = output.getvalue().splitlines()[1:]
        assert [printed_line.strip() for printed_line in lines if "Calendar" in printed_line] == [
            "Term: 2 working days; Calendar: of this country, with"
        ]
        assert {printed_line[:7].strip() for printed_line in lines if "Admitted" not in printed_line} == {""}


class TestMemberRoleName:
    def test_member_role_name_fits_both_commissions_and_councils(self) -> None:
        assert get_display_name_for_code("roles", Role.MEMBER, "ru") == "член коллегиального органа"


class TestPipedTraceOutput:
    def test_trace_lines_are_not_truncated_when_piped(self) -> None:
        leaf = {
            "type": "ApplicationRegistered",
            "service": "intake",
            "step": None,
            "recorded_at": "2024-10-14T04:00:00Z",
        }
        branch: dict[str, Any] = {**leaf, "trace": "f" * 32, "facts": [{**leaf, "trace": "e" * 32, "facts": []}]}
        output = StringIO()
        trace.show({"number": "UST/2024/000001", "application": "2", "facts": [branch]}, Console(file=output))
        assert [line[-38:] for line in output.getvalue().splitlines()[1:]] == [f"trace {c * 32}" for c in "fe"]


def test_open_step_shows_a_deadline_that_applies_only_to_refusal() -> None:
    refusal = {"title": "a refusal", "due": "2019-11-06T18:30:00+06:00"}
    assert until({"due": None, "by_outcome": [refusal]}) == "a refusal until 06.11.2019 18:30"
    assert until({"due": None, "by_outcome": []}) == "untimed"


class TestExampleCasePrinter:
    STATE: ClassVar[dict[str, Any]] = CASE_STATE | {"id": "1", "timeline": [], "messages": [], "given": None}

    def print_states(self, *states: dict[str, Any]) -> list[str]:
        output = StringIO()
        printer = ExampleCasePrinter(Console(file=output, width=200))
        for state in states:
            printer(self.STATE | state)
        printer.print_case_outcome()
        return [line.strip() for line in output.getvalue().splitlines() if line]

    def test_hearing_complaint_ranking_and_expected_refusal_are_printed_once(self) -> None:
        hearing = {"object_until": "2026-03-10T18:30:00+05:00", "refuse_from": "2026-03-11T09:00:00+05:00"}
        complaint = {
            "number": "C1",
            "late": True,
            "complain_by": "2026-06-12",
            "pass_on_by": "2026-06-18T18:30:00+05:00",
            "answer_by": "2026-07-14T18:30:00+05:00",
        }
        row = {"place": 1, "points": "17.00", "number": "A1", "title": "[b]Bakery", "sum": "900", "outcome": "granted"}
        script = {
            "refusals": [{"do": "determine", "at": "2026-03-06T10:00:00+05:00", "says": "Not heard yet"}],
            "complaint": complaint,
            "ranking": {"rows": [row | {"ground_title": None}], "left": "100"},
        }
        state = {
            "hearing": hearing,
            "script": script,
            "timeline": [make_action_entry("1", "Check", "2026-03-05T10:00Z")],
        }
        _title, _provider, _action, _role, *remarks, _outcome = self.print_states(state, state)
        assert remarks == [
            "determine at 06.03.2026 10:00 is refused, as expected: Not heard yet",
            "Hearing: objections until 10.03.2026 18:30, refusal from 11.03.2026 09:00",
            "Complaint C1: late (last day 12.06.2026), pass on by 18.06.2026 18:30, answer by 14.07.2026 18:30",
            "1.  17.00  A1  [b]Bakery, 900: granted",
            "Left of the call's money: 100",
        ]

    def test_cancelled_case_is_printed_to_its_end_before_its_successor(self) -> None:
        notice, cancellation = (make_action_entry(name, name, "2026-03-05T10:00Z") for name in ("Notice", "Cancelled"))
        cancelled = self.STATE | {"timeline": [notice, cancellation]}
        successor = {"id": "2", "number": "UST/2024/000002", "script": {"predecessors": [cancelled]}}
        lines = self.print_states({"timeline": [notice]}, successor)
        assert [line for line in lines if "UST/" in line or "✓" in line] == [
            "UST/2024/000001  Grants",
            "05.03.2026 10:00  ✓ Notice",
            "05.03.2026 10:00  ✓ Cancelled",
            "UST/2024/000002  Grants",
            "UST/2024/000002  In progress",
        ]
