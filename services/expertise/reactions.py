"""The expertise service's event handlers (reactions) for incoming integration events."""

from services.expertise.domain import ExpertExamination
from services.expertise.opening import build_new_expert_examination
from shared.case.case import Case
from shared.case.erasure import when_a_person_is_erased_then_remove_their_documents
from shared.case.examination import EXAMINATION_STEP_KIND
from shared.case.loading import load_case
from shared.case.withdrawal import answer_withdrawal_requests
from shared.contracts.common import CaseFact
from shared.contracts.intake import ApplicantErased
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.reactions import Reaction


async def when_a_case_event_arrives_then_open_examinations_and_answer_withdrawal(
    work: UnitOfWork, row: EventRow
) -> None:
    """Open the expert examinations that a case now needs, and respond to a request to withdraw the application.

    This runs for every event of a case, because each procedure defines which event starts an examination.
    """
    case = await load_case(work, row.subject or "")
    await _open_examinations(work, case)
    await answer_withdrawal_requests(work, case)


async def _open_examinations(work: UnitOfWork, case: Case) -> None:
    """Create an expert examination for each open `examine` step of the case that has none yet.

    Several such steps can be open at once.
    """
    for step in case.get_steps_of_kind(EXAMINATION_STEP_KIND):
        open_step = case.progress.get_open_step(step.code)
        stream = ExpertExamination.create_id(case.application, step.code)
        if open_step and await work.find_aggregate(ExpertExamination, stream) is None:
            work.save_aggregate(build_new_expert_examination(case, open_step, work.now))


REACTIONS_BY_EVENT_NAME: dict[str, Reaction] = {
    **{
        topic.fact.name(): when_a_case_event_arrives_then_open_examinations_and_answer_withdrawal
        for topic in TOPICS
        if issubclass(topic.fact, CaseFact)
    },
    ApplicantErased.name(): when_a_person_is_erased_then_remove_their_documents,
}
