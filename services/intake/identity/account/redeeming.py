"""Redeem a one-time code, either to set a password or to give an existing password access to another office's cases.

A password set with the operator's code opens all of the holder's cases. A password set with a clerk's code opens only
the cases of that clerk's office. A citizen who also has a case at a second office enters that office's code together
with the existing password. The password then opens the cases of both offices.
"""

from uuid import uuid4

from services.intake.identity.account import accounts
from services.intake.identity.account.commands import ActivateApplicantAccount, SetPasswordWithOneTimeCode
from services.intake.identity.account.counter import get_office_that_registered_case
from services.intake.identity.account.domain import Account
from services.intake.identity.account.handlers import is_password_correct, store_password
from services.intake.identity.account.notices import save_account
from services.intake.identity.account.password_codes import IdentifiedBy, OneTimePasswordSetupCode
from services.intake.identity.account.refusals import (
    AccountAlreadyActivated,
    CodeNotConfirmed,
    InvalidAccountActivationCode,
    LoginFailed,
    PasswordCodeNotAccepted,
)
from services.intake.numbers import find_application_by_number
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.representation import is_case_within_login_scope, is_filed_by_representative
from shared.contracts.counter_scope import CounterScope
from shared.identity.digests import derive_one_time_code, is_same_one_time_code
from shared.kernel.commands.unit_of_work import UnitOfWork


async def set_password_with_code(work: UnitOfWork, secret: bytes, command: SetPasswordWithOneTimeCode) -> str:
    """Set a password with a one-time code from the operator or a clerk. Raise PasswordCodeNotAccepted or CodeNotConfirmed."""
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    code = _find_password_code_matching_text(work, secret, account, command.code) if account else None
    if account is None or code is None:
        raise PasswordCodeNotAccepted
    return await _redeem_issued_password_code(work, account, code, command.password)


async def activate_applicant_account(work: UnitOfWork, secret: bytes, command: ActivateApplicantAccount) -> str:
    """Activate an applicant's cabinet (personal account page) with the one-time code printed on a receipt.

    A receipt carries one of two kinds of code. A code that a clerk issued later sets or resets the password. The
    original code, printed at registration, has these limits, so that nobody can take over an account with it:

    - A user who already has a password must enter that password.
    - An official must have set a password before.
    - Only the applicant can use the code, and only if no representative filed the application.

    Raise InvalidAccountActivationCode if the IIN or BIN, the application number or the code is wrong. Raise
    AccountAlreadyActivated if the cabinet is active and the code adds nothing to it or comes with another password.
    """
    account = await accounts.find_account_by_iin_or_bin(work, secret, command.number)
    application = await find_application_by_number(work, command.application)
    if account is None or application not in (*account.applications, *account.represented_applications):
        raise InvalidAccountActivationCode
    if code := _find_password_code_matching_text(work, secret, account, command.code):
        return await _redeem_issued_password_code(work, account, code, command.password)
    if application is None or application not in account.applications:
        raise InvalidAccountActivationCode
    if not is_same_one_time_code(command.code, derive_one_time_code(secret, application)):
        raise InvalidAccountActivationCode
    return await _redeem_code_from_registration_receipt(
        work, account, await load_case(work, application), command.password
    )


def is_code_on_registration_receipt_usable(account: Account, case: Case) -> bool:
    """Return whether the one-time code that was printed on this case's receipt at registration can still be used.

    The code either activates the cabinet, or lets the applicant's password open the cases of this case's office too.
    """
    if (
        account.erased
        or is_filed_by_representative(case)
        or case.application in account.used_receipts
        or is_annulment_pending_or_done(case)
    ):
        return False
    return not (account.claimed and is_case_within_login_scope(case, account.counter_scope))


def list_issued_password_codes(work: UnitOfWork, account: Account) -> list[OneTimePasswordSetupCode]:
    """Return the account's valid one-time password code, and the codes that wait for a second official's confirmation."""
    code = account.password_code
    return [
        *([code] if code and account.is_password_code_valid(code, work.now) else []),
        *(
            OneTimePasswordSetupCode(asked.id, asked.until, asked.application, offices=(asked.office,))
            for asked in account.list_open_requests(work.now)
            if asked.name is None
        ),
    ]


def _find_password_code_matching_text(
    work: UnitOfWork, secret: bytes, account: Account, text: str
) -> OneTimePasswordSetupCode | None:
    codes = list_issued_password_codes(work, account)
    return next((code for code in codes if is_same_one_time_code(text, derive_one_time_code(secret, code.id))), None)


async def _redeem_code_from_registration_receipt(work: UnitOfWork, account: Account, case: Case, password: str) -> str:
    if is_filed_by_representative(case) or is_annulment_pending_or_done(case):
        raise InvalidAccountActivationCode
    office = get_office_that_registered_case(case)
    if account.claimed:
        if not is_code_on_registration_receipt_usable(account, case):
            raise AccountAlreadyActivated
        if not await is_password_correct(work, account, password):
            raise AccountAlreadyActivated from LoginFailed()  # the cause makes it count as a wrong guess
        account.add_offices_to_password((office,), case.application)
    else:
        account.activate_applicant_account(case.application)
        if account.credential is None and not account.official_roles:
            await _store_password_set_with_clerk_code(work, account, password, (office,))
        elif not await is_password_correct(work, account, password):
            raise InvalidAccountActivationCode
    await save_account(work, account, office)
    return str(account.account)


async def _redeem_issued_password_code(
    work: UnitOfWork, account: Account, code: OneTimePasswordSetupCode, password: str
) -> str:
    """Set a password with a one-time code, which ends all sessions. Activate the cabinet if the user has a case.

    A password that was set with a clerk's code opens only the cases of that clerk's office. If the user enters a new
    clerk's code with their current password, the password stays and opens the new office's cases too. That needs no
    confirmation by a second official.
    """
    offices = code.offices
    if code.application and not offices:  # issued by an earlier release
        offices = ((await load_case(work, code.application)).registered.provider,)
    if code.is_issued_at_office_counter and account.credential and await is_password_correct(work, account, password):
        account.cancel_password_code(code.id)
        if account.counter_scope and not set(offices) <= set(account.counter_scope.offices):
            account.add_offices_to_password(offices, code.application)
    elif code.id in account.counter_requests:
        raise CodeNotConfirmed from LoginFailed()  # the cause makes it count as a wrong guess
    else:
        if code.is_issued_at_office_counter:
            await _store_password_set_with_clerk_code(work, account, password, offices)
        else:
            await store_password(work, account, password, IdentifiedBy.OPERATOR)
    if (cases := (*account.applications, *account.represented_applications)) and not account.claimed:
        account.activate_applicant_account(code.application or cases[-1])
    if code.first:
        account.confirm_identity()
    await save_account(work, account, offices[0] if offices else None)
    return str(account.account)


async def _store_password_set_with_clerk_code(
    work: UnitOfWork, account: Account, password: str, offices: tuple[str, ...]
) -> None:
    await store_password(work, account, password, IdentifiedBy.COUNTER, CounterScope(offices=offices, key=uuid4()))
