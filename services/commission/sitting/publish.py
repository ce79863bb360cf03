"""Translates a sitting's domain events into integration events about the sitting and each application on its agenda."""

from collections.abc import Iterable, Iterator
from datetime import datetime

from services.commission.sitting.hearings.rules import list_objections_with_answers
from services.commission.sitting.model.agenda import SittingAgenda
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.meeting import SittingMeeting
from services.commission.sitting.model.scoring import SittingScoring
from services.commission.sitting.model.signing import ProtocolSigning
from services.commission.sitting.model.state import AgendaItem
from services.commission.steps import build_new_or_repeated_step_completion, build_step_undo_data
from shared.case.case import Case
from shared.case.loading import get_loaded_case
from shared.contracts.commission import (
    ApplicationDecided,
    ApplicationScheduled,
    ApplicationSentBack,
    ApplicationUnscheduled,
    ProtocolApproved,
    ProtocolDrawn,
    ProtocolReopened,
    ProtocolSigned,
    SittingCancelled,
    SittingHeld,
    SittingScheduled,
    Tally,
    VoteReopened,
)
from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork

SubjectAndEventPairs = Iterator[tuple[str, PublicFact]]


def sitting_event_to_integration_events(
    event: DomainEvent, sitting: Sitting, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case (
            SittingAgenda.SittingConvened()
            | SittingAgenda.AgendaItemAdded()
            | SittingAgenda.AgendaItemRemoved()
            | SittingAgenda.SittingPostponed()
            | SittingAgenda.SittingCancelled()
        ):
            return _translate_agenda_event(event, sitting, work)
        case SittingAgenda.MemberJoined():
            return [_build_sitting_scheduled_event(sitting, work.now)]
        case SittingMeeting.RollCallTaken(quorum=False, at=at):
            return _iter_application_unscheduled_events(sitting, "no-quorum", at, work)
        case SittingMeeting.AgendaItemDiscussed(application=application):
            return [_build_sitting_held_event(sitting, sitting.items[application], work)]
        case SittingMeeting.AgendaItemDecided():
            return [_build_application_decided_event(event, sitting, work)]
        case Sitting.RollCallCorrected(quorum=False, at=at):
            return _iter_application_unscheduled_events(sitting, "no-quorum", at, work)
        case Sitting.RollCallCorrected():
            return (_build_sitting_held_event(sitting, item, work) for item in sitting.active_agenda_items if item.note)
        case (
            Sitting.VoteReopened(was_decided=True)
            | SittingScoring.ApplicationReinstated(was_decided=True)
            | Sitting.AgendaItemSentBack()
        ):
            return [_build_step_undone_event(event, sitting, work)]
        case (
            ProtocolSigning.ProtocolDrafted()
            | ProtocolSigning.ProtocolReopened()
            | ProtocolSigning.ProtocolSigned()
            | ProtocolSigning.MemberDidNotSignProtocol()
            | ProtocolSigning.ProtocolApproved()
        ):
            return _translate_protocol_event(event, sitting, work)
        case _:
            return ()


# -- before the sitting


def _translate_agenda_event(event: DomainEvent, sitting: Sitting, work: UnitOfWork) -> SubjectAndEventPairs:
    match event:
        case SittingAgenda.SittingConvened(at=at):
            yield _build_sitting_scheduled_event(sitting, at)
            yield from (_build_application_scheduled_event(sitting, item, at, work) for item in sitting.items.values())
        case SittingAgenda.AgendaItemAdded(entry=entry, at=at):
            yield _build_sitting_scheduled_event(sitting, at)
            yield _build_application_scheduled_event(sitting, sitting.items[entry.application], at, work)
        case SittingAgenda.AgendaItemRemoved(application=application, why=why, at=at):
            yield _build_sitting_scheduled_event(sitting, at)
            if why == "taken-off":
                yield _build_application_unscheduled_event(sitting, sitting.items[application], at, work)
        case SittingAgenda.SittingPostponed(starts_at=None, reason=reason, at=at):
            yield str(sitting.sitting), SittingCancelled(happened_at=at, reason=reason)
            yield from _iter_application_unscheduled_events(sitting, "postponed", at, work)
        case SittingAgenda.SittingPostponed(at=at):
            yield _build_sitting_scheduled_event(sitting, at)
            yield from (
                _build_application_scheduled_event(sitting, item, at, work) for item in sitting.active_agenda_items
            )
        case SittingAgenda.SittingCancelled(reason=reason, at=at):
            yield str(sitting.sitting), SittingCancelled(happened_at=at, reason=reason)
            yield from _iter_application_unscheduled_events(sitting, "cancelled", at, work)


def _build_sitting_scheduled_event(sitting: Sitting, at: datetime) -> tuple[str, PublicFact]:
    return str(sitting.sitting), SittingScheduled(
        happened_at=at,
        body=sitting.body,
        starts_at=sitting.starts_at,
        place=sitting.place,
        agenda=tuple(item.application for item in sitting.active_agenda_items),
        members=sitting.composition.members,
        announces_agenda=True,
    )


def _build_application_scheduled_event(
    sitting: Sitting, item: AgendaItem, at: datetime, work: UnitOfWork
) -> tuple[str, PublicFact]:
    return str(item.application), ApplicationScheduled(
        happened_at=at,
        step=build_new_or_repeated_step_completion(
            get_loaded_case(work, item.application), "convene", at=at, pins=_get_expert_conclusion_digests(item)
        ),
        sitting=sitting.sitting,
        body=sitting.body,
        starts_at=sitting.starts_at,
        place=sitting.place,
    )


def _iter_application_unscheduled_events(
    sitting: Sitting, why: str, at: datetime, work: UnitOfWork
) -> SubjectAndEventPairs:
    """Yield `ApplicationUnscheduled` for every application that left the agenda because the sitting ended."""
    yield from (
        _build_application_unscheduled_event(sitting, item, at, work)
        for item in sitting.items.values()
        if item.removal_reason == why
    )


def _build_application_unscheduled_event(
    sitting: Sitting, item: AgendaItem, at: datetime, work: UnitOfWork
) -> tuple[str, PublicFact]:
    return str(item.application), ApplicationUnscheduled(
        happened_at=at,
        step=build_step_undo_data(get_loaded_case(work, item.application), "convene", at),
        sitting=sitting.sitting,
        why=item.removal_reason,
    )


def _get_expert_conclusion_digests(item: AgendaItem) -> list[str]:
    """Return a list with the digest of the expert conclusion that the members saw, or an empty list if there is
    none.
    """
    return [item.conclusion] if item.conclusion else []


# -- at the sitting


def _build_sitting_held_event(sitting: Sitting, item: AgendaItem, work: UnitOfWork) -> tuple[str, PublicFact]:
    roll, at = sitting.roll_call, item.discussed_at or sitting.roll_call.at
    return str(item.application), SittingHeld(
        happened_at=at,
        step=build_new_or_repeated_step_completion(
            get_loaded_case(work, item.application), "sit", at=at, pins=_get_expert_conclusion_digests(item)
        ),
        sitting=sitting.sitting,
        members=len(roll.composition.members),
        present=len(roll.present),
        recused=_count_recused_members(sitting, item),
    )


def _build_application_decided_event(
    event: SittingMeeting.AgendaItemDecided, sitting: Sitting, work: UnitOfWork
) -> tuple[str, PublicFact]:
    count, item = event.count, sitting.items[event.application]
    case = get_loaded_case(work, event.application)
    awards_sum = count.outcome == "granted" and case.procedure.awards_sum
    return str(event.application), ApplicationDecided(
        happened_at=event.at,
        step=build_new_or_repeated_step_completion(
            case,
            "decide",
            outcome=count.outcome,
            at=event.at,
            pins=_get_expert_conclusion_digests(item),
        ),
        sitting=sitting.sitting,
        tally=Tally(
            in_favour=count.in_favour,
            against=count.against,
            abstained=count.abstained,
            recused=_count_recused_members(sitting, item),
            chair_broke_tie=count.chair_broke_tie,
        ),
        reasons=event.reasons,
        ground=event.ground,
        call=sitting.competition.call if sitting.terms.competition else None,
        points=item.standing.score.rounded if item.standing else None,
        place=item.standing.place if item.standing else None,
        gives=item.proposed if count.outcome == "granted" else None,
        calculated=event.calculated if count.outcome == "granted" else None,
        calculation=item.calculation if count.outcome == "refused" and not item.standing else None,
        sum=item.sum or case.requested_amount or None if awards_sum else None,
    )


def _build_step_undone_event(
    event: Sitting.VoteReopened | SittingScoring.ApplicationReinstated | Sitting.AgendaItemSentBack,
    sitting: Sitting,
    work: UnitOfWork,
) -> tuple[str, PublicFact]:
    case, at = get_loaded_case(work, event.application), event.at
    if not isinstance(event, Sitting.AgendaItemSentBack):
        step = build_step_undo_data(case, "decide", at)
        return case.subject, VoteReopened(happened_at=at, step=step, sitting=sitting.sitting, reason=event.reason)
    step = build_step_undo_data(case, "convene", at)
    return case.subject, ApplicationSentBack(happened_at=at, step=step, sitting=sitting.sitting, reason=event.reason)


def _count_recused_members(sitting: Sitting, item: AgendaItem) -> int:
    return len(set(item.recused) & set(sitting.roll_call.present))


# -- the protocol: its events are published on each application in it


def _translate_protocol_event(event: DomainEvent, sitting: Sitting, work: UnitOfWork) -> SubjectAndEventPairs:
    for item in sitting.items.values():
        if item.vote_count and not item.is_sent_back:
            yield from (
                (str(item.application), event)
                for event in _to_application_integration_events(event, sitting, item, work)
            )


def _to_application_integration_events(
    event: DomainEvent, sitting: Sitting, item: AgendaItem, work: UnitOfWork
) -> Iterator[PublicFact]:
    case = get_loaded_case(work, item.application)
    outcome = item.vote_count.outcome if item.vote_count else ""
    match event:
        case ProtocolSigning.ProtocolDrafted(number=number, digest=digest, signers=signers, at=at):
            parts = {s.code: tuple(map(str, signers)) for s in case.get_steps_of_kind("sign-protocol")}
            step = build_new_or_repeated_step_completion(case, "draw-protocol", outcome=outcome, at=at, parts=parts)
            yield ProtocolDrawn(
                happened_at=at,
                step=step,
                sitting=sitting.sitting,
                number=number,
                digest=digest,
                signers=sitting.terms.signers,
                answers=list_objections_with_answers(sitting, item, case),
            )
        case ProtocolSigning.ProtocolReopened(corrected=corrected, reason=reason, at=at):
            step, sitting_id = build_step_undo_data(case, "draw-protocol", at), sitting.sitting
            yield ProtocolReopened(happened_at=at, step=step, sitting=sitting_id, corrected=corrected, reason=reason)
        case ProtocolSigning.ProtocolSigned() | ProtocolSigning.MemberDidNotSignProtocol():
            yield _build_protocol_signed_event(event, sitting, case)
        case ProtocolSigning.ProtocolApproved(by=approver, at=at, scans=scans) if item.reasons:
            protocol = sitting.drafted_protocol
            step = build_new_or_repeated_step_completion(
                case, "approve-protocol", outcome=outcome, at=at, pins=[protocol.digest]
            )
            yield ProtocolApproved(
                happened_at=at,
                step=step,
                sitting=sitting.sitting,
                number=protocol.number,
                digest=protocol.digest,
                reasons=item.reasons,
                approver=approver if scans else None,
                scans=scans,
                answers=list_objections_with_answers(sitting, item, case),
            )


def _build_protocol_signed_event(
    event: ProtocolSigning.ProtocolSigned | ProtocolSigning.MemberDidNotSignProtocol, sitting: Sitting, case: Case
) -> ProtocolSigned:
    """Build the integration event for a member who signed the protocol or was recorded as not signing.

    Either one completes that member's share of the signing step.
    """
    signed = isinstance(event, ProtocolSigning.ProtocolSigned)
    digest = sitting.drafted_protocol.digest
    outcome, pins = ("signed", [digest]) if signed else ("not-signed", [])
    return ProtocolSigned(
        happened_at=event.at,
        step=build_new_or_repeated_step_completion(
            case, "sign-protocol", outcome=outcome, at=event.at, part=str(event.member), pins=pins
        ),
        sitting=sitting.sitting,
        digest=digest,
        dissent=isinstance(event, ProtocolSigning.ProtocolSigned) and event.dissent is not None,
        scans=event.scans if isinstance(event, ProtocolSigning.ProtocolSigned) else (),
        reason=event.reason if isinstance(event, ProtocolSigning.MemberDidNotSignProtocol) else None,
        answers=list_objections_with_answers(sitting, sitting.items[case.application], case),
    )
