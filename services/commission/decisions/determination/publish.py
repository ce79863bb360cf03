"""Translates the domain event of an official's decision on an application into an integration event."""

from collections.abc import Iterable

from services.commission.decisions.determination.corrections import copy_case_without_official_decisions
from services.commission.decisions.determination.domain import OfficialDecision
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from shared.case.loading import get_loaded_case
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.common import PublicFact
from shared.contracts.personal import known_codes
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def decision_event_to_integration_events(
    event: DomainEvent, _: OfficialDecision, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case OfficialDecision.DecisionMade(application=application, outcome=outcome, at=at):
            case = copy_case_without_official_decisions(get_loaded_case(work, application))
            step = case.build_step_completion_data(
                case.get_current_step(OFFICIAL_DECISION_STEP_KIND).code, outcome=outcome, at=at
            )
            kind = "decision" if outcome == "granted" else "refusal"
            yield (
                str(application),
                ApplicationDetermined(
                    happened_at=at,
                    step=step,
                    ground=event.ground,
                    reasons=event.reasons,
                    answers=event.answers,
                    codes=known_codes({kind: event.code}),
                    gives=event.gives,
                    late_payment_escalates=event.late_payment_escalates,
                    in_kind=event.in_kind,
                    correction=event.correction,
                    explains_complaint=event.explains_complaint,
                    calculation=event.calculation,
                    departure=event.departure,
                ),
            )
