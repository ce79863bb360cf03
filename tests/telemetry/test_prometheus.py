"""The alerts and the dashboard's queries in a real Prometheus."""

from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import pytest
import yaml

from tests.faults.process import SystemProcess
from tests.support.cli import run_reglament
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually
from tests.support.whole_system import PROCEDURE
from tests.telemetry.prometheus import CONFIG_DIR, Prometheus, run_prometheus, run_promtool
from tests.telemetry.queries import list_panel_queries, load_alert_rules

pytestmark = [pytest.mark.exhaustive, pytest.mark.server]

ALERTS = [rule["alert"] for group in load_alert_rules()["groups"] for rule in group["rules"]]
[REFUSALS_QUERY] = [query for query in list_panel_queries() if 'outcome="refused"' in query]
WINDOW_SECONDS = 300
TARGET = 'job="reglament", instance="a", process="run"'
ZERO, ONE, GROWING = "0x1600", "1x1600", "0+60x1600"
"""Samples in promtool's notation, one a minute for over 26 hours. `GROWING` is also the time of each sample."""
HEALTHY_AND_FAULTY_SAMPLES = {
    "ProcessDown": {f"up{{{TARGET}}}": (ONE, "1x1570 0x30")},
    "GaugesStale": {"reglament_measured_timestamp_seconds": (GROWING, "0+60x1570")},
    "DiskFull": {"reglament_disk_full": (ZERO, ONE)},
    "BackupOverdue": {"reglament_last_backup_timestamp_seconds": ("7200x1600", ONE)},
    "BackupMissing": {"reglament_last_backup_timestamp_seconds": (GROWING, ZERO)},
    "FactsParked": {"reglament_parked_facts": (ZERO, ONE)},
    "RecordsParked": {"reglament_parked_records": (ZERO, ONE)},
    "FactsMissing": {"reglament_waiting_facts": ("0x1590 1x10", ONE)},
    "HistoryMissing": {"reglament_missing_facts": (ZERO, ONE)},
    "FollowerBehind": {"reglament_follower_behind_seconds": ("30x1600", "31x1600")},
    "SourceBehind": {"reglament_source_behind_seconds": ("60x1600", "61x1600")},
    "TransactionOpen": {"reglament_oldest_transaction_seconds": ("30x1600", "31x1600")},
    "LoopFailing": {"reglament_loop_failures_total": ("9x1600", GROWING)},
    "CommandsUnavailable": {
        'reglament_commands_total{outcome="accepted"}': (GROWING, GROWING),
        'reglament_commands_total{outcome="unavailable"}': ("0+3x1600", "0+4x1600"),
    },
    "AppendSlow": {
        'reglament_append_seconds_bucket{le="0.25"}': (GROWING, ZERO),
        'reglament_append_seconds_bucket{le="1.0"}': (GROWING, GROWING),
        'reglament_append_seconds_bucket{le="+Inf"}': (GROWING, GROWING),
    },
    "DeliverySlow": {
        'reglament_delivery_seconds_bucket{le="5.0"}': (GROWING, ZERO),
        'reglament_delivery_seconds_bucket{le="30.0"}': (GROWING, GROWING),
        'reglament_delivery_seconds_bucket{le="+Inf"}': (GROWING, GROWING),
    },
    "EscalationStopped": {'reglament_overdue_steps{escalated="false"}': ("0x600 1x1000", ONE)},
    "MailFailing": {
        'reglament_mails_total{outcome="failed"}': (GROWING, GROWING),
        'reglament_mails_total{outcome="delivered"}': (GROWING, ZERO),
    },
    "MailServerAway": {'reglament_channel_answers_total{outcome="server-away"}': ("0x1597 1 2 3", GROWING)},
    "MessagesRefused": {
        'reglament_channel_answers_total{channel="email", outcome="refused"}': ("0x1590 2x9", "0x1590 3x9"),
        'reglament_channel_answers_total{channel="email", outcome="delivered"}': (ZERO, ZERO),
        'reglament_channel_answers_total{channel="sms", outcome="refused"}': ("0+1x1600", "0+1x1600"),
        'reglament_channel_answers_total{channel="sms", outcome="delivered"}': (GROWING, GROWING),
    },
    "SmsUnconfirmed": {
        'reglament_channel_answers_total{channel="sms", outcome="accepted"}': (GROWING, GROWING),
        'reglament_channel_answers_total{channel="sms", outcome="delivered"}': (GROWING, ZERO),
    },
    "AgencyDeliveryFailing": {"reglament_agency_delivery_failing_since_timestamp_seconds": (GROWING, ONE)},
}


def build_case(samples: dict[str, str], expression: str, minute: int, value: float | None) -> dict[str, Any]:
    """Build a promtool test which expects one value without labels, or no result."""
    expected = [] if value is None else [{"labels": "{}", "value": value}]
    return {
        "interval": "1m",
        "input_series": [{"series": series, "values": values} for series, values in samples.items()],
        "promql_expr_test": [{"expr": expression, "eval_time": f"{minute}m", "exp_samples": expected}],
    }


def run_cases(folder: Path, interval: str, *cases: dict[str, Any], config: str = "run.yml") -> None:
    rules = [str(CONFIG_DIR / name) for name in yaml.safe_load((CONFIG_DIR / config).read_text())["rule_files"]]
    test_file = {"rule_files": rules, "evaluation_interval": interval, "tests": cases}
    (folder / "cases.yml").write_text(yaml.safe_dump(test_file))
    run_promtool("test", "rules", folder / "cases.yml")


@pytest.mark.parametrize("name", ["prometheus.yml", "run.yml", "stack.yml"])
def test_configuration_is_valid(name: str) -> None:
    run_promtool("check", "config", CONFIG_DIR / name)


@pytest.mark.parametrize("alert", ALERTS)
def test_alert_fires_only_on_its_fault(alert: str, tmp_path: Path) -> None:
    samples, firing = HEALTHY_AND_FAULTY_SAMPLES[alert], f'count(ALERTS{{alertname="{alert}", alertstate="firing"}})'
    healthy, faulty = ({series: pair[index] for series, pair in samples.items()} for index in (0, 1))
    run_cases(tmp_path, "20m", build_case(healthy, firing, 1600, None), build_case(faulty, firing, 1600, 1))


@pytest.mark.parametrize(("values", "firing"), [(GROWING, None), ("0+60x10 stale", 1), ("_", 1)])
def test_container_that_has_stopped_or_never_started_is_missed_for_good(values, firing, tmp_path):
    up = 'up{job="reglament", instance="a", process="scoring-worker"}'
    samples = {
        up: values.replace("0+60x", "1x"),
        'reglament_measured_timestamp_seconds{service="scoring"}': values,
    }
    alerts = ('alertname="ProcessDown", process="scoring-worker"', 'alertname="GaugesStale", service="scoring"')
    cases = [build_case(samples, f'count(ALERTS{{{alert}, alertstate="firing"}})', 200, firing) for alert in alerts]
    run_cases(tmp_path, "5m", *cases, config="prometheus.yml")


@pytest.mark.parametrize(
    ("up", "refusals", "counted"),
    [
        pytest.param("1x10", "_x8 1 1 1", 1, id="first refusal"),
        pytest.param("1x10", "_x2 1x8", 0, id="first refusal before the window"),
        pytest.param("1x10", "0+1x10", 5, id="known series"),
        pytest.param("_x8 1 1 1", "_x8 900 900 900", 0, id="Prometheus started later"),
        pytest.param("1x7 0 1 1", "900x7 stale 900 900", 0, id="failed scrape"),
        pytest.param("1x7 0 1 1", "1x7 stale _ 1", 1, id="first refusal after a restart"),
    ],
)
def test_dashboard_counts_recent_refusals(up: str, refusals: str, counted: int, tmp_path: Path) -> None:
    samples = {f"up{{{TARGET}}}": up, f'reglament_commands_total{{{TARGET}, outcome="refused"}}': refusals}
    run_cases(tmp_path, "1m", build_case(samples, f"round(sum({REFUSALS_QUERY}) * {WINDOW_SECONDS})", 10, counted))


@pytest.fixture(scope="module")
async def installation(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[SystemProcess]:
    """`reglament run` in a process of its own, whose metrics no other test has touched."""
    home = tmp_path_factory.mktemp("scraped") / "home"
    await copy_prepared_databases(home)
    with SystemProcess(home) as system:
        await system.wait_until_ready()
        yield system


@pytest.fixture(scope="module")
async def prometheus(
    installation: SystemProcess, unreachable_url: str, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Prometheus]:
    """A Prometheus that has scraped the installation before and during a whole case, with one agency's webhook."""
    async with run_prometheus(tmp_path_factory.mktemp("prometheus"), installation.port) as prometheus:
        await prometheus.wait_for("up == 1")
        agency = (
            "ministry",
            "--ground=A trial",
            "--right=cases",
            f"--procedure={PROCEDURE}",
            f"--hook={unreachable_url}",
        )
        for command in (("demo", "--url", installation.url), ("agency", "add", *agency)):
            result = run_reglament(*command, REGLAMENT_HOME=installation.home)
            assert result.returncode == 0, result.stderr
        yield prometheus


class TestScrapedInstallation:
    async def test_every_alert_evaluates(self, prometheus: Prometheus) -> None:
        async def are_all_evaluated() -> bool:
            return all(rule["health"] != "unknown" for rule in await prometheus.list_rules())

        await eventually(are_all_evaluated)
        health = {rule["name"]: rule.get("lastError") or rule["health"] for rule in await prometheus.list_rules()}
        assert health == dict.fromkeys(ALERTS, "ok")

    async def test_every_panel_has_data(self, prometheus: Prometheus) -> None:
        for query in list_panel_queries():
            await prometheus.wait_for(query)

    async def test_first_refusal_of_its_kind_is_shown(
        self, prometheus: Prometheus, installation: SystemProcess
    ) -> None:
        await prometheus.wait_for("up == 1")
        async with httpx.AsyncClient(base_url=installation.url, timeout=TEST_TIMEOUT_SECONDS) as http:
            token = (await http.post("/api/demonstration/v1/people/executor/sessions")).json()["token"]
            headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid4())}
            refusal = await http.post(f"/api/intake/v1/applications/{uuid4()}/admission", json={}, headers=headers)
        series = f'reglament_commands_total{{service="intake", code="{refusal.json()["code"]}"}}'
        await prometheus.wait_for(f"count_over_time({series}[5m]) > 1")
        assert await prometheus.query(f"rate({series}[5m]) == 0")
        [shown] = await prometheus.wait_for(f"({REFUSALS_QUERY}) and on (service, code) {series}")
        assert float(shown["value"][1]) * WINDOW_SECONDS == pytest.approx(1)
