"""Tests that a call for applications is open from its opening until just before its close, in the act's time zone."""

from datetime import datetime
from typing import Any

import pytest
from pydantic import ValidationError

from shared.procedure.calls import ApplicationPeriodSchedule, local_time_to_instant

ZONE = "Asia/Almaty"  # +06 in 2019
CALLS = ApplicationPeriodSchedule.model_validate(
    {
        "assumed": True,
        "announced": [
            {"code": "first", "opens": "2019-11-04 09:00:00", "closes": "2019-11-15 18:00:00"},
            {"code": "second", "opens": "2020-02-03 09:00:00", "closes": "2020-02-28 18:00:00"},
        ],
    }
)


def parse_instant(text: str) -> datetime:
    return datetime.fromisoformat(text)


class TestCall:
    @pytest.mark.parametrize(
        ("moment", "open_call"),
        [
            ("2019-11-04T02:59:59Z", None),
            ("2019-11-04T03:00:00Z", "first"),  # 09:00 at +06
            ("2019-11-15T11:59:59Z", "first"),
            ("2019-11-15T12:00:00Z", None),  # 18:00 at +06 is closed
        ],
    )
    def test_call_is_open_from_its_first_instant_until_its_close(self, moment: str, open_call: str | None) -> None:
        call = CALLS.find_open_application_period(parse_instant(moment), ZONE)
        assert (call and call.code) == open_call

    def test_next_call_is_found_after_one_closes(self) -> None:
        following = CALLS.find_next_application_period(parse_instant("2019-11-15T12:00:00Z"), ZONE)
        assert following
        assert following.code == "second"
        assert local_time_to_instant(following.opens, ZONE) == parse_instant("2020-02-03T03:00:00Z")

    def test_there_is_no_next_call_after_the_last(self) -> None:
        assert CALLS.find_next_application_period(parse_instant("2020-03-01T00:00:00Z"), ZONE) is None


INVALID_CALLS: list[tuple[str, list[dict[str, Any]]]] = [
    ("must close after it opens", [{"code": "a", "opens": "2019-11-04 09:00:00", "closes": "2019-11-04 09:00:00"}]),
    ("without an offset", [{"code": "a", "opens": "2019-11-04T09:00:00+06:00", "closes": "2019-11-15 18:00:00"}]),
    ("must not overlap", [
        {"code": "a", "opens": "2019-11-04 09:00:00", "closes": "2019-11-15 18:00:00"},
        {"code": "b", "opens": "2019-11-15 09:00:00", "closes": "2019-11-20 18:00:00"}]),
]  # fmt: skip


class TestCallValidation:
    @pytest.mark.parametrize(("message", "announced"), INVALID_CALLS, ids=[w[0] for w in INVALID_CALLS])
    def test_invalid_call_periods_are_rejected(self, message: str, announced: list[dict[str, Any]]) -> None:
        with pytest.raises(ValidationError, match=message):
            ApplicationPeriodSchedule.model_validate({"assumed": True, "announced": announced})
