"""Compute a case's entries in the event feed for outside agencies, by replaying the case's events in causal order."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property
from itertools import takewhile
from typing import Any
from uuid import UUID

from services.intake.agencies.feed.disputes import convert_dispute_event_for_agencies
from services.intake.agencies.feed.entries import FeedEntry, format_feed_scope_for_question
from services.intake.offices.register.rows import get_case_status_for_register
from shared.case.case import Case
from shared.case.deadlines.completed_steps import CompletedAction, list_completed_actions
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.money.granted_sum import get_granted_sum
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.case.money.payment_status import find_money_movement
from shared.case.progress import TAKEN_OVER_GRANT_TYPES
from shared.case.questions import build_url_path_for_agency_answer
from shared.contracts import agency_events as feed
from shared.contracts.commission import ContractSigned, GrantStopped, MoneyReturned, PaymentMade, PaymentSentBack
from shared.contracts.common import PublicFact
from shared.contracts.demands import DemandApplied
from shared.contracts.intake import AnyRegistered
from shared.contracts.money import GrantResumed, PaymentReturnCancelled, RepaymentCancelled, ShareChanged
from shared.contracts.notification import ActionEscalated, EscalationWithdrawn
from shared.contracts.payment_orders import (
    ContractBalanceChanged,
    ContractPaymentReturned,
    PaymentConfirmed,
    ShareConfirmed,
)
from shared.contracts.people import ListPaid, ListRecalculated
from shared.contracts.questions import QuestionAsked
from shared.contracts.recalculations import BenefitRecalculated

PAYMENT_EVENT_CLASSES = (
    PaymentConfirmed,
    ShareConfirmed,
    PaymentSentBack,
    ContractPaymentReturned,
    PaymentMade,
    PaymentReturnCancelled,
    MoneyReturned,
    RepaymentCancelled,
    ContractBalanceChanged,
    ShareChanged,
    GrantStopped,
    GrantResumed,
    BenefitRecalculated,
    ListRecalculated,
    DemandApplied,
)
"""Events about payments. The feed holds them back until the case has ended.

They list no causal dependencies, so they could otherwise appear before the decision that granted the money.
"""
DATA_CLASS_BY_MOVEMENT = {
    "payment-recorded": feed.PaymentRecordedData,
    "return-cancelled": feed.PaymentReturnCancelledData,
    "repayment-recorded": feed.RepaymentRecordedData,
    "repayment-cancelled": feed.RepaymentCancelledData,
}

EventIdAndBody = tuple[UUID, PublicFact]


@dataclass
class _CaseSnapshot:
    """A snapshot of a case at one point in the replay of its events. Its progress is computed lazily."""

    case: Case

    @cached_property
    def actions(self) -> dict[tuple[str, datetime, datetime], CompletedAction]:
        done = list_completed_actions(self.case.procedure, self.case.events.values(), self.case.progress)
        return {(action.action.code, action.due_at, action.completed_at): action for action in done}

    @cached_property
    def _missing_parts_by_open_step(self) -> dict[str, set[str]]:
        return {opened.step.code: set(opened.missing_parts) for opened in self.case.progress.open_steps}

    def try_apply_event_without_rebuild(self, event: CaseEvent) -> bool:
        """Try to apply the next event to this snapshot of a case. Return False if the snapshot must be rebuilt.

        A rebuild is needed if the event may complete an action or end the case. It is not needed for an event that
        belongs to no step, or for a part of an open step that is not the last part, such as the first of two
        signatures.
        """
        if isinstance(event.body, TAKEN_OVER_GRANT_TYPES):
            return False
        if event.step is None or event.body.ends:
            return not event.body.ends
        missing = self._missing_parts_by_open_step.get(event.step.step, set())
        if event.step.undone or event.step.part not in missing or len(missing) == 1:
            return False
        missing.remove(event.step.part)
        return True

    @property
    def end(self) -> tuple[UUID, str] | None:
        ended = self.case.progress.ended
        return (ended.ending_event.id, ended.outcome) if ended else None


class CaseFeedEntryBuilder:
    """Computes the feed entries of one case.

    `events` are the case's events in causal order, without those that still wait for a dependency. They may include the
    events of one batch of the case's list of recipients.
    """

    def __init__(self, case: Case, events: Sequence[EventIdAndBody]) -> None:
        self.case, self.events = case, events
        self.deferred_payments: list[EventIdAndBody] = []

    def iter_feed_entries_from_event_index(self, first: int) -> Iterator[tuple[int, FeedEntry]]:
        """Yield an `(event index, feed entry)` pair for each feed entry that `events[first:]` produce.

        A payment's entry is held back until the case has ended, so it can get the index of a later event.
        """
        state = self._build_case_state_after_events(first)
        has_payments = any(isinstance(body, PAYMENT_EVENT_CLASSES) for _, body in self.events[:first])
        start = 0 if has_payments and not state.end else first  # only a replay tells which payments still wait
        state = state if start == first else self._build_case_state_after_events(start)
        for index in range(start, len(self.events)):
            event_id, body = self.events[index]
            before, event = state, self.case.events.get(event_id)
            entries = list(self._iter_feed_entries_for_event(event_id, body))
            if event and not state.try_apply_event_without_rebuild(event):
                state = self._build_case_state_after_events(index + 1)
                entries += self._iter_feed_entries_for_state_change(before, state, event)
            if isinstance(body, PAYMENT_EVENT_CLASSES):
                self.deferred_payments.append((event_id, body))
            if self.deferred_payments and state.end:
                entries += [
                    entry
                    for payment in self.deferred_payments
                    if (entry := self.build_entry_for_payment_event(*payment))
                ]
                self.deferred_payments = []
            if index >= first:
                yield from ((index, entry) for entry in entries)

    def _build_case_state_after_events(self, event_count: int) -> _CaseSnapshot:
        case = self.case
        events = [case.events[event_id] for event_id, _ in self.events[:event_count] if event_id in case.events]
        return _CaseSnapshot(Case(case.service, case.subject, events, case.registered, case.published))

    def _iter_feed_entries_for_event(self, cause: UUID, body: PublicFact) -> Iterator[FeedEntry]:
        at, procedure = body.happened_at, self.case.registered.procedure
        match body:
            case AnyRegistered():
                yield self._build_feed_entry(
                    cause,
                    at,
                    feed.CaseRegisteredData,
                    due=body.total_due,
                    **_describe_takeover(body),
                    **_build_replaced_case_id_field(self.case),
                )
            case ActionEscalated():
                yield self._build_feed_entry(cause, at, feed.TermMissedData, action=body.action, due=body.due)
            case EscalationWithdrawn():
                yield self._build_feed_entry(cause, at, feed.TermClearedData, action=body.action, due=body.due)
            case QuestionAsked():
                fields = {
                    "question": body.question,
                    "answer": build_url_path_for_agency_answer(self.case.subject, cause),
                }
                fee = {"amount": body.amount} if body.amount else {}
                scope = format_feed_scope_for_question(procedure, body.question)
                yield self._build_feed_entry(cause, at, feed.QuestionAskedData, scope, **fields, **fee)
            case _ if described := convert_dispute_event_for_agencies(self.case, body):
                yield self._build_feed_entry(cause, at, described[0], **described[1])

    def _iter_feed_entries_for_state_change(
        self, before: _CaseSnapshot, after: _CaseSnapshot, event: CaseEvent
    ) -> Iterator[FeedEntry]:
        if before.end and before.end != after.end:
            yield self._build_feed_entry(
                before.end[0], event.at, feed.CaseReopenedData, **_describe_case_outcome_and_sum(before.case)
            )
        for key, done in after.actions.items():
            if key not in before.actions:
                yield self._build_entry_for_completed_action(after.case, done)
        if after.end != before.end and (ended := after.case.progress.ended):
            result = _describe_case_outcome_and_sum(after.case) | _build_replaced_case_id_field(after.case)
            yield self._build_feed_entry(ended.ending_event.id, ended.at, feed.CaseEndedData, **result)
        if isinstance(event.body, ContractSigned | ListPaid) and (order := find_payment_order_of_case(after.case)):
            fields: dict[str, Any] = {"order": order.path, "lines": order.lines, "sum": order.sum}
            yield self._build_feed_entry(event.id, event.at, feed.PaymentOrderedData, **fields)

    def _build_entry_for_completed_action(self, case: Case, done: CompletedAction) -> FeedEntry:
        completions = (case.progress.get_step_completion(step.code) for step in done.action.steps)
        last = max((event for step in completions if step for event in step.events), key=get_event_time_sort_key)
        fields: dict[str, Any] = {"action": done.action.code, "paragraph": done.action.paragraph, "due": done.due_at}
        return self._build_feed_entry(last.id, done.completed_at, feed.ActionDoneData, **fields, late=done.is_late)

    def build_entry_for_payment_event(self, cause: UUID, body: PublicFact) -> FeedEntry | None:
        at = body.happened_at
        match body:
            case PaymentConfirmed() | ShareConfirmed():
                return self._build_feed_entry(cause, at, feed.PaymentConfirmedData, sum=body.sum)
            case PaymentSentBack() | ContractPaymentReturned():
                return self._build_feed_entry(cause, at, feed.PaymentReturnedData, sum=body.sum)
            case _ if movement := find_money_movement(body):
                return self._build_feed_entry(cause, at, DATA_CLASS_BY_MOVEMENT[movement.kind], sum=movement.sum)
            case ContractBalanceChanged():
                return self._build_entry_for_contract_balance(cause, body)
            case ShareChanged(movement=moved) if moved:
                entry = self._build_feed_entry(cause, at, DATA_CLASS_BY_MOVEMENT[moved.kind], sum=moved.sum)
                return replace(entry, derived_with_key=body.person)
            case ShareChanged() if body.reports_return or (
                body.sent_back and not self._was_payment_already_returned(cause, body)
            ):
                return self._build_feed_entry(cause, at, feed.PaymentReturnedData, sum=body.returned_sum or body.sum)
            case ShareChanged():
                return self._build_entry_for_stopped_or_resumed_benefit(cause, body)
            case BenefitRecalculated(gives=gives) | ListRecalculated(gives=gives):
                return self._build_feed_entry(cause, at, feed.GrantRecalculatedData, sum=gives and gives.total)
            case DemandApplied():
                data_class = feed.DemandLiftedData if body.is_lifted else feed.RepaymentDemandedData
                return self._build_feed_entry(cause, at, data_class, sum=body.sum or None)
            case GrantStopped():
                return self._build_feed_entry(cause, at, feed.GrantStoppedData, since=body.since)
            case GrantResumed() if stop := self._find_benefit_stop_before_resumption(cause):
                return self._build_feed_entry(cause, at, feed.GrantResumedData, since=stop.since)
        return None

    def _build_entry_for_contract_balance(self, cause: UUID, body: ContractBalanceChanged) -> FeedEntry | None:
        at, since = body.happened_at, self.case.calendar.to_local_date(self.case.applied_at)
        if body.cause == "ordered":
            fields: dict[str, Any] = {"order": body.order, "lines": 1, "sum": None if self.case.is_erased else body.sum}
            return self._build_feed_entry(cause, at, feed.PaymentOrderedData, **fields)
        data_class = {"revoked": feed.GrantStoppedData, "restored": feed.GrantResumedData}.get(body.cause)
        return self._build_feed_entry(cause, at, data_class, since=since) if data_class else None

    def _build_entry_for_stopped_or_resumed_benefit(self, cause: UUID, share: ShareChanged) -> FeedEntry | None:
        """Return the feed entry that reports a stopped or resumed benefit of one person on a list of recipients.

        Return None if the event neither stops nor resumes the benefit. The entry does not identify the person.
        """
        previous = self._find_previous_entitlement_change(cause, share)
        before, after = previous.standing.since if previous else None, share.standing.since
        if after == before:
            return None
        data_class = feed.GrantStoppedData if after else feed.GrantResumedData
        entry = self._build_feed_entry(cause, share.happened_at, data_class, since=after or before)
        return replace(entry, derived_with_key=share.person)

    def _find_benefit_stop_before_resumption(self, resumption: UUID) -> GrantStopped | None:
        return next(
            (body for body in self._iter_earlier_events_newest_first(resumption) if isinstance(body, GrantStopped)),
            None,
        )

    def _was_payment_already_returned(self, event_id: UUID, share: ShareChanged) -> bool:
        """Return whether the person's previous `ShareChanged` event already recorded a returned payment.

        Events of earlier releases have no `reports_return`, so only this comparison shows whether a return is new.
        """
        previous = self._find_previous_entitlement_change(event_id, share)
        return previous is not None and previous.sent_back

    def _find_previous_entitlement_change(self, event_id: UUID, share: ShareChanged) -> ShareChanged | None:
        changes = (body for body in self._iter_earlier_events_newest_first(event_id) if isinstance(body, ShareChanged))
        return next((change for change in changes if change.person == share.person), None)

    def _iter_earlier_events_newest_first(self, event_id: UUID) -> Iterator[PublicFact]:
        earlier = takewhile(lambda event: event[0] != event_id, self.events)
        return reversed([body for _, body in earlier])

    def _build_feed_entry(
        self, cause: UUID, at: datetime, data_class: type[feed.AgencyEventData], scope: str = "", **fields: Any
    ) -> FeedEntry:
        registered = self.case.registered
        names = {"number": registered.number, "procedure": registered.procedure, "provider": registered.provider}
        data = data_class.model_validate(names | fields)
        return FeedEntry(cause, self.case.subject, at, data, scope or registered.procedure, self.case.person)


def _describe_case_outcome_and_sum(case: Case) -> dict[str, Any]:
    ended = case.progress.ended
    is_granted = get_case_status_for_register(case) == "granted" and not case.is_erased
    return {"outcome": ended and ended.outcome, "sum": get_granted_sum(case) if is_granted else None}


def _describe_takeover(registered: AnyRegistered) -> dict[str, Any]:
    takeover = registered.takeover
    return {"taken_over_at": takeover.at, "taken_over_from": takeover.digest} if takeover else {}


def _build_replaced_case_id_field(case: Case) -> dict[str, Any]:
    return {"anew_of": case.registered.anew_of} if case.registered.anew_of else {}
