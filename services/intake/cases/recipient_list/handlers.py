"""Command handlers that create an application's list of benefit recipients, import it in batches, and exclude people
from it.
"""

from collections.abc import Sequence
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.recipient_list.commands import ExcludeBenefitRecipient
from services.intake.cases.recipient_list.domain import (
    RECIPIENTS_PER_BATCH,
    BenefitRecipientList,
    RecipientListBatch,
    RecipientListEntry,
)
from services.intake.cases.recipient_list.refusals import (
    NoEarlierRecipientList,
    PersonNotOnRecipientList,
    RecipientListAlreadyUploaded,
    RecipientListImportIncomplete,
    RecipientListNotUploaded,
)
from services.intake.cases.recipient_list.rows import ImportedPersonRow
from services.intake.identity.account.accounts import find_account_by_iin_or_bin, get_or_open_accounts
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.refusals import NoSuchStep, UnknownRefusalGround
from shared.contracts.personal import Personal
from shared.identity.digests import compute_person_pseudonym
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_execution import build_event_actor
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

DOCUMENT_CHECK_STEP_KIND = "check"

router = CommandRouter(prefix=INTAKE_API_PREFIX + "/applications/{application}", tags=["people"])


async def create_recipient_list(
    work: UnitOfWork,
    acting: ActorContext,
    application: UUID,
    file: str,
    people: int,
    units: tuple[int, ...],
    repeated: tuple[int, ...],
) -> str:
    """Create the application's list of benefit recipients. This is allowed while the application is being checked.

    Sending the same file again changes nothing. Raise RecipientListAlreadyUploaded for a different file.
    """
    await load_case_during_document_check(work, acting, application)
    if people_list := await work.find_aggregate(BenefitRecipientList, BenefitRecipientList.create_id(application)):
        people_list.require_same_file(file)
    else:
        work.save_aggregate(
            BenefitRecipientList(
                application, file, people, -(-people // RECIPIENTS_PER_BATCH), units, repeated, acting.account, work.now
            )
        )
    return str(application)


async def dry_run_recipient_list_upload(work: UnitOfWork, acting: ActorContext, application: UUID) -> str:
    """Check in a dry run, without any file, whether a list of benefit recipients could be uploaded now.

    An upload is possible until the list's last batch is imported. After that, raise RecipientListAlreadyUploaded.
    """
    await load_case_during_document_check(work, acting, application)
    people_list = await work.find_aggregate(BenefitRecipientList, BenefitRecipientList.create_id(application))
    last = people_list.parts if people_list else 1
    if await work.find_aggregate(RecipientListBatch, RecipientListBatch.create_id(application, last)):
        raise RecipientListAlreadyUploaded
    work.save_aggregate(RecipientListBatch(application, last, (), work.now))
    return str(application)


async def load_earlier_recipient_list(
    work: UnitOfWork, acting: ActorContext, application: UUID
) -> BenefitRecipientList:
    """Return the latest fully imported list of recipients among the cases that this case replaces.

    Raise NoEarlierRecipientList if there is none.
    """
    case = await load_case_during_document_check(work, acting, application)
    for earlier in reversed(case.registered.predecessors):
        found = await work.find_aggregate(BenefitRecipientList, BenefitRecipientList.create_id(earlier.application))
        if found and await work.find_aggregate(
            RecipientListBatch, RecipientListBatch.create_id(earlier.application, found.parts)
        ):
            return found
    raise NoEarlierRecipientList


async def dry_run_recipient_list_copy(work: UnitOfWork, acting: ActorContext, application: UUID) -> str:
    await load_earlier_recipient_list(work, acting, application)
    return await dry_run_recipient_list_upload(work, acting, application)


async def import_recipient_batch(
    work: UnitOfWork,
    acting: ActorContext,
    secret: bytes,
    application: UUID,
    part: int,
    people: Sequence[ImportedPersonRow],
) -> str:
    """Import one batch of a list of benefit recipients.

    Each person gets an account with its own encryption key, so that each person's data can be erased separately.
    """
    await load_case_during_document_check(work, acting, application)
    if await work.find_aggregate(RecipientListBatch, RecipientListBatch.create_id(application, part)) is None:
        accounts = await get_or_open_accounts(work, secret, [person.number for person in people], (application, part))
        for account in accounts:
            work.save_aggregate(account)
        ids = [account.account for account in accounts]
        entries = tuple(_build_recipient_entry(secret, *pair) for pair in zip(ids, people, strict=True))
        work.save_aggregate(RecipientListBatch(application, part, entries, work.now))
    return str(application)


@router.command("/people/struck", "Strike a person from the list", roles=OFFICIAL_ROLES, status_code=201, name="strike")
async def exclude_recipient(
    work: UnitOfWork, acting: ActorContext, secret: bytes, application: UUID, command: ExcludeBenefitRecipient
) -> str:
    """Exclude a person from the list of benefit recipients.

    Raise RecipientListNotUploaded if there is no list, PersonNotOnRecipientList, UnknownRefusalGround, or
    RecipientAlreadyExcluded if they were already excluded.
    """
    case = await load_case_during_document_check(work, acting, application)
    gives = case.procedure.gives
    if command.ground not in [reason.code for reason in (gives.stops if gives else ())]:
        raise UnknownRefusalGround
    people_list = await load_recipient_list(work, application)
    account = await find_account_by_iin_or_bin(work, secret, command.number)
    if account is None or account.erased or application not in account.list_part_by_application:
        raise PersonNotOnRecipientList
    people_list.exclude_recipient(
        account.account, account.list_part_by_application[application], command.ground, acting.account, work.now
    )
    work.save_aggregate(people_list)
    return str(application)


async def load_recipient_list(work: UnitOfWork, application: UUID) -> BenefitRecipientList:
    """Load the application's list of benefit recipients. Raise RecipientListNotUploaded if it has none."""
    people_list = await work.find_aggregate(BenefitRecipientList, BenefitRecipientList.create_id(application))
    if people_list is None:
        raise RecipientListNotUploaded
    return people_list


async def count_remaining_recipients(work: UnitOfWork, case: Case) -> int | None:
    """Return the number of benefit recipients on the application's list, not counting excluded people.

    Return None if the procedure does not use such lists. Raise RecipientListNotUploaded or
    RecipientListImportIncomplete if the list is missing or only partly imported.
    """
    if case.procedure.people is None:
        return None
    people_list = await load_recipient_list(work, case.application)
    if (
        await work.find_aggregate(RecipientListBatch, RecipientListBatch.create_id(case.application, people_list.parts))
        is None
    ):
        raise RecipientListImportIncomplete
    return people_list.remaining_recipient_count


async def load_case_during_document_check(work: UnitOfWork, acting: ActorContext, application: UUID) -> Case:
    """Load the case and require that it is at the document check step. Any official of the service provider may act.

    Raise NoSuchStep, CallerLacksRoleInGovernmentOffice or StepNotOpenYet.
    """
    await work.prefetch_events([str(application)], [BenefitRecipientList.create_id(application)])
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
