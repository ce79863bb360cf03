"""Members of a commission or council who have no account, and whose votes and signatures the secretary records.

Such a member has an id of its own, but no encryption key, so the provider's key encrypts the texts about them.
"""

from uuid import UUID, uuid4

from services.commission.body.commands import AppointMemberWithoutAccount
from services.commission.body.domain import DecidingBody
from services.commission.body.refusals import MemberHasAccount, MemberNumberRequired
from services.commission.duties import are_duties_separated
from shared.case.officials import load_official_numbers
from shared.case.policies import SelfGrantForbidden
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def seat_member_without_account(
    work: UnitOfWork, acting: ActorContext, body: DecidingBody, command: AppointMemberWithoutAccount
) -> UUID:
    """Give the seat and return the member's id. A person keeps one id in a body, so nobody counts twice in a quorum.

    Raises MemberNumberRequired, SelfGrantForbidden or MemberHasAccount.
    """
    if await are_duties_separated(work, body.provider):
        if command.iin is None:
            raise MemberNumberRequired
        if acting.identity.has_number(command.iin):
            raise SelfGrantForbidden().attach_to_field("/iin")
    seated = {t.account for t in body.tenures if t.is_seat_held_on_or_after(command.since)} - set(body.without_account)
    numbers = await load_official_numbers(work, seated)
    if any(_is_same_person(command, body.names.get(account), numbers.get(account)) for account in seated):
        raise MemberHasAccount
    known = (
        member
        for member, number in body.without_account.items()
        if _is_same_person(command, body.names.get(member), number.text if number else None)
    )
    member, office = next(known, uuid4()), derive_provider_encryption_key_id(body.provider)
    await work.load_person_keys([office])
    number = Personal(person=office, text=command.iin) if command.iin else None
    body.appoint_without_account(
        member, command.seat, command.since, Personal(person=office, text=command.name), number
    )
    return member


def _is_same_person(command: AppointMemberWithoutAccount, name: Personal | None, number: str | None) -> bool:
    """Compare the IINs if both are known, and otherwise the names."""
    if command.iin and number:
        return command.iin == number
    return name is not None and (name.text or "").casefold().split() == command.name.casefold().split()


async def build_texts_about_members(
    work: UnitOfWork, body: DecidingBody, texts: dict[UUID, str]
) -> dict[UUID, Personal]:
    """Return each member's text, such as the reason for a recusal, as personal data under the right key."""
    office = derive_provider_encryption_key_id(body.provider)
    owners = {member: office if member in body.without_account else member for member in texts}
    await work.load_person_keys(owners.values())
    return {member: Personal(person=owners[member], text=text) for member, text in texts.items()}
