"""REST routes with which operators and auditors manage officials, their roles and the staff positions that procedures
need.
"""

from collections import Counter
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX, OperatorCommandRequest, OperatorOrAuditorCaller
from services.intake.identity.account import accounts
from services.intake.identity.account.login import get_installation_secret
from services.intake.identity.account.password_codes import PASSWORD_CODE_LIFETIME
from services.intake.identity.account.schemas import PasswordSetupCodeResponse
from services.intake.offices.staff import commands, handlers
from services.intake.offices.staff.handlers import ACCOUNT_PATH
from services.intake.offices.staff.lookup import (
    build_official_summaries,
    must_hide_name_and_email_of_account,
    search_accounts_by_iin_or_bin,
    search_officials,
)
from services.intake.offices.staff.posts import list_required_staff_positions
from services.intake.offices.staff.schemas import (
    OfficialListItem,
    PersonShown,
    StaffPositionResponse,
    build_official_role_response,
    build_person_response,
)
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.providers import build_provider_and_office_titles
from shared.case.people.read_access import CasePart, can_read_every_case
from shared.identity.digests import derive_one_time_code
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.store.lookups import find_application_numbers
from shared.pagination import Cursor, Page, PageSize
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["staff"])


@router.get("/posts", name="list_posts", summary="List the roles that current procedures need, with holder counts")
async def list_staff_positions(
    request: Request, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> list[StaffPositionResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    unexpired = await load_regulation_edition_contents(work.store, active_at=work.now)
    in_force = [e for e in unexpired if e.act.in_force.includes_day(e.act.get_local_date(work.now))]
    # A procedure's last edition in force counts, or else its last future one.
    edition_by_procedure = {edition.code: edition for edition in (*unexpired, *in_force)}
    editions = [edition_by_procedure[code] for code in sorted(edition_by_procedure)]
    if get_service_node(request).is_demonstration:
        # A demonstration publishes the example act by itself, and brings the people for it.
        editions = [edition for edition in editions if not edition.act.is_only_for_copying]
    required_posts, scope_titles = list_required_staff_positions(editions), build_provider_and_office_titles(editions)
    holder_counts = Counter(
        grant for account in await accounts.list_role_holders(work, *required_posts) for grant in account.grants
    )
    return [
        StaffPositionResponse(
            **dict(build_official_role_response(post, scope_titles, language)), people=holder_counts[post]
        )
        for post in required_posts
    ]


@router.get(
    "/accounts", name="officials", summary="Officials, by name", dependencies=[Depends(ReadYourWrites("officials"))]
)
async def list_officials(
    request: Request,
    caller: OperatorOrAuditorCaller,
    language: RequestLanguage,
    role: Role | None = None,
    provider: str | None = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> Page[OfficialListItem]:
    """List all officials, or only those who hold the given role at the given service provider (government office)."""
    work = await begin_unit_of_work_for_reading(request, caller)
    holders = await accounts.list_role_holders(work, AccountRoleGrant(role=role, provider=provider)) if role else None
    account_ids = None if holders is None else [account.account for account in holders]
    return await search_officials(work, language, None, account_ids, cursor, limit)


@router.post(
    "/accounts/searches",
    name="look_up",
    summary="Search for an account",
    dependencies=[Depends(allow_without_idempotency_key)],
)
async def search_accounts(
    request: Request, caller: OperatorOrAuditorCaller, language: RequestLanguage, command: commands.SearchAccounts
) -> Page[OfficialListItem]:
    """Find any account, including an applicant's, by IIN or BIN. For other text, return the first officials with a
    matching name. An operator does not get a citizen's name.
    """
    work = await begin_unit_of_work_for_reading(request, caller)
    matches = await search_accounts_by_iin_or_bin(work, get_installation_secret(request), command.who)
    if matches is None:
        return await search_officials(work, language, command.who, None, None, 50)
    await log_data_access(request, caller, [account.account for account in matches])
    items = await build_official_summaries(work, matches, language)
    if matches and await must_hide_name_and_email_of_account(work, caller, matches[0]):
        items = [item.model_copy(update={"name": None}) for item in items]
    return Page(items=items)


@router.get(ACCOUNT_PATH, name="show", summary="An account", dependencies=[Depends(ReadYourWrites())])
async def get_account(
    request: Request, account: UUID, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> PersonShown:
    """Return an account. An operator is not shown any account's applications, or a citizen's name and email address."""
    work = await begin_unit_of_work_for_reading(request, caller)
    aggregate = await accounts.load_account_by_id(work, account)
    await log_data_access(request, caller, [account])
    cases = (*aggregate.applications, *aggregate.represented_applications, *aggregate.list_part_by_application)
    readable_cases = cases if can_read_every_case(caller, CasePart.SUMMARY) else ()
    application_numbers = await find_application_numbers(work.store, map(str, readable_cases))
    person = build_person_response(
        aggregate,
        application_numbers,
        build_provider_and_office_titles(await load_regulation_edition_contents(work.store)),
        language,
    )
    if await must_hide_name_and_email_of_account(work, caller, aggregate):
        return person.model_copy(update={"name": None, "email": None, "withheld": True})
    return person


@router.post(
    f"{ACCOUNT_PATH}/codes", name="give_code", status_code=201, summary="Issue a one-time code for setting a password"
)
async def issue_account_password_code(
    request: Request, account: UUID, by: OperatorCommandRequest
) -> PasswordSetupCodeResponse:
    accepted = await by.execute(handlers.issue_password_code, account)
    return PasswordSetupCodeResponse(
        code=derive_one_time_code(get_installation_secret(request), UUID(accepted.id)), days=PASSWORD_CODE_LIFETIME.days
    )
