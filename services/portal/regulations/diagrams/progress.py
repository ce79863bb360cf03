"""Shows a case's progress on the diagram of its procedure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from services.portal.api_types import (
    CaseDeadline,
    CaseStepState,
    IntakeApplicationStepShown,
    OpenStepResponse,
    TimeLimitPauseResponse,
)
from services.portal.cases.state import CaseState
from services.portal.formatting import PageFormatter
from services.portal.regulations.diagrams.editions import fetch_diagrams
from services.portal.regulations.diagrams.figure import render_published_diagram_html
from services.portal.regulations.diagrams.pictures import Picture
from services.portal.visit import PortalRequestContext
from shared.diagrams.marks import Mark
from shared.diagrams.model import END_NODE_KINDS, Diagram, Node
from shared.texts.texts import format_value_in_language

Deadline = CaseDeadline | OpenStepResponse | IntakeApplicationStepShown


async def render_case_progress_diagram(visit: PortalRequestContext, state: CaseState) -> Markup | None:
    """Return the HTML diagram of a case's progress, or None if the diagram or the case's step history is not available."""
    if not state.get("path"):
        return None
    procedure = state["procedure"] if isinstance(state["procedure"], str) else state["procedure"]["code"]
    if not (diagrams := await fetch_diagrams(visit, procedure, state["edition"])):
        return None
    marks = CaseProgressHighlighter(state, diagrams[0], visit.build_formatter()).build_node_highlights()
    picture = Picture(procedure=procedure, edition=state["edition"], language=visit.language, marks=marks)
    return await render_published_diagram_html(visit, diagrams[0], picture)


@dataclass(frozen=True)
class CaseProgressHighlighter:
    """Works out how to highlight each box of a diagram to show one case's progress.

    `state` is the case as the cabinet or notification API returns it, or as intake does, with fewer fields.
    """

    state: CaseState
    diagram: Diagram
    say: PageFormatter

    def build_node_highlights(self) -> dict[str, Mark]:
        marks = {node.code: self._build_box_highlight(node) for node in self.diagram.nodes if node.steps}
        marks |= {
            node.code: self._build_end_node_highlight(node)
            for node in self.diagram.nodes
            if node.kind in END_NODE_KINDS
        }
        return {code: mark for code, mark in marks.items() if mark}

    def _filter_diagram_box_steps_by_state(self, box: Node, *states: str) -> list[CaseStepState]:
        return [step for step in self.state["path"]["steps"] if step["step"] in box.steps and step["state"] in states]

    def _list_deadlines_of_diagram_box(self, box: Node, *, running: bool) -> list[CaseDeadline]:
        return [d for d in self.state["deadlines"] if d["action"] == box.action and d["running"] == running]

    def _format_date_of_latest_step(self, steps: Sequence[CaseStepState]) -> str:
        return self.say.format_date(max((step["at"] for step in steps if step["at"]), key=datetime.fromisoformat))

    def _build_box_highlight(self, box: Node) -> Mark | None:
        """Return the highlight for one box of the diagram, or None if it needs none.

        A box is done only when all of its steps are done or skipped. An action's missed deadlines are noted on its
        first box.
        """
        is_first = box is next(node for node in self.diagram.nodes if node.action == box.action)
        missed = [
            self._describe_deadline("diagram-due-missed", d)
            for d in self._list_deadlines_of_diagram_box(box, running=False)
            if is_first
        ]
        if self._filter_diagram_box_steps_by_state(box, "open"):
            return self._build_highlight_for_open_step(box, missed)
        if stopped := self._filter_diagram_box_steps_by_state(box, "stopped"):
            code = self.state["status"]["code"] if "status" in self.state else self.state["state"]
            status = format_value_in_language(code, self.say.language, "statuses")
            return Mark("stopped", (f"{status}, {self._format_date_of_latest_step(stopped)}", *missed))
        done = self._filter_diagram_box_steps_by_state(box, "done")
        if len(self._filter_diagram_box_steps_by_state(box, "done", "not-taken")) == len(box.steps):
            return (
                Mark("done", (self._format_date_of_latest_step(done), *missed))
                if done
                else Mark("not-taken", tuple(missed))
            )
        overdue = self._find_overdue_deadline(box)
        if overdue and is_first and not done:  # Its time limit runs although an earlier action is not finished.
            return Mark(
                "overdue",
                (self._describe_deadline("diagram-due-was", overdue), self.say.translate("diagram-not-begun")),
            )
        return None

    def _build_highlight_for_open_step(self, box: Node, missed: Sequence[str]) -> Mark:
        notes = list(missed)
        if "reopened" in self.state and set(box.steps) & set(self.state["reopened"]):
            notes.append(self.say.translate("diagram-again"))
        if "pauses" in self.state and (pause := next(filter(self._is_current_pause, self.state["pauses"]), None)):
            notes.append(self.say.translate("diagram-paused", self.say.format_date(pause["end"])))
        if overdue := self._find_overdue_deadline(box):
            return Mark("overdue", (self._describe_deadline("diagram-due-was", overdue), *notes))
        due: list[Deadline] = [
            *self._list_deadlines_of_diagram_box(box, running=True),
            *(s for s in self.state["open"] if s["step"] in box.steps),
        ]
        upcoming = [d for d in due if d["due"] and self.say.get_deadline_urgency(d["due"]) != "late"]
        return Mark("current", (*(self._describe_deadline("diagram-due-until", d) for d in upcoming[:1]), *notes))

    def _find_overdue_deadline(self, box: Node) -> Deadline | None:
        """Return a running deadline of this box that has passed, or None.

        The state's `deadlines` lists only the offices' deadlines, so the applicant's own are looked up in the open
        steps.
        """
        passed: list[Deadline] = [
            d
            for d in self._list_deadlines_of_diagram_box(box, running=True)
            if self.say.get_deadline_urgency(d["due"]) == "late"
        ]
        passed += [step for step in self.state["open"] if step["step"] in box.steps and step.get("overdue")]
        return passed[0] if passed else None

    def _is_current_pause(self, pause: TimeLimitPauseResponse) -> bool:
        start, end = datetime.fromisoformat(pause["start"]), datetime.fromisoformat(pause["end"])
        return self.say.now is not None and start <= datetime.fromisoformat(self.say.now) < end

    def _describe_deadline(self, text_key: str, deadline: Deadline) -> str:
        return self.say.translate(text_key, self.say.format_date(deadline["due"] or ""))

    def _build_end_node_highlight(self, node: Node) -> Mark | None:
        ending = self.state["path"]["ending"]
        if ending is None or node.code != f"end_{ending['number']}":
            return None
        notes = [self.say.format_date(ending["at"])]
        if (
            "succession" in self.state
            and self.state["succession"]
            and (cancelled := self.state["succession"].get("cancelled"))
        ):
            notes.append(self.say.translate("diagram-cancelled", self.say.format_date(cancelled["at"])))
        return Mark("refused" if node.kind == "refusal" else "done", tuple(notes))
