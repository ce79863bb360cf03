"""Writes a diagram as BPMN 2.0, with the same coordinates as the wide SVG.

The diagram of actions (`directory`) becomes one pool with a lane per actor. The diagram of information systems
(`interaction`) gets a pool per system, because only pools exchange messages. Its conditions become tasks with
conditional flows, because BPMN allows no message to or from a gateway.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from shared.diagrams.content import TextLine
from shared.diagrams.layout import Layout, PlacedEdge, PlacedNode, Rectangle, lay_out_diagram
from shared.diagrams.model import Diagram, Edge, NodeKind
from shared.diagrams.outline import describe_node_in_sentences
from shared.diagrams.shapes import add_element
from shared.diagrams.text import to_single_line_of_visible_text

BPMN_XML_NAMESPACES = {
    "xmlns": "http://www.omg.org/spec/BPMN/20100524/MODEL",
    "xmlns:bpmndi": "http://www.omg.org/spec/BPMN/20100524/DI",
    "xmlns:dc": "http://www.omg.org/spec/DD/20100524/DC",
    "xmlns:di": "http://www.omg.org/spec/DD/20100524/DI",
}
POOL_TITLE_HEIGHT_PX = 30
LABEL_EXTRA_WIDTH_PX = 8
"""Extra width on each side of a label, because BPMN editors wrap it again in their own font, which may be wider."""
BPMN_TAGS_BY_NODE_KIND: dict[NodeKind, tuple[str, ...]] = {
    "start": ("startEvent",),
    "message-start": ("startEvent", "messageEventDefinition"),
    "action": ("task",),
    "process": ("task",),
    "document": ("task",),
    "condition": ("task",),
    "decision": ("exclusiveGateway",),
    "merge": ("exclusiveGateway",),
    "parallel": ("parallelGateway",),
    "end": ("endEvent",),
    "message-end": ("endEvent", "messageEventDefinition"),
    "refusal": ("endEvent", "terminateEventDefinition"),
    "error": ("endEvent", "errorEventDefinition"),
}
"""The element of each kind of node, and the definition of its event, if it has one."""


def render_bpmn(diagram: Diagram) -> str:
    layout = lay_out_diagram(diagram)
    root = Element("definitions", BPMN_XML_NAMESPACES, id="definitions", targetNamespace="urn:reglament:diagrams")
    collaboration = add_element(
        root, "collaboration", id="collaboration", name=to_single_line_of_visible_text(diagram.title)
    )
    notes = (f"{note.number}. {note.text}" for note in diagram.contradictions)
    _add_documentation(collaboration, [diagram.official_name, diagram.act, diagram.total, *notes])
    picture = Element("bpmndi:BPMNDiagram", id="diagram")
    plane = add_element(picture, "bpmndi:BPMNPlane", id="plane", bpmnElement="collaboration")
    add_pools = _add_pool_with_lanes if diagram.kind == "directory" else _add_pool_per_lane
    processes = add_pools(diagram, layout, collaboration, plane)
    root.extend([*dict.fromkeys(processes), picture])
    flows = {f"flow_{number}": edge for number, edge in enumerate(layout.edges, 1)}
    sequence_flows = {code: placed.edge for code, placed in flows.items() if not placed.edge.is_message}
    for placed in layout.nodes:
        _add_node(diagram, placed, sequence_flows, processes[placed.column], plane)
    columns = {placed.node.code: placed.column for placed in layout.nodes}
    exits = Counter(edge.source for edge in sequence_flows.values())
    for code, edge in flows.items():
        parent = collaboration if edge.edge.is_message else processes[columns[edge.edge.source]]
        _add_sequence_or_message_flow(code, edge, parent, plane, exits[edge.edge.source] > 1)
    indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{tostring(root, encoding="unicode")}\n'


def _add_pool(code: str, name: str, bounds: Rectangle, collaboration: Element, plane: Element) -> Element:
    """Add a pool (a participant) to a BPMN diagram, and return the pool's empty process element."""
    add_element(
        collaboration,
        "participant",
        id=f"pool_{code}",
        name=to_single_line_of_visible_text(name),
        processRef=f"process_{code}",
    )
    _add_shape(plane, f"pool_{code}", bounds).set("isHorizontal", "false")
    return Element("process", id=f"process_{code}", isExecutable="false")


def _add_pool_with_lanes(diagram: Diagram, layout: Layout, collaboration: Element, plane: Element) -> list[Element]:
    """Add one BPMN pool with a lane per actor. Return the pool's `process` element once for each lane."""
    bounds = Rectangle(0, -POOL_TITLE_HEIGHT_PX, layout.width, layout.height + POOL_TITLE_HEIGHT_PX)
    process = _add_pool("service", diagram.service, bounds, collaboration, plane)
    lane_set = add_element(process, "laneSet", id="lanes")
    for column, placed in enumerate(layout.lanes):
        lane = add_element(
            lane_set, "lane", id=f"lane_{placed.lane.code}", name=to_single_line_of_visible_text(placed.lane.title)
        )
        _add_shape(plane, f"lane_{placed.lane.code}", placed.bounds).set("isHorizontal", "false")
        for node in layout.nodes:
            if node.column == column:
                SubElement(lane, "flowNodeRef").text = f"node_{node.node.code}"
    return [process] * len(layout.lanes)


def _add_pool_per_lane(_: Diagram, layout: Layout, collaboration: Element, plane: Element) -> list[Element]:
    return [_add_pool(p.lane.code, p.lane.title, p.bounds, collaboration, plane) for p in layout.lanes]


def _add_documentation(parent: Element, lines: Sequence[str]) -> None:
    if text := "\n".join(to_single_line_of_visible_text(line) for line in lines if line):
        SubElement(parent, "documentation").text = text


def _add_node(
    diagram: Diagram, placed: PlacedNode, sequence_flows: Mapping[str, Edge], process: Element, plane: Element
) -> None:
    node = placed.node
    tag, *definitions = BPMN_TAGS_BY_NODE_KIND[node.kind]
    name = "\n".join(
        to_single_line_of_visible_text(line) for line in (node.full_title, *node.time_limits, node.source) if line
    )
    element = add_element(process, tag, id=f"node_{node.code}", name=name or None)
    _add_documentation(element, describe_node_in_sentences(diagram, node))
    for direction, end in (("incoming", "target"), ("outgoing", "source")):  # Some tools find flows only by these.
        for code, edge in sequence_flows.items():
            if getattr(edge, end) == node.code:
                SubElement(element, direction).text = code
    element.extend([Element(definition, id=f"event_{node.code}") for definition in definitions])
    shape = _add_shape(plane, f"node_{node.code}", placed.bounds)
    if tag != "task":
        _add_label(shape, placed.lines)


def _add_sequence_or_message_flow(
    code: str, placed: PlacedEdge, parent: Element, plane: Element, is_branch: bool
) -> None:
    """Add a flow. BPMN allows a condition only on one of several sequence flows, so any other keeps only its label."""
    edge, answer = placed.edge, placed.label.text if placed.label else None
    tag = "messageFlow" if edge.is_message else "sequenceFlow"
    flow = add_element(
        parent, tag, id=code, name=answer, sourceRef=f"node_{edge.source}", targetRef=f"node_{edge.target}"
    )
    if answer and is_branch and not edge.is_message:
        SubElement(flow, "conditionExpression").text = answer
    line = add_element(plane, "bpmndi:BPMNEdge", id=f"shape_{code}", bpmnElement=code)
    for x, y in placed.points:
        add_element(line, "di:waypoint", x=x, y=y)
    _add_label(line, [placed.label] if placed.label else [])


def _add_shape(plane: Element, code: str, bounds: Rectangle) -> Element:
    shape = add_element(plane, "bpmndi:BPMNShape", id=f"shape_{code}", bpmnElement=code)
    _add_bounding_box(shape, bounds)
    return shape


def _add_bounding_box(parent: Element, bounds: Rectangle) -> None:
    add_element(parent, "dc:Bounds", x=bounds.x, y=bounds.y, width=bounds.width, height=bounds.height)


def _add_label(parent: Element, lines: Sequence[TextLine]) -> None:
    if lines:
        left = min(line.x for line in lines) - LABEL_EXTRA_WIDTH_PX
        right = max(line.x + line.width for line in lines) + LABEL_EXTRA_WIDTH_PX
        bounds = Rectangle(left, lines[0].y, right - left, lines[-1].bottom - lines[0].y)
        _add_bounding_box(SubElement(parent, "bpmndi:BPMNLabel"), bounds)
