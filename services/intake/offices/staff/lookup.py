"""Look up officials by name, or any account by IIN or BIN, together with the official roles they hold."""

from collections.abc import Iterable, Sequence
from uuid import UUID

from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.offices.staff import projections
from services.intake.offices.staff.schemas import OfficialListItem, build_official_role_responses
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.providers import build_provider_and_office_titles
from shared.case.people.read_access import CasePart, can_read_every_case
from shared.identity.number import InvalidIdentificationNumber, parse_iin
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import Page
from shared.texts.languages import Language
from shared.texts.pasted import remove_separators_from_pasted_number


async def search_officials(
    work: UnitOfWork,
    language: Language,
    name_part: str | None,
    account_ids: Iterable[UUID] | None,
    cursor: str | None,
    limit: int,
) -> Page[OfficialListItem]:
    """Return a page of officials, optionally filtered by part of their name or limited to some accounts."""
    page_ids, next_cursor = await projections.list_official_ids(work.store, name_part, account_ids, cursor, limit)
    return Page(
        items=await build_official_summaries(
            work, [await accounts.load_account_by_current_or_former_id(work, a) for a in page_ids], language
        ),
        next=next_cursor,
    )


async def search_accounts_by_iin_or_bin(work: UnitOfWork, secret: bytes, search_text: str) -> list[Account] | None:
    """Find the account whose IIN or BIN is the search text, and return it in a list.

    The list is empty if there is no such account. Return None if the text is not a number at all. Raise
    InvalidIdentificationNumber if it is a number but not a valid IIN or BIN.
    """
    digits = remove_separators_from_pasted_number(search_text)
    if not digits.isdecimal():
        return None
    try:
        account = await accounts.find_account_by_iin_or_bin(work, secret, parse_iin(digits))
    except InvalidIdentificationNumber as error:
        raise error.attach_to_field("/who") from None
    return [account] if account and not account.erased else []


async def must_hide_name_and_email_of_account(work: UnitOfWork, caller: Caller, account: Account) -> bool:
    """Return whether the name and email address of this account's holder must be hidden from the caller.

    An operator may see the names of current and former officials, but not those of citizens.
    """
    if can_read_every_case(caller, CasePart.SUMMARY) or account.official_roles:
        return False
    former_officials, _ = await projections.list_official_ids(work.store, None, [account.account], None, 1)
    return not former_officials


async def build_official_summaries(
    work: UnitOfWork, holders: Sequence[Account], language: Language
) -> list[OfficialListItem]:
    scope_titles = build_provider_and_office_titles(await load_regulation_edition_contents(work.store))
    return [
        OfficialListItem(
            account=account.account,
            name=account.name.text if account.name else None,
            offices=build_official_role_responses(account.grants, scope_titles, language),
        )
        for account in holders
    ]
