"""Records that a package was turned away as incomplete, at the counter or online."""

from uuid import UUID, uuid4

from services.intake.account import accounts
from services.intake.application import submission
from services.intake.application.counter import find_clerk_registering_office
from services.intake.application.refusals import SubmissionChannelNotAllowed
from services.intake.draft.handlers import LoadedDraftApplication, load_editable_draft
from services.intake.edition.editions import load_edition_in_force
from services.intake.incomplete.commands import TurnAwayPackage
from services.intake.incomplete.domain import IncompletePackage, IncompletePackageRecord, build_stream_id
from services.intake.incomplete.refusals import NoDocumentMissing
from shared.contracts.personal import Personal
from shared.identity.digests import compute_keyed_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import raise_combined_request_errors
from shared.web.command_execution import build_event_actor
from shared.web.commands import ActorContext


async def turn_away_at_counter(work: UnitOfWork, acting: ActorContext, secret: bytes, command: TurnAwayPackage) -> str:
    """Record the clerk's list. An unknown person gets an account without a name, whose key encrypts the record."""
    published = await load_edition_in_force(work.store, command.procedure, work.now)
    edition, procedure = published.edition, published.edition.procedure
    role = next(step.role for _, step in procedure.steps.values() if step.kind == "register")
    office = find_clerk_registering_office(acting.caller, edition, role)
    work.actor = build_event_actor(acting.caller, role, provider=office)
    if submission.PAPER_CHANNEL not in procedure.channels:
        raise SubmissionChannelNotAllowed(channel=submission.PAPER_CHANNEL, offered=procedure.channels)
    unknown = submission.check_unknown_documents(command.missing, edition)
    raise_combined_request_errors(error.attach_to_field("/missing") for error in unknown)
    account = await accounts.get_or_open_account(work, secret, command.number)
    person = account.account
    record = IncompletePackageRecord(
        id=uuid4(),
        at=work.now,
        edition=published.digest,
        provider=procedure.provider.code,
        office=office,
        channel=submission.PAPER_CHANNEL,
        person=person,
        number=Personal(person=person, text=command.number),
        name=Personal(person=person, text=command.name),
        missing=tuple(document.code for document in procedure.documents if document.code in command.missing),
        note=Personal(person=person, text=command.note) if command.note else None,
        clerk=acting.account,
    )
    work.save_aggregate(account)
    work.save_aggregate(IncompletePackage(record))
    return str(record.id)


async def turn_away_draft(work: UnitOfWork, acting: ActorContext, secret: bytes, draft: UUID) -> str:
    """Record which documents a draft lacks. The same list on the same day is one record. Raise NoDocumentMissing."""
    current = await load_editable_draft(work, acting, draft)
    await load_edition_in_force(work.store, current.edition.code, work.now)
    absent = current.content.list_missing_documents(current.edition.procedure)
    if not (missing := [document.code for document in current.edition.procedure.documents if document.code in absent]):
        raise NoDocumentMissing
    day = current.edition.provider_calendar.to_local_date(work.now)
    # The digest is keyed, because the id would otherwise give away the encrypted list.
    package = UUID(compute_keyed_digest(secret, "incomplete", f"{draft}/{day}/{','.join(missing)}")[:32])
    if await work.find_aggregate(IncompletePackage, build_stream_id(package)) is None:
        work.save_aggregate(IncompletePackage(_build_online_record(work, package, current, missing)))
    return str(package)


def _build_online_record(
    work: UnitOfWork, package: UUID, draft: LoadedDraftApplication, missing: list[str]
) -> IncompletePackageRecord:
    account, provider = draft.account, draft.edition.procedure.provider.code
    name = (draft.content.applicant or {}).get("name") or (account.name and account.name.text) or ""
    return IncompletePackageRecord(
        id=package,
        at=work.now,
        edition=draft.published.digest,
        provider=provider,
        office=provider,
        channel=submission.PORTAL_CHANNEL,
        person=account.account,
        number=account.number,
        name=Personal(person=account.account, text=name),
        missing=tuple(missing),
        draft=draft.id,
    )
