"""A simulated state register for demo installations. It is an agency that automatically answers officials' questions."""

from contextlib import suppress
from datetime import UTC, datetime

from services.intake.agencies.agency.commands import MAX_PROCEDURES_PER_AGENCY
from services.intake.agencies.agency.domain import Agency, AgencySettings
from services.intake.agencies.agency.queries import find_agency, list_agencies
from services.intake.agencies.question.commands import AnswerQuestion
from services.intake.agencies.question.handlers import record_agency_answer
from services.intake.agencies.question.rules import select_agencies_that_answer_question
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.questions import accepts_agency_answers
from shared.contracts.questions import AnswerCode, QuestionAsked
from shared.identity.agencies import AgencyRight
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.restore_guard import RestoredBehind

DEMO_STATE_REGISTER_AGENCY_NAME = "register"
DEMO_STATE_REGISTER_TITLE = "Demo register"
DEMO_REGISTER_LEGAL_GROUND = "Demonstration: its answers are made up"
ANSWER_BY_QUESTION: dict[str, AnswerCode] = {
    "alive": "yes",
    "resident": "yes",
    "small-business": "yes",
    "tax-arrears": "yes",
}
"""The simulated state register's fixed answer to each question about an applicant.

Every applicant qualifies but owes taxes. This shows that an unfavourable answer does not by itself refuse a case.
"""


async def add_simulated_state_register(node: ServiceNode) -> None:
    """Add the simulated register to intake's agencies, unless an agency with the same name exists or once existed."""
    with suppress(RestoredBehind):
        await node.execute_command(_add_demo_register_agency, SYSTEM_ACTOR)


async def _add_demo_register_agency(work: UnitOfWork) -> str:
    if await find_agency(work, DEMO_STATE_REGISTER_AGENCY_NAME) is None:
        editions = await load_regulation_edition_contents(work.store)
        procedures = sorted({edition.code for edition in editions if not edition.procedure.people})
        settings = AgencySettings(
            title=DEMO_STATE_REGISTER_TITLE,
            ground=DEMO_REGISTER_LEGAL_GROUND,
            procedures=procedures[:MAX_PROCEDURES_PER_AGENCY],
            rights=[AgencyRight.ANSWERS],
            questions=list(ANSWER_BY_QUESTION),
        )
        work.save_aggregate(Agency(DEMO_STATE_REGISTER_AGENCY_NAME, settings, datetime.now(UTC)))
    return DEMO_STATE_REGISTER_AGENCY_NAME


async def when_question_is_asked_then_answer_as_demo_register(work: UnitOfWork, row: EventRow) -> None:
    """Answer an official's question as the simulated register, unless a developer is testing a real connector.

    A developer is assumed to be testing if another agency answers this question for the procedure, or if the register's
    secrets were renewed.
    """
    case = await load_case(work, row.subject or "")
    question = work.parse_event(QuestionAsked, row).question
    asked = [a for a in await list_agencies(work, include_ended=True) if not a.ended_at or a.ended_at > row.at]
    agencies = select_agencies_that_answer_question(asked, case, question)
    if (
        question in ANSWER_BY_QUESTION
        and accepts_agency_answers(case)
        and agencies
        and all(map(_is_unmodified_demo_register, agencies))
    ):
        today, reference = case.calendar.to_local_date(work.now), f"DEMO-{row.id.hex[:8].upper()}"
        command = AnswerQuestion(answer=ANSWER_BY_QUESTION[question], as_of=today, reference=reference)
        actor = work.actor
        record_agency_answer(work, agencies[0], case, row.id, command)
        work.actor = actor  # the other reactions of this batch share the unit of work


def _is_unmodified_demo_register(agency: Agency) -> bool:
    return (agency.name, agency.settings.ground) == (
        DEMO_STATE_REGISTER_AGENCY_NAME,
        DEMO_REGISTER_LEGAL_GROUND,
    ) and not (agency.renewed_at or agency.is_ended)
