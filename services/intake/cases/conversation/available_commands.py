"""The commands that a user may be offered in a case's conversation."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from services.intake.cases.application.available_commands import build_documents_form_schema
from services.intake.cases.conversation import handlers
from services.intake.cases.conversation.handlers import list_resubmittable_document_codes
from shared.case.case import Case
from shared.case.conversation import find_last_message_with_expert, list_documents_awaited_from_applicant
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


def list_conversation_commands(
    case: Case, caller: Caller, now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    path_params, is_applicant = {"application": case.application}, can_act_for_applicant(case, caller, now)
    with_office, with_expert = _address_message(with_expert=False), _address_message(with_expert=True)
    if is_applicant:
        yield CandidateCommand("write-to-office", handlers.post_message, path_params, **with_office)
        if find_last_message_with_expert(case):
            yield CandidateCommand("answer-expert", handlers.post_message, path_params, **with_expert)
    else:
        if caller.has_role(Role.INSTITUTE_EXPERT):
            yield CandidateCommand("ask-applicant", handlers.post_message, path_params, **with_expert)
        names = get_display_names(case.edition).documents
        titles = {code: getattr(names[code].title, language) for code in list_resubmittable_document_codes(case)}
        yield CandidateCommand("write-to-applicant", handlers.post_message, path_params, **with_office)
        if titles:
            schema, to_office = {"document": {"type": "string"}}, {"with_expert": False}
            yield CandidateCommand(
                "request-document",
                handlers.post_message,
                path_params,
                to_office,
                {"document": titles},
                example=to_office,
                schema=schema,
            )
        yield CandidateCommand("add-note", handlers.add_note, path_params)
    if requested := list_documents_awaited_from_applicant(case):
        documents = build_documents_form_schema(case.edition, language, requested, requested, case)
        at_counter = {"compared": bool(case.procedure.originals)}
        yield CandidateCommand(
            "replace-documents",
            handlers.replace_documents,
            path_params,
            schema={"documents": documents | ({"paper": False} if is_applicant else at_counter)},
            example={"documents": [{"code": requested[0], "sheets": 1}]},
        )


def _address_message(*, with_expert: bool) -> dict[str, Any]:
    """Return a candidate's arguments. `example` repeats the preset, because a dry run sends only the required fields."""
    return {"preset_fields": {"document": None, "with_expert": with_expert}, "example": {"with_expert": with_expert}}
