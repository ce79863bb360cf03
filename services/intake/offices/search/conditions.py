"""Turns a search text into a condition on the search index: by number, by IIN or BIN, or else by words."""

from typing import Annotated

from fastapi import Depends, Request

from services.intake.identity.account import accounts
from services.intake.identity.account.login import get_installation_secret
from services.intake.numbers import extract_application_numbers
from services.intake.offices.search.normalization import build_tsquery, extract_iin_or_bin
from services.intake.offices.search.projections import WORDS_MATCH_SQL, SearchCondition, query_numbers_by_old_number
from shared.case.people.read_access import CasePart, list_roles_reading_all_office_cases
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.pasted_numbers import find_written_numbers
from shared.web.access import allow_roles

CallerAllowedToSearch = Annotated[Caller, Depends(allow_roles(*list_roles_reading_all_office_cases(CasePart.SUMMARY)))]
ID_IN_LIST_SQL = "subject = any({}::text[])"
NUMBER_IN_LIST_SQL = "number = any({}::text[])"


async def build_application_number_condition(work: UnitOfWork, text: str) -> SearchCondition:
    """A text that looks like an application's number can also be the old number of a case that was taken over."""
    numbers = await extract_application_numbers(work, text)
    taken_over = await query_numbers_by_old_number(work.store, text) if numbers else []
    return SearchCondition(NUMBER_IN_LIST_SQL, [*numbers, *taken_over])


async def build_search_condition(request: Request, work: UnitOfWork, text: str) -> SearchCondition:
    """Return the condition for a search text. Each word must be the beginning of a word of the name or the title."""
    person = extract_iin_or_bin(text)
    is_number_surer = not person or any(
        number.prefix.isascii() and number.prefix for number in find_written_numbers(text)
    )
    if is_number_surer and (by_number := await build_application_number_condition(work, text)).value:
        return by_number
    if person:
        account = await accounts.find_account_by_iin_or_bin(work, get_installation_secret(request), person)
        applications = (
            (*account.applications, *account.represented_applications, *account.list_part_by_application)
            if account and not account.erased
            else ()
        )
        return SearchCondition(ID_IN_LIST_SQL, [str(application) for application in applications])
    if tsquery := build_tsquery(text):
        return SearchCondition(WORDS_MATCH_SQL, tsquery)
    return SearchCondition(ID_IN_LIST_SQL, [])
