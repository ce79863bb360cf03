"""Find payments, complaints, feed events and webhooks that were lost, doubled or reordered.

The checks compare what clients saw with the plans in `plans.py`. They need no database, and each yields one line per
problem, in the words that `damage.count_damage_by_kind` counts.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import pairwise

from tests.faults.bank import FeedEvent, Transfer, get_event_name
from tests.faults.plans import ExpectedCase
from tests.support.webhooks import ReceivedHook


@dataclass
class ObservedCase:
    """One application of a plan that was played to its end, with what the API says of it afterwards.

    - `accounts`: the account that each expected transfer must go to.
    - `predecessor`: the application whose cancelled decision this one must make again.
    - `payments`: the sum of each payment that its applicant reads as paid.
    - `complaints`: the outcome of each complaint about it.
    """

    application: str
    expected: ExpectedCase
    accounts: list[str | None]
    predecessor: str | None
    payments: list[str]
    complaints: list[str]


@dataclass
class Observations:
    """All that the workload saw. A failed plan's applications are `unfinished`, and nothing is expected of them.

    `pay_lists` has the orders that executors were told they had drawn. `final_feed` is the bank's feed and
    `final_hook_feed` that of the agency with the webhook, both read from the start after the faults.
    """

    cases: list[ObservedCase]
    unfinished: set[str]
    pay_lists: list[str]
    transfers: list[Transfer]
    reserved: Decimal
    expected_reserved: Decimal
    followed_feed: list[FeedEvent]
    final_feed: list[FeedEvent]
    hooks: list[ReceivedHook]
    final_hook_feed: list[FeedEvent]


def find_workload_damage(seen: Observations) -> dict[str, list[str]]:
    return {
        "payments": [*check_transfers(seen), *check_pay_lists(seen), *check_budget(seen)],
        "complaints": list(check_complaints(seen)),
        "feed": [*check_feed_of_cases(seen), *check_followed_feed(seen)],
        "webhooks": list(check_webhooks(seen)),
    }


def compare_sequences(name: str, expected: Sequence[str], actual: Sequence[str]) -> Iterator[str]:
    """Yield each item that is missing, repeated or unexpected, and each that comes before one that it should follow."""
    wanted, found = Counter(expected), Counter(actual)
    yield from (f"{name}: {item} is lost" for item in wanted - found)
    for item in found - wanted:
        yield f"{name}: {item} is there {found[item]} times" if wanted[item] else f"{name}: {item} is unexpected"
    places = {item: place for place, item in enumerate(dict.fromkeys(expected))}
    known = [item for item in found if item in places]
    for first, second in pairwise(known):
        if places[first] > places[second]:
            yield f"{name}: {first} is out of order, before {second}"


def check_transfers(seen: Observations) -> Iterator[str]:
    """Check that the bank paid each sum once and to the right account, and that the applicant reads the same."""
    transfers = defaultdict[str, list[str]](list)
    for transfer in seen.transfers:
        transfers[transfer.application].append(f"{transfer.sum} {transfer.outcome} to {transfer.iban}")
    for case in seen.cases:
        expected = [f"{sent} to {iban}" for sent, iban in zip(case.expected.transfers, case.accounts, strict=True)]
        yield from compare_sequences(f"transfers of {case.application}", expected, transfers.pop(case.application, []))
        paid = [sent.removesuffix(" paid") for sent in case.expected.transfers if sent.endswith(" paid")]
        yield from compare_sequences(f"payments shown in {case.application}", paid, case.payments)
    yield from (f"a transfer for {stranger} is unexpected" for stranger in transfers.keys() - seen.unfinished)


def check_pay_lists(seen: Observations) -> Iterator[str]:
    """Check that the bank was sent exactly the pay lists that were acknowledged, in the order of their numbers."""
    orders = [event["data"]["order"] for event in seen.followed_feed if get_event_name(event) == "payment.ordered"]
    drawn = sorted(seen.pay_lists, key=lambda order: int(order.rpartition("/")[2]))
    yield from compare_sequences("pay lists", list(dict.fromkeys(drawn)), [o for o in orders if "/pay-lists/" in o])
    yield from (f"{order} was drawn {count} times" for order, count in Counter(drawn).items() if count > 1)


def check_budget(seen: Observations) -> Iterator[str]:
    if seen.reserved != seen.expected_reserved and not seen.unfinished:
        yield f"the budget has reserved {seen.reserved}, not {seen.expected_reserved}"


def check_complaints(seen: Observations) -> Iterator[str]:
    """Check that each complaint is there once, with its outcome, and that each satisfied one has one successor."""
    registered = [event for event in seen.final_feed if get_event_name(event) == "case.registered"]
    successors = Counter(event["data"].get("anew_of") for event in registered)
    replaced = Counter(case.predecessor for case in seen.cases)
    for case in seen.cases:
        name, successor = case.application, ["a successor"]
        yield from compare_sequences(f"complaints of {name}", case.expected.complaints, case.complaints)
        yield from compare_sequences(name, successor * replaced[name], successor * successors[name])


def check_feed_of_cases(seen: Observations) -> Iterator[str]:
    """Check that the feed has exactly the planned events of each case, and no case that nobody filed."""
    events = defaultdict[str, list[str]](list)
    for event in seen.final_feed:
        if "number" in event["data"]:  # a pay list is no case
            details = (event["data"].get(key) for key in ("answer", "outcome", "sum"))
            events[event["subject"]].append(" ".join(filter(None, (get_event_name(event), *details))))
    for case in seen.cases:
        yield from compare_sequences(
            f"feed of {case.application}", case.expected.feed, events.pop(case.application, [])
        )
    yield from (f"the case {stranger} is unexpected" for stranger in events.keys() - seen.unfinished)


def check_followed_feed(seen: Observations) -> Iterator[str]:
    """Check that the feed as it was read during the faults equals the feed as it is read afterwards."""
    yield from _compare_events("followed feed", seen.final_feed, seen.followed_feed)


def check_webhooks(seen: Observations) -> Iterator[str]:
    """Check that every event was first delivered in the feed's order, and that a repetition has the same id and body."""
    first_by_id: dict[str, ReceivedHook] = {}
    for hook in seen.hooks:
        hook_id = hook.headers["webhook-id"]
        if hook.body != first_by_id.setdefault(hook_id, hook).body or hook.event["id"] != hook_id:
            yield f"webhooks: {hook_id} came with another body"
    yield from _compare_events("webhooks", seen.final_hook_feed, [hook.event for hook in first_by_id.values()])


def _compare_events(name: str, expected: Sequence[FeedEvent], actual: Sequence[FeedEvent]) -> Iterator[str]:
    yield from compare_sequences(name, [event["id"] for event in expected], [event["id"] for event in actual])
    by_id = {event["id"]: event for event in expected}
    yield from (f"{name}: {event['id']} has changed" for event in actual if by_id.get(event["id"], event) != event)
