"""Publishes a sent notice as the integration event ApplicantNotified."""

from collections.abc import Iterable

from services.notification.notice.domain import ApplicantNotice
from shared.case.case import Case
from shared.case.loading import get_loaded_case
from shared.contracts.common import PublicFact
from shared.contracts.notification import ApplicantNotified
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def map_notice_to_integration_events(
    event: DomainEvent, _: Aggregate, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    match event:
        case ApplicantNotice.Sent():
            case = get_loaded_case(work, event.application)
            yield str(event.application), build_applicant_notified_event(event, case)


def build_applicant_notified_event(sent: ApplicantNotice.Sent, case: Case) -> ApplicantNotified:
    return ApplicantNotified(
        happened_at=sent.at,
        step=case.build_step_completion_data(sent.step, outcome=sent.outcome, at=sent.at),
        notice=sent.notice,
        template=sent.template,
        channel=sent.channel,
        explains_complaint=sent.explains_complaint,
        awaits_hand_over=sent.awaits_hand_over,
        states_next_step=True,
    )
