"""The most that the head may demand of a paid grant of 64,875 tenge."""

from datetime import date

import pytest

from services.intake.disputes.demand.limits import calculate_most_to_demand
from shared.contracts.commission import PaymentMade
from shared.contracts.demands import DemandIntended
from shared.contracts.money import Standing, StandingChanged
from tests.notification.case_of_today import CaseOfToday, personal
from tests.support.law_today import local_time

AT = local_time("2026-04-06 10:00")


@pytest.mark.parametrize(("given_back", "most"), [("1000.00", 10_000), ("4000.00", 7000), ("12000.00", 0)])
def test_money_returned_after_the_announcement_lowers_the_demand(given_back: str, most: int) -> None:
    """The head announced 10,000 when the recipient had returned 1,000."""
    story = CaseOfToday().bring_to_decision().grant()
    story.add(PaymentMade(happened_at=AT, months=(date(2026, 3, 1),), sum="64875.00"))
    times = dict.fromkeys(("happened_at", "told_at", "object_until", "revoke_from"), AT)
    intent = DemandIntended(ground="", reasons=personal("-"), debt="10000.00", given_back="1000.00", **times)
    standing = Standing(due=(), owed="0.00", repaid=given_back, given_back=given_back)
    story.add(StandingChanged(happened_at=AT, standing=standing))
    assert calculate_most_to_demand([story.case], None, intent) == most
