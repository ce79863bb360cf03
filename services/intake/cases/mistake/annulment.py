"""Annul a case that was registered under the wrong IIN or BIN.

The IIN or BIN determines the applicant's account, encryption key and earlier benefits, so it cannot simply be edited.
"""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import load_current_case
from services.intake.cases.application.schemas import get_corrected_registration_fields
from services.intake.cases.application.submission import PORTAL_CHANNEL
from services.intake.cases.mistake.access import ROLES_THAT_UNDO_DATA_ENTRY_ERRORS, authorize_official_to_undo_mistake
from services.intake.cases.mistake.commands import AnnulRegistration
from services.intake.cases.mistake.refusals import (
    AnnulmentTooLate,
    OnlineApplicationNotAnnullable,
    SuccessorNotAnnullable,
)
from services.intake.identity.account import accounts
from services.intake.identity.account.notices import save_account
from shared.case.annulment import is_annulled, require_no_annulment_request
from shared.case.case import Case
from shared.case.loading import load_case, require_no_gaps
from shared.case.withdrawal import answer_withdrawal_requests, find_event_that_blocks_annulment
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/annulment",
    "Annul a case that was registered under the wrong IIN or BIN",
    roles=ROLES_THAT_UNDO_DATA_ENTRY_ERRORS,
    description="End the case as registered by mistake. It disappears from the wrong person's account, the register "
    "and all counts.",
)
async def annul_registration(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, command: AnnulRegistration
) -> str:
    """Request the annulment of a case. The service that is responsible for the case then ends it, as for a withdrawal.

    Raise CaseEnded, RegistrationAnnulled, OnlineApplicationNotAnnullable, SuccessorNotAnnullable or AnnulmentTooLate.
    """
    case = await load_current_case(work, acting, application_id)
    authorize_official_to_undo_mistake(work, acting.caller, case)
    case.require_case_not_ended()
    require_no_gaps(case)
    require_no_annulment_request(case)
    if case.registered.channel == PORTAL_CHANNEL:
        raise OnlineApplicationNotAnnullable
    if predecessors := case.registered.predecessors:
        raise SuccessorNotAnnullable(number=predecessors[-1].number)
    if cutoff := find_event_that_blocks_annulment(case):
        raise AnnulmentTooLate(decided_at=case.format_local_time(cutoff.at))
    await request_annulment(work, case, command.reason)
    return case.subject


async def request_annulment(work: UnitOfWork, case: Case, reason: str) -> None:
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.request_annulment(reason, work.now)
    work.save_aggregate(application)
    await answer_withdrawal_requests(work, case)
    await remove_case_from_account_if_annulled(work, case)


async def remove_case_from_account_if_annulled(work: UnitOfWork, case: Case) -> None:
    """If the case was annulled, remove it from the account of the person whose IIN was entered by mistake.

    If that account took its name from the annulled case, restore the name from the person's latest own application.
    """
    if not is_annulled(case):
        return
    account = await accounts.load_account_by_current_or_former_id(work, case.person)
    if account.erased or case.application not in account.applications:
        return
    account.disown_application(case.application)
    has_wrong_name = account.name is not None and account.name.text == _get_applicant_name(case)
    if has_wrong_name and account.applications and not account.official_roles:
        own = await load_case(work, account.applications[-1])
        account.set_name(
            Personal(person=account.account, text=_get_applicant_name(own)), own.registered.applicant.language
        )
    await save_account(work, account, case.registered.provider)


def _get_applicant_name(case: Case) -> str:
    return get_corrected_registration_fields(case)["applicant.name"]
