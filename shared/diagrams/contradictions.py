"""Marks the places in a procedure's diagram where the legal text contradicts itself."""

from collections.abc import Sequence
from dataclasses import replace

from shared.diagrams.model import Contradiction, DiagramKind, Node, translate
from shared.procedure.contradictions import LegalTextContradiction, LegalTextInterpretation
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference


def annotate_nodes_with_legal_contradictions(
    procedure: Procedure, kind: DiagramKind, nodes: Sequence[Node], language: Language
) -> tuple[list[Node], list[Contradiction]]:
    """Number the legal text's contradictions that concern this diagram, and put each number on the affected nodes.

    Contradictions that affect a node are numbered first, in reading order. The others concern the whole procedure, and
    are shown on the start node.
    """
    found = [
        (_find_nodes_affected_by_contradiction(procedure, contradiction, nodes), contradiction)
        for contradiction in procedure.contradictions
        if _is_contradiction_about_portal_steps(procedure, contradiction) == (kind == "interaction")
    ]
    found.sort(key=lambda entry: min(entry[0], default=len(nodes)))
    marked = [
        replace(node, contradictions=tuple(n for n, (places, _) in enumerate(found, 1) if index in (places or {0})))
        for index, node in enumerate(nodes)
    ]
    return marked, [Contradiction(n, c.code, _describe_contradiction(c, language)) for n, (_, c) in enumerate(found, 1)]


def _is_contradiction_about_portal_steps(procedure: Procedure, contradiction: LegalTextContradiction) -> bool:
    cited = {reading.paragraph for reading in contradiction.readings}
    return any(cited & {step.paragraph, step.paragraph.partition(".")[0]} for step in procedure.portal) or any(
        finding.startswith("portal-") for finding in contradiction.shows
    )


def _find_nodes_affected_by_contradiction(
    procedure: Procedure, contradiction: LegalTextContradiction, nodes: Sequence[Node]
) -> set[int]:
    """Return the indexes of the diagram's boxes that a contradiction in the legal text concerns.

    These are the first box for each subject of its lint findings, or else for each paragraph that it cites.
    """
    subjects = [finding.partition(":")[2].partition("=")[0] for finding in contradiction.shows]
    paragraphs = [reading.paragraph for reading in contradiction.readings if reading.paragraph]
    boxes = [
        (index, _collect_node_codes_actors_and_paragraphs(procedure, node))
        for index, node in enumerate(nodes)
        if node.steps
    ]

    def find_boxes(names: Sequence[str]) -> set[int]:
        return {min(hits) for name in names if (hits := [index for index, known in boxes if name in known])}

    return find_boxes(subjects) or find_boxes(paragraphs)


def _collect_node_codes_actors_and_paragraphs(procedure: Procedure, node: Node) -> set[str | None]:
    """Return the codes, actors and legal paragraphs that belong to a diagram's box.

    They are used to match the box with the contradictions in the legal text.
    """
    if node.action is None:
        return {node.code, *(step.paragraph for step in procedure.portal if step.code == node.code)}
    action = procedure.steps[node.code][0]
    names: set[str | None] = {action.code, action.actor, *(place.paragraph for place in action.legal_descriptions)}
    for step in (procedure.steps[code][1] for code in node.steps):
        names |= {step.code, step.role, step.paragraph, *step.parts}
    return names


def _describe_contradiction(contradiction: LegalTextContradiction, language: Language) -> str:
    in_use = [
        _quote_legal_interpretation(r, language) for r in contradiction.readings if r.value == contradiction.in_use
    ]
    others = [
        _quote_legal_interpretation(r, language) for r in contradiction.readings if r.value != contradiction.in_use
    ]
    about = contradiction.about.text_by_language[language].rstrip(".")
    return translate("contradiction", language, about=about, in_use="; ".join(in_use), others="; ".join(others))


def _quote_legal_interpretation(reading: LegalTextInterpretation, language: Language) -> str:
    paragraph = reading.paragraph
    source = format_paragraph_reference(paragraph, language) if paragraph else translate("assumed", language)
    return translate("reading", language, says=reading.says.text_by_language[language].rstrip("."), source=source)
