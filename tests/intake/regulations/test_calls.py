"""Tests of a procedure that accepts applications only during a call: Shymkent 2019, new business ideas (annex 1 §5.4).

Its calls are 4 to 15 November 2019 and 3 to 28 February 2020, each from 09:00 to 18:00.
"""

from datetime import UTC, datetime
from typing import Any, cast

from httpx import Response

from tests.intake.intake_client import IntakeClient, package_body
from tests.support.stores import FixedClock

IDEAS_IN_SHYMKENT = "shymkent-2019/new-business-ideas"


async def register_at(counter: IntakeClient, receipt: str) -> Response:
    """Register an application as received and registered at this local time."""
    cast("FixedClock", counter.node.clock).at = datetime(2020, 2, 29, 12, tzinfo=UTC)
    procedure = (await counter.get(f"/procedures/{IDEAS_IN_SHYMKENT}")).json()
    codes = [d["code"] for d in procedure["procedure"]["documents"] if d.get("required", True)]
    overrides: dict[str, Any] = {
        "procedure": IDEAS_IN_SHYMKENT,
        "receipt": f"{receipt}+06:00",
        "at": f"{receipt}+06:00",
        "documents": [{"code": code, "sheets": 1} for code in codes],
    }
    return await counter.post("/applications", package_body(**overrides), provider=procedure["provider"])


class TestDuringACall:
    async def test_registration_records_when_the_call_closes(self, counter: IntakeClient) -> None:
        response = await register_at(counter, "2019-11-11T10:00:00")
        assert response.status_code == 201, response.text
        moments = (await counter.get_events(response.json()["id"]))[0]["data"]["moments"]
        # 15 November 2019, 18:00 in Shymkent, six hours ahead
        assert moments == {"receipt": "2019-11-11T04:00:00Z", "call-close": "2019-11-15T12:00:00Z"}


class TestOutsideACall:
    async def test_filing_outside_a_call_is_refused_with_the_next_calls_dates(self, counter: IntakeClient) -> None:
        response = await register_at(counter, "2019-11-18T10:00:00")
        problem = response.json()
        assert (response.status_code, problem["code"]) == (422, "no-call-open")
        expected = "The next one opens 3 February 2020, 09:00 and closes 28 February 2020, 18:00."
        assert problem["detail"] == expected

    async def test_filing_at_the_exact_closing_time_is_refused(self, counter: IntakeClient) -> None:
        assert (await register_at(counter, "2019-11-15T18:00:00")).json()["code"] == "no-call-open"
