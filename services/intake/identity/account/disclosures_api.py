"""The HTTP route that shows a citizen which government offices have read their personal data."""

from fastapi import APIRouter, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.identity.account.schemas import DisclosuresPage
from shared.case.loading import load_case
from shared.case.people.representation import is_case_within_login_scope
from shared.contracts.topics import READERS
from shared.identity.digests import derive_id_for_person_without_account
from shared.pagination import Cursor, PageSize
from shared.web.command_execution import get_service_node
from shared.web.disclosures import (
    DISCLOSURES_PATH,
    MAX_APPLICATION_IDS_IN_SIGNED_LINK,
    ApplicantCaller,
    build_page_of_personal_data_reads,
    sign_application_ids,
)
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.get(DISCLOSURES_PATH, summary="List which offices opened the caller's data, newest first")
async def list_my_disclosures(
    request: Request, caller: ApplicantCaller, language: RequestLanguage, cursor: Cursor = None, limit: PageSize = 50
) -> DisclosuresPage:
    """List who has read the caller's account, the caller's applications, or a list of recipients that names the caller."""
    work = await get_service_node(request).begin_unit_of_work()
    account = await accounts.load_account_by_id(work, caller.account)
    applications = [*account.list_part_by_application, *account.applications][-MAX_APPLICATION_IDS_IN_SIGNED_LINK:]
    if scope := caller.counter_scope:
        await work.prefetch_events(map(str, applications))
        applications = [a for a in applications if is_case_within_login_scope(await load_case(work, a), scope)]
    holder_id = derive_id_for_person_without_account(account.holder)
    page = await build_page_of_personal_data_reads(
        work, caller.account, applications, language, cursor, limit, holder_id
    )
    signed = sign_application_ids(request.app.state.secret, caller, applications)
    links = [f"/api/{service}/v1{DISCLOSURES_PATH}?applications={signed}" for service in READERS["intake"]]
    return DisclosuresPage(items=page.items, next=page.next, elsewhere=links)
