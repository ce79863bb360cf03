"""Members of a commission or council who have no account, and whose votes and signatures the secretary records.

Such a member has a generated id but no encryption key, so texts about the member are encrypted with the provider's key.
"""

from collections.abc import Collection, Mapping
from datetime import date
from uuid import UUID, uuid4

from services.commission.body.commands import AppointMemberWithoutAccount
from services.commission.body.domain import DecidingBody
from services.commission.body.refusals import MemberHasAccount, MemberNumberRequired, MemberSeatedByName
from shared.case.people.officials import load_iins_of_officials
from shared.case.refusals import SelfGrantForbidden
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def appoint_commission_member_without_account(
    work: UnitOfWork, acting: ActorContext, body: DecidingBody, command: AppointMemberWithoutAccount
) -> UUID:
    """Appoint a person who has no account to a commission or council, and return the member's id.

    A person who was appointed before keeps the same id, so that nobody counts twice in a quorum.

    Raises MemberNumberRequired, SelfGrantForbidden or MemberHasAccount.
    """
    if command.iin is None:
        raise MemberNumberRequired
    if acting.identity.has_iin(command.iin):
        raise SelfGrantForbidden().attach_to_field("/iin")
    accounts = _get_accounts_with_seat_on_or_after(body, command.since) - set(body.without_account)
    numbers = await load_iins_of_officials(work, accounts)
    if _find_member_by_iin_or_name(body, accounts, numbers, command.name, command.iin):
        raise MemberHasAccount
    numbers = body.get_iins_of_members_without_account()
    member = _find_member_by_iin_or_name(body, body.without_account, numbers, command.name, command.iin) or uuid4()
    office = derive_provider_encryption_key_id(body.provider)
    await work.load_person_keys([office])
    number = Personal(person=office, text=command.iin)
    body.appoint_without_account(
        member, command.seat, command.since, Personal(person=office, text=command.name), number
    )
    return member


async def require_not_already_appointed_by_name(
    work: UnitOfWork, body: DecidingBody, account: UUID, name: str, since: date
) -> None:
    """Raise MemberSeatedByName if this user was already appointed to the commission by name, without an account.

    A second appointment would make that person count twice in a quorum.
    """
    if members := _get_accounts_with_seat_on_or_after(body, since).intersection(body.without_account):
        number = (await load_iins_of_officials(work, [account])).get(account)
        if _find_member_by_iin_or_name(body, members, body.get_iins_of_members_without_account(), name, number):
            raise MemberSeatedByName


def _get_accounts_with_seat_on_or_after(body: DecidingBody, since: date) -> set[UUID]:
    return {tenure.account for tenure in body.tenures if tenure.is_seat_held_on_or_after(since)}


def _find_member_by_iin_or_name(
    body: DecidingBody, members: Collection[UUID], numbers: Mapping[UUID, str], name: str, number: str | None
) -> UUID | None:
    """Find a commission member by IIN (`number`), or else by name. Return the member's id, or None.

    A member with the same name but a different IIN does not match.
    """
    if number and (found := next((member for member in members if numbers.get(member) == number), None)):
        return found
    for member in members:
        known_name = body.names.get(member)
        has_same_name = known_name and known_name.text and known_name.text.casefold().split() == name.casefold().split()
        if has_same_name and not (number and member in numbers):
            return member
    return None


async def wrap_member_texts_as_personal_data(
    work: UnitOfWork, body: DecidingBody, texts: dict[UUID, str]
) -> dict[UUID, Personal]:
    """Wrap a text about each member, such as the reason for a recusal, as personal data.

    The text is encrypted with the member's own key, or with the provider's key if the member has no account.
    """
    office = derive_provider_encryption_key_id(body.provider)
    owners = {member: office if member in body.without_account else member for member in texts}
    await work.load_person_keys(owners.values())
    return {member: Personal(person=owners[member], text=text) for member, text in texts.items()}
