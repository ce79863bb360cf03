"""The HTTP route that shows a citizen which government offices have read their personal data."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account import accounts
from services.intake.identity.account.schemas import DisclosuresPage
from services.intake.offices.search.projections import query_offices_by_application
from shared.case.loading import load_registrations
from shared.case.successors import get_original_id_from_registration
from shared.contracts.counter_scope import CounterScope
from shared.contracts.topics import CASE_SERVICES
from shared.identity.digests import derive_id_for_person_without_account
from shared.kernel.store.event_store import EventStore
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
        applications = await _select_applications_within_scope(work.store, applications, scope)
    holder_id = derive_id_for_person_without_account(account.holder)
    page = await build_page_of_personal_data_reads(
        work, caller.account, applications, language, cursor, limit, holder_id
    )
    signed = sign_application_ids(request.app.state.secret, caller, applications)
    links = [f"/api/{service}/v1{DISCLOSURES_PATH}?applications={signed}" for service in CASE_SERVICES[1:]]
    return DisclosuresPage(items=page.items, next=page.next, elsewhere=links)


async def _select_applications_within_scope(
    store: EventStore, applications: list[UUID], scope: CounterScope
) -> list[UUID]:
    """Return the applications that a limited password covers. A new one may not be in the search index yet."""
    subjects = {str(application) for application in applications}
    registrations, offices = (
        await load_registrations(store, subjects),
        await query_offices_by_application(store, subjects),
    )
    return [
        application
        for application in applications
        if (registered := registrations.get(str(application)))
        and scope.covers_application(
            get_original_id_from_registration(application, registered),
            offices.get(str(application), [registered.provider]),
        )
    ]
