"""REST routes for clerks' requests to change an account, and for the notices that an account's holder gets."""

from collections.abc import Iterator
from typing import Annotated

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, AnyCaller
from services.intake.identity.account import accounts, counter, notices, sessions
from services.intake.identity.account.domain import Account
from services.intake.identity.account.password_codes import CounterRequest
from services.intake.identity.account.schemas import (
    AccountNoticeListItem,
    AccountSecurityResponse,
    CounterRequestListItem,
)
from shared.case.case import Case
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.case.people.providers import build_provider_and_office_titles
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.lookups import find_application_numbers
from shared.texts.texts import get_display_name_for_code
from shared.web.access import allow_roles
from shared.web.available_commands.offer import CandidateCommand
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

ConfirmingOfficialCaller = Annotated[Caller, Depends(allow_roles(*counter.ROLES_THAT_CONFIRM_CLERK_REQUESTS))]

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.get("/accounts/me/security", summary="Get the limits of the caller's login and the notices about the account")
async def get_my_account_security(
    request: Request, caller: AnyCaller, language: RequestLanguage
) -> AccountSecurityResponse:
    work, scope = await begin_unit_of_work_for_reading(request, caller), caller.counter_scope
    changes = await notices.list_account_change_notices(work, str(caller.account), scope)
    has_offices = scope is not None or any(notice.office for notice in changes)
    titles = build_provider_and_office_titles(await load_regulation_edition_contents(work.store)) if has_offices else {}

    def get_office_title(office: str) -> str:
        return getattr(titles[office], language) if office in titles else office

    return AccountSecurityResponse(
        limited_to=None if scope is None else [get_office_title(office) for office in scope.offices],
        by_certificate=await sessions.can_skip_old_password(work.store.pool, caller.session),
        by_password=await sessions.is_session_opened_by_password_alone(work.store.pool, caller.session),
        notices=[
            AccountNoticeListItem(
                change=notice.change,
                text=get_display_name_for_code("account-changes", notice.change, language),
                at=notice.happened_at,
                official=notice.official.text if notice.official else None,
                office=get_office_title(notice.office) if notice.office else None,
            )
            for notice in changes
        ],
    )


@router.get("/counter-requests", summary="List colleagues' requests that wait for the caller's confirmation")
async def list_counter_requests(request: Request, caller: ConfirmingOfficialCaller) -> list[CounterRequestListItem]:
    return await list_requests_of_colleagues(await begin_unit_of_work_for_reading(request, caller), caller)


async def list_requests_of_colleagues(work: UnitOfWork, caller: Caller) -> list[CounterRequestListItem]:
    waiting = [asked for _, asked in await counter.list_open_requests_to_change_accounts(work, caller)]
    numbers = (
        await find_application_numbers(work.store, {str(asked.application) for asked in waiting}) if waiting else {}
    )
    return [
        CounterRequestListItem(
            id=asked.id,
            change="name" if asked.name else "password",
            application=asked.application,
            number=numbers[str(asked.application)],
            clerk=await accounts.find_account_holder_name(work, asked.clerk),
            until=asked.until,
        )
        for asked in waiting
        if asked.clerk != caller.account
    ]


async def list_commands_to_decide_clerk_requests(
    work: UnitOfWork, case: Case, caller: Caller
) -> list[CandidateCommand]:
    """Return the commands that confirm or decline the clerks' open requests to change an account in this case."""
    commands: list[CandidateCommand] = []
    for account, asked in await counter.list_open_requests_to_change_accounts(work, caller):
        if asked.application == case.application:
            clerk = await accounts.find_account_holder_name(work, asked.clerk)
            commands += _iter_confirm_and_decline_commands(case, account, asked, clerk)
    return commands


def _iter_confirm_and_decline_commands(
    case: Case, account: Account, asked: CounterRequest, clerk: str | None
) -> Iterator[CandidateCommand]:
    holder = asked.name.text if asked.name else counter.get_account_holder_name_in_case(case, account)
    summary = {"holder": holder or UNKNOWN_NAME_PLACEHOLDER, "clerk": clerk or UNKNOWN_NAME_PLACEHOLDER}
    path_params, preset, item = {"application": case.application}, {"request": str(asked.id)}, str(asked.id)
    if asked.name:
        yield CandidateCommand(
            "confirm-account-name", counter.confirm_request, path_params, preset, item=item, summary_values=summary
        )
    else:
        yield CandidateCommand(
            "confirm-code", counter.confirm_request, path_params, preset, item=item, summary_values=summary
        )
    yield CandidateCommand(
        "decline-counter-request", counter.decline_request, path_params, preset, item=item, summary_values=summary
    )
