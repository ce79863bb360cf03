"""A demand and its announcement are notices that must reach the recipient."""

from services.notification.tracking.notices import list_undelivered_notices
from shared.contracts.delivery import NoticeHandedOver
from shared.contracts.demands import DemandIntended, RepaymentDemanded
from tests.notification.case_of_today import CaseOfToday, personal
from tests.support.law_today import local_time

ANNOUNCED_AT = local_time("2026-04-06 10:00")
DEMANDED_AT = local_time("2026-04-20 10:00")


def announce_demand(story):
    periods = {"object_until": local_time("2026-04-08 18:30"), "revoke_from": local_time("2026-04-09 09:00")}
    intent = DemandIntended(
        happened_at=ANNOUNCED_AT, told_at=ANNOUNCED_AT, ground="", reasons=personal("-"), debt="100.00", **periods
    )
    return story.add(intent, "intake")


def list_undelivered_kinds(story):
    return [notice.kind for notice in list_undelivered_notices(story.case) if notice.trigger.at >= ANNOUNCED_AT]


def hand_over(story, notice):
    story.add(NoticeHandedOver(happened_at=notice.at, message=notice.id, way="post", told_at=notice.at), "notification")


def test_announcement_of_a_demand_is_tracked_until_it_is_delivered():
    story = CaseOfToday().bring_to_decision().grant()
    announcement = announce_demand(story)
    assert list_undelivered_kinds(story) == ["demand-hearing"]
    hand_over(story, announcement)
    assert list_undelivered_kinds(story) == []


def test_demand_is_tracked_until_it_is_delivered():
    story = CaseOfToday().bring_to_decision().grant()
    decision = RepaymentDemanded(
        happened_at=DEMANDED_AT,
        announcement=announce_demand(story).id,
        sum="100.00",
        repay_by=local_time("2026-05-20 18:30"),
        reasons=personal("-"),
    )
    demand = story.add(decision, "intake")
    assert list_undelivered_kinds(story) == ["demand"]
    hand_over(story, demand)
    assert list_undelivered_kinds(story) == []
