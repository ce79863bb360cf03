"""The Prometheus metrics that a process exposes at /metrics. Labels are service names, routes and codes, never ids.

All values are seconds or counts. Gauges that need a database query are refreshed in the background every few seconds.
"""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cache
from time import time

from prometheus_client import (
    CollectorRegistry,
    Counter,
    Gauge,
    Histogram,
    PlatformCollector,
    ProcessCollector,
    disable_created_metrics,
)

from shared.refusal import DatabaseUnavailable, Refused
from shared.telemetry.service import current_service

disable_created_metrics()  # type: ignore[no-untyped-call]
METRICS_REGISTRY = CollectorRegistry()
ProcessCollector(registry=METRICS_REGISTRY)
PlatformCollector(registry=METRICS_REGISTRY)

EVENT_APPEND_LATENCY_BUCKETS = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5)
REQUEST_LATENCY_BUCKETS = (0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10)
EVENT_DELIVERY_LATENCY_BUCKETS = (0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5, 30, 300, 3600)

REQUEST_SECONDS_HISTOGRAM = Histogram(
    "reglament_request_seconds",
    "HTTP requests by route template and class of status",
    ["service", "method", "route", "status"],
    buckets=REQUEST_LATENCY_BUCKETS,
    registry=METRICS_REGISTRY,
)
QUEUED_REQUESTS = Gauge(
    "reglament_waiting_requests", "HTTP requests that are queued for a free slot", registry=METRICS_REGISTRY
)
LOAD_SHED_REQUESTS_COUNTER = Counter(
    "reglament_turned_away_requests", "HTTP requests rejected by load shedding", registry=METRICS_REGISTRY
)
COMMAND_OUTCOMES = Counter(
    "reglament_commands",
    "Commands by outcome: accepted, refused (with the reason's code), unavailable, failed",
    ["service", "outcome", "code"],
    registry=METRICS_REGISTRY,
)
COMMAND_RETRIES = Counter(
    "reglament_command_retries",
    "Commands retried after a version conflict (Conflict) or a transient database error",
    ["service", "reason"],
    registry=METRICS_REGISTRY,
)
EVENT_APPEND_SECONDS_HISTOGRAM = Histogram(
    "reglament_append_seconds",
    "Time from submitting a command's events until they are durable",
    ["service"],
    buckets=EVENT_APPEND_LATENCY_BUCKETS,
    registry=METRICS_REGISTRY,
)
EVENT_DELIVERY_SECONDS_HISTOGRAM = Histogram(
    "reglament_delivery_seconds",
    "Time from recording an event until another service stores it, for the oldest event of each batch",
    ["service", "source"],
    buckets=EVENT_DELIVERY_LATENCY_BUCKETS,
    registry=METRICS_REGISTRY,
)
SUBSCRIPTION_LAG_EVENTS = Gauge(
    "reglament_follower_behind_facts",
    "Events that a subscription (view, reactions, copy, kafka) has not handled yet; counted up to 10,000",
    ["service", "source", "follower"],
    registry=METRICS_REGISTRY,
)
SUBSCRIPTION_LAG_SECONDS = Gauge(
    "reglament_follower_behind_seconds",
    "Age of the oldest event that a subscription has not handled yet; 0 if there is none",
    ["service", "source", "follower"],
    registry=METRICS_REGISTRY,
)
SOURCE_SERVICE_LAG_SECONDS_GAUGE = Gauge(
    "reglament_source_behind_seconds",
    "Age of a source's watermark, the time up to which all its events have arrived",
    ["service", "source"],
    registry=METRICS_REGISTRY,
)
DEAD_LETTER_EVENTS = Gauge("reglament_parked_facts", "Dead-lettered events", ["service"], registry=METRICS_REGISTRY)
DEFERRED_EVENTS = Gauge(
    "reglament_waiting_facts", "Events that wait for other events", ["service"], registry=METRICS_REGISTRY
)
DEAD_LETTER_RECORDS = Gauge(
    "reglament_parked_records",
    "Kafka records that could not be stored as events",
    ["service"],
    registry=METRICS_REGISTRY,
)
EVENTS_LOST_BY_RESTORE_GAUGE = Gauge(
    "reglament_missing_facts",
    "Own events that were lost by a restore and that other services still have",
    ["service"],
    registry=METRICS_REGISTRY,
)
OLDEST_TRANSACTION_SECONDS = Gauge(
    "reglament_oldest_transaction_seconds",
    "How long an open writing transaction has been hiding later commits from all subscriptions",
    ["service"],
    registry=METRICS_REGISTRY,
)
DISK_FULL_GAUGE = Gauge(
    "reglament_disk_full",
    "1 while a disk is full: that of the home folder (home) or of a service's database (such as intake-database)",
    ["disk"],
    registry=METRICS_REGISTRY,
)
LAST_BACKUP_AT = Gauge(
    "reglament_last_backup_timestamp_seconds",
    "When the last full backup was taken, as Unix time; 0 if none is recorded",
    ["service"],
    registry=METRICS_REGISTRY,
)
OVERDUE_STEPS = Gauge(
    "reglament_overdue_steps", "Open steps past their deadline", ["service", "escalated"], registry=METRICS_REGISTRY
)
OPEN_WEBSOCKETS_GAUGE = Gauge(
    "reglament_sockets", "Open live-update WebSockets", ["service"], registry=METRICS_REGISTRY
)
SENT_WEBSOCKET_FRAMES_COUNTER = Counter(
    "reglament_frames", "States sent to live cabinets", ["service"], registry=METRICS_REGISTRY
)
MAIL_ATTEMPTS = Counter(
    "reglament_mails", "E-mails attempted, by outcome", ["service", "outcome"], registry=METRICS_REGISTRY
)
CHANNEL_ANSWERS = Counter(
    "reglament_channel_answers",
    "Answers of the mail server and the SMS gateway",
    ["service", "channel", "outcome"],
    registry=METRICS_REGISTRY,
)
AGENCY_DELIVERY_ATTEMPTS = Counter(
    "reglament_agency_deliveries",
    "Attempts to deliver events to an agency by webhook or Kafka, by outcome: delivered, failed",
    ["agency", "transport", "outcome"],
    registry=METRICS_REGISTRY,
)
AGENCY_DELIVERY_FAILING_SINCE = Gauge(
    "reglament_agency_delivery_failing_since_timestamp_seconds",
    "Since when deliveries to an agency fail, as Unix time, with the latest reason; absent while they succeed",
    ["agency", "transport", "reason"],
    registry=METRICS_REGISTRY,
)
BACKGROUND_LOOP_FAILURES_COUNTER = Counter(
    "reglament_loop_failures",
    "Restarts after an error of background loops, including the outbox relay and the receiver",
    ["service", "loop"],
    registry=METRICS_REGISTRY,
)
GAUGES_REFRESHED_AT = Gauge(
    "reglament_measured_timestamp_seconds",
    "When the gauges were last refreshed from the database, as Unix time",
    ["service"],
    registry=METRICS_REGISTRY,
)
MAX_DATETIME = datetime.max.replace(tzinfo=UTC)
COMMAND_OUTCOME_LABELS = ("accepted", "refused", "unavailable", "failed")


def initialize_metrics(service: str) -> None:
    """Create a service's Prometheus time series with the value 0.

    Prometheus misses the first increment of a series that appears late.
    """
    for outcome in COMMAND_OUTCOME_LABELS:
        COMMAND_OUTCOMES.labels(service, outcome, "")
    COMMAND_OUTCOMES.labels(service, "unavailable", DatabaseUnavailable.code())
    COMMAND_RETRIES.labels(service, "Conflict")
    EVENT_APPEND_SECONDS_HISTOGRAM.labels(service)


_get_command_counter = cache(COMMAND_OUTCOMES.labels)


@contextmanager
def count_command_outcome(service: str) -> Iterator[None]:
    """Count the outcome of the command that runs inside the `with` block."""
    outcome, code = "accepted", ""
    try:
        yield
    except Refused as refused:
        outcome, code = "unavailable" if refused.status >= 500 else "refused", refused.code()
        raise
    except BaseException:
        outcome = "failed"
        raise
    finally:
        _get_command_counter(service, outcome, code).inc()


def record_event_delivery_delay(events: Iterable[tuple[str, datetime]]) -> None:
    """Record the delivery delay of events that just arrived from other services, given as (source, recorded time)
    pairs.
    """
    oldest: dict[str, datetime] = {}
    for source, recorded_at in events:
        if recorded_at < oldest.get(source, MAX_DATETIME):
            oldest[source] = recorded_at
    now, service = datetime.now(UTC), current_service() or ""
    for source, recorded_at in oldest.items():
        EVENT_DELIVERY_SECONDS_HISTOGRAM.labels(service, source).observe(max(0.0, (now - recorded_at).total_seconds()))


def mark_gauges_refreshed(service: str) -> None:
    """Record that this service's gauges have just been refreshed."""
    GAUGES_REFRESHED_AT.labels(service).set(time())
