"""The cases that the workload plays, and what must become of each. All results are worked out by hand.

The MCI of 2026 is 4,325 tenge. The hardship act gives 15 MCI, 64,875, for a low income, and up to 100 MCI to a
pensioner who lives alone: 60 MCI are 259,500, and 100 MCI are 432,500, which is 173,000 more.
"""

from dataclasses import dataclass
from typing import Any

from reglament.examples.format import ExampleCase, ScriptedCaseAction
from reglament.examples.loading import load_example_case
from tests.faults.in_process import PROCEDURE
from tests.faults.outcomes import EXPECTED_VOTES

HARDSHIP_PROCEDURE = "example-2026/hardship"
GRANT_PROCEDURE = "karaganda-2026/new-business-ideas"
"""A copy of `PROCEDURE`, which was repealed before the law on hearings and complaints came into force."""
MEMBER_COUNT = 3
CONTRACT_TENGE = "1200000.00"

Act = dict[str, Any]
REGISTER: Act = {"do": "register"}
ANNOUNCE: Act = {"do": "intend-refusal", "ground": "not-resident"}
REFUSE: Act = {"do": "determine", "outcome": "refused"}
NOTIFY: Act = {"do": "notify"}
PAY: Act = {"do": "pay"}
GRANT_AND_PAY: list[Act] = [{"do": "determine", "outcome": "granted"}, NOTIFY, PAY]
WIN_COMPLAINT: list[Act] = [{"do": "complain"}, {"do": "decide-complaint", "outcome": "cancelled"}]


@dataclass(frozen=True)
class ExpectedCase:
    """What one application must leave behind.

    - `feed`: its events in the bank's feed, in order, each with its answer, outcome and sum.
    - `transfers`: the sum and the bank's result of each line that orders money for it, in order.
    - `complaints`: the outcome of each complaint about it.
    """

    feed: tuple[str, ...]
    transfers: tuple[str, ...] = ()
    complaints: tuple[str, ...] = ()


@dataclass(frozen=True)
class Plan:
    """One applicant's script. `cases` has the application and then its successor, if it must get one.

    `reserved_tenge` is what the script takes from the provider's budget.
    """

    name: str
    procedure: str
    script: ExampleCase
    cases: tuple[ExpectedCase, ...]
    votes: int
    reserved_tenge: int = 0
    has_closed_account: bool = False


def list_plans() -> list[Plan]:
    """Return all plans, the longest first."""
    return [*_list_complaint_plans(), *_list_payment_plans(), *_list_grant_plans()]


def _list_complaint_plans() -> list[Plan]:
    refusal = [REGISTER, *_build_review("low-income"), ANNOUNCE, {"do": "waive-hearing"}, REFUSE, NOTIFY]
    refused = ("case.registered", "refusal.announced", "hearing.answered waiver", "case.ended refused")
    cancelled = ("complaint.registered", "complaint.decided cancelled", "decision.cancelled")
    dismissed = ("complaint.registered", "complaint.forwarded", "complaint.decided dismissed")
    first_grant = [REGISTER, *_build_review("living-alone", "60"), *GRANT_AND_PAY]
    too_little = _expect_paid_assistance("259500.00", "259500.00")
    return [
        _build_hardship_plan(
            "sum-raised",
            [*first_grant, *WIN_COMPLAINT, *_build_review("living-alone", "100"), *GRANT_AND_PAY],
            ExpectedCase((*too_little.feed, *cancelled, "grant.replaced"), too_little.transfers, ("cancelled",)),
            _expect_paid_assistance("432500.00", "173000.00"),
            reserved_tenge=432_500,
        ),
        _build_hardship_plan(
            "refusal-cancelled",
            [*refusal, *WIN_COMPLAINT, *_build_review("low-income"), *GRANT_AND_PAY],
            ExpectedCase((*refused, *cancelled), complaints=("cancelled",)),
            _expect_paid_assistance("64875.00", "64875.00"),
            reserved_tenge=64_875,
        ),
        _build_hardship_plan(
            "complaint-dismissed",
            [*refusal, {"do": "complain"}, {"do": "decide-complaint", "outcome": "dismissed"}],
            ExpectedCase((*refused, *dismissed), complaints=("dismissed",)),
        ),
    ]


def _list_payment_plans() -> list[Plan]:
    review = [REGISTER, *_build_review("low-income")]
    ended, confirmed = "case.ended assistance 64875.00", "payment.confirmed 64875.00"
    return [
        _build_hardship_plan(
            "payment-returned",
            [*review, *GRANT_AND_PAY],
            ExpectedCase(
                ("case.registered", ended, "payment.returned 64875.00", confirmed),
                ("64875.00 returned", "64875.00 paid"),
            ),
            reserved_tenge=64_875,
            has_closed_account=True,
        ),
        _build_hardship_plan(
            "objection-accepted",
            [*review, ANNOUNCE, {"do": "object"}, *GRANT_AND_PAY],
            ExpectedCase(
                ("case.registered", "refusal.announced", "hearing.answered objection", ended, confirmed),
                ("64875.00 paid",),
            ),
            reserved_tenge=64_875,
        ),
    ]


def _list_grant_plans() -> list[Plan]:
    """Return the example cases whose integration events `outcomes.py` counts. The bank pays the contract."""
    contract = (
        f"{event} {CONTRACT_TENGE}" for event in ("case.ended contract", "payment.ordered", "payment.confirmed")
    )
    expected_by_name = {
        "granted-and-paid": ExpectedCase(("case.registered", *contract), (f"{CONTRACT_TENGE} paid",)),
        "declined": ExpectedCase(("case.registered", "case.ended declined")),
        "refused-by-commission": ExpectedCase(("case.registered", "case.ended refused")),
        "withdrawn": ExpectedCase(("case.registered", "case.ended withdrawn")),
        "refused": ExpectedCase(("case.registered", "case.ended refused")),
    }
    plans = []
    for name, expected in expected_by_name.items():
        example = load_example_case(PROCEDURE, name.removesuffix("-and-paid"))[1]
        register = _parse_act(REGISTER | {"amount": CONTRACT_TENGE})
        payment = [_parse_act(PAY)] if expected.transfers else []
        script = example.model_copy(update={"acts": (register, *example.acts[1:], *payment)})
        plans.append(Plan(name, GRANT_PROCEDURE, script, (expected,), EXPECTED_VOTES.get(name, 0)))
    return plans


def _build_hardship_plan(name: str, acts: list[Act], *cases: ExpectedCase, **details: Any) -> Plan:
    example = load_example_case(HARDSHIP_PROCEDURE, "granted")[1]
    script = example.model_copy(update={"acts": tuple(map(_parse_act, acts)), "members": MEMBER_COUNT})
    return Plan(name, HARDSHIP_PROCEDURE, script, cases, MEMBER_COUNT * len(cases), **details)


def _build_review(benefit: str, count: str | None = None) -> list[Act]:
    """Return the acts between the registration and the head's decision."""
    return [
        {"do": "pass-on", "step": "send"},
        {"do": "report", "step": "household", "outcome": "positive"},
        {"do": "inquire", "outcome": "complete"},
        {"do": "compute-income", "outcome": "positive"},
        {"do": "convene"},
        {"do": "sit", "what": benefit, "count": count},
        {"do": "decide", "in_favour": MEMBER_COUNT},
        {"do": "draw-protocol"},
        {"do": "sign-protocol"},
    ]


def _expect_paid_assistance(granted: str, paid: str) -> ExpectedCase:
    feed = "case.registered", f"case.ended assistance {granted}", f"payment.confirmed {paid}"
    return ExpectedCase(feed, (f"{paid} paid",))


def _parse_act(act: Act) -> ScriptedCaseAction:
    """Parse an act without a time. The driver replaces the placeholder with the current legal time."""
    return ScriptedCaseAction.model_validate(act | {"at": "2026-03-02 09:00"})
