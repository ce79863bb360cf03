"""Translates the domain events of an application's result documents into integration events."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from services.commission.decisions.result.domain import ResultDocuments
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact, StepDone
from shared.contracts.personal import known_codes
from shared.contracts.result import ResultIssued, ResultPrepared, ResultRegistered, ResultSigned
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def result_event_to_integration_events(
    event: DomainEvent, result: ResultDocuments, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    if integration_event := _to_integration_event(event, result, work):
        yield str(result.terms.application), integration_event


def _to_integration_event(event: DomainEvent, result: ResultDocuments, work: UnitOfWork) -> PublicFact | None:
    match event:
        case ResultDocuments.DocumentsPrepared(at=at) | ResultDocuments.DocumentsPreparedAgain(at=at):
            step = _build_step_completion_data(result, "prepare-result", at, work, [result.terms.protocol_digest])
            return ResultPrepared(
                happened_at=at, step=step, papers=result.digests, explains_complaint=result.terms.explains_complaint
            )
        case ResultDocuments.DocumentsSigned(at=at):
            step = _build_step_completion_data(result, "sign-result", at, work, list(result.digests.values()))
            return ResultSigned(happened_at=at, step=step, papers=result.digests)
        case ResultDocuments.DocumentsRegistered(at=at, numbers=numbers):
            step = _build_step_completion_data(result, "register-result", at, work)
            return ResultRegistered(happened_at=at, step=step, numbers=numbers)
        case ResultDocuments.DocumentsIssued(at=at, channel=channel):
            step = _build_step_completion_data(result, "issue", at, work)
            papers, numbers = result.digests, result.numbers
            codes = known_codes(result.codes)
            return ResultIssued(happened_at=at, step=step, channel=channel, papers=papers, numbers=numbers, codes=codes)
    return None


def _build_step_completion_data(
    result: ResultDocuments, kind: str, at: datetime, work: UnitOfWork, pins: Sequence[str] = ()
) -> StepDone:
    case = get_loaded_case(work, result.terms.application)
    return case.build_step_completion_data(
        case.get_current_step(kind).code, outcome=result.terms.outcome, at=at, pins=pins
    )
