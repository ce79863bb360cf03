"""The complaints in a case, according to its integration events."""

from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal
from uuid import UUID

from shared.calendar.calendar import Calendar
from shared.calendar.deadline import CalculatedDeadline, compute_deadline
from shared.case.case import Case, decode_deadline_reasons
from shared.case.disputes.stops import get_stop_id
from shared.case.money.demands import find_demand, list_demands_to_lift
from shared.case.money.reductions import Reduction, iter_reductions
from shared.case.successors import find_decision_cancelled_event, find_grant_replaced_event
from shared.contracts.commission import GrantStopped
from shared.contracts.common import CaseFact
from shared.contracts.complaints import (
    ComplaintDecided,
    ComplaintDecisionRetracted,
    ComplaintExtended,
    ComplaintOutcome,
    ComplaintPassedOn,
    ComplaintRegistered,
    ComplaintSubject,
)
from shared.contracts.demands import DemandApplied, DemandIntended, DemandWithdrawn, RepaymentDemanded
from shared.contracts.money import BenefitEvent, GrantResumed
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.revocations import GrantRevoked
from shared.contracts.successors import DebtDisputeChanged, RevocationEffectChanged
from shared.procedure.general_law import ComplaintRule, find_complaint_time_limits
from shared.texts.languages import LANGUAGES, Language
from shared.texts.texts import get_display_name_for_code, load_display_names

ComplaintState = Literal["registered", "passed-on", "decided"]
ADVERSE_DECISIONS: tuple[ComplaintSubject, ...] = ("stop", "reduction", "revocation", "demand")
"""The decisions that take from a grant, and so can cause a debt."""
COMPLAINT_EVENT_TYPES = (
    ComplaintRegistered,
    ComplaintPassedOn,
    ComplaintExtended,
    ComplaintDecided,
    ComplaintDecisionRetracted,
)
DEBT_DISPUTE_EVENT_TYPES = (
    *COMPLAINT_EVENT_TYPES,
    DebtDisputeChanged,
    GrantRevoked,
    RevocationEffectChanged,
    ContractBalanceChanged,
    BenefitEvent,
    DemandIntended,
    RepaymentDemanded,
    DemandWithdrawn,
    DemandApplied,
)
"""The event types that `is_overpayment_debt_disputed` and `is_benefit_resumption_awaited` read."""


@dataclass(frozen=True, slots=True)
class CaseComplaint:
    """One complaint in a case, built from its events.

    `calendar` is the current working-day calendar, by which the complaint's deadlines are counted. `recorded_decisions`
    holds the decisions on the complaint, oldest first. `retracted_ordinals` holds the positions, counted from 1, of the
    decisions that were recorded by mistake.
    """

    registered: ComplaintRegistered
    calendar: Calendar
    passed_on: ComplaintPassedOn | None = None
    extended: ComplaintExtended | None = None
    recorded_decisions: tuple[ComplaintDecided, ...] = ()
    retracted_ordinals: frozenset[int] = frozenset()

    @property
    def decisions_by_ordinal(self) -> dict[int, ComplaintDecided]:
        """The decisions on the complaint that were not retracted, by position from 1.

        The position identifies a decision's notice.
        """
        numbered = enumerate(self.recorded_decisions, 1)
        return {ordinal: decision for ordinal, decision in numbered if ordinal not in self.retracted_ordinals}

    @property
    def decisions(self) -> list[ComplaintDecided]:
        return list(self.decisions_by_ordinal.values())

    @property
    def id(self) -> UUID:
        return self.registered.complaint

    @property
    def number(self) -> str:
        return self.registered.number

    @property
    def about(self) -> ComplaintSubject:
        return self.registered.about

    @property
    def state(self) -> ComplaintState:
        return "decided" if self.decisions else "passed-on" if self.passed_on else "registered"

    @property
    def is_open(self) -> bool:
        return not self.decisions

    @property
    def outcome(self) -> ComplaintOutcome | None:
        return self.decisions[-1].outcome if self.decisions else None

    @property
    def ended_at(self) -> datetime | None:
        return self.decisions[-1].happened_at if self.decisions else None

    @property
    def rule(self) -> ComplaintRule:
        rule = find_complaint_time_limits(self.calendar.to_local_date(self.registered.received_at))
        assert rule, "a complaint is registered only under a known law"
        return rule

    @property
    def pass_on_deadline(self) -> CalculatedDeadline:
        """The deadline by which the provider must satisfy the complaint or pass it to the higher body.

        It applies only while the complaint's state is `registered`.
        """
        return compute_deadline(self.registered.received_at, self.rule.pass_on, self.calendar)

    @property
    def answer_deadline(self) -> CalculatedDeadline:
        """The deadline for answering the complaint. It applies only while the complaint is open.

        After an extension, it is the date that the extension names, and is not calculated again.
        """
        if self.extended is None:
            return compute_deadline(self.registered.received_at, self.rule.answer, self.calendar)
        because = tuple(decode_deadline_reasons(self.extended.answer_because))
        return CalculatedDeadline(at=self.extended.answer_by, because=because, provisional=False)


def list_complaints(case: Case) -> list[CaseComplaint]:
    """Return the case's complaints, oldest first. An event whose complaint has not arrived yet is left out."""
    events = [event for event in case.events.values() if isinstance(event.body, COMPLAINT_EVENT_TYPES)]
    complaints: dict[UUID, CaseComplaint] = {}
    for event in sorted(events, key=lambda event: event.version):
        match body := event.body:
            case ComplaintRegistered():
                complaints[body.complaint] = CaseComplaint(body, case.calendar)
            case ComplaintPassedOn() if known := complaints.get(body.complaint):
                complaints[body.complaint] = replace(known, passed_on=body)
            case ComplaintExtended() if known := complaints.get(body.complaint):
                complaints[body.complaint] = replace(known, extended=body)
            case ComplaintDecided() if known := complaints.get(body.complaint):
                complaints[body.complaint] = replace(known, recorded_decisions=(*known.recorded_decisions, body))
            case ComplaintDecisionRetracted() if known := complaints.get(body.complaint):
                complaints[body.complaint] = replace(
                    known, retracted_ordinals=known.retracted_ordinals | {body.ordinal}
                )
    return list(complaints.values())


def find_complaint(case: Case, complaint: UUID) -> CaseComplaint | None:
    return next((found for found in list_complaints(case) if found.id == complaint), None)


def describe_complaint_subject(case: Case, complaint: CaseComplaint, language: Language) -> str:
    reduction = next((one for one in iter_reductions(case) if one.id == complaint.registered.contested), None)
    title = get_display_name_for_code("complaints", f"about-{complaint.about}", language)
    if demand := find_demand(case, complaint.registered.contested):
        return f"{title} ({demand.describe(case, language)})"
    return f"{title} ({reduction.describe(language)})" if reduction else title


def describe_complaint_decision(case: Case, decision: ComplaintDecided) -> dict[str, dict[str, str]]:
    """Return the texts `title`, `decider` and `next_step` of a decision on a complaint, each by language."""
    kind: str = "withdrawn" if decision.decided_by == "applicant" else decision.outcome
    detail = decision.about if kind == "cancelled" else decision.decided_by
    codes = {"title": kind, "decider": f"by-{decision.decided_by}", "next_step": f"after-{kind}-{detail}"}
    words = load_display_names("complaints")
    texts = {name: words[code].model_dump() for name, code in codes.items()}
    if (kind, decision.about) == ("cancelled", "decision") and (cancellation := find_decision_cancelled_event(case)):
        for language in LANGUAGES:
            texts["next_step"][language] += " " + words["successor"].render(language, {"number": cancellation.number})
    return texts


def list_complaint_file_digests(case: Case) -> list[str]:
    """Return the digests of the files attached to the case's complaints and to the decisions on those complaints.

    The files of a retracted decision are left out, because they may be about somebody else.
    """
    complaints = list_complaints(case)
    return [
        *(scan for complaint in complaints for scan in complaint.registered.scans),
        *(scan for complaint in complaints for decision in complaint.decisions for scan in decision.scans),
    ]


def find_contested_decision_to_stop_benefit(case: Case, complaint: CaseComplaint) -> GrantStopped | None:
    event = case.events.get(complaint.registered.contested) if complaint.registered.contested else None
    return event.body if event and isinstance(event.body, GrantStopped) else None


def is_benefit_resumption_awaited(case: Case, complaint: CaseComplaint) -> bool:
    """Return whether a complaint against stopping a benefit was upheld, but the benefit has not been resumed yet.

    Return False while a different stop is in force. A revocation only postpones the resumption until it is undone.
    A complaint against a revocation, a reduction or a demand counts too.
    """
    if complaint.about == "demand":
        demand = find_demand(case, complaint.registered.contested)
        return complaint.outcome == "cancelled" and demand is not None and demand.awaits_lifting
    if complaint.about == "reduction":
        quashed = list_reductions_to_undo(case) if complaint.outcome == "cancelled" else []
        return any(reduction.id == complaint.registered.contested for reduction in quashed)
    if complaint.about == "revocation":
        return complaint.outcome == "cancelled" and _is_still_revoked(case, complaint)
    if (stop := find_stop_quashed_before_resumption(case, complaint)) is None or is_money_revoked(case):
        return False
    later = [one for one in _list_changes_since_contested_stop(case, complaint) if isinstance(one, GrantStopped)]
    if later and later[-1].entered_at:
        if later[-1].entered_at > complaint.decisions[-1].happened_at and not later[-1].stop:
            return False  # Without a stored id, only its time tells a new stop from the contested one.
        later = later[-1:]  # The contested stop may be in force again, after one that had replaced it.
    return all(get_stop_id(one) == get_stop_id(stop) for one in later)


def find_stop_quashed_before_resumption(case: Case, complaint: CaseComplaint) -> GrantStopped | None:
    """Return the stop that a satisfied complaint contested, unless the benefit has been resumed since that stop."""
    stop = find_contested_decision_to_stop_benefit(case, complaint) if complaint.outcome == "cancelled" else None
    is_resumed = stop and any(isinstance(c, GrantResumed) for c in _list_changes_since_contested_stop(case, complaint))
    return None if is_resumed else stop


def _list_changes_since_contested_stop(case: Case, complaint: CaseComplaint) -> list[GrantStopped | GrantResumed]:
    """Return the later stops and resumptions in order, without those of a revocation."""
    assert complaint.registered.contested
    version = case.events[complaint.registered.contested].version
    later = sorted(
        (event for event in case.events.values() if event.version > version), key=lambda event: event.version
    )
    return [e.body for e in later if isinstance(e.body, GrantStopped | GrantResumed) and not _states_revocation(e.body)]


def is_money_revoked(case: Case) -> bool:
    """Return whether a revocation, made in this case or a later one, stops the case's contract or benefit.

    That lasts until the grant is restored, which can be later than the satisfaction of a complaint.
    """
    if balance := case.get_latest_event(ContractBalanceChanged):
        return balance.is_revoked
    return _states_revocation(case.get_latest_event(BenefitEvent))


def _states_revocation(event: CaseFact | None) -> bool:
    return isinstance(event, BenefitEvent) and event.standing is not None and event.standing.is_revoked


def list_quashed_stops_awaiting_resumption(case: Case) -> list[GrantStopped]:
    awaited = (complaint for complaint in list_complaints(case) if is_benefit_resumption_awaited(case, complaint))
    return [stop for complaint in awaited if (stop := find_contested_decision_to_stop_benefit(case, complaint))]


def list_quashed_reductions(case: Case) -> list[Reduction]:
    """Return the reductions that a satisfied complaint has quashed, and that were not undone."""
    satisfied = (one for one in list_complaints(case) if one.about == "reduction" and one.outcome == "cancelled")
    if not (quashed := {complaint.registered.contested for complaint in satisfied}):
        return []
    return [reduction for reduction in iter_reductions(case) if reduction.id in quashed and not reduction.undoing]


def list_reductions_to_undo(case: Case) -> list[Reduction]:
    """They wait while a revocation stands, and a successor's grant replaces them."""
    quashed = list_quashed_reductions(case)
    return [] if quashed and (is_money_revoked(case) or find_grant_replaced_event(case)) else quashed


def _is_still_revoked(case: Case, complaint: CaseComplaint) -> bool:
    """Return whether the contested revocation is the case's latest, and still stops a contract or benefit."""
    contested = case.events.get(complaint.registered.contested) if complaint.registered.contested else None
    return (
        contested is not None
        and contested.body is case.get_latest_event(GrantRevoked)
        and does_revocation_stop_money(case)
    )


def does_revocation_stop_money(case: Case) -> bool:
    """Return whether the revocation that was made in this case stops money in any case of the application."""
    effect = case.get_latest_event(RevocationEffectChanged)
    return effect.stops_money if effect else is_money_revoked(case)


def is_overpayment_debt_disputed(case: Case) -> bool:
    """Return whether the applicant's debt for an overpaid benefit is disputed, so that the office may not collect it.

    A complaint against a stop, a reduction or a revocation makes the debt disputed. That lasts while the complaint is open
    and, if it succeeds, until that decision has been undone (Administrative Procedural and Process-Related Code, article
    96). The complaint may be in another case of the application. A demand counts too, also while its withdrawal waits.
    """
    elsewhere = case.get_latest_event(DebtDisputeChanged)
    return bool(
        list_complaints_that_suspend_debt(case) or list_demands_to_lift(case) or (elsewhere and elsewhere.is_disputed)
    )


def list_complaints_that_suspend_debt(case: Case) -> list[CaseComplaint]:
    adverse = (complaint for complaint in list_complaints(case) if complaint.about in ADVERSE_DECISIONS)
    return [c for c in adverse if c.is_open or is_benefit_resumption_awaited(case, c)]
