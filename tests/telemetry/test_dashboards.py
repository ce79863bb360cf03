"""The monitoring configuration in deploy/: queries parse, alerts are descriptive, and the names that they use exist."""

from collections import Counter
from typing import Any

import pytest
import yaml

from shared.telemetry.metrics import METRICS_REGISTRY
from tests.telemetry.queries import (
    DEPLOY_DIR,
    list_alert_queries,
    list_panel_queries,
    load_alert_rules,
    parse_selectors,
)

COMPOSE: Any = yaml.safe_load((DEPLOY_DIR.parent / "docker-compose.yml").read_text())
PROMETHEUS_CONFIG: Any = yaml.safe_load((DEPLOY_DIR / "prometheus" / "prometheus.yml").read_text())
COLLECTOR_CONFIG: Any = yaml.safe_load((DEPLOY_DIR / "collector" / "config.yaml").read_text())


@pytest.mark.parametrize("query", [*list_panel_queries(), *list_alert_queries()])
def test_a_query_parses_and_selects_something(query: str) -> None:
    assert parse_selectors(query)


def test_every_metric_is_used_by_a_panel_or_alert() -> None:
    queried_names = {s.name for query in (*list_panel_queries(), *list_alert_queries()) for s in parse_selectors(query)}
    product_names = [family.name for family in METRICS_REGISTRY.collect() if family.name.startswith("reglament_")]
    unused = [
        name
        for name in product_names
        if not {name, *(f"{name}_{end}" for end in ("total", "bucket", "count"))} & queried_names
    ]
    assert unused == []


class TestAlertRules:
    def test_alert_names_are_unique(self) -> None:
        names = Counter(rule["alert"] for group in load_alert_rules()["groups"] for rule in group["rules"])
        assert [name for name, count in names.items() if count > 1] == []

    def test_every_alert_has_a_severity_and_templated_summary(self) -> None:
        for group in load_alert_rules()["groups"]:
            for rule in group["rules"]:
                assert rule["labels"]["severity"] in ("warning", "critical")
                assert "{{" in rule["annotations"]["summary"]


def test_prometheus_scrapes_and_expects_every_process() -> None:
    product_names = {
        name for name, service in COMPOSE["services"].items() if "LISTEN" in service.get("environment", {})
    }
    [job] = PROMETHEUS_CONFIG["scrape_configs"]
    assert {name for discovery in job["dns_sd_configs"] for name in discovery["names"]} == product_names
    [group] = yaml.safe_load((DEPLOY_DIR / "prometheus" / PROMETHEUS_CONFIG["rule_files"][-1]).read_text())["groups"]
    assert {rule["labels"]["process"]: rule["labels"].get("service") for rule in group["rules"]} == {
        name: name.removesuffix("-worker") if name.endswith("-worker") else None for name in product_names
    }


def test_processes_send_spans_where_the_collector_listens() -> None:
    listens = COLLECTOR_CONFIG["receivers"]["otlp"]["protocols"]["http"]["endpoint"]
    for name in ("intake-api", "notification-worker", "front"):
        sends = COMPOSE["services"][name]["environment"]["OTEL_EXPORTER_OTLP_ENDPOINT"]
        assert sends.rstrip("}").endswith(f"http://collector:{listens.rpartition(':')[2]}")
    assert "collector" in COMPOSE["services"]


def test_every_collector_pipeline_component_is_configured() -> None:
    for pipeline in COLLECTOR_CONFIG["service"]["pipelines"].values():
        for part, names in pipeline.items():
            assert set(names) <= set(COLLECTOR_CONFIG[part])
