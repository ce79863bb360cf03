"""Negative controls for the workload's checks: damage a flawless run in one way, and see that the right count rises."""

import json
from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal

import pytest

from tests.faults.bank import FeedEvent, Transfer
from tests.faults.damage import count_damage_by_kind
from tests.faults.plans import ExpectedCase
from tests.faults.workload_damage import Observations, ObservedCase, find_workload_damage
from tests.support.webhooks import ReceivedHook

FIRST_LIST, SECOND_LIST = "/orders/pay-lists/district/9", "/orders/pay-lists/district/10"


def build_event(event_id: str, name: str, subject: str = "", **data: str) -> FeedEvent:
    case_fields = {"number": subject} if subject else {}
    return {"id": event_id, "type": f"reglament.{name}.v1", "subject": subject, "data": data | case_fields}


def build_hook(event: FeedEvent, hook_id: str = "") -> ReceivedHook:
    return ReceivedHook("/", {"webhook-id": hook_id or event["id"]}, json.dumps(event).encode())


def observe_flawless_run() -> Observations:
    """A complaint is satisfied. The successor's 500 tenge come back, and are paid to another account."""
    feed = [
        build_event("a", "case.registered", "old"),
        build_event("b", "complaint.decided", "old", outcome="cancelled"),
        build_event("c", "case.registered", "new", anew_of="old"),
        build_event("d", "payment.ordered", order=FIRST_LIST),
        build_event("e", "payment.ordered", order=SECOND_LIST),
        build_event("f", "payment.confirmed", "new", sum="500"),
    ]
    old = ExpectedCase(("case.registered", "complaint.decided cancelled"), complaints=("cancelled",))
    new = ExpectedCase(("case.registered", "payment.confirmed 500"), ("500 returned", "500 paid"))
    return Observations(
        cases=[
            ObservedCase("old", old, [], None, [], ["cancelled"]),
            ObservedCase("new", new, ["closed", "open"], "old", ["500"], []),
        ],
        unfinished=set(),
        pay_lists=[SECOND_LIST, FIRST_LIST],  # responses can overtake each other
        transfers=[
            Transfer(FIRST_LIST, "new", "closed", "500", "returned"),
            Transfer(SECOND_LIST, "new", "open", "500", "paid"),
        ],
        reserved=Decimal(500),
        expected_reserved=Decimal(500),
        followed_feed=list(feed),
        final_feed=list(feed),
        hooks=[build_hook(event) for event in (*feed[:3], *feed[1:])],  # a webhook may come again
        final_hook_feed=list(feed),
    )


def count_damage(seen: Observations) -> dict[str, int]:
    return {
        f"{area} {kind}": count
        for area, problems in find_workload_damage(seen).items()
        for kind, count in count_damage_by_kind(problems).items()
        if count
    }


def edit_both_feeds(edit: Callable[[list[FeedEvent]], object]) -> Callable[[Observations], object]:
    """Return a fault of the stored feed, which a reader sees alike during the run and after it."""
    return lambda seen: (edit(seen.followed_feed), edit(seen.final_feed))


def pay_to_closed_account(seen: Observations) -> None:
    seen.transfers[1] = seen.transfers[1]._replace(iban="closed")


def change_followed_event(seen: Observations) -> None:
    seen.followed_feed[0] = seen.followed_feed[0] | {"time": "later"}


FAULTS: dict[str, tuple[Callable[[Observations], object], dict[str, int]]] = {
    "sum not paid": (lambda seen: seen.transfers.pop(), {"payments lost": 1}),
    "sum paid twice": (lambda seen: seen.transfers.append(seen.transfers[1]), {"payments doubled": 1}),
    "paid before its return": (lambda seen: seen.transfers.reverse(), {"payments out_of_order": 1}),
    "paid to the old account": (pay_to_closed_account, {"payments lost": 1, "payments otherwise": 1}),
    "stranger paid": (
        lambda seen: seen.transfers.append(Transfer(FIRST_LIST, "other", "open", "1", "paid")),
        {"payments otherwise": 1},
    ),
    "payment not shown": (lambda seen: seen.cases[1].payments.clear(), {"payments lost": 1}),
    "pay list not ordered": (edit_both_feeds(lambda feed: feed.pop(3)), {"payments lost": 1}),
    "pay list of a refused command": (lambda seen: seen.pay_lists.pop(), {"payments otherwise": 1}),
    "number given to two pay lists": (lambda seen: seen.pay_lists.append(FIRST_LIST), {"payments doubled": 1}),
    "complaint lost": (lambda seen: seen.cases[0].complaints.clear(), {"complaints lost": 1}),
    "two complaints": (lambda seen: seen.cases[0].complaints.append("cancelled"), {"complaints doubled": 1}),
    "no successor": (edit_both_feeds(lambda feed: feed.pop(2)), {"complaints lost": 1, "feed lost": 1}),
    "two successors": (
        edit_both_feeds(lambda feed: feed.append(build_event("g", "case.registered", "other", anew_of="old"))),
        {"complaints doubled": 1, "feed otherwise": 1},
    ),
    "event never in the feed": (edit_both_feeds(list.pop), {"feed lost": 1}),
    "event under two ids": (edit_both_feeds(lambda feed: feed.append(feed[5] | {"id": "g"})), {"feed doubled": 1}),
    "effect before its cause": (edit_both_feeds(lambda feed: feed.insert(0, feed.pop(1))), {"feed out_of_order": 1}),
    "cursor skips an event": (lambda seen: seen.followed_feed.pop(1), {"feed lost": 1}),
    "cursor goes back": (lambda seen: seen.followed_feed.append(seen.followed_feed[5]), {"feed doubled": 1}),
    "feed reordered later": (
        lambda seen: seen.followed_feed.insert(1, seen.followed_feed.pop(2)),
        {"feed out_of_order": 1},
    ),
    "event changed later": (change_followed_event, {"feed otherwise": 1}),
    "webhook never sent": (lambda seen: seen.hooks.pop(), {"webhooks lost": 1}),
    "webhook overtakes": (lambda seen: seen.hooks.insert(0, seen.hooks.pop(1)), {"webhooks out_of_order": 1}),
    "webhook repeated with another body": (
        lambda seen: seen.hooks.append(build_hook(seen.final_feed[0] | {"time": "later"})),
        {"webhooks otherwise": 1},
    ),
    "webhook repeated with another id": (
        lambda seen: seen.hooks.append(build_hook(seen.final_feed[0], "g")),
        {"webhooks otherwise": 1, "webhooks doubled": 1},
    ),
}


def test_flawless_run_has_no_damage() -> None:
    assert count_damage(observe_flawless_run()) == {}


@pytest.mark.parametrize("name", FAULTS)
def test_fault_is_counted_in_its_area_and_kind(name: str) -> None:
    seen, (inject, expected) = observe_flawless_run(), FAULTS[name]
    inject(seen)
    assert count_damage(seen) == expected


def test_sum_that_is_reserved_twice_is_found() -> None:
    assert count_damage(replace(observe_flawless_run(), reserved=Decimal(1000))) == {"payments otherwise": 1}
