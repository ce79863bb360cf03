"""Applies the facts of a history to its chains."""

from collections import Counter
from copy import deepcopy
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from typing import Any

from tests.simulation.model import law
from tests.simulation.model.chain import ONCE, REVOCATION, Chain, Decision, Payment, Stop, take
from tests.simulation.model.decisions import Decider, Objection
from tests.simulation.model.law import ZERO, Family, Sums
from tests.simulation.violations import require


@dataclass(frozen=True)
class Fact:
    """`name` is the method of `Ledger` that applies it. `case` is a name such as `A2`, or `A` and an IIN for a share."""

    name: str
    day: date
    case: str
    body: dict[str, Any]

    def get_date(self, name: str) -> date:
        return date.fromisoformat(self.body[name][:10])


@dataclass
class Application:
    """What was entered in one case. `year` is that of its vote or decision."""

    family: Family
    proposal: dict[str, Any] = field(default_factory=dict)
    year: int = 0


def name_chain(case: str) -> str:
    return case if " " in case else case[:1]


def list_members(body: dict[str, Any]) -> list[str]:
    return [member["number"] for member in body.get("household") or ()]


@dataclass
class Ledger:
    """`reports` pairs a person with a circumstance. `in_transit` holds the facts that have not taken effect yet."""

    lines: Sums = field(default_factory=dict)
    chains: dict[str, Chain] = field(default_factory=dict)
    cases: dict[str, Application] = field(default_factory=dict)
    reports: set[tuple[str, Stop]] = field(default_factory=set)
    added_mci: dict[str, int] = field(default_factory=dict)
    policies: dict[str, bool] = field(default_factory=dict)
    in_transit: list[Fact] = field(default_factory=list)

    def apply(self, fact: Fact) -> None:
        """Raises Objection if the law forbids it."""
        getattr(self, fact.name)(fact)
        for person, stop in self.reports:
            for chain in self._list_chains_of(person):
                is_listed = stop.ground in (*law.COMMON_GROUNDS, law.OWN_GROUND_BY_KIND.get(chain.kind))
                is_in_time = stop.ground == "death" or stop.day >= chain.received or chain.kind == "list"
                if chain.decisions and is_listed and is_in_time and stop not in chain.undone:
                    chain.stops.add(stop)

    def find_objection(self, fact: Fact) -> str:
        try:
            deepcopy(self).apply(fact)
        except Objection as objection:
            return str(objection)
        return ""

    def get_chain(self, fact: Fact) -> Chain:
        return self.chains[name_chain(fact.case)]

    def _list_chains_of(self, person: str) -> list[Chain]:
        return [chain for chain in self.chains.values() if chain.applicant == person]

    def build_decider(self, chain: Chain) -> Decider:
        others = [other for other in self.chains.values() if other is not chain and other.kind == chain.kind]
        return Decider(chain, others, self.lines)

    def switch_policy(self, fact: Fact) -> None:
        self.policies |= fact.body

    def amend_act(self, fact: Fact) -> None:
        self.added_mci |= fact.body

    def enter_poverty_line(self, fact: Fact) -> None:
        quarter = law.get_quarter(fact.get_date("since"))
        self.lines[quarter] = Decimal(fact.body["tenge"])
        for chain in self.chains.values():
            for decision in chain.decisions[-1:]:
                months = [month for month in decision.provisional if law.get_quarter(month) == quarter]
                self.build_decider(chain).calculate(decision, months)

    def register(self, fact: Fact) -> None:
        kind = fact.body["of"]
        applicant = fact.body["applicant"]["number"]
        self.chains[fact.case] = Chain(kind, applicant, fact.get_date("receipt"), self.added_mci.get(kind, 0))
        self.cases[fact.case] = Application(Family((applicant, *list_members(fact.body)), fact.body["project"]))

    def take_over(self, fact: Fact) -> None:
        row = fact.body
        day = fact.get_date("received_on" if row["kind"] == "case" else "decided_on")
        project = {"amount": row.get("amount") or row.get("sum")}
        self.register(replace(fact, body=row | {"applicant": row, "receipt": str(day), "project": project}))
        if row["kind"] == "case":
            return
        slots = law.list_months(row["benefit"], day, day.year) if row["kind"] == "benefit" else [ONCE]
        sums = dict.fromkeys(slots, Decimal(row["sum"]))
        paid = [slot for slot in slots if str(slot) <= (row.get("paid_through") or str(ONCE))]
        chain = self.get_chain(fact)
        application = self.cases[fact.case]
        application.year = day.year
        chain.decisions = [Decision(fact.case, row.get("benefit", ""), day.year, sums, {ONCE: application.family})]
        if "benefit" in row:
            chain.payments[fact.case, 1] = Payment(max([day, *paid]), Counter({slot: sums[slot] for slot in paid}))

    def register_successor(self, fact: Fact) -> None:
        earlier = self.cases[fact.body["of"]]
        answers = {path: answer for path, answer in earlier.family.answers.items() if not path.endswith(".income")}
        self.cases[fact.case] = Application(replace(earlier.family, answers=answers), year=earlier.year)

    def enter_answers(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        people = application.family.people
        if fact.body.get("household") is not None:
            people = (people[0], *list_members(fact.body))
        entered = fact.body.get("answers") or fact.body.get("project") or {}
        application.family = Family(people, application.family.answers | entered)

    def propose(self, fact: Fact) -> None:
        self.cases[fact.case].proposal = fact.body

    def vote(self, fact: Fact) -> None:
        if len(fact.case) == 1:
            self.cases[fact.case].year = fact.day.year

    def grant(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        application = self.cases[fact.case]
        if chain.kind == "list" or not (body := fact.body | application.proposal).get("what"):
            return
        self.refuse(fact)
        decision = Decision(fact.case, body["what"], application.year, {}, {ONCE: application.family})
        chain.decisions.append(self.build_decider(chain).grant(decision, body, fact.day))

    def refuse(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        if not application.year or (len(fact.case) == 1 and not application.proposal):
            application.year = fact.day.year
        self.withdraw(fact)

    def withdraw(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.decisions = [decision for decision in chain.decisions if decision.case != fact.case]
        if not chain.decisions:
            chain.payments.clear()  # Only a reversed import has any.

    def sign_contract(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        voted = Decimal(application.proposal.get("sum") or application.family.answers["amount"])
        chain = self.get_chain(fact)
        chain.decisions.append(Decision(fact.case, "", fact.day.year, {ONCE: voted}, {ONCE: application.family}))

    def recalculate(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        if not chain.decisions:
            raise Objection("nothing is granted")
        before = Counter(chain.decisions[-1].sums)
        family = Family((chain.applicant, *list_members(fact.body)), fact.body["answers"])
        decision = self.build_decider(chain).recalculate(fact.get_date("since").replace(day=1), family)
        raised = Counter(decision.sums) - before
        lowered = before - Counter(decision.sums)
        if not (lowered and fact.body.get("announce")):
            chain.decisions[-1] = decision
            chain.unconfirmed -= lowered
            if self.policies.get("four-eyes"):
                chain.unconfirmed += raised

    def confirm_raise(self, fact: Fact) -> None:
        self.get_chain(fact).unconfirmed.clear()

    def report(self, fact: Fact) -> None:
        self.reports.add((fact.body["number"], Stop(fact.get_date("since"), fact.body["ground"])))

    def stop(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        stop = Stop(fact.get_date("since"), fact.body["ground"])
        chain.stops.add(stop)
        if stop.ground == "death":
            self.reports.add((chain.applicant, stop))

    def lift(self, fact: Fact) -> None:
        person = fact.body["number"]
        lifted = {stop for number, stop in self.reports if (number, stop.ground) == (person, fact.body["ground"])}
        self.reports -= {(person, stop) for stop in lifted}
        if fact.body["why"] == "mistaken":
            for chain in self._list_chains_of(person):
                self._remove_stops(chain, lifted)

    def resume(self, fact: Fact) -> None:
        stops = sorted(stop for stop in self.get_chain(fact).stops if stop.ground == fact.body["ground"])
        if not stops:
            raise Objection("it is not stopped on that ground")
        self._undo_stops(fact, set(stops[:1]))

    def quash_stop(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        stops = {stop for stop in chain.stops if stop.ground == fact.body["ground"]}
        self._undo_stops(fact, {stop for stop in stops if stop.month == min(stops).month})

    def _undo_stops(self, fact: Fact, stops: set[Stop]) -> None:
        chain = self.get_chain(fact)
        if fact.body["ground"] == "death":
            self.lift(replace(fact, body={"number": chain.applicant, "ground": "death", "why": "mistaken"}))
        else:
            chain.undone |= stops
        self._remove_stops(chain, stops)

    def _remove_stops(self, chain: Chain, stops: set[Stop]) -> None:
        held = chain.list_held_slots()
        chain.stops -= stops
        if any(self.build_decider(chain).is_taken(chain.decisions[-1], slot) for slot in chain.entitled.keys() - held):
            raise Objection("another grant has taken its place")

    def revoke(self, fact: Fact) -> None:
        self.get_chain(fact).stops.add(Stop(ONCE, REVOCATION))

    def quash_revocation(self, fact: Fact) -> None:
        self._remove_stops(self.get_chain(fact), {Stop(ONCE, REVOCATION)})

    def pay(self, fact: Fact) -> None:
        """A payment that waited for its confirmation leaves out the months that began meanwhile."""
        chain = self.get_chain(fact)
        payable = chain.find_payable(fact.get_date("entered_on"))
        paid = Decimal(fact.body["sum"])
        require(paid == payable.total(), "wrong-payment", f"{fact.case} is sent {paid} instead of {payable.total()}")
        chain.payments[fact.case, fact.body["payment"]] = Payment(fact.day, payable)

    def return_payment(self, fact: Fact) -> None:
        payment = self.get_chain(fact).payments[fact.case, fact.body["payment"]]
        self._move_money(payment.kept, payment.returned, [fact.body["month"]], fact)

    def cancel_return(self, fact: Fact) -> None:
        payment = self.get_chain(fact).payments[fact.case, fact.body["payment"]]
        self._move_money(payment.returned, payment.kept, fact.body["months"], fact)

    def _move_money(self, source: Counter[date], target: Counter[date], months: list[date], fact: Fact) -> None:
        slots = sorted(source, key=lambda slot: (slot not in months, ONCE < slot < date.max))
        moved = take({slot: source[slot] for slot in slots}, Decimal(fact.body["sum"]))
        source.subtract(moved)
        target.update(moved)

    def repay(self, fact: Fact) -> None:
        self.get_chain(fact).repaid += Decimal(fact.body["sum"])

    def cancel_repayment(self, fact: Fact) -> None:
        self.get_chain(fact).repaid -= Decimal(fact.body["sum"])

    def grant_list(self, fact: Fact) -> None:
        """Each person's share is a chain of its own. One who has got the benefit through another list gets none."""
        whole = self.get_chain(fact)
        sums = {ONCE: Decimal((law.LIST_BENEFIT_MCI + whole.added_mci) * law.MCI_BY_YEAR[law.LIST_YEAR])}
        for person in fact.body["people"]:
            decision = Decision(fact.case, "new-year", law.LIST_YEAR, sums, {ONCE: Family((person,), {})})
            share = Chain(whole.kind, person, whole.received, whole.added_mci, [decision])
            if not self.build_decider(share).is_taken(decision, ONCE):
                self.chains[f"{fact.case} {person}"] = share

    def pay_share(self, fact: Fact) -> None:
        """`on` is None once the payment has come back."""
        if share := self.chains.get(fact.case):
            share.repaid = Decimal(fact.body.get("repaid") or ZERO)
            share.payments.clear()
            if fact.body["on"]:
                share.payments[fact.case, 1] = Payment(fact.body["on"], Counter(share.decisions[-1].sums))
