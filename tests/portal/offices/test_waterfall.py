"""The spans of a trace as a tree, with waits and bars."""

from datetime import UTC, datetime, timedelta

import pytest

from services.portal.offices.operator.waterfall import build_waterfalls

START = datetime(2026, 12, 1, tzinfo=UTC)


def span(id, name, start, seconds, parent=None, service="intake", fact=None, error=None):
    started_at = (START + timedelta(seconds=start)).isoformat()
    fields = {"id": id, "name": name, "seconds": seconds, "parent": parent, "service": service, "fact": fact}
    return {
        "trace": "t",
        "started_at": started_at,
        "error": error,
        "outcome": None,
        "failed": error is not None,
        "slow": seconds >= 1,
        **fields,
    }


COMMAND = [span("r", "POST /x", 0, 0.02, "caller"), span("c", "command x", 0.005, 0.01, "r")]
RECEIVED = {"parent": "c", "service": "notification", "fact": "e"}


def test_work_on_a_received_event_stands_below_its_reception_with_its_wait():
    spans = [
        span("v1", "view queue X", 3.1, 0.02, **RECEIVED),
        span("v2", "view cabinet X", 3.1, 0.02, **RECEIVED),
        span("p", "process X", 0.06, 0.04, "s", "notification", "e"),
        span("s", "send X", 0.02, 0.03, "c", fact="e"),
        *COMMAND,
    ]
    waterfall = build_waterfalls(spans)["t"]
    assert [(line.depth, line.span["name"], line.waited) for line in waterfall.lines] == [
        (0, "POST /x", None),
        (1, "command x", None),
        (2, "send X", None),
        (3, "process X", None),
        (4, "view cabinet, queue X", pytest.approx(3)),
    ]
    assert (waterfall.seconds, waterfall.is_slow, waterfall.is_failed) == (pytest.approx(3.12), True, False)


def test_failed_read_model_stands_apart_and_fails_the_trace():
    views = [
        span("v1", "view queue X", 0.1, 0.02, **RECEIVED),
        span("v2", "view cabinet X", 0.1, 0.02, error="KeyError", **RECEIVED),
    ]
    waterfall = build_waterfalls([*COMMAND, *views])["t"]
    assert ([line.span["name"] for line in waterfall.lines[2:]], waterfall.is_failed) == (
        ["view cabinet X", "view queue X"],
        True,
    )


def test_cabinet_that_is_opened_later_does_not_lengthen_the_trace():
    frames = [span("f1", "frame", 0.1, 0.001, "c"), span("f2", "frame", 3600, 0.001, "c")]
    assert build_waterfalls([*COMMAND, *frames])["t"].seconds == pytest.approx(0.101)


def test_hour_before_a_retry_is_drawn_as_long_as_the_work_before_it():
    spans = [span("first", "reaction X", 0, 1, fact="e"), span("again", "reaction X", 3600, 2, fact="e")]
    assert build_waterfalls(spans)["t"].list_bars() == [pytest.approx((0, 25)), pytest.approx((50, 50))]


def test_only_what_ran_in_that_service_during_the_wait_is_blamed():
    waterfall = build_waterfalls([*COMMAND, span("v", "view cabinet X", 5, 0.02, **RECEIVED)])["t"]
    others = [
        span(id, "reaction Y", start, 2, service=service) | {"trace": "other"}
        for id, start, service in [
            ("before", -3, "notification"),
            ("during", 2, "notification"),
            ("elsewhere", 2, "intake"),
        ]
    ]
    assert [cause["id"] for cause in waterfall.select_work_that_delayed(others)] == ["during"]


def test_retry_of_a_dead_letter_has_not_waited_for_the_service():
    spans = [
        span("first", "reaction X", 0.02, 0.01, error="KeyError", **RECEIVED),
        span("again", "reaction X", 99, 0.01, **RECEIVED),
    ]
    assert build_waterfalls([*COMMAND, *spans])["t"].services_waited_for == []
