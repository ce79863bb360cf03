"""Builds the diagram of how information systems exchange an online application, from the procedure's `portal` steps."""

import re

from shared.diagrams.model import Edge, Lane, Node, NodeKind, translate
from shared.procedure.format import Procedure
from shared.procedure.portal import PortalStep
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_value_in_language

NUMBERED_PORTAL_STEP_CODE_PATTERN = re.compile(r"[pc](\d+)")
END_NODE_KIND_BY_OUTCOME: dict[str | None, NodeKind] = {"refusal": "error", "result": "message-end", None: "end"}


def build_interaction_graph(procedure: Procedure, language: Language) -> tuple[list[Lane], list[Node], list[Edge]]:
    steps = procedure.portal
    system_by_step = {step.code: step.where for step in steps}
    nodes: list[Node] = []
    edges: list[Edge] = []
    for number, step in enumerate(steps, 1):
        if not step.after:
            nodes.append(Node(f"start_{number}", "message-start", step.where))
            edges.append(Edge(nodes[-1].code, step.code))
        nodes.append(_build_portal_step_box(step, language))
        edges += [Edge(a.step, step.code, a.answer, system_by_step[a.step] != step.where) for a in step.after]
        if step.ends or not any(after.step == step.code for other in steps for after in other.after):
            nodes.append(Node(f"end_{number}", END_NODE_KIND_BY_OUTCOME[step.ends], step.where))
            edges.append(Edge(step.code, nodes[-1].code))
    systems = dict.fromkeys(system_by_step.values())
    return [Lane(system, translate(f"lane-{system}", language)) for system in systems], nodes, edges


def _build_portal_step_box(step: PortalStep, language: Language) -> Node:
    title = format_value_in_language(step.title, language)
    numbered = NUMBERED_PORTAL_STEP_CODE_PATTERN.fullmatch(step.code)
    return Node(
        step.code,
        "document" if step.ends == "result" else step.kind,
        step.where,
        f"{title.rstrip('?.')}?" if step.kind == "condition" else title,
        steps=(step.code,),
        number=translate(f"number-{step.kind}", language, number=numbered[1]) if numbered else "",
        details=(translate("optional", language),) if step.optional else (),
        source=format_paragraph_reference(step.paragraph, language),
    )
