"""Compares what the product shows, or refuses, with a ledger. Each function raises Violation."""

from copy import deepcopy
from dataclasses import replace
from decimal import Decimal

from tests.simulation.model import law
from tests.simulation.model.chain import REVOKED, Chain
from tests.simulation.model.decisions import Objection
from tests.simulation.model.law import ZERO
from tests.simulation.model.ledger import Fact, Ledger
from tests.simulation.violations import require


def check_refusal(ledger: Ledger, fact: Fact, code: str) -> None:
    """A recalculation that changes no sum may be refused too."""
    after = deepcopy(ledger)
    try:
        after.apply(replace(fact, body=fact.body | {"announce": False}))
    except Objection:
        return
    is_idle = fact.name == "recalculate" and after.get_chain(fact).granted == ledger.get_chain(fact).granted
    require(is_idle, f"must-{fact.name} {code}", f"the law has nothing against it in {fact.case}")


def check_missing_offer(ledger: Ledger, fact: Fact) -> None:
    chain = ledger.get_chain(fact)
    bodies = []
    if fact.name == "grant":
        bodies = [{"what": what} for what in (["assistance"] if chain.kind == "calculated" else law.MCI_BY_BENEFIT)]
    elif chain.decisions and chain.decisions[-1].case == fact.case and REVOKED not in chain.stops:
        require(fact.name != "recalculate", "must-recalculate not-offered", f"{fact.case} is in force")
        if chain.entitled != chain.granted:
            bodies = [{"ground": min(chain.stops).ground}]
    for body in bodies:
        check_refusal(ledger, replace(fact, body=body), "not-offered")


def check_benefit(ledger: Ledger, shown: Fact) -> None:
    chain = ledger.get_chain(shown)
    right = {
        "granted": chain.granted.total(),
        "received": chain.sent.total() - chain.repaid - chain.offset,
        "owed": chain.owed,
        "due": chain.find_due(shown.day).total(),
    }
    for name, value in right.items():
        _require_sum(shown, name, value)
    _check_demands(chain, shown)
    if shown.body["is_final"]:
        require(not right["due"], "not-paid-in-full", f"{shown.case} still lacks {right['due']}")
        has_failed = any(decision.provisional for decision in chain.decisions[-1:])
        require(has_failed or not shown.body["is_provisional"], "not-indexed", f"{shown.case} has a provisional month")
    _check_review(ledger, shown)
    if REVOKED not in chain.stops:
        for case, ground, since in shown.body["stops"]:
            require(chain.find_stops(case, ground, since), "wrong-stop", f"{case} is stopped for {ground} from {since}")
    for other in ledger.build_decider(chain).others if chain.kind == "calculated" else ():
        for month in chain.entitled & other.entitled:
            shared = chain.decisions[-1].get_people(month) & other.decisions[-1].get_people(month)
            require(not shared, "paid-for-twice", f"{shown.case} shares a person with another grant in {month:%Y-%m}")


def check_contract(ledger: Ledger, shown: Fact) -> None:
    """The bank pays an order at once, but the office counts a withheld one only when it learns the outcome.

    Each contract has its own balance, so what is due again under one does not settle the debt under another.
    """
    chain = ledger.get_chain(shown)
    _require_sum(shown, "signed", chain.granted.total())
    _check_demands(chain, shown)
    excess = shown.body["received"] - chain.retained.total()
    owed = max(excess + shown.body["due_again"] - shown.body["written_off"], ZERO)
    if shown.body["is_final"] or not owed - shown.body["withheld"] <= shown.body["owed"] <= owed:
        _require_sum(shown, "owed", owed)
    require(excess >= 0 or not shown.body["is_final"], "not-paid-in-full", f"{shown.case} still lacks {-excess}")


def check_vote(ledger: Ledger, shown: Fact) -> None:
    """A winner who complains keeps the earlier sum if the call's money runs out. The model does not rank."""
    application = ledger.cases[shown.case]
    kind = ledger.get_chain(shown).kind
    competitors = [name for name, chain in ledger.chains.items() if chain.kind == kind and kind in law.RANKED_KINDS]
    wanted = [max(one.proposed_sum for case, one in ledger.cases.items() if case[0] == name) for name in competitors]
    may_run_out = shown.case[0] in competitors and sum(wanted) > law.CALL_TENGE
    falls_back = may_run_out and shown.body["voted"] == application.earlier_sum
    application.voted_sum = application.earlier_sum if falls_back else application.proposed_sum
    _require_sum(shown, "voted", application.voted_sum)


def check_review_of_report(ledger: Ledger, shown: Fact) -> None:
    """A breach beyond the calculation leaves the sum to the head. Any other breach needs a misused sum."""
    application = ledger.cases[shown.case]
    is_breach = shown.body["outcome"] == "breached"
    if is_breach and application.is_breach_judged:
        _require_sum(shown, "repay", Decimal(0))
        return
    granted = ledger.get_chain(shown).granted.total()
    misused = law.calculate_misused_sum(granted, application.reports[shown.body["review"]])
    require(misused > 0 or not is_breach, "groundless-breach", f"the report of {shown.case} shows no misuse")
    _require_sum(shown, "repay", min(misused, granted))


def check_announced_demand(ledger: Ledger, shown: Fact) -> None:
    most = ledger.get_chain(shown).most_to_forfeit
    require(shown.body["sum"] <= most, "must-not-demand", f"{shown.case} has kept only {most}")


def _check_demands(chain: Chain, shown: Fact) -> None:
    """A lifting may wait for a second official, or because others have got the money or the stopped months."""
    for key, demand in chain.demands.items():
        if not demand.is_cancelled:
            require(key in chain.forfeits, "demand-lost", f"the balance of {shown.case} lacks {demand.sum}")
        elif not (shown.body["may_wait"] or demand.stop or chain.kind in law.RANKED_KINDS):
            require(key not in chain.forfeits, "demand-not-lifted", f"{shown.case} still loses {demand.sum}")


def check_list(ledger: Ledger, shown: Fact) -> None:
    entitled = sum(chain.entitled.total() for name, chain in ledger.chains.items() if name[0] == shown.case)
    kept = shown.body["received"] - shown.body["owed"] - shown.body["written_off"]
    is_right = kept == entitled if shown.body["is_final"] else kept <= entitled
    require(is_right, "wrong-shares", f"the people of {shown.case} keep {kept} instead of {entitled}")
    _check_review(ledger, shown)


def _check_review(ledger: Ledger, shown: Fact) -> None:
    for cause in ledger.list_causes_for_review(ledger.get_chain(shown)) if shown.body["granted"] is not None else ():
        require(shown.body["is_under_review"], "no-review", f"no task says that in {shown.case} {cause}")


def _require_sum(shown: Fact, name: str, right: Decimal) -> None:
    value = shown.body[name]
    require(value in (None, right), f"wrong-{name}", f"{shown.case} has {value} instead of {right}")
