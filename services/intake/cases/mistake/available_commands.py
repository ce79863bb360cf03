"""Lists the commands that fix data-entry errors: remove a scan, annul a registration, and register the case again."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.available_commands import build_register_application_command
from services.intake.cases.application.queries_api import is_counter_clerk
from services.intake.cases.application.registering import register_application
from services.intake.cases.application.registration import APPLICATION_FORM_DOCUMENT_CODE
from services.intake.cases.application.schemas import get_corrected_form_answers, get_corrected_registration_fields
from services.intake.cases.application.submission import PORTAL_CHANNEL
from services.intake.cases.mistake import annulment, removal
from services.intake.regulations.edition.editions import load_edition_in_force
from services.intake.regulations.edition.refusals import LegalActNotInForce
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.corrections import (
    get_current_application_documents,
    list_digests_of_removed_files,
)
from shared.case.disputes.hearing import list_hearing_file_digests
from shared.case.file_titles import name_document_files, name_message_files, name_report_files
from shared.case.money.payment_details import get_payment_details
from shared.case.people.address import get_applicant_address
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import get_representative, get_representative_name
from shared.case.reports import collect_reports, get_attachment_title, list_report_attachments
from shared.case.takeover import has_taken_over_grant
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.available_commands.fields import amend_field, build_upload_url
from shared.web.available_commands.offer import CandidateCommand


async def list_commands_that_undo_mistakes(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> list[CandidateCommand]:
    if case.is_erased:
        return []
    offers = list(_iter_scan_removal_commands(case, language))
    if not is_annulment_pending_or_done(case):
        return [
            *offers,
            CandidateCommand("annul-registration", annulment.annul_registration, {"application": case.subject}),
        ]
    with suppress(LegalActNotInForce):
        offers += (
            [await _build_register_again_command(work, case, caller, language)]
            if is_counter_clerk(caller, case) and not has_taken_over_grant(case)
            else []
        )
    return offers


def _iter_scan_removal_commands(case: Case, language: Language) -> Iterator[CandidateCommand]:
    """Yield a `remove-scan` command for each file of the case.

    The permission is the same for every file, so the commands share one dry run.
    """
    for digest, title in _describe_removable_files(case, language).items():
        yield CandidateCommand(
            "remove-scan",
            removal.remove_wrong_scan,
            {"application": case.application, "digest": digest},
            item=digest,
            summary_values={"document": title},
            documents_to_sign=[("wrong-scan", f"{INTAKE_API_PREFIX}/applications/{case.subject}/documents/{digest}")],
            shares_dry_run=True,
        )


def _describe_removable_files(case: Case, language: Language) -> dict[str, str]:
    """Map the digest of each removable file of the case to its title. Current files come before replaced files."""
    signed_online = [APPLICATION_FORM_DOCUMENT_CODE] if case.registered.channel == PORTAL_CHANNEL else []
    titles = name_document_files(case, language, without=signed_online)
    for digest, title in (name_report_files(case, language) | name_message_files(case, language)).items():
        titles.setdefault(digest, title)
    for report in collect_reports(case).values():
        for file, title_code in list_report_attachments(case, report):
            titles.setdefault(file.digest, get_attachment_title(title_code)[language])
    for number, digest in enumerate(list_hearing_file_digests(case), 1):
        titles.setdefault(digest, load_display_names("hearing")["file"].render(language, {"number": str(number)}))
    removed = list_digests_of_removed_files(case)
    return {digest: title for digest, title in titles.items() if digest not in removed}


async def _build_register_again_command(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> CandidateCommand:
    """Return the command that registers an annulled application again, with its form prefilled from the annulled case.

    The IIN, the bank account and the consent are left empty. The scans are encrypted with the key of the wrong IIN's
    holder, so the client must upload them again under the right IIN. `copy_from` tells the client where to download
    them.
    """
    edition = (await load_edition_in_force(work.store, case.registered.procedure, work.now)).edition
    receipt = case.format_local_time(case.registered.moments["receipt"])
    blank = build_register_application_command(edition, caller, receipt, language)
    return CandidateCommand(
        "register-again",
        register_application,
        {},
        blank.preset_fields,
        blank.choices,
        example=blank.example,
        schema={
            **blank.schema,
            "receipt": amend_field(blank.schema["receipt"], default_is_now=False, send_blank=True),
            "documents": amend_field(blank.schema["documents"], copy_from=build_upload_url(case)),
        },
        present_values=_collect_values_to_prefill_registration(case, caller),
    )


def _collect_values_to_prefill_registration(case: Case, caller: Caller) -> dict[str, Any]:
    registered, fields = case.registered, get_corrected_registration_fields(case)
    payment, representative = get_payment_details(case), get_representative(case)
    shows_cash = (
        payment
        and payment.cash
        and can_read_case_part(caller, CasePart.WAY_OF_PAYMENT, CaseAccessScope.from_case(case))
    )
    contacts = {name: fields[f"applicant.{name}"] for name in ("name", "phone", "email", "language")}
    return {
        "applicant": {"kind": registered.applicant.kind, **contacts},
        "address": get_applicant_address(case),
        "unit": registered.unit,
        "what": registered.what,
        "project": get_corrected_form_answers(case),
        "household": [{"number": member.number.text, "name": member.name.text} for member in case.household],
        "payment": {"cash": True} if shows_cash else None,
        "representative": representative
        and {
            "name": get_representative_name(case, representative),
            "number": representative.number.text,
            "until": representative.until and representative.until.isoformat(),
            "signs": representative.signs,
        },
        "documents": [
            document.model_dump(include={"code", "digest", "more_digests", "sheets", "compared"})
            for document in get_current_application_documents(case)
        ],
    }
