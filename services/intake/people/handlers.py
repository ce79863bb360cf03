"""Command handlers that create an application's list of people, import it part by part, and strike people from it."""

from collections.abc import Sequence
from uuid import UUID

from services.intake.account.accounts import find_account_by_iin_or_bin, get_or_open_accounts
from services.intake.people.commands import StrikePerson
from services.intake.people.domain import (
    RECIPIENTS_PER_BATCH,
    BenefitRecipientList,
    RecipientListBatch,
    RecipientListEntry,
)
from services.intake.people.refusals import AnotherList, ListIncomplete, NobodyProposed, NotOnTheList
from services.intake.people.rows import ImportedPersonRow
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.refusals import NoSuchStep, UnknownGround
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.commands import ActorContext

DOCUMENT_CHECK_STEP_KIND = "check"


async def create_recipient_list(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    file: str,
    people: int,
    units: tuple[int, ...],
    repeated: tuple[int, ...],
) -> str:
    """Create the list while the application is being checked.

    The same file again changes nothing. Raise AnotherList for a different file.
    """
    await _load_case_during_document_check(work, acting, application)
    if people_list := await work.find(BenefitRecipientList, BenefitRecipientList.create_id(application)):
        people_list.require_same_file(file)
    else:
        work.save(
            BenefitRecipientList(
                application, file, people, -(-people // RECIPIENTS_PER_BATCH), units, repeated, acting.account, work.now
            )
        )
    return str(application)


async def dry_run_recipient_list_upload(work: UnitOfWork, acting: ActorContext, application: UUID) -> str:
    """Stand in for a table upload in a dry run, where the table's content is unknown.

    An upload is possible until the list has its last part. After that, raise AnotherList.
    """
    await _load_case_during_document_check(work, acting, application)
    people_list = await work.find(BenefitRecipientList, BenefitRecipientList.create_id(application))
    last = people_list.parts if people_list else 1
    if await work.find(RecipientListBatch, RecipientListBatch.create_id(application, last)):
        raise AnotherList
    work.save(RecipientListBatch(application, last, (), work.now))
    return str(application)


async def import_recipient_batch(
    work: UnitOfWork,
    acting: ActorContext,
    secret: bytes,
    application: UUID,
    part: int,
    people: Sequence[ImportedPersonRow],
) -> str:
    """Import one part of the list.

    Each person gets an account with its own key, so that each can be erased separately.
    """
    await _load_case_during_document_check(work, acting, application)
    if await work.find(RecipientListBatch, RecipientListBatch.create_id(application, part)) is None:
        accounts = await get_or_open_accounts(work, secret, [person.number for person in people])
        for account in accounts:
            account.record_recipient_list_entry(application, part)
            work.save(account)
        ids = [account.account for account in accounts]
        entries = tuple(_build_recipient_entry(secret, *pair) for pair in zip(ids, people, strict=True))
        work.save(RecipientListBatch(application, part, entries, work.now))
    return str(application)


async def exclude_recipient(
    work: UnitOfWork, acting: ActorContext, secret: bytes, application: UUID, command: StrikePerson
) -> str:
    """Strike a person from the list. Raise NobodyProposed, NotOnTheList, UnknownGround or StruckAlready."""
    case = await _load_case_during_document_check(work, acting, application)
    gives = case.procedure.gives
    if command.ground not in [reason.code for reason in (gives.stops if gives else ())]:
        raise UnknownGround
    people_list = await load_recipient_list(work, application)
    account = await find_account_by_iin_or_bin(work, secret, command.number)
    if account is None or account.erased or application not in account.list_part_by_application:
        raise NotOnTheList
    people_list.exclude_recipient(
        account.account, account.list_part_by_application[application], command.ground, acting.account, work.now
    )
    work.save(people_list)
    return str(application)


async def load_recipient_list(work: UnitOfWork, application: UUID) -> BenefitRecipientList:
    """Load the application's list of people. Raise NobodyProposed if it has none."""
    people_list = await work.find(BenefitRecipientList, BenefitRecipientList.create_id(application))
    if people_list is None:
        raise NobodyProposed
    return people_list


async def count_remaining_recipients(work: UnitOfWork, case: Case) -> int | None:
    """Return the number of people on the list who were not struck, or None if the procedure has no list.

    Raise NobodyProposed or ListIncomplete.
    """
    if case.procedure.people is None:
        return None
    people_list = await load_recipient_list(work, case.application)
    if await work.find(RecipientListBatch, RecipientListBatch.create_id(case.application, people_list.parts)) is None:
        raise ListIncomplete
    return people_list.remaining_recipient_count


async def _load_case_during_document_check(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    """Load the case and require that its check step is open. Any official of the provider may act.

    Raise NoSuchStep, NotYourProvider or StepNotOpenYet.
    """
    await work.prefetch([str(application)], [BenefitRecipientList.create_id(application)])
    case = await load_case(work, application)
    if case.procedure.people is None:
        raise NoSuchStep
    work.actor = build_event_actor(acting.caller, *OFFICIAL_ROLES, provider=case.registered.provider)
    case.require_open_step(case.get_current_step(DOCUMENT_CHECK_STEP_KIND).code, None, work.now, work.now)
    return case


def _build_recipient_entry(secret: bytes, person: UUID, row: ImportedPersonRow) -> RecipientListEntry:
    def wrap_as_personal_data(text: str) -> Personal | None:
        return Personal(person=person, text=text) if text else None

    return RecipientListEntry(
        person=person,
        mark=compute_person_pseudonym(secret, row.number),
        number=Personal(person=person, text=row.number),
        name=Personal(person=person, text=row.name),
        address=wrap_as_personal_data(row.address),
        account=wrap_as_personal_data(row.account),
        unit=wrap_as_personal_data(row.unit),
    )
