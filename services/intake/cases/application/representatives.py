"""Representatives, who act for an applicant under a power of attorney.

A representative gets their own account and can act until the power of attorney expires.
"""

from datetime import date
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.commands import RepresentativeInput, SetApplicantRepresentative
from services.intake.cases.application.domain import Application
from services.intake.cases.application.handlers import load_current_case, require_running_case, save_application
from services.intake.cases.application.refusals import (
    ApplicantCannotBeOwnRepresentative,
    NoRepresentativeToRemove,
    PowerOfAttorneyMissing,
    PowerOfAttorneyNoLongerValid,
)
from services.intake.cases.application.registration import StoredRepresentative
from services.intake.identity.account import accounts
from services.intake.identity.account.counter import set_account_name_from_application
from services.intake.identity.account.known_names import require_names_match_those_stored_for_iins
from services.intake.identity.account.notices import save_account
from shared.case.people.representation import get_representative
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.refusal import raise_combined_request_errors
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.command(
    "/{application}/representative",
    "Name or remove the applicant's representative",
    roles=[Role.CHANCELLERY],
    name="name_representative",
)
async def set_representative(
    work: UnitOfWork, acting: ActorContext, application_id: UUID, secret: bytes, command: SetApplicantRepresentative
) -> str:
    """Record the applicant's new representative. A clerk does this at the counter.

    Raise PowerOfAttorneyMissing if no power of attorney is attached.
    """
    case = await load_current_case(work, acting, application_id)
    provider, applicant = case.registered.provider, case.registered.applicant.account
    acting.caller.require_service_provider_role(Role.CHANCELLERY, provider=provider)
    acting.set_actor_role(work, Role.CHANCELLERY, provider=provider, on_behalf=applicant)
    require_running_case(case, work.now, work.now)
    representative, codes = command.representative, [document.code for document in command.documents]
    if representative is None and get_representative(case) is None:
        raise NoRepresentativeToRemove
    if representative and representative.power_of_attorney not in codes:
        raise PowerOfAttorneyMissing
    validate_representative(
        representative, case.registered.applicant.number.text, case.calendar.to_local_date(work.now)
    )
    if representative and not command.same_person:
        await require_names_match_those_stored_for_iins(
            work, secret, [("/representative/name", representative.number, representative.name)]
        )
    raise_combined_request_errors(submission.check_unknown_documents(codes, case.edition))
    stored_scans = await documents.find_document_metadata_by_digest(
        work.store.pool, case.person, [digest for d in command.documents for digest in d.digests]
    )
    account = await resolve_representative_account(work, secret, representative) if representative else None
    filed = submission.build_representative(representative, case.person, account) if representative else None
    application = await work.load_aggregate(Application, Application.create_id(case.application))
    application.set_representative(
        filed, submission.build_filed_documents(command.documents, stored_scans, case.edition), work.now
    )
    if representative and filed:
        await link_representative_account(work, secret, case.application, representative, filed, provider)
    return save_application(work, application)


def validate_representative(
    representative: RepresentativeInput | None, applicant_number: str | None, day: date
) -> None:
    """Raise ApplicantCannotBeOwnRepresentative if the representative is the applicant, or PowerOfAttorneyNoLongerValid
    if the power of attorney has expired.
    """
    if representative and representative.number == applicant_number:
        raise ApplicantCannotBeOwnRepresentative
    if representative and representative.until and representative.until < day:
        raise PowerOfAttorneyNoLongerValid(until=representative.until)


async def resolve_representative_account(
    work: UnitOfWork, secret: bytes, representative: RepresentativeInput
) -> UUID | None:
    """Return the representative's existing or future account id.

    Return None for a representative who acts only at the counter and has no account.
    """
    if representative.until:
        return await accounts.find_or_generate_person_id(work, secret, representative.number)
    existing = await accounts.find_account_by_iin_or_bin(work, secret, representative.number)
    return existing.account if existing and not existing.erased else None


async def link_representative_account(
    work: UnitOfWork,
    secret: bytes,
    application: UUID,
    representative: RepresentativeInput,
    filed: StoredRepresentative,
    office: str | None,
) -> None:
    """Open an account for the applicant's representative and link the account to the application.

    Do nothing if the power of attorney has no end date. Such a representative can act only at the counter and needs no
    account. `office` is the counter's office, or None if the applicant named the representative online.
    """
    if representative.until:
        account = await accounts.get_or_open_account(work, secret, representative.number, filed.account)
        await set_account_name_from_application(work, account, representative.name, account.language, office)
        account.record_representative_role(application)
        await save_account(work, account)
