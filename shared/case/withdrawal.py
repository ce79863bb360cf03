"""The custodian's answer to a request to withdraw: granted until the data shut it, declined after with both instants."""

from collections.abc import Awaitable, Callable
from datetime import datetime

from shared.case.case import Case
from shared.case.events import CaseEvent, legal_time_key
from shared.contracts.case import ApplicationWithdrawn, WithdrawalDeclined
from shared.contracts.common import CaseFact
from shared.contracts.intake import WithdrawalRequested
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import NOTIFICATION

WithdrawalHook = Callable[[UnitOfWork, Case], Awaitable[None]]


def get_trigger_event_names(service: str) -> set[str]:
    """The events that may bring this service a case, or a request to withdraw it: which hand-over it is only the procedure
    can say, so that each fact of another custodian is looked at."""
    foreign_types = [t.fact for t in TOPICS if t.owner not in (service, NOTIFICATION)]
    return {event.name() for event in foreign_types if issubclass(event, CaseFact)}


async def answer_withdrawal_requests(work: UnitOfWork, case: Case, on_withdrawal: WithdrawalHook | None = None) -> None:
    """Only the custodian answers, also when the case has ended meanwhile in what shut withdrawal; a request that came
    before custody is answered when custody comes. `leave`: what a withdrawal means to the service beside its answer."""
    for request in list_unanswered_withdrawals(case):
        if case.has_custody and (find_withdrawal_cutoff(case) or not case.progress.ended):
            reply = decide_withdrawal(case, request, work.now)
            if on_withdrawal and isinstance(reply, ApplicationWithdrawn):
                await on_withdrawal(work, case)
            work.record(case.subject, reply)


def list_unanswered_withdrawals(case: Case) -> list[CaseEvent]:
    """The requests that no answer names, oldest first."""
    answers = [f.body for f in case.events.values() if isinstance(f.body, ApplicationWithdrawn | WithdrawalDeclined)]
    answered = {a.request for a in answers if isinstance(a, ApplicationWithdrawn | WithdrawalDeclined)}
    requests = [f for f in case.events.values() if isinstance(f.body, WithdrawalRequested) and f.id not in answered]
    return sorted(requests, key=lambda f: f.version)


def find_withdrawal_cutoff(case: Case) -> CaseEvent | None:
    """The first fact that counts and shut withdrawal, if any has."""
    cutoffs = [
        event
        for after in case.procedure.withdrawal.until
        if (done := case.progress.get_completion(after.step)) and after.outcome in (None, done.outcome)
        for event in done.events
    ]
    return min(cutoffs, key=legal_time_key, default=None)


def decide_withdrawal(case: Case, request: CaseEvent, now: datetime) -> ApplicationWithdrawn | WithdrawalDeclined:
    """What the custodian says to this request; the order in its own log counts, and it is asked at its turn."""
    cutoff = find_withdrawal_cutoff(case)
    if cutoff is None:
        return ApplicationWithdrawn(
            happened_at=max(now, request.at),
            ends="withdrawn",
            rests_on=case.custody_dependencies,
            request=request.id,
            asked_at=request.at,
        )
    return WithdrawalDeclined(
        happened_at=max(now, request.at),
        request=request.id,
        asked_at=request.at,
        shut_at=cutoff.at,
        shut_by=cutoff.step.step if cutoff.step else "",
        contract_can_be_declined=request.at <= cutoff.at and _leads_to_contract(case, cutoff),
    )


def _leads_to_contract(case: Case, cutoff: CaseEvent) -> bool:
    """Whether there is, or can be, a contract to decline after what shut withdrawal."""
    refused = cutoff.step is not None and cutoff.step.outcome == "refused"
    return not refused and not case.progress.ended and bool(case.get_steps_of_kind("sign-contract"))
