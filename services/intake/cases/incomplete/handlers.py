"""The command handler that records that a clerk did not accept an application because documents were missing."""

from uuid import uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.counter import find_office_where_caller_may_register
from services.intake.cases.application.refusals import SubmissionChannelNotAllowed
from services.intake.cases.incomplete.commands import TurnAwayPackage
from services.intake.cases.incomplete.domain import IncompletePackage, IncompletePackageRecord
from services.intake.identity.account import accounts
from services.intake.identity.account.known_names import require_names_match_those_stored_for_iins
from services.intake.regulations.edition.editions import load_edition_in_force
from shared.contracts.personal import Personal
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import raise_combined_request_errors
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["incomplete packages"])


@router.command(
    "/incomplete-packages",
    "Turn an incomplete package away at the counter",
    roles=OFFICIAL_ROLES,
    status_code=201,
    name="turn_away_package",
    description="Record which documents the applicant did not bring. No application is registered, and no time limit "
    "starts.",
)
async def record_missing_documents_at_counter(
    work: UnitOfWork, acting: ActorContext, secret: bytes, command: TurnAwayPackage
) -> str:
    """Record which documents an applicant at the counter did not bring, and return the record's id.

    If the person has no account, open one without a name, because the record is encrypted with the account's key.
    """
    published = await load_edition_in_force(work.store, command.procedure, work.now)
    edition, procedure = published.edition, published.edition.procedure
    role = procedure.registration_step.role
    office = find_office_where_caller_may_register(acting.caller, edition, role)
    work.actor = build_event_actor(acting.caller, role, provider=office)
    if submission.PAPER_CHANNEL not in procedure.channels:
        raise SubmissionChannelNotAllowed(channel=submission.PAPER_CHANNEL, offered=procedure.channels)
    unknown = submission.check_unknown_documents(command.missing, edition)
    raise_combined_request_errors(error.attach_to_field("/missing") for error in unknown)
    if not command.same_person:  # With a wrong IIN, a stranger would find the record in their cabinet.
        await require_names_match_those_stored_for_iins(work, secret, [("/name", command.number, command.name)])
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
