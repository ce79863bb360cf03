"""Turns a procedure's steps and their preconditions into a flow chart of boxes, questions and parallel branches."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace

from shared.diagrams.model import Answer, Edge, Node, NodeKind
from shared.procedure.checks import get_possible_step_outcomes
from shared.procedure.format import Procedure, ProcedureStep, StepPrecondition

EdgeStart = tuple[str, Answer | None]
"""The start of an arrow in a flow chart: a node's code, and "yes" or "no" if the node is a question."""


def drop_implied_preconditions(procedure: Procedure, awaited: Sequence[StepPrecondition]) -> list[StepPrecondition]:
    """Return a step's preconditions without those that follow from another one, to avoid redundant arrows."""

    def implies_precondition(later: StepPrecondition, earlier: StepPrecondition) -> bool:
        if later.step == earlier.step:
            return earlier.outcome is None and later.outcome is not None
        before = procedure.preceding_steps[later.step]
        if earlier.step not in before:
            return False
        step = procedure.steps[later.step][1]
        reports_it = step.kind == "notify" and [a.step for a in step.after] == [earlier.step]
        is_required = any(earlier in procedure.steps[code][1].after for code in (later.step, *before))
        return earlier.outcome is None or is_required or (reports_it and later.outcome == earlier.outcome)

    return [a for a in dict.fromkeys(awaited) if not any(implies_precondition(other, a) for other in awaited)]


def group_steps_into_boxes(procedure: Procedure) -> list[list[ProcedureStep]]:
    """Group a procedure's steps into the diagram's boxes.

    Consecutive steps of one action share a box unless the flow branches.

    An automatic notice that is sent for every outcome shares the box of the step that it reports, so that the flow
    branches only once, after both.
    """
    steps = sorted((step for _, step in procedure.steps.values()), key=lambda s: len(procedure.preceding_steps[s.code]))
    awaited = {step.code: drop_implied_preconditions(procedure, step.after) for step in steps}
    uses = [a.step for after in awaited.values() for a in after]
    uses += [a.step for end in procedure.ends for a in drop_implied_preconditions(procedure, end.after)]
    group_by_last_step: dict[str, list[ProcedureStep]] = {}
    for step in steps:
        after = awaited[step.code]
        group = group_by_last_step.get(after[0].step, []) if len(after) == 1 and not after[0].outcome else []
        if (
            group
            and procedure.steps[group[0].code][0] is procedure.steps[step.code][0]
            and not (step.may_be_skipped or group[0].may_be_skipped)
            and all(uses.count(earlier.code) == 1 for earlier in (group[:-1] if step.automatic else group))
        ):
            group_by_last_step[step.code] = [*group_by_last_step.pop(group[-1].code), step]
        else:
            group_by_last_step[step.code] = [step]
    order = list(procedure.steps)
    return sorted(group_by_last_step.values(), key=lambda group: order.index(group[0].code))


@dataclass
class FlowChartBuilder:
    """Connects a diagram's nodes with edges, adding yes-or-no questions and parallel branches where needed.

    `ask` returns the text of the question that tests a step's outcome, or the expression in a step's `when`.
    """

    procedure: Procedure
    ask: Callable[[StepPrecondition | str], str]
    nodes: dict[str, Node]
    targets: dict[EdgeStart, list[str]] = field(default_factory=dict)
    entries: dict[str, str] = field(default_factory=dict)
    exits: dict[tuple[str, str | None], EdgeStart] = field(default_factory=dict)
    unanswered: dict[str, EdgeStart] = field(default_factory=dict)

    def connect_nodes(self, start: str, ends: Sequence[str]) -> tuple[list[Node], list[Edge]]:
        """Connect the flow chart's nodes, and return all its nodes and edges.

        `ends` holds the codes of the end nodes, in the order of `procedure.ends`.
        """
        boxes = [(node, self.procedure.steps[node.code][1]) for node in self.nodes.values() if node.steps]
        for box, step in boxes:
            self._add_bypass_around_optional_step(box, step)
        for box, step in boxes:
            self._join_branches_at_node(
                self._find_edge_starts_for_preconditions(step.after) or [(start, None)], self.entries[box.code]
            )
        for code, end in zip(ends, self.procedure.ends, strict=True):
            self._join_branches_at_node(self._find_edge_starts_for_preconditions(end.after), code)
        edges = self._drop_needless_merge_nodes(list(self._split_parallel_branches()))
        return list(self.nodes.values()), edges

    def _add_node(self, kind: NodeKind, beside: str, title: str = "") -> str:
        code = f"{kind}_{len(self.nodes)}"
        self.nodes[code] = Node(code, kind, self.nodes[beside].lane, title)
        return code

    def _add_edge_to_node(self, source: EdgeStart, target: str) -> None:
        self.targets.setdefault(source, []).append(target)

    def _add_bypass_around_optional_step(self, box: Node, step: ProcedureStep) -> None:
        """Add a path that skips an optional step's box.

        Each condition becomes a yes-or-no question before the box. The answer "no" leads around the box.
        """
        conditions: list[StepPrecondition | str] = [*step.only, *filter(None, [step.when])]
        entry, last = box.code, self._add_node("merge", box.code) if conditions else box.code
        if conditions:
            self._add_edge_to_node((box.code, None), last)
        for condition in reversed(conditions):
            question = self._add_node("decision", box.code, self.ask(condition))
            self._add_edge_to_node((question, "yes"), entry)
            self._add_edge_to_node((question, "no"), last)
            entry = question
        self.entries[box.code], self.exits[box.code, None] = entry, (last, None)

    def _find_edge_starts_for_preconditions(self, awaited: Sequence[StepPrecondition]) -> list[EdgeStart]:
        return list(
            dict.fromkeys(
                map(self._find_edge_start_for_step_outcome, drop_implied_preconditions(self.procedure, awaited))
            )
        )

    def _find_edge_start_for_step_outcome(self, after: StepPrecondition) -> EdgeStart:
        """Return where the diagram continues after this outcome of a step, adding a yes-or-no question if needed."""
        box = next(node.code for node in self.nodes.values() if after.step in node.steps)
        step = self.procedure.steps[after.step][1]
        possible = [o for o in step.outcomes if o in get_possible_step_outcomes(self.procedure, step)]
        if after.outcome is None or (possible == [after.outcome] and not step.may_be_skipped):
            return self.exits[box, None]
        if (box, after.outcome) not in self.exits:
            # A skipped step has neither outcome, so "no" would not mean the second one.
            outcomes = (
                possible
                if len(possible) == 2 and after.outcome in possible and not step.may_be_skipped
                else [after.outcome]
            )
            question = self._add_node("decision", box, self.ask(StepPrecondition(step=step.code, outcome=outcomes[0])))
            self._add_edge_to_node(self.unanswered.get(box, self.exits[box, None]), question)
            self.exits[box, outcomes[0]] = (question, "yes")
            self.unanswered[box] = (question, "no")
            self.exits.update({(box, other): (question, "no") for other in outcomes[1:]})
        return self.exits[box, after.outcome]

    def _join_branches_at_node(self, sources: Sequence[EdgeStart], target: str) -> None:
        if len(sources) > 1:
            join = self._add_node("parallel", target if self.nodes[target].lane else sources[0][0])
            self._add_edge_to_node((join, None), target)
            target = join
        for source in sources:
            self._add_edge_to_node(source, target)

    def _split_parallel_branches(self) -> Iterator[Edge]:
        for (source, answer), targets in self.targets.items():
            if len(targets) == 1:
                yield Edge(source, targets[0], answer)
            else:
                split = self._add_node("parallel", source)
                yield Edge(source, split, answer)
                yield from (Edge(split, target) for target in targets)

    def _drop_needless_merge_nodes(self, edges: list[Edge]) -> list[Edge]:
        """Remove the merge nodes and connect their incoming edges to the next node.

        A merge before a parallel node stays, because the parallel node would otherwise seem to wait for all
        alternatives.
        """
        for merge in [node.code for node in self.nodes.values() if node.kind == "merge"]:
            target = next((edge.target for edge in edges if edge.source == merge), None)
            if target and self.nodes[target].kind != "parallel":
                edges = [replace(e, target=target) if e.target == merge else e for e in edges if e.source != merge]
                del self.nodes[merge]
        return edges
