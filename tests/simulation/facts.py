"""Tells the model what was entered.

It learns from the product only how the procedure went, such as that a contract was signed or a request waits, and what
money moved. The sums that the product grants or claims are only compared.
"""

import json
import re
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal
from typing import Any
from uuid import uuid5

from shared.case.case import Case
from shared.case.disputes.complaints import CaseComplaint, is_benefit_resumption_awaited, list_complaints
from shared.contracts.demands import DemandApplied, DemandWithdrawn, RepaymentDemanded
from shared.contracts.obligations import ObligationReviewed
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.store.event_store import EventRow
from tests.simulation.exclusions import Exclusions
from tests.simulation.forms import PEOPLE
from tests.simulation.model.law import RANKED_KINDS
from tests.simulation.model.ledger import Fact
from tests.simulation.model.oracle import Oracle
from tests.simulation.moves import Move
from tests.simulation.notices import parse_day
from tests.simulation.office import COMMISSION, POVERTY_LINES, Json
from tests.simulation.world import KnownCase, World

FACT_BY_COMMAND = {
    **dict.fromkeys(("grant-service", "grant-instead", "grant-departing"), "grant"),
    **dict.fromkeys(("refuse", "refuse-service", "refuse-instead", "refuse-departing"), "refuse"),
    **dict.fromkeys(("file-report", "correct-report", "correct-registration"), "enter_answers"),
    **dict.fromkeys(("propose-help", "propose-sum"), "propose"),
    "move-item": "move_item",
    "recalculate-benefit": "recalculate",
    "stop-payments": "stop",
    "take-stop-back": "resume",
    "tell-circumstance": "report",
    "lift-circumstance": "lift",
    "revoke-grant": "revoke",
    **dict.fromkeys(("keep-benefit", "keep-refusal"), "keep_benefit"),
    "recalculate-list": "recalculate_list",
    "undo-reduction": "undo_reduction",
    "undo-write-off": "undo_write_off",
    **dict.fromkeys(("hand-in-report", "enter-report"), "hand_in_report"),
    "record-breach": "record_breach",
    **dict.fromkeys(("intend-demand", "intend-demand-for-breach"), "announce_demand"),
    **dict.fromkeys(("record-voluntary-return", "record-voluntary-contract-return"), "return_voluntarily"),
    "reverse-contract-entry": "reverse_contract_entry",
}
FACT_BY_EVENT = {
    "ApplicationDecided": "vote",
    "ApplicationUnscheduled": "propose",
    "ApplicationSentBack": "propose",
    "ApplicationWithdrawn": "withdraw",
    "ContractSigned": "sign_contract",
}
FACT_BY_MONEY_EVENT = {
    "PaymentMade": "pay",
    "PaymentSentBack": "return_payment",
    "PaymentReturnCancelled": "cancel_return",
    "DebtWrittenOff": "write_off",
    "MoneyReturned": "repay",
    "RepaymentCancelled": "cancel_repayment",
}
MONEY_FIELDS = ("sum", "payment", "month", "months", "repayment")
DEMAND_EVENTS = (
    "ObligationReviewed",
    "RepaymentDemanded",
    "DemandApplied",
    "DemandWithdrawn",
    "ContractBalanceChanged",
)
LIST_EVENTS = ("PeopleListed", "PeopleGranted", "ListPaid", "ShareChanged")
COMMANDS_THAT_MAY_WAIT = (
    "take-stop-back", "lift-circumstance", "draw-pay-list", "record-payment", "undo-write-off",
    "record-voluntary-return", "record-voluntary-contract-return", "reverse-contract-entry",
)  # fmt: skip
JUDGED_FACTS = ("grant", "recalculate", "resume", "undo_reduction")
PROCEDURAL_REFUSALS = {
    "invalid-input", "named-twice", "unknown-help",
    "reduction-awaits-revocation", "household-differs-from-rows", "new-total-not-confirmed", "reduction-not-announced",
    "reduction-not-heard-yet", "stated-sum-would-be-replaced", "lower-sum-not-announced", "sum-changed",
    "sum-differs-from-vote", "amount-printed", "sum-not-calculated", "index-applies-to-whole-benefit",
    "notice-not-delivered-yet", "objection-not-answered",
}  # fmt: skip
"""These concern the form, the hearing or the official, of which the model knows nothing."""


def put_withholding_payments_first(rows: list[EventRow]) -> list[EventRow]:
    """A debt is withheld from a person's first line on a pay list, but the list's events are not in its order."""
    withheld = {row.subject for row in rows if row.type == "PaymentWithheld"}
    return sorted(rows, key=lambda row: bool(withheld) and row.type == "PaymentMade" and row.subject not in withheld)


@dataclass
class Reporter:
    """`requests` has the fact that each waiting request brings about, if any, and the day on which it was entered."""

    world: World
    oracle: Oracle = field(default_factory=Oracle)
    requests: dict[str, Fact] = field(default_factory=dict)
    exclusions: Exclusions = field(default_factory=Exclusions)
    is_budget_cut: bool = False
    _was_request_rejected: bool = False
    _registration: tuple[str, Json] = ("", {})
    _payment_entered_on: date | None = None
    _case_by_won_complaint: dict[str, KnownCase] = field(default_factory=dict)
    _complaint_by_request: dict[str, str] = field(default_factory=dict)
    _struck: set[tuple[str, str]] = field(default_factory=set)
    _number_by_account: dict[str, str] = field(default_factory=dict)
    _share_by_entitlement: dict[str, str] = field(default_factory=dict)
    _time_by_recalculation: dict[str, str] = field(default_factory=dict)
    _sitting_days: dict[str, str] = field(default_factory=dict)
    _is_raising_to_figures: bool = False
    _was_settled: bool = True
    _demanded_sums: list[Decimal] = field(default_factory=list)
    _seen_events: int = 0

    def __post_init__(self) -> None:
        self.tell("enter_poverty_line", since=str(self.world.today), tenge=POVERTY_LINES[0])

    async def may_undoing_wait(self) -> bool:
        """It waits for money, or for a second official who has not confirmed it."""
        return self.is_budget_cut or self._was_request_rejected or bool(await self.world.list_waiting_requests())

    def tell(self, name: str, case: str = "", /, is_late: bool = False, **body: Any) -> None:
        (self.oracle.send if is_late else self.oracle.accept)(Fact(name, self.world.today, case, body))

    def expect_case(self, fact: str, body: Json) -> None:
        """The fact is told once its case has a name."""
        self._registration = (fact, body)

    def _build_fact(self, move: Move, offer: Json, body: Json) -> Fact:
        names = {case.id: case.name for case in self.world.cases.values()} | self._share_by_entitlement
        case = next((names[part] for part in offer["href"].split("/") if part in names), "")
        if move.do in ("recalculate-benefit", "undo-reduction"):
            body = body | {"id": self._time_by_recalculation.get(offer["item"], str(self.world.office.system.clock.at))}
        elif move.do == "take-stop-back" and body.get("stop"):
            body = body | {"since": date(*map(int, reversed(offer["title"][-10:].split("."))))}
        elif review := re.search(r"/obligations/\d+-(\d+)", offer["href"]):
            body = body | {"review": int(review[1])}
        return Fact(FACT_BY_COMMAND.get(move.do, ""), self.world.today, case, body)

    def report_refusal(self, move: Move, offer: Json, body: Json, code: str) -> None:
        fact = self._build_fact(move, offer, body)
        is_excused = code in PROCEDURAL_REFUSALS or (code == "budget-spent" and self.is_budget_cut)
        if fact.name in JUDGED_FACTS and not is_excused:
            self.oracle.refuse(fact, code)

    async def report_command(self, move: Move, offer: Json, body: Json) -> None:
        fact = self._build_fact(move, offer, body)
        self.exclusions.note_command(move.do, fact.case, body)
        fact = await self._follow_demand_command(move, fact)
        if move.do in COMMANDS_THAT_MAY_WAIT and await self._note_new_requests(fact):
            return
        match move.do:
            case "register" | "register-again":
                self.expect_case("register", body)
            case "set-budget":
                self.is_budget_cut = True
            case "reject-request":
                self._was_request_rejected = True
            case "apply-corrected-figures":
                self._is_raising_to_figures = True
            case "strike-person":
                self._struck.add((fact.case, body["number"]))
            case "send-registry":
                for number in self.world.resolve(list(PEOPLE)):
                    self.tell("report", number=number, ground=body["ground"], since=str(fact.day))
            case "confirm-request":
                await self._report_confirmation(offer["href"].removesuffix("/approval"))
            case "recalculate-benefit" if body.get("announce") and await self._has_ended_hearing(fact.case):
                self.oracle.accept(replace(fact, body=fact.body | {"announce": False}))
            case "revoke-grant":
                self.tell("supersede_revocation", fact.case)
                self.oracle.send(fact)
            case "correct-report" | "correct-registration":
                self.oracle.send(fact)
            case _ if fact.name:
                self.oracle.accept(fact)

    async def _follow_demand_command(self, move: Move, fact: Fact) -> Fact:
        """Return the fact, which for a reversal states the contract's entry."""
        amount = Decimal(fact.body.get("sum") or 0) if "demand" in move.do else Decimal(0)
        if move.do == "demand-repayment":
            self._demanded_sums.append(amount)
        if amount and self._was_settled:
            self.oracle.compare(replace(fact, name="announcement", body={"sum": amount}))
        if move.do != "reverse-contract-entry":
            return fact
        path = f"{COMMISSION}/contracts/{self.world.cases[fact.case].id}/money"
        entries = (await self.world.office.find("official", path))["entries"]
        return replace(fact, body=next(entry for entry in entries if entry["number"] == fact.body["entry"]))

    async def _has_ended_hearing(self, name: str) -> bool:
        """A reduction that has been heard is decided, even if the form asks to announce it."""
        change = (await self.world.load(self.world.cases[name])).get_latest_event(BenefitRecalculated)
        return bool(change and change.announcement and change.happened_at == self.world.office.system.clock.at)

    async def _note_new_requests(self, fact: Fact) -> bool:
        now = self.world.office.system.clock.at
        waiting = await self.world.list_waiting_requests()
        new = [one["id"] for one in waiting if datetime.fromisoformat(one["at"]) == now and one["kind"] != "raise"]
        self.requests |= dict.fromkeys(new, fact)
        return bool(new)

    async def _report_confirmation(self, path: str) -> None:
        request = await self.world.office.find("official", path)
        if request["kind"] == "raise":
            self.tell("confirm_raise", self.world.find_case(request["application"]).name)
        elif request["kind"] == "contract-restoration":
            self.tell("restore_contract", self.world.find_case(request["application"]).name)
        elif fact := self.requests.pop(request["id"], None):
            self._payment_entered_on = fact.day
            if fact.name:
                self.oracle.accept(fact)

    async def report_events(self) -> None:
        system = self.world.office.system
        for row in put_withholding_payments_first(system.network.published[self._seen_events :]):
            data = json.loads(row.data)
            if case := self.world.find_case(data.get("application", row.subject)):
                await (self._report_list_event if row.type in LIST_EVENTS else self._report_event)(case, row, data)
        self._seen_events = len(system.network.published)
        self._payment_entered_on = None
        self._was_settled = system.is_settled
        if not system.is_settled:
            self.oracle.deliver_some()
            return
        self._is_raising_to_figures = False
        may_wait = bool(self._case_by_won_complaint) and await self.may_undoing_wait()
        self.oracle.deliver_all(await self._list_waiting_complaints(may_wait), may_wait)

    async def _list_waiting_complaints(self, may_wait: bool) -> set[str]:
        """Return the won complaints whose undoing is an official's task."""
        requests = await self.world.list_waiting_requests() if may_wait else []
        queued = {self._complaint_by_request.get(one["id"]) for one in requests}
        return {
            key
            for key, case in self._case_by_won_complaint.items()
            if key in queued or is_benefit_resumption_awaited(*await self._load_complaint(case, key))
        }

    async def _load_complaint(self, case: KnownCase, key: str) -> tuple[Case, CaseComplaint]:
        loaded = await self.world.load(case, "intake")
        return loaded, next(one for one in list_complaints(loaded) if str(one.registered.complaint) == key)

    async def _report_event(self, case: KnownCase, row: EventRow, data: Json) -> None:
        if case.kind in RANKED_KINDS and row.type in ("ApplicationScheduled", "ApplicationDecided"):
            self.exclusions.check_event(case.name, (await self.world.load(case)).events[row.id].body)
        if row.type == "ApplicationRegistered":
            if earlier := self.world.find_case(data.get("anew_of")):
                self.tell("register_successor", case.name, of=earlier.name, after_complaint=data["after_complaint"])
            else:
                name, body = self._registration
                self.tell(name, case.name, **body | {"of": case.kind})
        elif row.type == "ApplicationScheduled":
            self._sitting_days[case.name] = str(parse_day(data["starts_at"]))
        elif name := FACT_BY_EVENT.get(row.type):
            body = {"held_on": self._sitting_days.get(case.name, str(self.world.today))} if name == "vote" else {}
            self.tell(name, case.name, is_late=row.source_service != "commission", **body)
            if name == "vote" and case.kind != "benefit" and data["step"]["outcome"] == "granted":
                voted = {"voted": Decimal((await self.world.load(case)).awarded)}
                self.oracle.compare(Fact(name, self.world.today, case.name, voted))
        elif row.type in (*FACT_BY_MONEY_EVENT, "PaymentWithheld"):
            await self._report_money(case, row)
        elif row.type == "BenefitRecalculated":
            self._time_by_recalculation[str(row.id)] = str(self.world.office.system.clock.at)
            if data["is_indexation"] and self._is_raising_to_figures:
                self.tell("apply_corrected_figures", case.name)
        elif row.type.startswith("Complaint"):
            await self._report_complaint(case, row, data["complaint"])
        elif row.type in DEMAND_EVENTS:
            await self._report_demand_event(case, row)

    async def _report_demand_event(self, case: KnownCase, row: EventRow) -> None:
        match (await self.world.load(case, row.source_service)).events[row.id].body:
            case ObligationReviewed(outcome="accepted" | "breached") as reviewed if self._was_settled:
                shown = {"review": reviewed.review, "outcome": reviewed.outcome, "repay": Decimal(reviewed.repay or 0)}
                self.oracle.compare(Fact("review", self.world.today, case.name, shown))
            case RepaymentDemanded():
                self.tell("demand", case.name, id=str(row.id), sum=self._demanded_sums.pop(0))
            case DemandApplied(demand=demand, is_lifted=is_lifted):
                self.tell("lift_demand" if is_lifted else "apply_demand", case.name, id=str(demand))
            case DemandWithdrawn(demand=demand):  # It suspends the debt like a won complaint.
                key = str(demand)
                self.tell("cancel_demand", case.name, id=key)
                self.tell("complain", case.name, complaint=key, about="demand", id=key)
                self.tell("mark_complaint", case.name, is_late=True, complaint=key, is_open=False, is_pending=True)
            case ContractBalanceChanged(paid=paid, repaid=repaid):
                self.tell("restate_contract", case.name, paid=Decimal(paid) - Decimal(repaid))

    async def _report_money(self, case: KnownCase, row: EventRow) -> None:
        """The model works out what is withheld, so it hears only what is sent, even if that is nothing."""
        entered_on = str(self._payment_entered_on or self.world.today)
        if name := FACT_BY_MONEY_EVENT.get(row.type):
            event = (await self.world.load(case)).events[row.id].body
            moved = {key: getattr(event, key) for key in MONEY_FIELDS if hasattr(event, key)}
            self.tell(name, case.name, entered_on=entered_on, **moved)
            return
        new = self.world.office.system.network.published[self._seen_events :]
        if not any((other.type, other.subject) == ("PaymentMade", row.subject) for other in new):
            self.tell("pay", case.name, entered_on=entered_on, sum="0", payment=0)

    async def _report_complaint(self, case: KnownCase, row: EventRow, key: str) -> None:
        loaded, complaint = await self._load_complaint(case, key)
        if complaint.about in ("decision", "silence"):
            return
        if row.type == "ComplaintRegistered":
            contested = loaded.events[complaint.registered.contested]
            matter = {"id": self._time_by_recalculation.get(str(contested.id), str(contested.id))}
            if complaint.about == "stop":
                matter = {"ground": contested.body.ground, "since": contested.body.since}
            self.tell("complain", case.name, complaint=key, about=complaint.about, **matter)
        is_won = complaint.outcome == "cancelled"
        state = {"is_open": complaint.is_open, "is_pending": complaint.is_open or is_won}
        self.tell("mark_complaint", case.name, is_late=True, complaint=key, **state)
        if is_won and complaint.about == "reduction":
            self.tell("quash_reduction", case.name, complaint=key)
        elif is_won and complaint.about == "demand":
            self.tell("cancel_demand", case.name, id=str(complaint.registered.contested))
        elif is_won:
            self._case_by_won_complaint[key] = case
            for member in self.world.chains[case.chain]:  # A ruling's request is named after its event and a case.
                self._complaint_by_request[str(uuid5(row.id, member.id))] = key
            self.tell("quash", case.name, is_late=True, complaint=key)

    async def _report_list_event(self, case: KnownCase, row: EventRow, data: Json) -> None:
        numbers = self.world.resolve(list(PEOPLE))
        if row.type == "PeopleListed":
            self._number_by_account |= dict(zip((person["person"] for person in data["people"]), numbers, strict=True))
        elif row.type == "PeopleGranted":
            self.tell("grant_list", case.name, people=[n for n in numbers if (case.name, n) not in self._struck])
        elif row.type == "ListPaid":
            self.tell("pay_whole_list", case.name)
            for share in {f"{case.name} {number}" for number in numbers} - {*self._share_by_entitlement.values()}:
                self.tell("pay_share", share)
        else:
            share = f"{case.name} {self._number_by_account[data['person']]}"
            self._share_by_entitlement[data["entitlement"]] = share
            shown = await self.world.office.find("official", f"{COMMISSION}/entitlements/{data['entitlement']}")
            sent = [(one["sent_on"], one["sum"]) for one in shown["payments"] if not one["returned"]]
            self.tell("restate_share", share, sent=sent, repaid=shown["returned"])
