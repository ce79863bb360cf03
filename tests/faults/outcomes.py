"""The expected end state of each example case, calculated by hand: its outcome, its integration events and its votes."""

from collections import Counter
from typing import Any

from shared.kernel.store.event_store import EventStore

ADMITTED_EVENTS = {"ApplicationRegistered": 1, "ApplicationAdmitted": 1, "ApplicationScheduled": 1}
DECIDED_EVENTS = ADMITTED_EVENTS | {
    "SittingHeld": 1,
    "ApplicationDecided": 1,
    "ProtocolDrawn": 1,
    "ProtocolApproved": 1,
}
INVITED_EVENTS = DECIDED_EVENTS | {"ContractDrawn": 1, "NoticeShown": 1}
"""The invitation to sign is shown in the cabinet. The commission's decision is handed over on paper."""
EXPECTED_EVENTS: dict[str, dict[str, int]] = {
    # Four of five members are present. Three sign, the fourth's reason for not signing is recorded, and the chair
    # approves. There are two notices: admitted and granted. The third party's signature is ContractSigned.
    "granted": INVITED_EVENTS
    | {"ProtocolSigned": 4, "ApplicantNotified": 2, "ContractPartySigned": 2, "ContractSigned": 1},
    "refused-by-commission": DECIDED_EVENTS | {"ProtocolSigned": 4, "ApplicantNotified": 2},
    "refused": {"ApplicationRegistered": 1, "ApplicationRefused": 1, "ApplicantNotified": 1, "NoticeShown": 1},
    # Only the admission is notified, because the applicant made the withdrawal.
    "withdrawn": ADMITTED_EVENTS | {"WithdrawalRequested": 1, "ApplicationWithdrawn": 1, "ApplicantNotified": 1},
    # All five are present; the provider signs, then the applicant declines.
    "declined": INVITED_EVENTS
    | {
        "ProtocolSigned": 4,
        "ApplicantNotified": 2,
        "ContractPartySigned": 1,
        "ContractDeclined": 1,
    },
}
"""The integration events of each example case, counted by hand from its acts."""
EXPECTED_EVENTS["granted-and-paid"] = EXPECTED_EVENTS["granted"] | {"PaymentConfirmed": 1, "ContractBalanceChanged": 1}
EXPECTED_VOTES = {"granted": 4, "granted-and-paid": 4, "refused-by-commission": 4, "declined": 5}
EXPECTED_OUTCOMES = {"granted": "contract", "granted-and-paid": "contract", "refused-by-commission": "refused"}
COUNT_OWN_EVENTS_SQL = "select type, count(*) from events where subject = $1 and origin is null group by type"
COUNT_VOTES_SQL = "select count(*), count(distinct (stream, data)) from events where type = 'sitting.voted'"


async def find_deviations(
    stores: dict[str, EventStore], states: list[tuple[str, str, dict[str, Any]]], other_votes: int = 0
) -> list[str]:
    """Describe how the cases differ from the expected results.

    Each state is (example case, application, cabinet state). `other_votes` were cast in other cases than these.
    """
    deviations = [line for case in states for line in [*check_outcome(*case), *await check_event_counts(stores, *case)]]
    votes = other_votes + sum(EXPECTED_VOTES.get(name, 0) for name, _, _ in states)
    return deviations + await check_votes(stores["commission"], votes)


def check_outcome(name: str, application: str, state: dict[str, Any]) -> list[str]:
    outcome = EXPECTED_OUTCOMES.get(name, name)
    is_expected = (state["result"] or {}).get("outcome") == outcome and not state["open"] and not state["withdrawal"]
    return [] if is_expected else [f"{name} {application} stands at {state['status']}, open {state['open']}"]


async def check_event_counts(
    stores: dict[str, EventStore], name: str, application: str, _: dict[str, Any]
) -> list[str]:
    rows = [row for store in stores.values() for row in await store.pool.fetch(COUNT_OWN_EVENTS_SQL, application)]
    actual = dict(sum((Counter({r["type"]: r["count"]}) for r in rows), Counter[str]()))
    return [] if actual == EXPECTED_EVENTS[name] else [f"{name} {application} has the facts {actual}"]


async def check_votes(store: EventStore, expected: int) -> list[str]:
    """Check that each member voted exactly once on each item."""
    (actual,) = await store.pool.fetch(COUNT_VOTES_SQL)
    return [] if tuple(actual) == (expected, expected) else [f"votes {tuple(actual)}, not {expected}"]
