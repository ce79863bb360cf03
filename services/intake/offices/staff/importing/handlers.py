"""Open the accounts in a staff spreadsheet and grant their roles, all in one transaction.

An import produces the same security log entries and notices as the commands for a single account. It only adds: it
never removes a role, changes a name or sets a password.
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Literal, NamedTuple
from uuid import uuid4

from services.intake.identity.account import accounts
from services.intake.identity.account.domain import Account
from services.intake.identity.account.grants import require_no_self_grant
from services.intake.identity.account.handlers import emit_official_named_event_if_changed
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.operator_limits import has_right_to_manage
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME
from services.intake.offices.staff.importing.refusals import FirstDayTooFar
from services.intake.offices.staff.importing.table import StaffRow
from services.intake.offices.staff.lookup import must_hide_name_and_email_of_account
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.case.refusals import SelfGrantForbidden
from shared.contracts.personal import Personal
from shared.identity.names import can_be_same_person, measure_name_fullness
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.tables.check import TableErrorWithLocation, TableHasInvalidRows, TableValidationResult
from shared.tables.people import NameDiffersFromKnown
from shared.web.commands import ActorContext

MAX_DAYS_UNTIL_FIRST_DAY = 31
"""A printed code opens an official's account, so it must not lie around for months."""


@dataclass(frozen=True)
class StaffImport:
    """A validated staff spreadsheet, with the options that the operator chose for importing it.

    - `rows_by_iin`: each person's rows, in the spreadsheet's order.
    - `confirmed_iins`: the IINs that the operator confirmed as correct, although their accounts have a different name.
    - `new_codes`: whether to replace one-time codes that are still valid, for example because their printout was lost.
    - `first_day`: the day on which the officials start, if the codes are printed in advance.
    """

    rows_by_iin: dict[str, list[StaffRow]]
    confirmed_iins: set[str]
    new_codes: bool
    first_day: date | None


class PersonImportResult(NamedTuple):
    """What a staff import did for one person. It is stored as the command's result, so it must contain no personal data.

    `code` is the id from which the person's new one-time code is derived, if one was issued.
    """

    change: Literal["created", "updated", "unchanged"]
    code: str | None
    name_differs: bool


def parse_import_results(result: str) -> list[PersonImportResult]:
    return [PersonImportResult(*outcome) for outcome in json.loads(result)]


async def import_staff(work: UnitOfWork, acting: ActorContext, table: StaffImport) -> str:
    """Open the accounts and grant the roles in a staff spreadsheet. Return a JSON list with each person's `PersonImportResult`.

    Raise TableHasInvalidRows if any cells conflict with existing accounts.
    """
    needed_until = _compute_end_of_first_day(table.first_day, work.now)
    await work.prefetch_events((), [accounts.account_stream_id(acting.secret, iin) for iin in table.rows_by_iin])
    problems = [
        problem
        for rows in table.rows_by_iin.values()
        for problem in await _find_conflicts_with_account(work, acting, table, rows)
    ]
    if problems:
        raise TableHasInvalidRows(TableValidationResult(0, tuple(problems)))
    opened = await accounts.get_or_open_accounts(work, acting.secret, list(table.rows_by_iin))
    await work.prefetch_events([str(account.account) for account in opened])
    outcomes = []
    for account, (iin, rows) in zip(opened, table.rows_by_iin.items(), strict=True):
        is_confirmed = iin in table.confirmed_iins
        outcomes.append(
            _grant_roles_and_issue_one_time_code(
                acting.caller, account, rows, is_confirmed, table.new_codes, needed_until
            )
        )
        if not outcomes[-1].name_differs:
            await emit_official_named_event_if_changed(work, account)
            await save_account(work, account)
    return json.dumps(outcomes)


def _compute_end_of_first_day(first_day: date | None, now: datetime) -> datetime:
    """Return the time until which a code must work at least. A new code's lifetime starts then."""
    today = now.astimezone(DEFAULT_TIME_ZONE).date()
    if first_day is None or first_day < today:
        return now
    if first_day > today + timedelta(days=MAX_DAYS_UNTIL_FIRST_DAY):
        raise FirstDayTooFar(days=MAX_DAYS_UNTIL_FIRST_DAY)
    return datetime.combine(first_day, time(23, 59, 59), DEFAULT_TIME_ZONE)


async def _find_conflicts_with_account(
    work: UnitOfWork, acting: ActorContext, table: StaffImport, rows: Sequence[StaffRow]
) -> list[TableErrorWithLocation]:
    """Compare one person's spreadsheet rows with their existing account, and return the errors.

    The errors are a role that the operator may not grant to themselves, and a name that differs from the account's.

    A citizen's name is not compared here. A refused import is not logged, so the operator could otherwise use it to
    guess a name that they may not read.
    """
    fullest, problems = _find_row_with_fullest_name(rows), []
    if (account := await accounts.find_account_by_iin_or_bin(work, acting.secret, fullest.iin)) is None:
        return []
    for row in rows:
        try:
            require_no_self_grant(acting.caller, account, row.grants)
        except SelfGrantForbidden as refused:
            problems.append((row.role_at, refused.code()))
    is_doubtful = fullest.iin not in table.confirmed_iins and _does_account_have_different_name(account, fullest.name)
    if is_doubtful and not await must_hide_name_and_email_of_account(work, acting.caller, account):
        problems.append((fullest.name_at, NameDiffersFromKnown.code()))
    return [TableErrorWithLocation(at.sheet, at.cell, code, {}, at.heading) for at, code in problems]


def _find_row_with_fullest_name(rows: Sequence[StaffRow]) -> StaffRow:
    return max(rows, key=lambda row: measure_name_fullness(row.name))


def _does_account_have_different_name(account: Account, name: str) -> bool:
    return not can_be_same_person((account.name.text if account.name else None) or "", name)


def _grant_roles_and_issue_one_time_code(
    caller: Caller,
    account: Account,
    rows: Sequence[StaffRow],
    is_confirmed: bool,
    new_codes: bool,
    needed_until: datetime,
) -> PersonImportResult:
    """Grant one person the roles in their spreadsheet rows, and issue a one-time code if they have no password.

    Change nothing if the account has a wholly different name that the operator has not confirmed. The IIN may be
    mistyped, and the roles would then go to an unrelated citizen.
    """
    name = _find_row_with_fullest_name(rows).name
    if not is_confirmed and _does_account_have_different_name(account, name):
        return PersonImportResult("unchanged", None, name_differs=True)
    is_new, held = bool(account.pending_events), account.grants
    if account.name is None:
        account.set_name(Personal(person=account.account, text=name), account.language)
    for grant in (grant for row in rows for grant in row.grants):
        account.grant_role(grant)
    code, has_valid_code = None, account.password_code is not None and needed_until <= account.password_code.until
    if account.credential is None and (new_codes or not has_valid_code) and has_right_to_manage(caller, account):
        account.issue_password_code(code := uuid4(), needed_until + PASSWORD_CODE_LIFETIME)
    change: Literal["created", "updated", "unchanged"] = (
        "created" if is_new else "unchanged" if account.grants == held else "updated"
    )
    return PersonImportResult(change, str(code) if code else None, name_differs=False)
