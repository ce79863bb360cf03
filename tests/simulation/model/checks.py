"""Compares what the product shows, or refuses, with a ledger. Each function raises Violation."""

from dataclasses import replace
from decimal import Decimal

from tests.simulation.model import law
from tests.simulation.model.chain import ONCE, REVOCATION, Chain, Stop
from tests.simulation.model.law import ZERO
from tests.simulation.model.ledger import Fact, Ledger
from tests.simulation.violations import require


def check_refusal(ledger: Ledger, fact: Fact, code: str) -> None:
    require(ledger.find_objection(fact), f"must-{fact.name} {code}", f"the law has nothing against it in {fact.case}")


def check_missing_offer(ledger: Ledger, fact: Fact) -> None:
    chain = ledger.get_chain(fact)
    bodies = []
    if fact.name == "grant":
        bodies = [{"what": what} for what in (["assistance"] if chain.kind == "calculated" else law.MCI_BY_BENEFIT)]
    elif chain.decisions and chain.decisions[-1].case == fact.case and Stop(ONCE, REVOCATION) not in chain.stops:
        require(fact.name != "recalculate", "must-recalculate not-offered", f"{fact.case} is in force")
        if chain.entitled.total() < sum(chain.decisions[-1].sums.values()):
            bodies = [{"ground": min(chain.stops).ground}]
    for body in bodies:
        check_refusal(ledger, replace(fact, body=body), "not-offered")


def check_benefit(ledger: Ledger, shown: Fact) -> None:
    chain = ledger.get_chain(shown)
    right = {
        "granted": sum(chain.decisions[-1].sums.values()) if chain.decisions else ZERO,
        "received": chain.sent.total() - chain.repaid,
        "owed": max(chain.debt, ZERO),
        "due": chain.find_payable(shown.day).total(),
    }
    for name, value in right.items():
        _require_sum(shown, name, value)
    if shown.body["is_final"]:
        require(not right["due"], "not-paid-in-full", f"{shown.case} still lacks {right['due']}")
    if cause := _find_cause_for_review(ledger, chain):
        require(shown.body["is_under_review"], "no-review", f"no task says that in {shown.case} {cause}")


def _find_cause_for_review(ledger: Ledger, chain: Chain) -> str:
    if chain.kind != "calculated":
        return ""
    for month in chain.entitled:
        decision = chain.decisions[-1]
        members = decision.get_family(month).people[1:]
        if any(person in members and stop.ground == "death" and stop.month < month for person, stop in ledger.reports):
            return "a member has died"
        is_final = month in decision.lines and month not in decision.provisional
        if is_final and decision.lines[month] != law.find_poverty_line(ledger.lines, month):
            return "the poverty line was corrected"
    return ""


def check_contract(ledger: Ledger, shown: Fact) -> None:
    """The bank pays an order at once, but the office counts a withheld one only when it learns the outcome."""
    chain = ledger.get_chain(shown)
    _require_sum(shown, "granted", sum(chain.decisions[-1].sums.values()) if chain.decisions else ZERO)
    excess = shown.body["received"] - chain.entitled.total()
    if not excess - shown.body["withheld"] <= shown.body["owed"] <= max(excess, ZERO) or shown.body["is_final"]:
        _require_sum(shown, "owed", max(excess, ZERO))
    require(excess >= 0 or not shown.body["is_final"], "not-paid-in-full", f"{shown.case} still lacks {-excess}")


def check_list(ledger: Ledger, shown: Fact) -> None:
    entitled = sum(chain.entitled.total() for name, chain in ledger.chains.items() if name[0] == shown.case)
    kept = shown.body["received"] - shown.body["owed"]
    is_right = kept == entitled if shown.body["is_final"] else kept <= entitled
    require(is_right, "wrong-shares", f"the people of {shown.case} keep {kept} instead of {entitled}")


def _require_sum(shown: Fact, name: str, right: Decimal) -> None:
    value = shown.body[name]
    require(value in (None, right), f"wrong-{name}", f"{shown.case} has {value} instead of {right}")
