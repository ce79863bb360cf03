"""Whether what was handed in fits the procedure, before anything is written."""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime
from typing import Literal
from uuid import UUID

from services.intake.application import counter, household, memorial
from services.intake.application.commands import (
    ApplicantGiven,
    DocumentGiven,
    RegisterApplication,
    RepresentativeGiven,
)
from services.intake.application.project import against_the_calendar, against_the_form, project_of
from services.intake.application.refusals import (
    ApplicantNotEligible,
    ChannelNotOffered,
    ConsentNeeded,
    DocumentsNotUploaded,
    DocumentsWithoutScan,
    MissingDocuments,
    NoCallOpen,
    OriginalsNotCompared,
    PowerOfAttorneyMissing,
    UnknownDocuments,
)
from services.intake.application.registration import ApplicantFiled, DocumentFiled, Registration, RepresentativeFiled
from shared.contracts.intake import Document
from shared.contracts.personal import Personal
from shared.kernel.documents import Kept
from shared.procedure.act import Edition
from shared.procedure.basics import Names
from shared.procedure.calls import Call, instant
from shared.procedure.editions import Published
from shared.procedure.words import words_of
from shared.refusal import Refused, raise_together

Channel = Literal["paper", "portal"]
AT_THE_COUNTER: Channel = "paper"
FROM_HOME: Channel = "portal"


def check(command: RegisterApplication, edition: Edition, channel: Channel) -> None:
    """Refuses what the procedure's data don't allow, all of it at once."""
    raise_together(_against(command, edition, channel))


def _against(command: RegisterApplication, edition: Edition, channel: Channel) -> Iterator[Refused]:
    procedure, given = edition.procedure, {d.code for d in command.documents}
    if not command.consent:
        yield ConsentNeeded()
    if channel not in procedure.channels:
        yield ChannelNotOffered(channel=channel, offered=procedure.channels)
    if command.applicant.kind not in procedure.applicants:
        yield ApplicantNotEligible(kind=command.applicant.kind, allowed=procedure.applicants)
    yield from unknown(given, edition)
    yield from missing((d.code for d in procedure.documents if d.required), given, edition)
    if command.representative and command.representative.power_of_attorney not in given:
        yield PowerOfAttorneyMissing()
    at_the_counter = procedure.originals and channel == AT_THE_COUNTER
    if at_the_counter and (not_compared := [d.code for d in command.documents if not d.compared]):
        yield OriginalsNotCompared(codes=titled((c for c in not_compared if c in words_of(edition).documents), edition))
    yield from counter.against(command.unit, edition)
    yield from household.against(command.household, command.applicant.number, procedure)
    yield from memorial.against(command, procedure)
    yield from [*against_the_form(procedure, command.project)] or against_the_calendar(
        edition, command.project, command.receipt
    )


def unknown(codes: Iterable[str], edition: Edition) -> Iterator[UnknownDocuments]:
    """Whether the package has documents that the procedure doesn't know."""
    known = [d.code for d in edition.procedure.documents]
    if set(codes) - set(known):
        yield UnknownDocuments(known=titled(known, edition))


def not_uploaded(
    given: Mapping[str, str], kept: Mapping[str, Kept], edition: Edition
) -> Iterator[DocumentsNotUploaded]:
    """Whether scans are named, by the documents' codes, that nobody sent."""
    if absent := [code for code, digest in given.items() if digest not in kept]:
        yield DocumentsNotUploaded(codes=titled(absent, edition))


def missing(asked: Iterable[str], given: Iterable[str], edition: Edition) -> Iterator[MissingDocuments]:
    """Whether documents that are asked for lack in the package."""
    if absent := [code for code in asked if code not in given]:
        yield MissingDocuments(codes=titled(absent, edition))


def titled(codes: Iterable[str], edition: Edition) -> list[Names]:
    """What people call these documents."""
    titles = words_of(edition).documents
    return [titles[code].title for code in codes]


def draft(
    command: RegisterApplication,
    published: Published,
    person: UUID,
    at: datetime,
    kept: dict[str, Kept],
    represented_by: UUID | None,
    channel: Channel,
) -> Registration:
    """The registration but for its number; `represented_by`: the representative's account.
    Raises DocumentsNotUploaded, NoCallOpen."""
    edition, procedure, moments = published.edition, published.edition.procedure, {"receipt": command.receipt}
    if call := call_of(published, command.receipt):
        moments["call-close"] = instant(call.closes, edition.act.zone)
    if what := memorial.what_of(command.what, procedure):
        moments["day"] = memorial.day_of(what, command.receipt, edition.days)
    return Registration(
        happened_at=at,
        moments=moments,
        number="",
        edition=published.digest,
        procedure=edition.code,
        provider=procedure.provider.code,
        channel=channel,
        applicant=_applicant(command.applicant, person),
        representative=command.representative and representative(command.representative, person, represented_by),
        project=project_of(command.project),
        documents=documents_of(command.documents, kept, edition),
        unit=command.unit if counter.of_units(edition) else None,
        what=what.code if what else None,
    )


def documents_of(given: Iterable[DocumentGiven], kept: dict[str, Kept], edition: Edition) -> tuple[DocumentFiled, ...]:
    """The documents with what the store knows of their scans. Raises DocumentsNotUploaded."""
    raise_together(not_uploaded({d.code: d.digest for d in given if d.digest}, kept, edition))
    return tuple(_document(d, kept) for d in given)


def materials(
    package: Iterable[Document], scans: Mapping[str, str], kept: Mapping[str, Kept], edition: Edition
) -> tuple[str, ...]:
    """The digest of each document of the package, in its order. Raises UnknownDocuments, DocumentsNotUploaded,
    DocumentsWithoutScan."""
    digests = {d.code: d.digest or scans.get(d.code) for d in package}
    if scans.keys() - digests.keys():
        raise UnknownDocuments(known=titled(digests, edition))
    raise_together(not_uploaded(scans, kept, edition))
    if missing := [code for code, digest in digests.items() if digest is None]:
        raise DocumentsWithoutScan(codes=titled(missing, edition))
    return tuple(digest for digest in digests.values() if digest)


def call_of(published: Published, receipt: datetime) -> Call | None:
    """The call in which the application was filed; none where the procedure takes applications at any time.

    Raises NoCallOpen, with the next one's dates.
    """
    calls, zone = published.edition.procedure.calls, published.edition.act.zone
    if calls is None:
        return None
    if call := calls.at(receipt, zone):
        return call
    following = calls.after(receipt, zone)
    opens, closes = (instant(at, zone) for at in (following.opens, following.closes)) if following else ("-", "-")
    raise NoCallOpen(opens=opens, closes=closes, paragraph=calls.paragraph)


def _document(given: DocumentGiven, kept: dict[str, Kept]) -> DocumentFiled:
    if given.digest is None:
        return DocumentFiled(code=given.code, sheets=given.sheets, compared=given.compared)
    scan = kept[given.digest]
    of_scan = {"digest": scan.digest, "media_type": scan.media_type, "size": scan.size}
    return DocumentFiled(code=given.code, compared=given.compared, **of_scan)


def _applicant(given: ApplicantGiven, person: UUID) -> ApplicantFiled:
    return ApplicantFiled(
        kind=given.kind,
        account=person,
        person=person,
        number=Personal(person=person, text=given.number),
        name=Personal(person=person, text=given.name),
        phone=Personal(person=person, text=given.phone),
        email=Personal(person=person, text=given.email or ""),
        language=given.language,
    )


def representative(given: RepresentativeGiven, person: UUID, account: UUID | None) -> RepresentativeFiled:
    """Sealed under their own key where they have an account to act with, else under the applicant's (`person`)."""
    own = account if account and given.until else person
    return RepresentativeFiled(
        name=Personal(person=own, text=given.name),
        number=Personal(person=own, text=given.number),
        power_of_attorney=given.power_of_attorney,
        account=account,
        until=given.until,
        signs=given.signs,
    )
