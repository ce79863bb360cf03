"""Builds the diagram of a procedure's actions, which legal acts call the "directory of business processes".

It has a lane per actor, and shows each action with its time limit and its paragraph of the act.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from shared.calendar.explanation import format_time_limit_in_language
from shared.diagrams.flow import FlowChartBuilder, drop_implied_preconditions, group_steps_into_boxes
from shared.diagrams.model import Edge, Lane, Node, capitalise, translate
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.checks import get_possible_step_outcomes
from shared.procedure.display_names import get_participant_title
from shared.procedure.explanation import describe_answer_path
from shared.procedure.format import (
    CaseEndingRule,
    PrescribedAction,
    ProcedureStep,
    StepPrecondition,
    TimeLimitStartPoint,
)
from shared.rules.expression import iter_names
from shared.rules.parsing import parse_expression
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_value_in_language, load_display_names

SYSTEM_LANE = Role.SYSTEM.value


@dataclass(frozen=True)
class ActionDiagramBuilder:
    """Builds the lanes, nodes and edges of one procedure's diagram of actions, with their texts in one language."""

    edition: RegulationEdition
    language: Language

    def build_graph(self) -> tuple[list[Lane], list[Node], list[Edge]]:
        procedure = self.edition.procedure
        groups = group_steps_into_boxes(procedure)
        boxes = [self._build_action_box(group, groups) for group in groups]
        first = next(box for box in boxes if not procedure.steps[box.code][1].after)
        start = Node("start_1", "start", first.lane, self._translate("start-list" if procedure.people else "start"))
        ends = [self._build_end_node(number, end) for number, end in enumerate(procedure.ends, 1)]
        flow = FlowChartBuilder(
            procedure, self._format_yes_no_question, {node.code: node for node in (start, *boxes, *ends)}
        )
        nodes, edges = flow.connect_nodes(start.code, [end.code for end in ends])
        actors = sorted(dict.fromkeys(box.lane for box in boxes if box.lane), key=lambda actor: actor == SYSTEM_LANE)
        return [Lane(actor, capitalise(self._get_actor_title(actor))) for actor in actors], nodes, edges

    def describe_overall_time_limit(self) -> str:
        if (total := self.edition.procedure.total) is None:
            return ""
        limit = self._add_start_point_to_time_limit_text(
            format_time_limit_in_language(total.term, self.language), total.runs_from
        )
        return self._translate("total", limit=limit, source=self._format_legal_paragraph_reference(total.paragraph))

    def _translate(self, key: str, **params: object) -> str:
        return translate(key, self.language, **params)

    def _format_legal_paragraph_reference(self, paragraph: str | None) -> str:
        return format_paragraph_reference(paragraph, self.language) if paragraph else self._translate("assumed")

    def _get_actor_title(self, actor: str) -> str:
        if actor == SYSTEM_LANE:
            return self._translate("lane-system")
        return format_value_in_language(get_participant_title(self.edition, actor), self.language)

    def _get_localized_step_title(self, step: ProcedureStep) -> str:
        if step.kind == "notify" and get_possible_step_outcomes(self.edition.procedure, step) == {"refused"}:
            return self._translate("refusal-notice")
        titles = load_display_names("steps")
        return (titles.get(step.code) or titles[step.kind]).render(self.language, {})

    def _get_action_number(self, step: str) -> int:
        return self.edition.procedure.actions.index(self.edition.procedure.steps[step][0]) + 1

    def _build_action_box(self, group: Sequence[ProcedureStep], groups: Sequence[Sequence[ProcedureStep]]) -> Node:
        """Build the diagram's box for one group of an action's steps.

        An action's first box shows the action's title and time limit. Its later boxes show the title of their step.
        """
        step = group[0]
        action = self.edition.procedure.steps[step.code][0]
        parts = [other[0] for other in groups if other[0] in action.steps]
        number, is_first = self._get_action_number(step.code), step is parts[0]
        if is_first:
            title = f"{number}. {format_value_in_language(action.title, self.language)}"
            continues = any(not part.automatic for part in parts[1:])
            details = (
                [self._translate("begins-with", step=self._get_localized_step_title(step).lower())] if continues else []
            )
        else:
            title, details = self._get_localized_step_title(step), [self._translate("part-of-action", number=number)]
        if any(later.automatic for later in group[1:]):
            details.append(self._translate("applicant-is-told"))
        is_assumed = not is_first and step.assumed
        return Node(
            step.code,
            "action",
            SYSTEM_LANE if step.automatic else action.responsible_actor,
            title,
            steps=tuple(member.code for member in group),
            action=action.code,
            details=tuple(details),
            time_limits=tuple(self._describe_time_limits(action)) if is_first else (),
            source=self._format_legal_paragraph_reference(
                None if is_assumed else (not is_first and step.paragraph) or action.paragraph
            ),
        )

    def _describe_time_limits(self, action: PrescribedAction) -> Iterator[str]:
        if action.until:
            yield self._translate("until-day")
        limits = [(action.term_for, action.term, action.runs_from)]
        limits += [(other.outcome, other.term, other.runs_from or action.runs_from) for other in action.other_terms]
        for after, term, start in limits:
            if term and start:
                text = format_time_limit_in_language(term, self.language)
                text = (
                    text
                    if self._does_time_limit_start_after_previous_action(action, start)
                    else self._add_start_point_to_time_limit_text(text, start)
                )
                yield f"{self._get_step_outcome_title(after.outcome)}: {text}" if after and after.outcome else text

    def _get_step_outcome_title(self, outcome: str) -> str:
        is_office = outcome in self.edition.act.offices
        return (
            self._get_actor_title(outcome)
            if is_office
            else format_value_in_language(outcome, self.language, "outcomes")
        )

    def _does_time_limit_start_after_previous_action(
        self, action: PrescribedAction, start: TimeLimitStartPoint
    ) -> bool:
        """Return whether an action's time limit starts when the previous action ends.

        The diagram then omits the start.
        """
        awaited = drop_implied_preconditions(self.edition.procedure, action.steps[0].after)
        if step := start.first or start.latest:
            return self._get_action_number(step) in {self._get_action_number(after.step) for after in awaited}
        return start.moment == "ready" or (start.moment == "receipt" and not awaited)

    def _add_start_point_to_time_limit_text(self, limit: str, start: TimeLimitStartPoint) -> str:
        if step := start.first or start.latest:
            action = self.edition.procedure.steps[step][0]
            if action.steps[-1].code != step and not action.steps[-1].automatic:
                return self._translate(
                    "from-step", limit=limit, step=self._get_localized_step_title(self.edition.procedure.steps[step][1])
                )
            return self._translate("from-action", limit=limit, number=self._get_action_number(step))
        return self._translate(f"from-{start.moment}", limit=limit)

    def _format_yes_no_question(self, after: StepPrecondition | str) -> str:
        if isinstance(after, str):
            names = dict.fromkeys(iter_names(parse_expression(after)))
            titles = (describe_answer_path(self.edition.procedure, name, self.language) for name in names)
            return self._translate("ask-when", names=", ".join(titles) or after)
        step = self.edition.procedure.steps[after.step][1]
        if isinstance(step.office, tuple) and after.outcome:
            return self._translate("ask-office", office=self._get_actor_title(after.outcome))
        return self._translate(
            "ask-brought" if (step.kind, after.outcome) == ("bring", "done") else f"ask-{after.outcome}"
        )

    def _build_end_node(self, number: int, end: CaseEndingRule) -> Node:
        is_issued = any(self.edition.procedure.steps[after.step][1].kind == "issue" for after in end.after)
        status = "contract-issued" if end.outcome == "contract" and is_issued else end.outcome
        title = format_value_in_language(status, self.language, "statuses")
        return Node(f"end_{number}", "refusal" if end.outcome == "refused" else "end", None, title)
