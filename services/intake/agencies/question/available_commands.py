"""Build the command with which an executor asks outside agencies about an applicant, listing the questions they can answer."""

from services.intake.agencies.agency.queries import list_agencies
from services.intake.agencies.question import handlers, rules
from shared.case.case import Case
from shared.case.questions import accepts_agency_answers
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand


async def list_commands_to_ask_agencies(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> list[CandidateCommand]:
    if not (caller.has_role(Role.EXECUTOR, provider=case.registered.provider) and accepts_agency_answers(case)):
        return []
    agencies = await list_agencies(work)
    titles: dict[str, str] = {
        code: get_display_name_for_code("questions", code, language)
        for code in rules.list_applicable_questions_for_agencies(case)
        if rules.select_agencies_that_answer_question(agencies, case, code)
        and not rules.is_question_waiting_for_answer(case, code)
    }
    path_params = {"application": case.application}
    return (
        [CandidateCommand("ask-question", handlers.ask_question, path_params, choices={"question": titles})]
        if titles
        else []
    )
