"""Answers an applicant's request to withdraw an application.

The procedure names a cutoff step after which withdrawal is impossible. Before that step, the service responsible for
the case accepts the request. After it, the service declines and states the times of the request and of the cutoff step.
"""

from collections.abc import Awaitable, Callable
from datetime import datetime

from shared.case.annulment import is_annulled, is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.takeover import find_first_act_since_takeover, has_taken_over_grant
from shared.contracts.case import ApplicationWithdrawn, WithdrawalDeclined
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.common import CaseFact
from shared.contracts.intake import WithdrawalRequested
from shared.contracts.notification import ApplicantNotified
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import NOTIFICATION_SERVICE_NAME

PROTOCOL_STEP_KINDS = ("draw-protocol", "sign-protocol", "approve-protocol")
WithdrawalHook = Callable[[UnitOfWork, Case], Awaitable[None]]


def get_events_that_trigger_withdrawal_check(service: str) -> set[str]:
    """Return the names of the events after which this service must look for unanswered withdrawal requests.

    Such an event either is a request to withdraw an application or makes this service responsible for the case. Which
    event does the latter differs between procedures. The result therefore has all case events of the other services.
    Of the notification service's events, only a notice can pass a case on.
    """
    foreign_types = [t.fact for t in TOPICS if t.owner not in (service, NOTIFICATION_SERVICE_NAME)]
    return {event.name() for event in foreign_types if issubclass(event, CaseFact)} | {ApplicantNotified.name()}


async def answer_withdrawal_requests(work: UnitOfWork, case: Case, on_withdrawal: WithdrawalHook | None = None) -> None:
    """Answer all unanswered requests to withdraw the application, if this service is responsible for the case.

    Otherwise the requests wait until the case is handed to this service. If the case has ended, requests are answered
    only if a step had made withdrawal impossible. `on_withdrawal` does the service's own cleanup for an accepted
    request.
    """
    for request in list_unanswered_withdrawal_requests(case):
        if is_annulled(case):
            return
        if _is_sitting_protocol_awaited(case) and not find_event_that_blocks_withdrawal(case):
            return
        is_answerable = find_event_that_blocks_withdrawal(case) or not case.progress.ended or has_taken_over_grant(case)
        if case.is_this_service_responsible and is_answerable:
            reply = decide_withdrawal(case, request, work.now)
            if on_withdrawal and isinstance(reply, ApplicationWithdrawn):
                await on_withdrawal(work, case)
            work.record_integration_event(case.subject, reply)


def _is_sitting_protocol_awaited(case: Case) -> bool:
    """Return whether a commission has voted on the case, but the protocol (minutes) of its sitting is not final yet.

    A withdrawal must wait for the protocol, because the other cases of the sitting share it.
    """
    progress = case.progress
    return any(c.step.kind == "decide" for c in progress.done) and not all(
        progress.get_step_completion_or_skip(step.code)
        for kind in PROTOCOL_STEP_KINDS
        for step in case.get_steps_of_kind(kind)
    )


def list_unanswered_withdrawal_requests(case: Case) -> list[CaseEvent]:
    """Return the withdrawal requests that have no answer yet, oldest first."""
    bodies = (event.body for event in case.events.values())
    answered = {body.request for body in bodies if isinstance(body, ApplicationWithdrawn | WithdrawalDeclined)}
    requests = [e for e in case.events.values() if isinstance(e.body, WithdrawalRequested) and e.id not in answered]
    return sorted(requests, key=lambda e: e.version)


def find_event_that_blocks_withdrawal(case: Case) -> CaseEvent | None:
    """Return the event that made it too late to withdraw the application, if any: the first such event still in
    effect.
    """
    cutoffs = [
        event
        for after in case.procedure.withdrawal.until
        if (done := case.progress.get_step_completion(after.step)) and after.outcome in (None, done.outcome)
        for event in done.events
    ]
    return min(cutoffs, key=get_event_time_sort_key, default=None)


def find_event_that_blocks_annulment(case: Case) -> CaseEvent | None:
    """Return the event that made it too late to annul the case, if any.

    It is the event that blocks a withdrawal, with one exception. An official's decision about one person can be taken
    back until the notice is sent, as it can be corrected until then. A case that was taken over can be annulled until
    somebody acts on it, even if it holds a grant.
    """
    if case.registered.takeover and (
        (act := find_first_act_since_takeover(case)) is None or has_taken_over_grant(case)
    ):
        return act
    cutoff, progress = find_event_that_blocks_withdrawal(case), case.progress
    if cutoff is None or not isinstance(cutoff.body, ApplicationDetermined) or case.procedure.people or progress.ended:
        return cutoff
    is_followed = any(cutoff.step and a.step == cutoff.step.step for done in progress.done for a in done.step.after)
    return cutoff if is_followed or any(opened.step.automatic for opened in progress.open_steps) else None


def decide_withdrawal(case: Case, request: CaseEvent, now: datetime) -> ApplicationWithdrawn | WithdrawalDeclined:
    """Return the event that accepts or declines a request to withdraw an application.

    The answer depends on the order of events in the responsible service's event store, not on when the request was
    made.
    """
    is_mistake = is_annulment_pending_or_done(case)
    cutoff = find_event_that_blocks_annulment(case) if is_mistake else find_event_that_blocks_withdrawal(case)
    if cutoff is None:
        return ApplicationWithdrawn(
            happened_at=max(now, request.at),
            ends="withdrawn",
            rests_on=case.handover_dependency_ids,
            request=request.id,
            asked_at=request.at,
            mistake=is_mistake,
        )
    return WithdrawalDeclined(
        happened_at=max(now, request.at),
        request=request.id,
        asked_at=request.at,
        shut_at=cutoff.at,
        shut_by=cutoff.step.step if cutoff.step else "",
        contract_can_be_declined=request.at <= cutoff.at and _case_can_lead_to_contract(case, cutoff),
    )


def _case_can_lead_to_contract(case: Case, cutoff: CaseEvent) -> bool:
    """Return whether the case has a contract or can still get one, after the event that made withdrawal impossible.

    The applicant could then decline the contract instead of withdrawing.
    """
    refused = cutoff.step is not None and cutoff.step.outcome == "refused"
    return not refused and not case.progress.ended and bool(case.get_steps_of_kind("sign-contract"))
