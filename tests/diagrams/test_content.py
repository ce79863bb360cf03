"""A diagram says what the act says, and its arrows lead where the services lead a case."""

from collections import Counter
from pathlib import Path
from typing import get_args

import pytest

from shared.diagrams.build import build_diagram, list_diagram_kinds
from shared.diagrams.flow import FlowChartBuilder
from shared.diagrams.legend import build_legend_of_step_states, build_symbol_legend
from shared.diagrams.marks import Mark, select_most_important_progress_mark
from shared.diagrams.model import Diagram, DiagramKind, Edge, Node
from shared.diagrams.outline import build_text_outline_of_diagram
from shared.procedure.act import RegulationEdition
from shared.procedure.kinds import STEP_KINDS
from shared.procedure.paths import OutcomesByStepCode, are_preconditions_met, walk_procedure_paths
from shared.procedure.portal import PortalSystem
from shared.texts.texts import load_display_names
from tests.diagrams.samples import GRANT, generate_edition, get_editions


def draw(code: str, kind: DiagramKind = "directory") -> Diagram:
    return build_diagram(get_editions()[code], kind, "en")


def get_node(diagram: Diagram, code: str) -> Node:
    return next(node for node in diagram.nodes if node.code == code)


def follow_arrows(nodes: dict[str, Node], edges: list[Edge], path: OutcomesByStepCode) -> set[str]:
    """Return the nodes that a case with these outcomes reaches. Each question's title is a precondition."""
    reached, arrivals = ["start_1"], Counter[str]()
    for code in reached:
        node, answer = nodes[code], None
        if node.kind == "decision":
            step, _, outcome = node.title.partition(".")
            answer = "yes" if path.get(step) == outcome else "no"
        for edge in edges:
            if (edge.source, edge.answer) == (code, answer) and all(step in path for step in node.steps):
                arrivals[edge.target] += 1
                is_join = nodes[edge.target].kind == "parallel"
                if arrivals[edge.target] == (sum(e.target == edge.target for e in edges) if is_join else 1):
                    reached.append(edge.target)
    return set(reached)


def check_arrows_follow_the_procedure(edition: RegulationEdition) -> None:
    procedure = edition.procedure
    drawn = {
        n.code: n
        for n in build_diagram(edition, "directory", "en").nodes
        if n.kind not in ("decision", "parallel", "merge")
    }
    assert sorted(step for node in drawn.values() for step in node.steps) == sorted(procedure.steps)
    ends = {f"end_{number}": end for number, end in enumerate(procedure.ends, 1)}
    nodes, edges = FlowChartBuilder(procedure, str, dict(drawn)).connect_nodes("start_1", list(ends))
    for path in walk_procedure_paths(procedure, STEP_KINDS["sign-protocol"].outcomes):
        reached = follow_arrows({node.code: node for node in nodes}, edges, path)
        boxes = {code for code in drawn if code in path}
        assert reached & boxes == {code for code in boxes if path[code]}, path
        assert reached & ends.keys() == {c for c, end in ends.items() if are_preconditions_met(path, end.after)}, path


def test_arrows_of_bundled_procedures_lead_along_every_path() -> None:
    for edition in get_editions().values():
        check_arrows_follow_the_procedure(edition)


@pytest.mark.parametrize("seed", [4, 5, *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(6, 80))])
def test_arrows_of_generated_procedures_lead_along_every_path(seed: int, tmp_path: Path) -> None:
    check_arrows_follow_the_procedure(generate_edition(tmp_path, seed))


def test_directory_has_each_action_with_its_actor_time_limit_and_paragraph() -> None:
    diagram = draw(GRANT)
    assert [(n.title[0], n.lane, *n.time_limits, n.source) for n in diagram.nodes if n.steps] == [
        ("1", "chancellery", "20 minutes", "§5.1"),
        ("2", "executor", "2 working days", "§5.2"),
        ("3", "executor", "1 working day", "§5.3"),
        ("4", "commission", "10 working days", "§5.4"),
        ("5", "secretary", "3 working days", "§5.5"),
        ("6", "secretary", "1 working day", "§5.6"),
        ("7", "chancellery", "1 working day", "§5.7"),
        ("8", "provider", "10 working days after action 6", "§5.8"),
    ]
    assert diagram.total == "Overall time limit: 29 working days from filing (§5)"


def test_time_limits_name_their_outcome_and_an_unusual_start() -> None:
    assert get_node(draw("shymkent-2019/infrastructure"), "check").time_limits == (
        "5 working days",
        "a refusal: 2 working days",
    )
    assert get_node(draw("shymkent-2019/new-business-ideas"), "convene").time_limits == (
        "3 working days from the close of the call",
    )


def test_a_refusal_that_the_text_lacks_is_marked_as_such() -> None:
    diagram = draw("atyrau-2019/grants")
    notice = get_node(diagram, "tell-refusal")
    assert (notice.lane, notice.source) == ("system", "not in the text")
    assert [diagram.contradictions[number - 1].code for number in notice.contradictions] == ["refusal"]


def test_contradictions_are_marked_where_they_occur_with_both_readings() -> None:
    diagram = draw("karaganda-2019/infrastructure")
    (note,) = (diagram.contradictions[number - 1] for number in get_node(diagram, "check").contradictions)
    assert "In use: “7 working days” (annex 2 §8.2). Another reading: “5 working days” (annex 2 §5.2)." in note.text
    diagram = draw("karaganda-2019/infrastructure", "interaction")
    assert [diagram.contradictions[number - 1].code for number in get_node(diagram, "p4").contradictions] == ["payment"]


def test_contradictions_of_the_whole_procedure_are_marked_at_its_start() -> None:
    assert "Contradictions in the text: 5–8" in build_text_outline_of_diagram(draw(GRANT))[0].facts


def test_every_outcome_and_system_that_a_procedure_can_name_has_words() -> None:
    needed = {f"ask-{outcome}" for kind in STEP_KINDS.values() for outcome in kind.outcomes}
    needed |= {f"lane-{system}" for system in get_args(PortalSystem)}
    assert needed <= load_display_names("diagrams").keys()
    assert STEP_KINDS.keys() <= load_display_names("steps").keys()


def test_every_contradiction_is_in_exactly_one_diagram() -> None:
    for code, edition in get_editions().items():
        notes = [note.code for kind in list_diagram_kinds(edition) for note in draw(code, kind).contradictions]
        assert sorted(notes) == sorted(contradiction.code for contradiction in edition.procedure.contradictions)


def test_interaction_uses_the_numbers_of_the_text() -> None:
    diagram = draw("atyrau-2019/grants", "interaction")
    assert [node.number for node in diagram.nodes if node.number] == [
        *("Process 1", "Condition 1", "Process 2", "Process 3", "Condition 2"),
        *("Process 4", "Process 5", "Condition 3", "Process 6", "Process 7"),
    ]
    assert [e for e in diagram.edges if e.source == "c1"] == [Edge("c1", "p2", "no"), Edge("c1", "p3", "yes", True)]


def test_a_box_shows_the_most_important_mark_of_its_steps() -> None:
    box = get_node(draw(GRANT), "sit")
    assert select_most_important_progress_mark(box, {"sit": Mark("done"), "decide": Mark("overdue")}).state == "overdue"
    assert select_most_important_progress_mark(
        box, {"sit": Mark("done", ("1 May",)), "decide": Mark("done", ("2 May",))}
    ).notes == ("2 May",)
    assert select_most_important_progress_mark(box, {"check": Mark("done")}) == Mark()


def test_legends_hold_only_what_is_drawn() -> None:
    diagram = draw("example-2026/competition")
    symbols = [entry.code for entry in build_symbol_legend(diagram)]
    assert symbols == ["start", "action", "decision", "end", "refusal", "transition", "time-limit"]
    marks = {"check": Mark("overdue"), "register": Mark("done"), "no-such-step": Mark("added")}
    assert [entry.title for entry in build_legend_of_step_states(diagram, marks)] == ["Done", "Overdue"]


def test_the_list_says_what_the_picture_shows() -> None:
    items = build_text_outline_of_diagram(draw(GRANT), {"check": Mark("overdue", ("due on 27 November",))})
    assert [(item.title, *item.facts) for item in items[2:5]] == [
        (
            *("2. Checking the documents", "Overdue", "due on 27 November", "The applicant is told the outcome"),
            *("Done by: Executor", "Time limit: 2 working days", "Source: §5.2", "Next: Admitted?"),
        ),
        ("Admitted?", "If yes: 3. Agenda and notice to the members", "If no: End: Refused with reasons"),
        ("End: Refused with reasons",),
    ]
