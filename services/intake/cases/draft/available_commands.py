"""The commands available for starting and editing a draft application."""

from collections.abc import Iterator
from typing import Any

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.available_commands import (
    POWER_OF_ATTORNEY_DOCUMENT_CODE,
    build_application_form_schema,
    get_settlement_names,
    list_document_options,
    select_form_labels_for_applicant_kinds,
)
from services.intake.cases.application.body_rules import (
    build_document_code_rules,
    build_documents_rules,
    build_form_answers_rules,
)
from services.intake.cases.application.consent import build_data_consent_checkbox_schema
from services.intake.cases.application.default_sum import make_sum_optional
from services.intake.cases.application.details import ADDRESS_FORM_SCHEMA, EXAMPLE_PAYMENT, PAYMENT_FORM_SCHEMA
from services.intake.cases.application.submission import PORTAL_CHANNEL
from services.intake.cases.draft import api, handlers
from services.intake.cases.draft.content import list_documents_to_upload
from services.intake.cases.draft.handlers import LoadedDraftApplication
from services.intake.identity.account.api import issue_code_to_new_applicant
from shared.case.money.payment_details import pays_money_to_applicant
from shared.case.people.address import does_procedure_include_home_visit
from shared.identity.tokens import Caller
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.web.available_commands.fields import HOUSEHOLD_SCHEMA, amend_field, documents_field, route_field, text_field
from shared.web.available_commands.form import prefill_schema_defaults
from shared.web.available_commands.offer import CandidateCommand
from shared.web.household import needs_household_data


def list_start_application_commands(edition: RegulationEdition) -> Iterator[CandidateCommand]:
    """Yield the two commands with which an online application can begin, if the procedure accepts online filing.

    With the first, the applicant starts a draft. With the second, a clerk issues a one-time password code to an
    applicant who has no digital signature. A dry run checks whether the second command is available; the dry run uses
    example data, not a real account.
    """
    if PORTAL_CHANNEL in edition.procedure.channels:
        yield CandidateCommand(
            "begin-application",
            handlers.start_draft,
            {},
            {"procedure": edition.code, "previous": None, "estimated": {}},
        )
        yield CandidateCommand("give-first-code", issue_code_to_new_applicant, {}, example={"identity_seen": False})


def list_available_commands(
    draft: LoadedDraftApplication, caller: Caller, language: Language, *, has_members_in_answers: bool = False
) -> Iterator[CandidateCommand]:
    """Yield a command for each section of the draft, prefilled with its answers, then the commands to file or discard
    it.
    """
    path_params, content, edition = {"draft": draft.id}, draft.content, draft.edition
    has_members = has_members_in_answers and bool(edition.procedure.form.household_rows)
    yield _build_applicant_details_command(draft, caller, language, is_household_in_answers=has_members)
    yield _build_form_answers_command(draft, language, has_members=has_members)
    yield _build_attach_documents_command(draft, language)
    if POWER_OF_ATTORNEY_DOCUMENT_CODE in [document.code for document in edition.procedure.documents]:
        yield _build_set_representative_command(draft)
    if not content.find_incomplete_sections(draft.asked_documents):
        preset, previews = (
            {"digest": content.compute_content_digest()},
            [("application", f"{INTAKE_API_PREFIX}/drafts/{draft.id}/paper")],
        )
        yield CandidateCommand(
            "file-application",
            api.sign_and_file_application,
            path_params,
            preset,
            example={"consent": True},
            schema={"consent": build_data_consent_checkbox_schema(edition, language, at_counter=False)},
            body_rules={"properties": {"consent": {"const": True}}},
            documents_to_sign=previews,
            explain_any_refusal=True,
        )
    yield CandidateCommand("discard-draft", handlers.discard_draft, path_params)


def _build_form_answers_command(
    draft: LoadedDraftApplication, language: Language, *, has_members: bool
) -> CandidateCommand:
    """If it `has_members`, they are named in the rows that hold their answers."""
    content = draft.content
    form = build_application_form_schema(draft.edition, language, () if has_members else draft.household_names)
    answers = dict(content.project or content.suggested.get("project") or {})
    if not content.is_sum_typed and answers.get("amount") == draft.answers.default_sum:
        answers.pop("amount", None)  # Left empty, it follows the changed answers.
    project = prefill_schema_defaults(make_sum_optional(form, draft.edition, language), answers)
    suggested = [] if content.project else content.suggested.get("applicant", {}).get("household", [])
    return CandidateCommand(
        "give-project",
        handlers.set_form_answers,
        {"draft": draft.id},
        {"digest": content.compute_content_digest("project")},
        schema={"project": project, **({"household": HOUSEHOLD_SCHEMA} if has_members else {})},
        omitted_fields=() if has_members else ("household",),
        present_values={"household": content.household or suggested} if has_members else {},
        body_rules={"properties": {"project": build_form_answers_rules(project)}},
    )


def _build_set_representative_command(draft: LoadedDraftApplication) -> CandidateCommand:
    path_params, content = {"draft": draft.id}, draft.content
    preset = {
        "digest": content.compute_content_digest("representative"),
        "power_of_attorney": POWER_OF_ATTORNEY_DOCUMENT_CODE,
    }
    field = route_field(handlers.set_representative, "representative", is_optional=True)
    return CandidateCommand(
        "give-draft-representative",
        handlers.set_representative,
        path_params,
        preset,
        schema={"representative": prefill_schema_defaults(field, content.representative)},
    )


def _build_applicant_details_command(
    draft: LoadedDraftApplication, caller: Caller, language: Language, *, is_household_in_answers: bool
) -> CandidateCommand:
    edition, account = draft.edition, draft.account
    email = None if caller.portal else account.get_visible_email(account.counter_scope)
    defaults = {"name": account.name and account.name.text, "email": email and email.text, "language": language}
    entered = draft.content.applicant or defaults | draft.content.suggested.get("applicant", {})
    if draft.content.early_household:
        entered = entered | {"household": draft.content.early_household}
    units = get_settlement_names(edition, language)
    household = needs_household_data(edition.procedure) and not is_household_in_answers
    schema = {"unit": text_field()} if units else {}
    schema["address"] = amend_field(ADDRESS_FORM_SCHEMA, is_optional=not does_procedure_include_home_visit(edition))
    if household:
        schema["household"] = HOUSEHOLD_SCHEMA
    if pays := pays_money_to_applicant(edition.procedure):
        schema["payment"] = PAYMENT_FORM_SCHEMA
    return CandidateCommand(
        "give-own-data",
        handlers.set_applicant_details,
        {"draft": draft.id},
        {
            "digest": draft.content.compute_content_digest("applicant"),
            **({} if units else {"unit": None}),
            **({} if household else {"household": draft.content.household if is_household_in_answers else []}),
            **({} if pays else {"payment": None}),
        },
        choices={"kind": get_choice_titles(edition.procedure.applicants, language), "unit": units},
        schema=schema,
        present_values=entered,
        body_rules={"properties": {"kind": {"enum": list(edition.procedure.applicants)}}},
        example=({"unit": next(iter(units))} if units else {}) | (EXAMPLE_PAYMENT if pays else {}),
        field_texts=select_form_labels_for_applicant_kinds(edition.procedure),
    )


def _build_attach_documents_command(draft: LoadedDraftApplication, language: Language) -> CandidateCommand:
    """Build the command that attaches documents. Documents already attached need not be sent again."""
    edition, attached = draft.edition, draft.content.files
    codes = [document.code for document in list_documents_to_upload(draft.asked_documents)]
    missing = draft.content.find_incomplete_sections(draft.asked_documents).get("documents", [])
    options = list_document_options(edition, language, codes, missing)
    for option in options:
        option["there"] = option["const"] in attached
        option["files"] = attached.get(option["const"], ())
    documents = documents_field(f"{INTAKE_API_PREFIX}/drafts/{draft.id}/documents", options, paper=False, appends=True)
    titles = get_display_names(edition).documents
    removable = {code: getattr(titles[code].title, language) for code in attached}
    preset: dict[str, Any] = {} if removable else {"removed": []}
    removed_files = route_field(handlers.update_documents, "removed_files", part_of="documents", is_optional=True)
    path_params, choices = {"draft": draft.id}, {"removed": removable}
    rules = {
        "documents": build_documents_rules(edition.procedure),
        "removed": {"items": build_document_code_rules(edition.procedure)},
    }
    return CandidateCommand(
        "give-documents",
        handlers.update_documents,
        path_params,
        preset,
        choices,
        schema={"documents": documents, "removed_files": removed_files},
        example={"documents": []},
        body_rules={"properties": rules},
    )
