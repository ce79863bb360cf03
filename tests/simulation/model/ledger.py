"""Applies the facts of a history to its chains."""

from collections import Counter
from copy import deepcopy
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from itertools import pairwise
from typing import Any

from tests.simulation.model import law
from tests.simulation.model.chain import ONCE, REFUND, REVOKED, Chain, Change, Decision, Demand, Payment, Stop, take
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
    """What was entered in one case. `year` is that of its vote or decision.

    `earlier_sum` was voted in the cancelled case. A successor that is not scored again keeps its `ranked_sum`.
    `promised_sum` is the benefit's total on the day when the complaint was won. `reports` has the last answers for
    each review of the obligation, and `announcement` what was entered to announce the last demand.
    `is_breach_judged` says that the last breach was recorded as going beyond the calculation.
    """

    family: Family
    proposal: dict[str, Any] = field(default_factory=dict)
    year: int = 0
    voted_sum: Decimal = ZERO
    earlier_sum: Decimal = ZERO
    ranked_sum: Decimal = ZERO
    promised_sum: Decimal = ZERO
    reports: dict[int, dict[str, str]] = field(default_factory=dict)
    announcement: dict[str, Any] = field(default_factory=dict)
    is_breach_judged: bool = False

    @property
    def proposed_sum(self) -> Decimal:
        return Decimal(self.proposal.get("sum") or self.ranked_sum or law.calculate_requested_sum(self.family.answers))


def name_chain(case: str) -> str:
    return case if " " in case else case[:1]


def name_month_left_out(month: date, covered: set[str]) -> str:
    return f"{month:%Y-%m} can be paid without {sorted(covered)}"


def list_members(body: dict[str, Any]) -> list[str]:
    return [member["number"] for member in body.get("household") or ()]


def _require_gained_slots_free(decider: Decider, before: set[date]) -> None:
    if any(decider.is_taken(decider.chain.decisions[-1], slot) for slot in decider.chain.entitled_slots - before):
        raise Objection("another grant has taken its place")


@dataclass
class Ledger:
    """`reports` pairs a person with a circumstance. `in_transit` holds the facts that have not taken effect yet.

    No text says which of two rival grants resumes when one lifting frees both, so there is a ledger for each order.
    """

    resumes_newest_first: bool
    lines: Sums = field(default_factory=dict)
    chains: dict[str, Chain] = field(default_factory=dict)
    cases: dict[str, Application] = field(default_factory=dict)
    reports: list[tuple[str, Stop]] = field(default_factory=list)
    added_mci: dict[str, int] = field(default_factory=dict)
    corrected_mci: dict[str, int] = field(default_factory=dict)
    in_transit: list[Fact] = field(default_factory=list)

    def apply(self, fact: Fact) -> None:
        """Raises Objection if the law forbids it."""
        earlier = [(chain, deepcopy(chain)) for chain in self.chains.values() if chain.write_offs]
        getattr(self, fact.name)(fact)
        for person, stop in self.reports:
            for chain in self._list_chains_of(person):
                if chain.is_reached_by(stop) and not chain.was_paid_in_full_by(stop.day):
                    self._enter_stop(chain, stop, may_claim=False)
        for chain, before in earlier if fact.name != "grant" else ():  # A grant may correct a mistaken one.
            chain.let_write_offs_lapse(before)

    def get_chain(self, fact: Fact) -> Chain:
        return self.chains[name_chain(fact.case)]

    def _list_chains_of(self, person: str) -> list[Chain]:
        return [chain for chain in self.chains.values() if chain.applicant == person]

    def build_decider(self, chain: Chain) -> Decider:
        others = [other for other in self.chains.values() if other is not chain and other.kind == chain.kind]
        corrected = self.corrected_mci.get(chain.kind, law.MCI_BY_YEAR[law.CORRECTED_YEAR])
        return Decider(chain, others, self.lines, law.MCI_BY_YEAR | {law.CORRECTED_YEAR: corrected})

    def amend_act(self, fact: Fact) -> None:
        self.added_mci |= fact.body

    def enter_poverty_line(self, fact: Fact) -> None:
        quarter = law.get_quarter(fact.get_date("since"))
        is_first = quarter not in self.lines
        self.lines[quarter] = Decimal(fact.body["tenge"])
        for decider in (self.build_decider(chain) for chain in self.chains.values() if chain.decisions):
            if is_first:
                decider.accept_first_line(quarter)
            decider.index()

    def correct_mci(self, fact: Fact) -> None:
        self.corrected_mci[fact.body["of"]] = int(fact.body["tenge"])

    def list_causes_for_review(self, chain: Chain) -> set[str]:
        decider = self.build_decider(chain)
        causes = set()
        has_line = law.get_quarter(chain.received) in self.lines
        if chain.refused_family and has_line and not decider.is_above_line(chain.refused_family, chain.received):
            causes.add(f"the refusal would not stand at {law.find_poverty_line(self.lines, chain.received)}")
        if chain.list_mci not in (None, decider.mci_by_year[law.LIST_YEAR]):
            causes.add(f"the list's MCI is now {decider.mci_by_year[law.LIST_YEAR]}")
        for decision in chain.decisions[-1:]:
            mci = decider.mci_by_year.get(decision.day.year)
            is_running = any(
                all(chain.find_first_stopped_month(stop) > slot != ONCE for stop in chain.stops)
                for slot in decision.sums
            )
            if decision.mci not in (None, mci) and is_running:
                causes.add(f"the MCI is now {mci}")
            if chain.kind == "calculated":
                causes |= self._list_causes_in_months(decider)
        return causes - chain.reviewed

    def _list_causes_in_months(self, decider: Decider) -> set[str]:
        decision = decider.chain.decisions[-1]
        outdated = decider.list_outdated_months()
        reported = {person for person, _ in self.reports}
        causes = {name_month_left_out(month, covered) for month, covered in decider.list_payable_months_left_out()}
        for month in decider.chain.entitled:
            causes |= self._name_deaths_of_members(decider.chain, month, before=month)
            if (
                month in decision.provisional
                and law.get_quarter(month) in self.lines
                and month not in decision.kept_sums
            ):
                causes.add(f"the formula fails in the period of {month:%Y-%m}")
            if self._lacks_a_change(decision, month):
                causes.add(f"{month:%Y-%m} of {decision.case} lacks a change")
            freed = decider.find_freed_members(month) - reported
            causes.update(f"{month:%Y-%m} lacks the freed member {person}" for person in freed)
            if month in outdated:  # An official reviews a correction once, even if a stopped month resumes later.
                figures = zip(decision.figures[month], decider.find_corrected_figures(month), strict=True)
                causes.update(f"the figure {used} is now {present}" for used, present in figures if used != present)
        return causes

    def _name_deaths_of_members(self, chain: Chain, month: date, before: date) -> set[str]:
        decision = chain.decisions[-1]
        members = {*decision.get_family(month).people, *decision.get_people(month)} - {chain.applicant}
        dead = {person for person, stop in self.reports if stop.ground == "death" and stop.month < before}
        return {f"the member {person} has died" for person in members & dead}

    def _lacks_a_change(self, decision: Decision, month: date) -> bool:
        """A member need not be added from the month of their death."""
        dead = {person for person, stop in self.reports if stop.ground == "death" and stop.month <= month}
        lacking = decision.overlooked.get(month, set())
        return any(person not in dead or (person, "is_member") not in lacking for person, _ in lacking)

    def keep_benefit(self, fact: Fact) -> None:
        """A member's death, and members who are covered elsewhere, are each closed for the stopped months too."""
        chain = self.get_chain(fact)
        chain.reviewed |= self.list_causes_for_review(chain)
        if chain.kind == "calculated" and chain.decisions:
            decider = self.build_decider(chain)
            waiting = chain.decisions[-1].waiting_members
            freed = {person for month in waiting for person in decider.find_freed_members(month)}
            waiting |= {month: people - freed for month, people in waiting.items()}
            shown = [covered for _, covered in decider.list_payable_months_left_out()]
            unstopped = replace(decider, chain=replace(chain, stops=set())).list_payable_months_left_out()
            chain.reviewed |= {name_month_left_out(month, covered) for month, covered in unstopped if covered in shown}
            for month in chain.entitled.keys() & {law.add_months(later, -1) for later in chain.granted}:
                chain.reviewed |= self._name_deaths_of_members(chain, month, before=law.add_months(month, 1))

    def apply_corrected_figures(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        before = chain.entitled
        decider = self.build_decider(chain)
        if chain.kind == "calculated":
            decider.calculate(chain.decisions[-1], decider.list_outdated_months())
        else:
            chain.decisions[-1] = decider.apply_corrected_mci()
        if before - chain.entitled:
            raise Objection("a reduction needs a hearing")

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
        application.voted_sum = Decimal(row["sum"])
        chain.decisions = [Decision(fact.case, row.get("benefit", ""), day, day.year, sums, {ONCE: application.family})]
        if chain.kind == "calculated":
            chain.decisions[0].start = slots[0]
            chain.decisions[0].first_sums = dict(sums)
            chain.remember(chain.decisions[0])
        if row["kind"] == "contract":
            chain.paid_by_contract[fact.case] = Decimal(row.get("paid") or 0)
        if "benefit" in row:
            chain.payments[fact.case, 1] = Payment(
                max([day, *paid]), Counter(dict.fromkeys(paid, Decimal(row.get("paid") or row["sum"])))
            )

    def register_successor(self, fact: Fact) -> None:
        earlier = self.cases[fact.body["of"]]
        answers = {path: answer for path, answer in earlier.family.answers.items() if not path.endswith(".income")}
        self.cases[fact.case] = Application(replace(earlier.family, answers=answers), year=earlier.year)
        self.cases[fact.case].earlier_sum = earlier.voted_sum or earlier.earlier_sum
        chain = self.get_chain(fact)
        chain.refused_family = chain.list_mci = None
        self.cases[fact.case].promised_sum = chain.granted.total()
        if not chain.decisions:  # Its stops ended with a grant that was corrected to a refusal.
            chain.stops &= {REVOKED}
            chain.sparing.clear()
        if chain.kind in law.RANKED_KINDS and not fact.body["after_complaint"]:
            self.cases[fact.case].ranked_sum = earlier.proposed_sum

    def enter_answers(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        people = application.family.people
        if fact.body.get("household") is not None:
            people = (people[0], *list_members(fact.body))
        entered = fact.body.get("answers") or fact.body.get("project") or {}
        application.family = Family(people, application.family.answers | entered)

    def propose(self, fact: Fact) -> None:
        self.cases[fact.case].proposal = fact.body

    def move_item(self, fact: Fact) -> None:
        """A proposal is made to one sitting."""
        self.cases[fact.case].proposal = {}

    def vote(self, fact: Fact) -> None:
        """A vote counts for the day of its sitting, even if it is recorded after New Year."""
        if len(fact.case) == 1:
            self.cases[fact.case].year = max(fact.get_date("held_on"), self.get_chain(fact).received).year

    def grant(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        application = self.cases[fact.case]
        if chain.kind == "list" or not (body := fact.body | application.proposal).get("what"):
            return
        self.refuse(fact)
        decision = Decision(fact.case, body["what"], fact.day, application.year, {}, {ONCE: application.family})
        chain.decide(self.build_decider(chain).grant(decision, body, fact.day, application.promised_sum))

    def refuse(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        if not application.year or (len(fact.case) == 1 and not application.proposal):
            application.year = fact.day.year
        self.withdraw(fact)
        if fact.body.get("ground") == law.INCOME_GROUND and not fact.body.get("departure"):
            chain = self.get_chain(fact)
            is_unchecked = law.get_quarter(chain.received) not in self.lines
            if application.family.is_complete and (
                is_unchecked or self.build_decider(chain).is_above_line(application.family, chain.received)
            ):
                chain.refused_family = application.family

    def withdraw(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.withdrawn = next((one for one in chain.decisions if one.case == fact.case), chain.withdrawn)
        chain.decisions = [decision for decision in chain.decisions if decision.case != fact.case]
        chain.refused_family = None
        if not chain.decisions:
            chain.payments.clear()  # Only a reversed import has any.

    def sign_contract(self, fact: Fact) -> None:
        application = self.cases[fact.case]
        voted = application.voted_sum
        chain = self.get_chain(fact)
        if REVOKED in chain.stops and {REVOKED} in self._list_won_matters(chain):
            chain.in_force_since_quashing += voted - chain.granted.total()
        chain.decisions.append(
            Decision(fact.case, "", fact.day, fact.day.year, {ONCE: voted}, {ONCE: application.family})
        )

    def restore_contract(self, fact: Fact) -> None:
        """Each contract of a chain has its own confirmation. A successor's covers only the increase."""
        chain = self.get_chain(fact)
        sums = [ZERO, *(decision.sums[ONCE] for decision in chain.decisions)]
        place = [decision.case for decision in chain.decisions].index(fact.case)
        chain.in_force_since_quashing += sums[place + 1] - sums[place]

    def recalculate(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        if not chain.decisions:
            raise Objection("nothing is granted")
        before = chain.decisions[-1]
        since = fact.get_date("since").replace(day=1)
        if chain.kind == "calculated":
            family = Family((chain.applicant, *list_members(fact.body)), fact.body["answers"])
            decision = self.build_decider(chain).recalculate(since, family)
        else:
            decision = self.build_decider(chain).apply_corrected_mci()
        decision.changes[fact.body["id"]] = [
            Change(since, *(deepcopy(replace(one, changes={})) for one in (before, decision)))
        ]
        if not (fact.body.get("announce") and Counter(before.sums) - Counter(decision.sums)):
            self._replace_sums(chain, decision, is_undoing=False)

    def undo_reduction(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        decision = self.build_decider(chain).undo_reduction(fact.body["id"])
        self._replace_sums(chain, decision, is_undoing=True)

    def _replace_sums(self, chain: Chain, decision: Decision, is_undoing: bool) -> None:
        before = Counter(chain.decisions[-1].sums)
        chain.decisions[-1] = decision
        chain.remember(decision)
        chain.unconfirmed += Counter(decision.sums) - before
        if not is_undoing:
            chain.unconfirmed_without_undoings += Counter(decision.sums) - before
        for raised in (chain.unconfirmed, chain.unconfirmed_without_undoings):
            raised -= before - Counter(decision.sums)

    def confirm_raise(self, fact: Fact) -> None:
        self.get_chain(fact).unconfirmed.clear()
        self.get_chain(fact).unconfirmed_without_undoings.clear()

    def report(self, fact: Fact) -> None:
        stop = Stop(fact.get_date("since"), fact.body["ground"])
        if (fact.body["number"], stop) in self.reports:
            return
        self.reports.append((fact.body["number"], stop))
        for chain in self._list_chains_of(fact.body["number"]):
            chain.undone.discard(stop)
            if chain.is_reached_by(stop) and chain.is_claimed_by(stop):
                self._enter_stop(chain, stop)

    def stop(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        stop = Stop(fact.get_date("since"), fact.body["ground"])
        if stop.ground == "death":
            self.report(replace(fact, body=fact.body | {"number": chain.applicant}))
        elif chain.decisions and stop not in chain.quashed:
            self._enter_stop(chain, stop)

    def _enter_stop(self, chain: Chain, stop: Stop, may_claim: bool = True) -> None:
        """Claiming paid money for false data needs a hearing. The people on a list are not heard."""
        needs_hearing = stop.ground == law.CLAIMING_GROUND and chain.kind != "list"
        if needs_hearing and stop not in chain.stops:
            chain.sparing.add(stop)
        chain.enter_stop(stop, may_claim and stop not in chain.sparing)

    def lift(self, fact: Fact) -> None:
        """A mistake concerns the ground's latest report. If the ground has ended, all its reports go and the stops stay."""
        person = fact.body["number"]
        lifted = [stop for number, stop in self.reports if (number, stop.ground) == (person, fact.body["ground"])]
        if fact.body["why"] == "mistaken":
            self._retract_reports(person, set(lifted[-1:]))
        else:
            self.reports = [(number, stop) for number, stop in self.reports if number != person or stop not in lifted]

    def _retract_reports(self, person: str, stops: set[Stop]) -> None:
        """A one-time sum that the family has got again stays stopped."""
        self.reports = [(number, stop) for number, stop in self.reports if number != person or stop not in stops]
        for chain in self._list_chains_of(person)[:: -1 if self.resumes_newest_first else 1]:
            is_one_time = chain.decisions and ONCE in chain.decisions[-1].sums
            if not (is_one_time and self.build_decider(chain).is_taken(chain.decisions[-1], ONCE)):
                self._remove_stops(chain, stops)

    def resume(self, fact: Fact) -> None:
        """A ground alone means a revocation, or else its earliest stop if that was quashed, or else its earliest report."""
        chain = self.get_chain(fact)
        won = self._list_won_matters(chain)
        may_name_revocation = fact.body["ground"] == law.CLAIMING_GROUND and "since" not in fact.body
        if may_name_revocation and {REVOKED} in won:
            self._undo_stops(fact, {REVOKED})
            return
        if may_name_revocation and REVOKED in chain.stops:
            raise Objection("only a won complaint undoes a revocation")
        arose = fact.body.get("since")
        since = arose and chain.find_first_stopped_month(Stop(arose, fact.body["ground"]))
        if not (stops := chain.find_stops(fact.case, fact.body["ground"], since)):
            raise Objection("it is not stopped on that ground")
        if "since" not in fact.body and not any(matter & stops for matter in won):
            stops = {min(stops)}
        self._undo_stops(fact, stops)

    def _list_won_matters(self, chain: Chain) -> list[set[Stop | str]]:
        """Return what each satisfied complaint has yet to undo."""
        return [chain.contested.get(late.body["complaint"], set()) for late in self.in_transit if late.name == "quash"]

    def complain(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        stops = chain.find_stops(fact.case, fact.body.get("ground", ""), fact.body.get("since"))
        matter = {"stop": stops, "revocation": {REVOKED}}
        chain.contested[fact.body["complaint"]] = matter.get(fact.body["about"], {fact.body.get("id")})
        chain.case_by_complaint[fact.body["complaint"]] = fact.case

    def mark_complaint(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        for complaints, flag in ((chain.open_complaints, "is_open"), (chain.pending_complaints, "is_pending")):
            (complaints.add if fact.body[flag] else complaints.discard)(fact.body["complaint"])

    def quash_reduction(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.quashed_reductions |= chain.contested[fact.body["complaint"]]
        for before, successor in pairwise(chain.decisions):
            if successor.overlooked and before.case == fact.case != successor.case:
                left = self.build_decider(chain).find_overlooked_months(successor, before)
                successor.overlooked = {month: left[month] for month in successor.overlooked.keys() & left}

    def quash(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        if stops := chain.contested[fact.body["complaint"]] & chain.stops:
            stops |= chain.find_reports_like(fact.case, min(stops))
            chain.quashed |= stops
            if not fact.body.get("has_waited") and chain.is_behind_another_stop(fact.body["complaint"]):
                self._remove_stops(chain, stops)  # An executor must lift a death for the person's other benefits.
            else:
                self._undo_stops(fact, stops)

    def _undo_stops(self, fact: Fact, stops: set[Stop]) -> None:
        chain = self.get_chain(fact)
        self._remove_stops(chain, stops)
        if min(stops).ground == "death":
            self._retract_reports(chain.applicant, stops)
        else:
            chain.undone |= stops

    def _remove_stops(self, chain: Chain, stops: set[Stop]) -> None:
        """A complaint still contests the stop if another report of its month upholds it."""
        decider = self.build_decider(chain)
        before = chain.entitled_slots - ({ONCE} if stops & chain.sparing else set())
        for complaint, matter in chain.contested.items():
            for stop in (matter & stops) - {REVOKED}:
                matter |= chain.find_reports_like(chain.case_by_complaint[complaint], stop)
        for holder in (chain.stops, chain.claiming, chain.sparing, chain.late_stops, *chain.contested.values()):
            holder.difference_update(stops)
        _require_gained_slots_free(decider, before)

    def supersede_revocation(self, fact: Fact) -> None:
        """A complaint about an earlier revocation cannot undo the new one."""
        for matter in self.get_chain(fact).contested.values():
            matter.discard(REVOKED)

    def revoke(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.stops.add(REVOKED)
        chain.in_force_since_quashing = ZERO

    def pay(self, fact: Fact) -> None:
        """A payment that waited for its confirmation may leave out what became due meanwhile."""
        chain = self.get_chain(fact)
        payable = chain.find_payable(fact.get_date("entered_on"))
        if chain.kind == "calculated":
            payable -= self._withhold_debts(chain, payable, fact.day)
        paid = Decimal(fact.body["sum"])
        require(paid == payable.total(), "wrong-payment", f"{fact.case} is sent {paid} instead of {payable.total()}")
        chain.payments[fact.case, fact.body["payment"]] = Payment(fact.day, payable)

    def _withhold_debts(self, chain: Chain, payable: Counter[date], today: date) -> Counter[date]:
        """Article 126(4) of the Social Code. Return what is not sent, including what waits for a raise's confirmation."""
        months = Counter({slot: total for slot, total in payable.items() if slot != REFUND})
        withheld = Counter[date]()
        waiting = ZERO
        for debtor in (one for one in self._list_chains_of(chain.applicant) if one.kind == chain.kind):
            collectable = debtor.find_collectable(debtor.owed)
            without_raise = debtor.find_collectable(debtor.owed + debtor.debt_behind_raise)
            waiting += without_raise - collectable
            if part := take(months - withheld, collectable):
                debtor.recover(part.total())
                withheld += part
        chain.offset += withheld.total()
        chain.payments[f"{chain.decisions[-1].case} withheld", len(chain.payments)] = Payment(today, withheld)
        return withheld + take(months - withheld, waiting)

    def return_payment(self, fact: Fact) -> None:
        payment = self.get_chain(fact).payments[fact.case, fact.body["payment"]]
        self._move_money(payment.kept, payment.returned, [fact.body["month"]], fact)

    def cancel_return(self, fact: Fact) -> None:
        payment = self.get_chain(fact).payments[fact.case, fact.body["payment"]]
        self._move_money(payment.returned, payment.kept, fact.body["months"], fact)
        self._claim_sum_if_granted_again(self.get_chain(fact))

    def _claim_sum_if_granted_again(self, chain: Chain) -> None:
        if chain.stops and self.build_decider(chain).is_taken(chain.decisions[-1], ONCE):
            chain.claiming |= chain.stops

    def _move_money(self, source: Counter[date], target: Counter[date], months: list[date], fact: Fact) -> None:
        slots = sorted(source, key=lambda slot: (slot not in months, ONCE < slot < date.max))
        moved = take({slot: source[slot] for slot in slots}, Decimal(fact.body["sum"]))
        source.subtract(moved)
        target.update(moved)

    def repay(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.give_back(Decimal(fact.body["sum"]))
        chain.repaid_by_case[fact.case] += Decimal(fact.body["sum"])
        chain.repayment_counts[fact.case] += 1
        chain.repayments[f"{fact.case} {chain.repayment_counts[fact.case]}"] = Decimal(fact.body["sum"])

    def cancel_repayment(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        chain.repaid -= Decimal(fact.body["sum"])
        chain.repaid_by_case[fact.case] -= Decimal(fact.body["sum"])
        key = f"{fact.case} {fact.body['repayment']}"
        del chain.repayments[key]
        if chain.forfeits.pop(key, None):
            self._claim_sum_if_granted_again(chain)

    def return_voluntarily(self, fact: Fact) -> None:
        """A benefit's forfeit is named after the repayment that follows."""
        chain = self.get_chain(fact)
        if Decimal(fact.body["sum"]) > chain.most_to_forfeit:
            raise Objection("less was kept")
        key = fact.case if chain.kind in law.CONTRACT_KINDS else f"{fact.case} {chain.repayment_counts[fact.case] + 1}"
        chain.forfeits[key] += Decimal(fact.body["sum"])

    def reverse_contract_entry(self, fact: Fact) -> None:
        if fact.body["kind"] == "given-back":
            self.get_chain(fact).forfeits[fact.case] -= Decimal(fact.body["sum"])

    def restate_contract(self, fact: Fact) -> None:
        self.get_chain(fact).paid_by_contract[fact.case] = fact.body["paid"]

    def hand_in_report(self, fact: Fact) -> None:
        self.cases[fact.case].reports[fact.body["review"]] = fact.body["answers"]

    def record_breach(self, fact: Fact) -> None:
        self.cases[fact.case].is_breach_judged = bool(fact.body.get("beyond_calculation"))

    def announce_demand(self, fact: Fact) -> None:
        self.cases[fact.case].announcement = fact.body

    def demand(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        announced = self.cases[fact.case].announcement
        if fact.body["sum"] > Decimal(announced.get("sum", 0)):
            raise Objection("less was announced")
        since = announced.get("stop_since")
        stop = Stop(date.fromisoformat(since), law.OWN_GROUND_BY_KIND[chain.kind]) if since else None
        chain.demands[fact.body["id"]] = Demand(fact.body["sum"], stop)

    def apply_demand(self, fact: Fact) -> None:
        """It takes no money that has come back or has become a debt since the decision."""
        chain = self.get_chain(fact)
        demand = chain.demands[fact.body["id"]]
        if demand.stop and demand.stop not in chain.quashed:
            chain.enter_stop(demand.stop)
        chain.forfeits[fact.body["id"]] = min(demand.sum, chain.most_to_forfeit)

    def cancel_demand(self, fact: Fact) -> None:
        self.get_chain(fact).demands[fact.body["id"]].is_cancelled = True

    def lift_demand(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        demand = chain.demands[fact.body["id"]]
        if not demand.is_cancelled:
            raise Objection("the demand stands")
        decider, before = self.build_decider(chain), chain.entitled_slots
        del chain.forfeits[fact.body["id"]]
        if chain.kept_excess < 0:
            _require_gained_slots_free(decider, before)
        if demand.stop in chain.stops:
            self._undo_stops(fact, {demand.stop})

    def write_off(self, fact: Fact) -> None:
        chain = self.get_chain(fact)
        if (rest := chain.owed - Decimal(fact.body["sum"])) < 0:
            raise Objection("less is owed")
        chain.write_off(fact.case, Decimal(fact.body["sum"]))
        require(chain.owed == rest, "wrong-write-off", f"{fact.case} owes {chain.owed} instead of {rest}")

    def undo_write_off(self, fact: Fact) -> None:
        if " " not in fact.case:
            self.get_chain(fact).write_offs[fact.case, int(fact.body["write_off"])].clear()

    def grant_list(self, fact: Fact) -> None:
        """Each person's share is a chain of its own. Nobody gets one beside another list's, or after a cancelled case's."""
        whole = self.get_chain(fact)
        whole.list_mci = whole.mci_by_list[fact.case] = self.build_decider(whole).mci_by_year[law.LIST_YEAR]
        sums = {ONCE: Decimal((law.LIST_BENEFIT_MCI + whole.added_mci) * whole.list_mci)}
        for person in fact.body["people"]:
            decision = Decision(
                fact.case, "new-year", date(law.LIST_YEAR, 1, 1), law.LIST_YEAR, sums, {ONCE: Family((person,), {})}
            )
            share = Chain(whole.kind, person, whole.received, whole.added_mci, [decision])
            was_granted = any(name[0] == fact.case[0] and name.endswith(f" {person}") for name in self.chains)
            if not (was_granted or self.build_decider(replace(share, decisions=[])).is_taken(decision, ONCE)):
                self.chains[f"{fact.case} {person}"] = share

    def recalculate_list(self, fact: Fact) -> None:
        """Neither the list's sum nor a person's falls below what was sent."""
        whole = self.get_chain(fact)
        mci = max(self.build_decider(whole).mci_by_year[law.LIST_YEAR], whole.mci_by_paid_list.get(fact.case, 0))
        whole.mci_by_list[fact.case] = mci
        each = Decimal((law.LIST_BENEFIT_MCI + whole.added_mci) * mci)
        for share in (chain for name, chain in self.chains.items() if name.startswith(f"{fact.case} ")):
            kept = min(share.sent.total(), share.granted[ONCE])
            share.decisions[-1] = replace(share.decisions[-1], sums={ONCE: max(each, kept)})
        whole.list_mci = whole.list_mci and list(whole.mci_by_list.values())[-1]

    def pay_whole_list(self, fact: Fact) -> None:
        whole = self.get_chain(fact)
        whole.mci_by_paid_list[fact.case] = whole.mci_by_list[fact.case]

    def pay_share(self, fact: Fact) -> None:
        """The payment of a whole list skips stopped shares."""
        if (share := self.chains.get(fact.case)) and share.entitled:
            share.payments[fact.case, 0] = Payment(fact.day, share.granted)

    def restate_share(self, fact: Fact) -> None:
        """`sent` has the day and the sum of each payment that has not come back."""
        if share := self.chains.get(fact.case):
            share.repaid = Decimal(fact.body["repaid"])
            share.payments = {
                (fact.case, number): Payment(date.fromisoformat(day), Counter({ONCE: Decimal(tenge)}))
                for number, (day, tenge) in enumerate(fact.body["sent"])
            }
