"""Builds a procedure's diagram from the same regulation data that the services run."""

from shared.diagrams.contradictions import annotate_nodes_with_legal_contradictions
from shared.diagrams.directory import ActionDiagramBuilder
from shared.diagrams.interaction import build_interaction_graph
from shared.diagrams.model import DIAGRAM_KINDS, Diagram, DiagramKind, translate
from shared.diagrams.order import sort_nodes_in_reading_order
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language


def list_diagram_kinds(edition: RegulationEdition) -> tuple[DiagramKind, ...]:
    """Return the kinds of diagram that a procedure has. The interaction diagram needs `portal` steps."""
    return DIAGRAM_KINDS if edition.procedure.portal else ("directory",)


def build_diagram(edition: RegulationEdition, kind: DiagramKind, language: Language) -> Diagram:
    """Build a procedure's diagram of one of the kinds that `list_diagram_kinds` returns."""
    procedure, act, names = edition.procedure, edition.act, get_display_names(edition)
    if kind == "directory":
        builder = ActionDiagramBuilder(edition, language)
        (lanes, nodes, edges), total = builder.build_graph(), builder.describe_overall_time_limit()
    else:
        (lanes, nodes, edges), total = build_interaction_graph(procedure, language), ""
    nodes, contradictions = annotate_nodes_with_legal_contradictions(
        procedure, kind, sort_nodes_in_reading_order(nodes, edges), language
    )
    return Diagram(
        kind=kind,
        language=language,
        title=translate(f"title-{kind}", language),
        service=names.short.text_by_language[language],
        official_name=names.service.text_by_language[language],
        act=translate("act", language, title=act.title, number=act.number, day=act.adopted),
        total=total,
        lanes=tuple(lanes),
        nodes=tuple(nodes),
        edges=tuple(edges),
        contradictions=tuple(contradictions),
    )
