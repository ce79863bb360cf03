"""Keeps one ledger for each order in which late events may have arrived. The product must agree with one of them."""

from collections import deque
from collections.abc import Callable, Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, field

from tests.simulation.model import checks
from tests.simulation.model.chain import DebtNotices
from tests.simulation.model.decisions import Objection
from tests.simulation.model.law import CONTRACT_KINDS, get_quarter
from tests.simulation.model.ledger import Fact, Ledger
from tests.simulation.violations import Violation

CHECK_BY_KIND = {
    "vote": checks.check_vote,
    "list": checks.check_list,
    "review": checks.check_review_of_report,
    "announcement": checks.check_announced_demand,
    **dict.fromkeys(CONTRACT_KINDS, checks.check_contract),
}


@dataclass
class Oracle:
    ledgers: list[Ledger] = field(
        default_factory=lambda: [Ledger(resumes_newest_first=order) for order in (False, True)]
    )

    def accept(self, fact: Fact) -> None:
        self._keep_agreeing(lambda ledger: _apply(ledger, fact))

    def send(self, fact: Fact) -> None:
        """Take a fact that the paying service learns from another one."""
        if fact.name == "enter_poverty_line":
            self.ledgers += [branch for ledger in self.ledgers for branch in _iter_overtaken_lines(ledger, fact)]
        for ledger in self.ledgers:
            ledger.in_transit.append(fact)

    def may_owe(self, chain: str) -> bool:
        """Return whether the notices of a chain can decide what is withheld."""
        debtors = [ledger.chains[chain] for ledger in self.ledgers]
        return any(debtor.owed or debtor.debt_behind_raise for debtor in debtors)

    def assume_any(self, chain: str, states: list[DebtNotices]) -> None:
        """Keep a ledger for each state in which the paying service may see a chain's notices."""
        ledgers = []
        for ledger in self.ledgers:
            for state in states:
                branch = ledger if len(states) == 1 else deepcopy(ledger)
                branch.chains[chain].notices = state
                if branch not in ledgers:
                    ledgers.append(branch)
        self.ledgers = ledgers

    def refuse(self, fact: Fact, code: str) -> None:
        self._keep_agreeing(lambda ledger: checks.check_refusal(ledger, fact, code))

    def miss(self, fact: Fact) -> None:
        """Take the fact of a command that is not offered."""
        self._keep_agreeing(lambda ledger: checks.check_missing_offer(ledger, fact))

    def compare(self, shown: Fact) -> None:
        self._keep_agreeing(lambda ledger: CHECK_BY_KIND.get(shown.name, checks.check_benefit)(ledger, shown))

    def deliver_some(self) -> None:
        """Most orders lead to the same ledger. Following each ledger once avoids trying every permutation."""
        unexplored = deque(self.ledgers)
        while unexplored:
            for branch in _iter_branches(unexplored.popleft()):
                if branch not in self.ledgers:
                    self.ledgers.append(branch)
                    unexplored.append(branch)

    def deliver_all(self, waiting: set[str], may_wait: bool) -> None:
        """`waiting` names the won complaints that an official has yet to carry out.

        Such a task is hidden while another stop takes as much, so it may or may not have been done meanwhile.
        """

        def deliver(ledger: Ledger) -> None:
            hidden = _list_hidden_tasks(ledger) if any(ledger is one for one in postponing) else set()
            for fact in list(ledger.in_transit):
                if fact.name == "quash" and ledger.get_chain(fact).is_behind_revocation(fact.body["complaint"]):
                    fact.body["has_waited"] = True
                elif fact.name != "quash" or fact.body["complaint"] not in waiting | hidden:
                    ledger.in_transit.remove(fact)
                    _apply(ledger, fact)
                else:
                    if not (may_wait or fact.body.get("has_waited")):
                        checks.check_refusal(ledger, fact, "waits")
                    fact.body["has_waited"] = True

        postponing = [deepcopy(ledger) for ledger in self.ledgers if _list_hidden_tasks(ledger) - waiting]
        self.ledgers += postponing
        self._keep_agreeing(deliver)

    def _keep_agreeing(self, step: Callable[[Ledger], None]) -> None:
        agreeing = []
        violations = []
        for ledger in self.ledgers:
            try:
                step(ledger)
            except Violation as violation:
                violations.append(violation)
            else:
                if ledger not in agreeing:
                    agreeing.append(ledger)
        if not agreeing:
            raise violations[0]
        self.ledgers = agreeing


def _apply(ledger: Ledger, fact: Fact) -> None:
    try:
        ledger.apply(fact)
    except Objection as objection:
        raise Violation(f"must-not-{fact.name}", f"in {fact.case}, {objection}") from None


def _list_hidden_tasks(ledger: Ledger) -> set[str]:
    waited = [fact for fact in ledger.in_transit if fact.name == "quash" and fact.body.get("has_waited")]
    return {
        fact.body["complaint"]
        for fact in waited
        if ledger.get_chain(fact).is_behind_another_stop(fact.body["complaint"])
    }


def _iter_branches(ledger: Ledger) -> Iterator[Ledger]:
    """Yield the ledger after each fact that may arrive next. Facts of one kind about one matter keep their order."""
    topics = [(fact.name, fact.body.get("complaint"), fact.case) for fact in ledger.in_transit]
    for topic in dict.fromkeys(topics):
        branch = deepcopy(ledger)
        with suppress(Objection):
            branch.apply(branch.in_transit.pop(topics.index(topic)))
            yield branch


def _iter_overtaken_lines(ledger: Ledger, correction: Fact) -> Iterator[Ledger]:
    """Yield the ledger without the quarter's earlier line. An indexation that starts after both uses the correction."""
    quarter = get_quarter(correction.get_date("since"))
    for fact in ledger.in_transit:
        if fact.name == correction.name and get_quarter(fact.get_date("since")) == quarter:
            branch = deepcopy(ledger)
            branch.in_transit.remove(fact)
            yield branch
