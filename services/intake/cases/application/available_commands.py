"""The intake commands available for an application or a procedure, with their choices and form schemas."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import (
    api,
    correction_requests,
    handlers,
    later_documents,
    registering,
    representatives,
)
from services.intake.cases.application.answer_corrections import select_answers_fixed_at_handover
from services.intake.cases.application.body_rules import (
    build_documents_rules,
    build_registration_rules,
    list_documents_always_required,
)
from services.intake.cases.application.checklist import add_checklist_to_form
from services.intake.cases.application.commands import CorrectRegistration
from services.intake.cases.application.consent import build_data_consent_checkbox_schema
from services.intake.cases.application.counter import (
    list_registering_office_codes,
    list_role_scopes_for_office,
)
from services.intake.cases.application.default_sum import make_sum_optional
from services.intake.cases.application.details import ADDRESS_FORM_SCHEMA, EXAMPLE_PAYMENT, PAYMENT_FORM_SCHEMA
from services.intake.cases.application.fee import build_warning_if_fee_payment_unconfirmed
from services.intake.cases.application.refusals import SameDocumentsAlreadyFiled, TooLateToWithdraw
from services.intake.cases.application.schemas import get_corrected_form_answers, get_corrected_registration_fields
from services.intake.cases.recipient_list.available_commands import list_commands_for_benefit_recipients
from services.intake.identity.account.known_names import NAME_CONFIRMATION_FIELD_SCHEMA
from shared.case import corrections
from shared.case.answers import can_enter_imported_household, is_past_last_decision
from shared.case.case import Case
from shared.case.deadlines.total_deadline import BRING_DOCUMENTS_STEP_KIND
from shared.case.money.payment_details import pays_money_to_applicant
from shared.case.people.address import does_procedure_include_home_visit, get_applicant_address
from shared.case.people.representation import get_representative
from shared.case.withdrawal import find_event_that_blocks_withdrawal
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_form_field_title, get_participant_title
from shared.procedure.field_conditions import FieldConditions
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.procedure.format import Procedure
from shared.procedure.wording import DisplayNameWithHint
from shared.texts.commands import get_choice_titles, load_command_texts
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import (
    HOUSEHOLD_SCHEMA,
    DocumentOption,
    amend_field,
    build_upload_url,
    documents_field,
    text_field,
)
from shared.web.available_commands.offer import CandidateCommand, preset_fields_to_stop_applicant_backdating
from shared.web.available_commands.time_limits import list_suspend_resume_extend_commands
from shared.web.available_commands.typed_fields import TypedForm, add_answers_of_step
from shared.web.household import needs_household_data

POWER_OF_ATTORNEY_DOCUMENT_CODE = "power-of-attorney"
EXAMPLE_REPRESENTATIVE = {
    "representative": {"name": "–", "number": "010101000001", "power_of_attorney": POWER_OF_ATTORNEY_DOCUMENT_CODE},
    "documents": [{"code": POWER_OF_ATTORNEY_DOCUMENT_CODE, "sheets": 1}],
}
"""An example request body with a representative who is not the applicant. The IIN belongs to no real person."""


def list_available_commands(
    case: Case, caller: Caller, language: Language, grounds: dict[str, str]
) -> Iterator[CandidateCommand]:
    """`grounds` are the titles of the grounds on which the check may refuse."""
    path_params = {"application": case.application}
    package = corrections.get_current_application_documents(case)
    titles = {code: getattr(word.title, language) for code, word in get_display_names(case.edition).documents.items()}
    if case.get_steps_of_kind("check"):
        yield from _iter_admit_and_refuse_commands(case, language, grounds)
    if case.procedure.corrections:
        submitted = {d.code: titles[d.code] for d in package} or titles  # A case that was taken over lists none.
        yield CandidateCommand(
            "ask-for-corrections",
            correction_requests.request_document_corrections,
            path_params,
            choices={"documents": submitted},
        )
    yield from _iter_submit_documents_commands(case, caller, language)
    executors = f"{INTAKE_API_PREFIX}/people?role=executor&provider={case.registered.provider}"
    example = {"executor": str(caller.account)}
    yield CandidateCommand(
        "name-executor",
        handlers.assign_executor,
        path_params,
        choices={"executor": executors},
        example=example,
        step_kind="assign" if any(opened.step.kind == "assign" for opened in case.progress.open_steps) else None,
    )
    if case.get_steps_of_kind("send"):
        yield _build_send_materials_command(case, language)
    yield CandidateCommand(
        "withdraw",
        handlers.request_withdrawal,
        path_params,
        preset_fields_to_stop_applicant_backdating(caller),
        caution=TooLateToWithdraw() if find_event_that_blocks_withdrawal(case) else None,
    )
    yield from _iter_correction_password_and_representative_commands(case, language)
    yield from list_commands_for_benefit_recipients(case, language)
    yield from list_suspend_resume_extend_commands(case, language)


def _iter_admit_and_refuse_commands(
    case: Case, language: Language, grounds: dict[str, str]
) -> Iterator[CandidateCommand]:
    """Yield the commands that end the document check: admit the application, or refuse it.

    Only the admission form requires an answer to every checklist question, because a refusal can stop the check early.
    """
    path_params, fee = {"application": case.application}, build_warning_if_fee_payment_unconfirmed(case, language)
    choices = {"ground": grounds}
    admit = CandidateCommand("admit", handlers.admit_application, path_params, step_kind="check", summary_values=fee)
    refuse = CandidateCommand("refuse", handlers.refuse_application, path_params, choices=choices, step_kind="check")
    step = case.get_current_step("check").code
    admit = add_answers_of_step(admit, case, step, language)
    refuse = add_answers_of_step(refuse, case, step, language, name="field_answers", may_be_missing=True)
    admit = replace(admit, followed_by="send-materials" if _can_send_after_admission(case) else None)
    yield add_checklist_to_form(admit, case, language, is_required=True)
    yield add_checklist_to_form(refuse, case, language, is_required=False)


def _can_send_after_admission(case: Case) -> bool:
    """Return whether sending waits only for the check, is the same post's step, and needs no further scans."""
    if not case.get_steps_of_kind("send"):
        return False
    check, send = case.get_current_step("check"), case.get_current_step("send")
    return (
        [(one.step, one.outcome) for one in send.after] == [(check.code, "admitted")]
        and (send.role, send.office) == (check.role, check.office)
        and not send.may_be_skipped
        and all(document.digest for document in corrections.get_current_application_documents(case))
    )


def _build_send_materials_command(case: Case, language: Language) -> CandidateCommand:
    """The form asks for scans only if some documents exist only on paper."""
    paper_only = [d.code for d in corrections.get_current_application_documents(case) if d.digest is None]
    options = list_document_options(case.edition, language, paper_only, paper_only)
    return CandidateCommand(
        "send-materials",
        handlers.send_documents_to_institute,
        {"application": case.application},
        schema={"scans": documents_field(build_upload_url(case), options, by_code=True)} if paper_only else {},
        omitted_fields=() if paper_only else ("scans",),
        step_kind="send",
    )


def _iter_correction_password_and_representative_commands(case: Case, language: Language) -> Iterator[CandidateCommand]:
    """Yield three commands: correct the registration, issue a password setup code, and name a representative."""
    path_params = {"application": case.application}
    if handlers.keeps_contact_after_end(case):
        yield _build_phone_correction_command(case)
    else:
        yield _build_registration_correction_command(case, language)
    representative = get_representative(case)
    code_preset = {} if representative and representative.until else {"representative": False}
    yield CandidateCommand("give-code", api.issue_password_code_on_receipt, path_params, code_preset)
    if POWER_OF_ATTORNEY_DOCUMENT_CODE in [document.code for document in case.procedure.documents]:
        options = list_document_options(case.edition, language, [POWER_OF_ATTORNEY_DOCUMENT_CODE], [])
        power_of_attorney_schema = {
            "documents": documents_field(build_upload_url(case), options),
            "same_person": NAME_CONFIRMATION_FIELD_SCHEMA,
        }
        preset = {"power_of_attorney": POWER_OF_ATTORNEY_DOCUMENT_CODE}
        yield CandidateCommand(
            "name-representative",
            representatives.set_representative,
            path_params,
            preset,
            schema=power_of_attorney_schema,
            example=EXAMPLE_REPRESENTATIVE,
        )


def _build_phone_correction_command(case: Case) -> CandidateCommand:
    phone = get_corrected_registration_fields(case)["applicant.phone"]
    return CandidateCommand(
        "correct-phone",
        handlers.correct_registration,
        {"application": case.application},
        omitted_fields=tuple(name for name in CorrectRegistration.model_fields if name not in ("reason", "phone")),
        example={"phone": "" if phone else "+77015550123"},
        present_values={"phone": phone},
        is_partial=True,
    )


def _build_registration_correction_command(case: Case, language: Language) -> CandidateCommand:
    """Return the command that corrects a registration, with each correctable field prefilled with its current value.

    The bank account is not prefilled: a clerk may not read it, and submitting it again would count as a change.
    """
    fields, representative = get_corrected_registration_fields(case), case.registered.representative
    project = _build_schema_of_correctable_answers(case, language)
    has_household = HOUSEHOLD_ROWS_CODE in project["properties"] or can_enter_imported_household(case)
    is_correctable = {
        "representative_name": representative is not None and representative == get_representative(case),
        "address": not case.procedure.people,
        "payment": pays_money_to_applicant(case.procedure),
        "project": bool(project["properties"]),
    }
    return CandidateCommand(
        "correct-registration",
        handlers.correct_registration,
        {"application": case.application},
        {name: None for name, can_change in is_correctable.items() if not can_change},
        schema={"project": project, **({"household": HOUSEHOLD_SCHEMA} if has_household else {})},
        omitted_fields=() if has_household else ("household",),
        example={"name": "–"},
        present_values={
            **{name: fields[f"applicant.{name}"] for name in ("name", "phone", "email", "language")},
            "address": get_applicant_address(case),
            "representative_name": fields.get("representative.name"),
            "project": get_corrected_form_answers(case),
            "household": [{"number": member.number.text, "name": member.name.text} for member in case.household],
        },
        is_partial=True,
        field_texts=select_form_labels_for_applicant_kinds(case.procedure),
    )


def _build_schema_of_correctable_answers(case: Case, language: Language) -> dict[str, Any]:
    project = build_application_form_schema(case.edition, language)
    order = (*(() if project.get("ordered") else project.get("required", ())), *project["properties"])
    fixed = select_answers_fixed_at_handover(case, dict.fromkeys(order, ""))
    may_change_typed = bool(case.procedure.form.fields) and not is_past_last_decision(case)
    names = [name for name in order if (case.is_this_service_responsible if name in fixed else may_change_typed)]
    properties = {name: project["properties"][name] for name in names}
    return amend_field(project | {"properties": properties}, is_optional=True)


def _iter_submit_documents_commands(case: Case, caller: Caller, language: Language) -> Iterator[CandidateCommand]:
    """Yield the commands for submitting corrected documents, or documents that a later step requires."""
    path_params, preset = {"application": case.application}, preset_fields_to_stop_applicant_backdating(caller)

    def ask_for_documents(command: CandidateCommand, codes: Sequence[str]) -> CandidateCommand:
        options = list_document_options(case.edition, language, codes, codes)
        return replace(
            command,
            preset_fields=preset,
            schema={"documents": documents_field(build_upload_url(case), options, paper=not preset)},
            example={"documents": [{"code": code, "sheets": 1} for code in codes]},
            body_rules={"properties": {"documents": build_documents_rules(case.procedure, codes)}},
        )

    if pending := corrections.find_unanswered_correction_request(case):
        correct = CandidateCommand("correct-package", correction_requests.accept_corrected_documents, path_params)
        yield ask_for_documents(correct, pending[1].documents)
    if any(opened.step.kind == BRING_DOCUMENTS_STEP_KIND for opened in case.progress.open_steps):
        bring = CandidateCommand(
            "bring-documents", later_documents.submit_documents, path_params, step_kind=BRING_DOCUMENTS_STEP_KIND
        )
        yield ask_for_documents(bring, case.get_current_step(BRING_DOCUMENTS_STEP_KIND).documents)
        yield CandidateCommand(
            "record-missed",
            later_documents.record_documents_not_submitted,
            path_params,
            step_kind=BRING_DOCUMENTS_STEP_KIND,
        )


def build_register_application_command(
    edition: RegulationEdition, caller: Caller, now: str, language: Language
) -> CandidateCommand:
    procedure, compared = edition.procedure, bool(edition.procedure.originals)
    codes, required = [d.code for d in procedure.documents], list_documents_always_required(procedure)
    unit, counter = _list_settlement_and_counter_choices(edition, caller, language)
    household, pays = needs_household_data(procedure), pays_money_to_applicant(procedure)
    project = make_sum_optional(build_application_form_schema(edition, language), edition, language)
    documents = list_document_options(edition, language, codes, required)
    benefits = _get_benefit_titles_for_recipient_lists(edition, language)
    optional_choices = {"unit": unit, "counter": counter, "what": benefits}
    asked_choices = {name: choices for name, choices in optional_choices.items() if choices and name != "counter"}
    return CandidateCommand(
        "register",
        registering.register_application,
        {},
        preset_fields=_build_values_for_fields_not_on_form(edition, optional_choices),
        choices={"kind": get_choice_titles(procedure.applicants, language), **optional_choices},
        schema={
            "receipt": text_field(format="date-time", default=now, default_is_now=True),
            **({"address": ADDRESS_FORM_SCHEMA} if does_procedure_include_home_visit(edition) else {}),
            "project": project,
            "documents": documents_field(f"{INTAKE_API_PREFIX}/documents", documents, compared=compared),
            **{name: text_field() for name in asked_choices},
            "consent": build_data_consent_checkbox_schema(edition, language, at_counter=True),
            "same_person": NAME_CONFIRMATION_FIELD_SCHEMA,
            **({"household": HOUSEHOLD_SCHEMA} if household else {}),
            **({"payment": PAYMENT_FORM_SCHEMA} if pays else {}),
        },
        example={
            "documents": [{"code": code, "sheets": 1, "compared": compared} for code in required or codes[:1]],
            "receipt": now,
            **(EXAMPLE_PAYMENT if pays else {}),
            **{name: next(iter(choices)) for name, choices in asked_choices.items()},
        },
        example_refusals=(SameDocumentsAlreadyFiled,),
        body_rules=build_registration_rules(procedure, project),
        step_kind="register",
        field_texts=select_form_labels_for_applicant_kinds(procedure),
    )


def select_form_labels_for_applicant_kinds(procedure: Procedure) -> dict[str, str]:
    """Return the form labels that fit the procedure's kinds of applicant.

    For example, a form that only citizens use asks for a person's IIN and does not mention a company's BIN.
    """
    texts = {"kind": "only_kind"} if len(procedure.applicants) == 1 else {}
    return texts | ({"number": "iin", "name": "full_name"} if procedure.applicants == ("citizen",) else {})


def _build_values_for_fields_not_on_form(
    edition: RegulationEdition, choices: dict[str, dict[str, str]]
) -> dict[str, Any]:
    """Return fixed values for the fields of the registration command that this procedure's form does not ask for."""
    procedure = edition.procedure
    asked_fields = {**choices, "payment": pays_money_to_applicant(procedure), "address": not procedure.people}
    return {
        "procedure": edition.code,
        "power_of_attorney": POWER_OF_ATTORNEY_DOCUMENT_CODE,
        **{name: None for name, is_asked in asked_fields.items() if not is_asked},
        **({} if needs_household_data(procedure) else {"household": []}),
    }


def _get_benefit_titles_for_recipient_lists(edition: RegulationEdition, language: Language) -> dict[str, str]:
    """Return the title of each benefit that the procedure can grant to a whole list of recipients, by benefit code."""
    procedure = edition.procedure
    benefits = procedure.gives.what if procedure.people and procedure.gives else ()
    return {benefit.code: getattr(benefit.title, language) for benefit in benefits}


def _list_settlement_and_counter_choices(
    edition: RegulationEdition, caller: Caller, language: Language
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the choices for the registration form: the towns and villages that the clerk can select, and the service
    counters.

    Counters are returned only if the clerk works at several.
    """

    def is_clerk_at_counter(counter: str, unit: str | None = None) -> bool:
        return any(
            caller.has_role(Role.CHANCELLERY, provider=scope)
            for scope in list_role_scopes_for_office(edition, counter, unit)
        )

    counters = [code for code in list_registering_office_codes(edition) if is_clerk_at_counter(code)]
    units = {
        unit: title
        for unit, title in get_settlement_names(edition, language).items()
        if any(is_clerk_at_counter(counter, unit) for counter in counters)
    }
    titles = {code: getattr(get_participant_title(edition, code), language) for code in counters}
    return units, titles if len(titles) > 1 else {}


def get_settlement_names(edition: RegulationEdition, language: Language) -> dict[str, str]:
    """Return the names of the legal act's towns and villages, keyed by code.

    The result is empty if no step of the procedure is done by a town's or village's own office.
    """
    units = edition.act.units if edition.act.has_office_per_settlement(edition.procedure) else {}
    return {code: getattr(title, language) for code, title in units.items()}


def build_application_form_schema(
    edition: RegulationEdition, language: Language, household_names: Sequence[str] = ()
) -> dict[str, Any]:
    """Return the JSON Schema of the procedure's application form, with a translated label and hint for each field.

    Without `household_names`, the household's members are entered in the same form, in its field `household`.
    """
    plain = _build_schema_of_plain_fields(edition, language)
    if not edition.procedure.form.fields:
        return plain
    known = {HOUSEHOLD_ROWS_CODE: str(len(household_names))} if household_names else {}
    typed = TypedForm(FieldConditions(edition, {None}, known), language, household_names).build_group("heading")
    if household := typed["properties"].get(HOUSEHOLD_ROWS_CODE):
        hint = get_display_name_for_code("typed-fields", "members-are-listed-elsewhere", language)
        household |= {"description": hint} if household_names else {"people": "household"}
    return plain | {
        "title": typed["title"],
        "ordered": True,
        "required": [*plain.get("required", ()), *typed["required"]],
        "properties": {name: plain["properties"][name] for name in (*plain.get("required", ()), *plain["properties"])}
        | typed["properties"],
    }


def _build_schema_of_plain_fields(edition: RegulationEdition, language: Language) -> dict[str, Any]:
    form, words = edition.procedure.form.project, get_display_names(edition).fields
    properties = {}
    for name, field in form["properties"].items():
        word = words.get(name) or DisplayNameWithHint(title=get_form_field_title(edition, name))
        hint = getattr(word.hint, language, None)
        properties[name] = amend_field(field, title=getattr(word.title, language), description=hint)
    heading = {} if "amount" in properties else {"title": getattr(load_command_texts().fields["about"].title, language)}
    return {**form, **heading, "properties": properties}


def list_document_options(
    edition: RegulationEdition, language: Language, codes: Iterable[str], required: Collection[str]
) -> list[DocumentOption]:
    words = get_display_names(edition).documents
    conditional = {document.code for document in edition.procedure.documents if document.when} - set(required)
    options = []
    for code in codes:
        option = DocumentOption(const=code, title=getattr(words[code].title, language), needed=code in required)
        if hint := words[code].hint:
            option["description"] = getattr(hint, language)
        if code in conditional:
            option["condition"] = get_display_name_for_code("typed-fields", "document-in-some-cases", language)
        options.append(option)
    return options
