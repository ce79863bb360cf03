"""The commands that a user may be offered in a case's conversation."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from services.intake.cases.application.available_commands import list_document_options
from services.intake.cases.conversation import handlers
from services.intake.cases.conversation.handlers import list_resubmittable_document_codes
from shared.case.case import Case
from shared.case.conversation import find_last_message_with_expert, list_documents_awaited_from_applicant
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import (
    build_upload_url,
    documents_field,
    route_field,
    text_field,
    upload_field,
)
from shared.web.available_commands.form import JsonSchemaDict
from shared.web.available_commands.offer import CandidateCommand


def list_conversation_commands(
    case: Case, caller: Caller, now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    path_params, is_applicant = {"application": case.application}, can_act_for_applicant(case, caller, now)
    title = get_display_name_for_code("attachments", "other", language)
    fields = {
        "text": _build_text_field(),
        "scans": upload_field(case, "files", title, is_needed=False, is_optional=True),
    }
    if is_applicant:
        message = CandidateCommand("write-to-office", handlers.post_message, path_params, schema=fields)
        yield _address(message, with_expert=False)
        if find_last_message_with_expert(case):
            message = CandidateCommand("answer-expert", handlers.post_message, path_params, schema=fields)
            yield _address(message, with_expert=True)
    else:
        if caller.has_role(Role.INSTITUTE_EXPERT):
            message = CandidateCommand("ask-applicant", handlers.post_message, path_params, schema=fields)
            yield _address(message, with_expert=True)
        names = get_display_names(case.edition).documents
        titles = {code: getattr(names[code].title, language) for code in list_resubmittable_document_codes(case)}
        message = CandidateCommand("write-to-applicant", handlers.post_message, path_params, schema=fields)
        yield _address(message, with_expert=False)
        if titles:
            to_office = {"with_expert": False}
            yield CandidateCommand(
                "request-document",
                handlers.post_message,
                path_params,
                to_office,
                {"document": titles},
                example=to_office,
                schema={"document": text_field(), **fields},
            )
        yield CandidateCommand("add-note", handlers.add_note, path_params)
    if requested := list_documents_awaited_from_applicant(case):
        options = list_document_options(case.edition, language, requested, requested)
        compared = None if is_applicant else bool(case.procedure.originals)
        documents = documents_field(build_upload_url(case), options, paper=not is_applicant, compared=compared)
        yield CandidateCommand(
            "replace-documents",
            handlers.replace_documents,
            path_params,
            schema={"documents": documents},
            example={"documents": [{"code": requested[0], "sheets": 1}]},
        )


def _build_text_field() -> JsonSchemaDict:
    """It may be blank beside a file, but stays required, so that a program which fills only such fields can write."""
    field = route_field(handlers.post_message, "text", send_blank=True)
    return {keyword: value for keyword, value in field.items() if keyword != "default"}


def _address(message: CandidateCommand, *, with_expert: bool) -> CandidateCommand:
    """`example` repeats the preset, because a dry run sends only the required fields."""
    addressee = {"with_expert": with_expert}
    return replace(message, preset_fields={"document": None, **addressee}, example=addressee)
