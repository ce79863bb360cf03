"""The auditor's route to the access log. It adds officials' names and a description of the data that was read."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import Field, computed_field

from shared.case.people.expert_secrecy import select_own_cases_with_experts
from shared.case.people.officials import load_names_of_officials
from shared.contracts.schema_names import published_as
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.kernel.store import access_log
from shared.pagination import Cursor, Page, PageSize
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller
from shared.web.language import RequestLanguage
from shared.web.operations.access import AuditorCaller

MAX_IDS_IN_ACCESS_LOG_FILTER = 100


@published_as("OpeningShown")
class PersonalDataAccessResponse(access_log.PersonalDataAccessEntry):
    """An access log entry for the auditor. `account` is the account that read the data."""

    name: str | None = Field(description="An official's name or an agency's title", examples=["Ерлан Сағатов"])
    what: str = Field(description="What was read, in the caller's language", examples=["өтініш"])

    @computed_field(description="The reader used the token in the server's home folder, and not a login")  # type: ignore[prop-decorator]
    @property
    def server_token(self) -> bool:
        return self.account == SERVER_TOKEN_ACCOUNT


def add_access_log_routes(router: APIRouter) -> None:
    router.get("/openings", name="_openings", summary="List who read whose personal data")(_list_access_log_entries)


async def _list_access_log_entries(
    request: Request,
    caller: AuditorCaller,
    language: RequestLanguage,
    subject: Annotated[
        list[UUID] | None, Query(max_length=MAX_IDS_IN_ACCESS_LOG_FILTER, description="Only these subjects")
    ] = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> Page[PersonalDataAccessResponse]:
    """The caller's own cases with an examination are left out, so a page can be short or empty and have a `next`."""
    work = await get_service_node(request).begin_unit_of_work()
    page = await access_log.list_access_log_entries(work.store.pool, subject, cursor, limit)
    own = await select_own_cases_with_experts(work, identify_caller(request, caller), (o.subject for o in page.items))
    officials = await load_names_of_officials(work, {opening.account for opening in page.items})
    items = [
        PersonalDataAccessResponse(
            **dict(o),
            name=o.agency.title if o.agency else officials[o.account].name,
            what=describe_data_read_by_route(o.route, language),
        )
        for o in page.items
        if o.subject not in own
    ]
    return Page(items=items, next=page.next)


def describe_data_read_by_route(route: str, language: Language) -> str:
    """Return a translated label for the data that a route reads, for display in the access log.

    The label comes from the last segment of the route's path that has a translation.

    In the agencies' API, a key such as `agencies/people` takes precedence over the segment's own.
    """
    names_by_key = load_display_names("openings")
    prefixes = ("agencies/", "") if route.startswith("/api/agencies/") else ("",)
    keys = (prefix + part for part in reversed(route.split("/")) for prefix in prefixes)
    word = next((key for key in keys if key in names_by_key), "other")
    return names_by_key[word].render(language, {})
