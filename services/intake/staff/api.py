"""REST routes with which operators and auditors manage officials, their roles and the posts that procedures need."""

from collections import Counter
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import PREFIX, ByOperator, OperatorOrAuditorCaller
from services.intake.account import accounts
from services.intake.account.handlers import PASSWORD_CODE_LIFETIME
from services.intake.account.login import get_installation_secret
from services.intake.account.schemas import PasswordCodeShown
from services.intake.edition.editions import list_current_editions
from services.intake.staff import commands, handlers
from services.intake.staff.lookup import build_official_lines, search_by_iin_or_bin, search_officials
from services.intake.staff.posts import build_scope_titles, list_required_posts
from services.intake.staff.schemas import (
    OfficialLine,
    PersonShown,
    PostShown,
    build_office_response,
    build_person_response,
)
from shared.case.loading import load_edition_contents
from shared.identity.digests import derive_one_time_code
from shared.identity.roles import Grant, Role
from shared.kernel.store.lookups import find_application_numbers
from shared.pagination import Cursor, Page, PageSize
from shared.web.command_execution import Accepted
from shared.web.command_request import begin_read_work, log_data_access
from shared.web.idempotency import no_key_needed
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

ACCOUNT_PATH = "/accounts/{account}"

router = APIRouter(prefix=PREFIX, tags=["staff"])


@router.get("/posts", summary="List the roles that current procedures need, with holder counts")
async def list_posts(request: Request, caller: OperatorOrAuditorCaller, language: RequestLanguage) -> list[PostShown]:
    work = await begin_read_work(request, caller)
    current = (published.edition for published, _ in await list_current_editions(work.store, work.now))
    editions = [edition for edition in current if not edition.act.has_expired(work.now)]
    required_posts, scope_titles = list_required_posts(editions), build_scope_titles(editions)
    holder_counts = Counter(
        grant for account in await accounts.list_role_holders(work, *required_posts) for grant in account.grants
    )
    return [
        PostShown(**dict(build_office_response(post, scope_titles, language)), people=holder_counts[post])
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
) -> Page[OfficialLine]:
    """List all officials, or only those who hold the given role for the given provider."""
    work = await begin_read_work(request, caller)
    holders = await accounts.list_role_holders(work, Grant(role=role, provider=provider)) if role else None
    account_ids = None if holders is None else [account.account for account in holders]
    return await search_officials(work, language, None, account_ids, cursor, limit)


@router.post("/accounts/searches", summary="Search for an account", dependencies=[Depends(no_key_needed)])
async def look_up(
    request: Request, caller: OperatorOrAuditorCaller, language: RequestLanguage, command: commands.LookUp
) -> Page[OfficialLine]:
    """Find any account, including an applicant's, by IIN or BIN. For other text, return the first officials with a
    matching name.
    """
    work = await begin_read_work(request, caller)
    matches = await search_by_iin_or_bin(work, get_installation_secret(request), command.who)
    if matches is None:
        return await search_officials(work, language, command.who, None, None, 50)
    await log_data_access(request, caller, [account.account for account in matches])
    return Page(items=await build_official_lines(work, matches, language))


@router.get(ACCOUNT_PATH, name="show", summary="An account", dependencies=[Depends(ReadYourWrites())])
async def get_account(
    request: Request, account: UUID, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> PersonShown:
    work = await begin_read_work(request, caller)
    aggregate = await accounts.load_by_id(work, account)
    await log_data_access(request, caller, [account])
    application_numbers = await find_application_numbers(
        work.store,
        map(str, (*aggregate.applications, *aggregate.represented_applications, *aggregate.list_part_by_application)),
    )
    return build_person_response(
        aggregate, application_numbers, build_scope_titles(await load_edition_contents(work.store)), language
    )


@router.put(f"{ACCOUNT_PATH}/grants", name="hold_roles", summary="Replace an account's roles")
async def set_roles(account: UUID, by: ByOperator, command: commands.HoldRoles) -> Accepted:
    """Set the full list of the account's roles. Tokens already issued stay valid until they expire."""
    return await by.execute(handlers.replace_roles, account, command)


@router.post(f"{ACCOUNT_PATH}/name", name="call", summary="Correct the name on an account")
async def correct_name(account: UUID, by: ByOperator, command: commands.Call) -> Accepted:
    """Change the name of the account's holder."""
    return await by.execute(handlers.rename_account, account, command)


@router.post(f"{ACCOUNT_PATH}/codes", status_code=201, summary="Issue a one-time code for setting a password")
async def give_code(request: Request, account: UUID, by: ByOperator) -> PasswordCodeShown:
    accepted = await by.execute(handlers.issue_code, account)
    return PasswordCodeShown(
        code=derive_one_time_code(get_installation_secret(request), UUID(accepted.id)), days=PASSWORD_CODE_LIFETIME.days
    )
