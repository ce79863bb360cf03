"""Command handlers that appoint a person to a commission or council, and add that person to its upcoming sittings."""

from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.body.access import load_deciding_body
from services.commission.body.commands import AppointMemberWithoutAccount, AppointToDecidingBody
from services.commission.body.domain import DecidingBody
from services.commission.body.members_without_account import (
    appoint_commission_member_without_account,
    require_not_already_appointed_by_name,
)
from services.commission.body.refusals import UnknownPerson
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.protocol.paper import require_paper_signatures_allowed
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_iins_of_officials, load_official_name
from shared.case.refusals import SelfGrantForbidden
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["bodies"])


@router.command(
    "/bodies/{body}/appointments",
    "Appoint a person to a seat from a given day",
    roles=[Role.OPERATOR],
    name="give_seat",
)
async def appoint_to_deciding_body(
    work: UnitOfWork, acting: ActorContext, body_id: UUID, command: AppointToDecidingBody
) -> str:
    """Appoint a person to a commission or council and invite them to its upcoming sittings.

    Raises UnknownPerson or MemberSeatedByName.
    """
    body = await load_deciding_body(work, body_id)
    acting.require_current_version(body)
    await _require_no_self_appointment(work, acting, command.account)
    await work.load_person_keys([command.account])
    if not work.key_ring.has_key(command.account):  # every account has an encryption key
        raise UnknownPerson
    display_name = command.name or await load_official_name(work, command.account)
    name = (
        Personal(person=command.account, text=display_name)
        if display_name and display_name != UNKNOWN_NAME_PLACEHOLDER
        else None
    )
    await require_not_already_appointed_by_name(work, body, command.account, display_name or "", command.since)
    body.appoint_to_seat(command.account, command.seat, command.since, name)
    for sitting in body.list_sittings_on_or_after(command.since):
        await _invite_new_member_to_sitting(work, body, sitting, command.account)
    work.save_aggregate(body)
    return str(body.body)


@router.command(
    "/bodies/{body}/appointments-by-name",
    "Appoint a member who has no account",
    roles=[Role.OPERATOR],
    name="appoint_by_name",
    description="Returns the new member's `id`. Use that id in every request that asks for a member's account.",
)
async def appoint_member_without_account(
    work: UnitOfWork, acting: ActorContext, body_id: UUID, command: AppointMemberWithoutAccount, issuer: DocumentIssuer
) -> str:
    """Appoint a person who has no account to a commission or council, and return the new member's id.

    The member is also added to the upcoming sittings.
    """
    body = await load_deciding_body(work, body_id)
    acting.require_current_version(body)
    require_paper_signatures_allowed(issuer)  # otherwise the member could never sign
    member = await appoint_commission_member_without_account(work, acting, body, command)
    for sitting in body.list_sittings_on_or_after(command.since):
        await _invite_new_member_to_sitting(work, body, sitting, member)
    work.save_aggregate(body)
    return str(member)


async def _require_no_self_appointment(work: UnitOfWork, acting: ActorContext, account: UUID) -> None:
    numbers = (await load_iins_of_officials(work, [account])).values()
    if account == acting.account or any(map(acting.identity.has_iin, numbers)):
        raise SelfGrantForbidden().attach_to_field("/account")


async def _invite_new_member_to_sitting(work: UnitOfWork, body: DecidingBody, sitting_id: UUID, account: UUID) -> None:
    sitting = await work.load_aggregate(Sitting, Sitting.create_id(sitting_id))
    if account in body.get_membership_on_day(sitting.terms.to_local_date(sitting.starts_at)).members:
        await work.load_stream_version_before_append(str(sitting_id))
        sitting.invite_new_member(account)
        work.save_aggregate(sitting)
