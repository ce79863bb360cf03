"""Print an example case as it is played: its timeline, hearing and complaint deadlines, ranking and refused actions."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from rich.console import Console

from reglament.client.timeline import ASIDE, Show


class ExampleCasePrinter:
    """A callback that receives each new state of an example case and prints what has changed.

    If the case is cancelled and replaced, the printer continues with the new case.
    """

    def __init__(self, console: Console) -> None:
        self._console, self._timeline = console, Show(console)
        self._state: dict[str, Any] = {}
        self._printed: set[str] = set()

    def __call__(self, state: dict[str, Any]) -> None:
        script = state.get("script", {})
        if self._state.get("id") not in (None, state.get("id")):
            self._timeline(script["predecessors"][-1])
            self._timeline = Show(self._console)
        if "id" in state:
            self._timeline(state)
        self._state = state
        for line in _describe_hearing_complaint_and_ranking(state.get("hearing"), script):
            if line not in self._printed:
                self._printed.add(line)
                self._console.print(f"{ASIDE}{line}", style="yellow", markup=False, highlight=False, soft_wrap=True)

    def print_case_outcome(self) -> None:
        self._timeline.end(self._state)


def _describe_hearing_complaint_and_ranking(hearing: dict[str, Any] | None, script: dict[str, Any]) -> Iterator[str]:
    for refusal in script.get("refusals", ()):
        yield f"{refusal['do']} at {_format_time(refusal['at'])} is refused, as expected: {refusal['says']}"
    if hearing:
        until, earliest = _format_time(hearing["object_until"]), _format_time(hearing["refuse_from"])
        yield f"Hearing: objections until {until}, {hearing.get('about', 'refusal')} from {earliest}"
    if complaint := script.get("complaint"):
        last_day = complaint["complain_by"] and f"{datetime.fromisoformat(complaint['complain_by']):%d.%m.%Y}"
        timing = f"{'late' if complaint['late'] else 'in time'} (last day {last_day}), " if last_day else ""
        pass_on, answer = _format_time(complaint["pass_on_by"]), _format_time(complaint["answer_by"])
        yield f"Complaint {complaint['number']}: {timing}pass on by {pass_on}, answer by {answer}"
    if ranking := script.get("ranking"):
        for row in ranking["rows"]:
            result = row["ground_title"] or row["outcome"]
            standing = f"{row['place']}. {row['points']:>6}" if row["place"] else " excluded"
            yield f"{standing}  {row['number']}  {row['title']}, {row['sum'] or '–'}: {result}"
        if ranking["left"]:
            yield f"Left of the call's money: {ranking['left']}"


def _format_time(at: str) -> str:
    return f"{datetime.fromisoformat(at):%d.%m.%Y %H:%M}"
