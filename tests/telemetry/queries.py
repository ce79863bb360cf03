"""Parse the PromQL queries of the dashboard and the alerts, and find the series that they select."""

import json
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import promql_parser
import yaml
from prometheus_client.parser import text_string_to_metric_families

DEPLOY_DIR = Path(__file__).parents[2] / "deploy"
Series = tuple[str, dict[str, str]]
PROMETHEUS_OWN_SERIES = {"up": {"job", "process"}, "ALERTS": {"alertname"}, "process:expected": {"process", "service"}}
"""The series that Prometheus creates itself, with the labels that its configuration gives them."""


@dataclass(frozen=True)
class Selector:
    """A PromQL selector: a metric name and its label matchers."""

    name: str
    matchers: tuple[tuple[str, str, str], ...]

    def matches_any(self, series: Iterable[Series]) -> bool:
        return self.name in PROMETHEUS_OWN_SERIES or any(
            name == self.name and all(_matches_label(labels, *m) for m in self.matchers) for name, labels in series
        )


def _matches_label(labels: dict[str, str], name: str, op: str, value: str) -> bool:
    actual = labels.get(name, "")
    match op:
        case "=":
            return actual == value
        case "!=":
            return actual != value
        case "=~":
            return re.fullmatch(value, actual) is not None
        case _:
            return re.fullmatch(value, actual) is None


def list_panel_queries() -> list[str]:
    board = json.loads((DEPLOY_DIR / "grafana" / "reglament.json").read_text())
    return [t["expr"] for panel in board["panels"] for t in panel.get("targets", ())]


def list_alert_queries() -> list[str]:
    return [rule["expr"] for group in load_alert_rules()["groups"] for rule in group["rules"]]


def list_agency_queries() -> list[str]:
    """Return the queries whose series exist only in an installation that delivers events to agencies."""
    return [query for query in (*list_panel_queries(), *list_alert_queries()) if "reglament_agency_" in query]


def list_queries_without_agencies() -> list[str]:
    return sorted({*list_panel_queries(), *list_alert_queries()}.difference(list_agency_queries()))


def load_alert_rules() -> Any:
    return yaml.safe_load((DEPLOY_DIR / "prometheus" / "rules.yml").read_text())


def parse_selectors(query: str) -> list[Selector]:
    """Return every selector in a query. Raises ValueError if the query is not valid PromQL."""
    return [
        _build_selector(node)
        for node in _walk_nodes(promql_parser.parse(query))
        if isinstance(node, promql_parser.VectorSelector)
    ]


def get_grouping_labels(query: str) -> set[str]:
    """Return every label that the query groups by."""
    nodes = [n for n in _walk_nodes(promql_parser.parse(query)) if isinstance(n, promql_parser.AggregateExpr)]
    return {label for n in nodes if n.modifier for label in n.modifier.labels}


def _build_selector(node: Any) -> Selector:
    ops = {"Equal": "=", "NotEqual": "!=", "Re": "=~", "NotRe": "!~"}
    matchers = [(m.name, ops[str(m.op).rpartition(".")[2]], m.value) for m in node.matchers.matchers]
    return Selector(node.name, tuple(m for m in matchers if m[0] != "__name__"))


def _walk_nodes(node: Any) -> Iterator[Any]:
    yield node
    inner = [getattr(node, name, None) for name in ("expr", "lhs", "rhs", "vector_selector", "param")]
    for child in (*inner, *getattr(node, "args", ())):
        if child is not None:
            yield from _walk_nodes(child)


def parse_series(exposition: str) -> list[Series]:
    families = text_string_to_metric_families(exposition)
    return [(s.name, dict(s.labels)) for family in families for s in family.samples]
