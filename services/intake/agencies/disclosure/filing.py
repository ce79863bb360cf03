"""Build the response that shows a filed application to an outside agency, and identify the other people named in it."""

from typing import Any
from uuid import UUID

from services.intake.agencies.disclosure.people import get_applicant_id_number_and_name
from services.intake.agencies.disclosure.schemas import (
    FilingApplicantResponse,
    FilingDocumentResponse,
    FilingResponse,
    NamedPersonResponse,
)
from services.intake.cases.application.documents import has_form_signed_online
from services.intake.cases.application.schemas import get_corrected_form_answers, get_corrected_registration_fields
from services.intake.identity.account.accounts import account_stream_id, find_account_by_iin_or_bin
from shared.case.case import Case
from shared.case.deadlines.timeline import list_filed_application_documents
from shared.case.people.address import get_applicant_address
from shared.case.people.representation import get_representative, get_representative_name
from shared.contracts.intake import Relative, Representative
from shared.identity.digests import compute_iin_or_bin_digest, derive_id_for_person_without_account
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language

ACCOUNTS_ERASED_AFTER_CASE_REGISTRATION_SQL = (
    "select erased.stream from events erased join events registered on erased.at > registered.at"
    " where erased.stream = any($1::text[]) and erased.type = 'account.erased'"
    " and registered.subject = $2 and registered.type = 'ApplicationRegistered'"
)


async def find_household_and_representative_ids(work: UnitOfWork, secret: bytes, case: Case) -> dict[str, UUID]:
    """Return the person ids of the applicant's representative and household members, by IIN.

    People who were erased after the application was registered are left out. Their data in the application is still
    readable, because it is encrypted with the applicant's key instead of their own.
    """
    named: list[Relative | Representative] = [*case.household, *filter(None, [get_representative(case)])]
    streams = {p.number.text: account_stream_id(secret, p.number.text) for p in named if p.number.text}
    if not streams:
        return {}
    # Read the accounts before the erasures. Otherwise a person erased in between would be returned under a new id.
    await work.prefetch_events((), streams.values())
    rows = await work.store.pool.fetch(ACCOUNTS_ERASED_AFTER_CASE_REGISTRATION_SQL, [*streams.values()], case.subject)
    erased = {row["stream"] for row in rows}
    return {
        n: await get_access_log_id_of_person(work, secret, n) for n, stream in streams.items() if stream not in erased
    }


async def get_access_log_id_of_person(work: UnitOfWork, secret: bytes, number: str) -> UUID:
    """Return the id that the access log uses for this IIN or BIN: the account's id, or a pseudonym if there is no account."""
    account = await find_account_by_iin_or_bin(work, secret, number)
    if account and not account.erased:
        return account.account
    return derive_id_for_person_without_account(compute_iin_or_bin_digest(secret, number))


def build_filed_application_response(
    case: Case, others: dict[str, UUID], path: str, language: Language
) -> FilingResponse:
    """Build the response that shows a filed application to an agency. `path` is the response's own URL path.

    The representative and the household members are included only if their IINs are in `others`.
    """
    registered, representative = case.registered, get_representative(case)
    return FilingResponse(
        number=registered.number,
        procedure=registered.procedure,
        provider=registered.provider,
        channel=registered.channel,
        received_at=registered.moments["receipt"],
        registered_at=registered.happened_at,
        applicant=_build_applicant(case),
        representative=NamedPersonResponse(
            number=representative.number.text, name=get_representative_name(case, representative)
        )
        if representative and representative.number.text in others
        else None,
        household=[
            NamedPersonResponse(number=member.number.text, name=member.name.text)
            for member in case.household
            if member.number.text in others
        ],
        project=get_corrected_form_answers(case),
        form=f"{path}/form" if has_form_signed_online(case) else None,
        documents=[
            FilingDocumentResponse(
                code=document["code"],
                title=document["title"][language],
                sheets=document["sheets"],
                files=[f"{path}/documents/{digest}" for digest in _list_scan_digests_of_document(document)],
            )
            for document in list_filed_application_documents(case)
        ],
    )


def is_scan_part_of_application(case: Case, digest: str) -> bool:
    """Return whether the file with this digest is one of the application's current documents.

    A file that was later replaced, or that belongs to a report, is not.
    """
    return any(
        digest in _list_scan_digests_of_document(document) for document in list_filed_application_documents(case)
    )


def _list_scan_digests_of_document(document: dict[str, Any]) -> list[str]:
    return [document["digest"], *document["more_digests"]] if document["digest"] else []


def _build_applicant(case: Case) -> FilingApplicantResponse:
    fields = get_corrected_registration_fields(case)
    return FilingApplicantResponse(
        **dict(get_applicant_id_number_and_name(case)),
        kind=case.registered.applicant.kind,
        phone=fields["applicant.phone"] or None,
        email=fields["applicant.email"] or None,
        address=get_applicant_address(case),
        language=fields["applicant.language"],
    )
