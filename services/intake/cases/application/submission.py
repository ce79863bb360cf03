"""Validate a submitted application against its procedure and build its registration. Nothing is written here."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import datetime
from typing import Literal
from uuid import UUID

from services.intake.cases.application import counter, details, list_benefit
from services.intake.cases.application.commands import (
    ApplicantInput,
    RegisterApplication,
    RepresentativeInput,
    SubmittedDocumentInput,
)
from services.intake.cases.application.project import (
    build_answers_to_store,
    check_applicant_answers,
    check_life_event_date,
)
from services.intake.cases.application.refusals import (
    ApplicantNotEligible,
    DocumentsNotComparedWithOriginals,
    DocumentsNotUploaded,
    DocumentsWithoutScan,
    MissingDocuments,
    NoOpenCallForApplications,
    NumberOfOtherApplicantKind,
    PersonalDataConsentRequired,
    PowerOfAttorneyMissing,
    SubmissionChannelNotAllowed,
    UnknownDocuments,
)
from services.intake.cases.application.registration import (
    StoredApplicant,
    StoredApplicationRegistration,
    StoredFiledDocument,
    StoredRepresentative,
)
from services.intake.cases.application.scan_files import ScanDigestsByDocumentCode, group_scan_digests_by_document_code
from services.intake.cases.application.typed_answers import ApplicantAnswers
from shared.contracts.intake import Document
from shared.contracts.personal import Personal
from shared.identity.number import can_id_number_belong_to, get_kind_of_id_number_holder
from shared.kernel.store.documents import StoredDocumentMetadata
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.calls import Call, local_time_to_instant
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import Procedure
from shared.refusal import Refused, raise_combined_request_errors
from shared.web.household import check_household

SubmissionChannel = Literal["paper", "portal"]
PAPER_CHANNEL: SubmissionChannel = "paper"
PORTAL_CHANNEL: SubmissionChannel = "portal"


def validate_submission(command: RegisterApplication, answers: ApplicantAnswers, channel: SubmissionChannel) -> None:
    """Raise one refusal that lists every way in which the application violates the procedure's rules."""
    raise_combined_request_errors(_iter_submission_errors(command, answers, channel))


def _iter_submission_errors(
    command: RegisterApplication, answers: ApplicantAnswers, channel: SubmissionChannel
) -> Iterator[Refused]:
    edition = answers.edition
    procedure, submitted_codes = edition.procedure, {d.code for d in command.documents}
    if not command.consent:
        yield PersonalDataConsentRequired()
    if channel not in procedure.channels:
        yield SubmissionChannelNotAllowed(channel=channel, offered=procedure.channels)
    if command.applicant.kind not in procedure.applicants:
        yield ApplicantNotEligible(kind=command.applicant.kind, allowed=procedure.applicants)
    else:
        yield from check_iin_or_bin_fits_applicant_kind(command.applicant.number, command.applicant.kind, procedure)
    yield from check_unknown_documents(submitted_codes, edition)
    required_codes = (d.code for d in answers.list_asked_documents() if d.required)
    yield from check_missing_documents(required_codes, submitted_codes, edition)
    if command.representative and command.representative.power_of_attorney not in submitted_codes:
        yield PowerOfAttorneyMissing()
    needs_originals = procedure.originals and channel == PAPER_CHANNEL
    if needs_originals and (not_compared := [d.code for d in command.documents if not d.compared]):
        yield DocumentsNotComparedWithOriginals(
            codes=get_document_titles((c for c in not_compared if c in get_display_names(edition).documents), edition)
        )
    yield from counter.check_applicant_settlement(command.unit, edition)
    yield from check_household(command.household, command.applicant.number, procedure)
    yield from details.check_payment_details(command.payment)
    yield from list_benefit.check_recipient_list_specifies_benefit(command, procedure)
    yield from [*check_applicant_answers(answers)] or check_life_event_date(
        edition, command.project, answers.received_at
    )


def check_iin_or_bin_fits_applicant_kind(
    number: str, kind: Literal["citizen", "entrepreneur", "legal-entity"], procedure: Procedure
) -> Iterator[NumberOfOtherApplicantKind]:
    """Yield an error if the IIN or BIN does not fit the kind of applicant, such as a company's BIN for a citizen.

    With such a number, the case and its money would go to somebody else. One exception is allowed: an organisation's
    list of benefit recipients may be filed under the IIN of the person who hands it in, because that applicant is paid
    nothing.
    """
    holder = get_kind_of_id_number_holder(number)
    if not (can_id_number_belong_to(number, kind) or (procedure.people and holder == "person")):
        yield NumberOfOtherApplicantKind(kind=kind, holder=holder)


def check_unknown_documents(codes: Iterable[str], edition: RegulationEdition) -> Iterator[UnknownDocuments]:
    """Yield UnknownDocuments if the application includes a document code that the procedure does not define."""
    known_codes = [d.code for d in edition.procedure.documents]
    if set(codes) - set(known_codes):
        yield UnknownDocuments(known=get_document_titles(known_codes, edition))


def check_scans_uploaded(
    files: ScanDigestsByDocumentCode, stored_scans: Mapping[str, StoredDocumentMetadata], edition: RegulationEdition
) -> Iterator[DocumentsNotUploaded]:
    """Yield DocumentsNotUploaded if a document refers to a scan that was never uploaded."""
    if absent := [code for code, digests in files.items() if any(digest not in stored_scans for digest in digests)]:
        yield DocumentsNotUploaded(codes=get_document_titles(absent, edition))


def check_missing_documents(
    required_codes: Iterable[str], submitted_codes: Iterable[str], edition: RegulationEdition
) -> Iterator[MissingDocuments]:
    """Yield MissingDocuments if the application lacks any of the required documents."""
    if absent := [code for code in required_codes if code not in submitted_codes]:
        yield MissingDocuments(codes=get_document_titles(absent, edition))


def get_document_titles(codes: Iterable[str], edition: RegulationEdition) -> list[TrilingualName]:
    """Return the titles of these documents, in all languages."""
    titles = get_display_names(edition).documents
    return [titles[code].title for code in codes]


def build_registration(
    command: RegisterApplication,
    published: PublishedEdition,
    person: UUID,
    at: datetime,
    answers: ApplicantAnswers,
    stored_scans: dict[str, StoredDocumentMetadata],
    represented_by: UUID | None,
    channel: SubmissionChannel,
) -> StoredApplicationRegistration:
    """Build the registration without its number. `represented_by` is the representative's account.

    Raise DocumentsNotUploaded or NoOpenCallForApplications.
    """
    receipt = answers.received_at
    edition, procedure, moments = published.edition, published.edition.procedure, {"receipt": receipt}
    if call := find_open_call_for_applications(published, receipt):
        moments["call-close"] = local_time_to_instant(call.closes, edition.act.zone)
    if benefit := list_benefit.find_benefit_for_recipient_list(command.what, procedure):
        moments["day"] = list_benefit.get_commemorative_day_start(benefit, receipt, edition.provider_calendar)
    return StoredApplicationRegistration(
        happened_at=at,
        moments=moments,
        number="",
        edition=published.digest,
        procedure=edition.code,
        provider=procedure.provider.code,
        channel=channel,
        applicant=_build_stored_applicant(command.applicant, person),
        representative=command.representative and build_representative(command.representative, person, represented_by),
        project=build_answers_to_store(answers, command.applicant.language),
        skipped_steps=answers.list_skipped_steps(),
        documents=build_filed_documents(command.documents, stored_scans, edition),
        unit=command.unit if edition.act.has_office_per_settlement(edition.procedure) else None,
        what=benefit.code if benefit else None,
    )


def build_filed_documents(
    submitted: Collection[SubmittedDocumentInput],
    stored_scans: dict[str, StoredDocumentMetadata],
    edition: RegulationEdition,
) -> tuple[StoredFiledDocument, ...]:
    """Return the documents with the stored metadata of their scans. Scans with the same code become one document.

    Raise DocumentsNotUploaded if a file is missing, or TooManyFiles.
    """
    files = group_scan_digests_by_document_code(submitted)
    raise_combined_request_errors(check_scans_uploaded(files, stored_scans, edition))
    entries = {d.code if d.digest else index: d for index, d in enumerate(submitted)}
    return tuple(_build_stored_document(d, files.get(d.code, ()), stored_scans) for d in entries.values())


def collect_document_scan_digests(
    package: Iterable[Document],
    scans: ScanDigestsByDocumentCode,
    stored_scans: Mapping[str, StoredDocumentMetadata],
    edition: RegulationEdition,
) -> tuple[str, ...]:
    """Return the digest of the first file of each of the application's documents, and then those of all further files.

    The first files come first because programs written for earlier releases match digests to documents by position.
    Raise UnknownDocuments, DocumentsNotUploaded or DocumentsWithoutScan.
    """
    files = {d.code: d.digests or scans.get(d.code, ()) for d in package}
    if scans.keys() - files.keys():
        raise UnknownDocuments(known=get_document_titles(files, edition))
    raise_combined_request_errors(check_scans_uploaded(scans, stored_scans, edition))
    if missing := [code for code, digests in files.items() if not digests]:
        raise DocumentsWithoutScan(codes=get_document_titles(missing, edition))
    further = [digest for digests in files.values() for digest in digests[1:]]
    return (*(digests[0] for digests in files.values()), *further)


def find_open_call_for_applications(published: PublishedEdition, receipt: datetime) -> Call | None:
    """Return the call for applications that was open when the application was received.

    Return None if the procedure accepts applications at any time. Raise NoOpenCallForApplications, with the dates of
    the next call, if no call was open.
    """
    calls, zone = published.edition.procedure.calls, published.edition.act.zone
    if calls is None:
        return None
    if call := calls.find_open_application_period(receipt, zone):
        return call
    next_call = calls.find_next_application_period(receipt, zone)
    opens, closes = (
        (local_time_to_instant(at, zone) for at in (next_call.opens, next_call.closes)) if next_call else ("-", "-")
    )
    raise NoOpenCallForApplications(opens=opens, closes=closes, paragraph=calls.paragraph)


def _build_stored_document(
    submitted: SubmittedDocumentInput, digests: tuple[str, ...], stored_scans: dict[str, StoredDocumentMetadata]
) -> StoredFiledDocument:
    if submitted.digest is None:
        return StoredFiledDocument(code=submitted.code, sheets=submitted.sheets, compared=submitted.compared)
    scan = stored_scans[digests[0]]
    scan_fields = {"digest": scan.digest, "media_type": scan.media_type, "size": scan.size}
    return StoredFiledDocument(
        code=submitted.code, compared=submitted.compared, more_digests=digests[1:], **scan_fields
    )


def _build_stored_applicant(submitted: ApplicantInput, person: UUID) -> StoredApplicant:
    return StoredApplicant(
        kind=submitted.kind,
        account=person,
        person=person,
        number=Personal(person=person, text=submitted.number),
        name=Personal(person=person, text=submitted.name),
        phone=Personal(person=person, text=submitted.phone or ""),
        email=Personal(person=person, text=submitted.email or ""),
        language=submitted.language,
    )


def build_representative(submitted: RepresentativeInput, person: UUID, account: UUID | None) -> StoredRepresentative:
    """Build the stored representative.

    Their data is encrypted with their own key if they can act online, and otherwise with the key of the applicant
    (`person`).
    """
    key_owner = account if account and submitted.until else person
    return StoredRepresentative(
        name=Personal(person=key_owner, text=submitted.name),
        number=Personal(person=key_owner, text=submitted.number),
        power_of_attorney=submitted.power_of_attorney,
        account=account,
        until=submitted.until,
        signs=submitted.signs,
    )
