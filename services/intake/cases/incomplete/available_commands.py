"""Builds the command with which a clerk records that an application was not accepted because documents were missing."""

from collections.abc import Iterator

from services.intake.cases.application.available_commands import select_form_labels_for_applicant_kinds
from services.intake.cases.application.submission import PAPER_CHANNEL
from services.intake.cases.incomplete import handlers
from services.intake.identity.account.known_names import NAME_CONFIRMATION_FIELD_SCHEMA
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


def list_commands_to_record_missing_documents(
    edition: RegulationEdition, language: Language
) -> Iterator[CandidateCommand]:
    titles = {code: getattr(word.title, language) for code, word in get_display_names(edition).documents.items()}
    if titles and PAPER_CHANNEL in edition.procedure.channels:
        yield CandidateCommand(
            "turn-away",
            handlers.record_missing_documents_at_counter,
            {},
            {"procedure": edition.code},
            choices={"missing": titles},
            schema={"same_person": NAME_CONFIRMATION_FIELD_SCHEMA},
            field_texts=select_form_labels_for_applicant_kinds(edition.procedure),
        )
