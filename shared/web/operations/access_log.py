"""The auditor's route to the access log. It adds officials' names and a description of the data that was read."""

from itertools import chain
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import Field, computed_field

from shared.case.people.expert_secrecy import select_own_cases_with_experts
from shared.case.people.officials import load_names_of_officials
from shared.case.people.parties import CallerIdentity
from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import access_log
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller
from shared.web.language import RequestLanguage
from shared.web.operations.access import AuditorCaller

MAX_IDS_IN_ACCESS_LOG_FILTER = 100
ROUTE_THAT_LOGS_RECUSED_EXPERTS = "/api/expertise/v1/expertises/{application}"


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
    """The caller's own cases with an examination are left out."""
    work = await get_service_node(request).begin_unit_of_work()
    after = decode_cursor(cursor, tuple[access_log.AccessLogPosition])[0] if cursor else 0
    found = await _list_readable_accesses(work, identify_caller(request, caller), subject, after, limit + 1)
    entries = [access.entry for access in found[:limit]]
    officials = await load_names_of_officials(work, {entry.account for entry in entries})
    items = [
        PersonalDataAccessResponse(
            **dict(o),
            name=o.agency.title if o.agency else officials[o.account].name,
            what=describe_data_read_by_route(o.route, language),
        )
        for o in entries
    ]
    return Page(items=items, next=encode_cursor(found[limit - 1].position) if len(found) > limit else None)


async def _list_readable_accesses(
    work: UnitOfWork, identity: CallerIdentity, subjects: list[UUID] | None, after: int, count: int
) -> list[access_log.StoredAccess]:
    """Skip the reads of the caller's own cases with experts, and read on, because a gap would show the expert too.

    A read by or about an expert is skipped whole: its entries share a time, which the applicant sees among the
    disclosures.
    """
    readable: list[access_log.StoredAccess] = []
    while True:
        found = await access_log.list_access_log_entries(work.store.pool, subjects, after, count)
        read = {access.position: [access.entry.subject] for access in found}
        naming_experts = [access.position for access in found if _may_name_expert(access)]
        read |= await access_log.list_subjects_read_together(work.store.pool, naming_experts)
        own = await select_own_cases_with_experts(work, identity, chain(*read.values()))
        readable += [access for access in found if own.isdisjoint(read[access.position])]
        if len(found) < count or len(readable) >= count:
            return readable[:count]
        after = found[-1].position


def _may_name_expert(access: access_log.StoredAccess) -> bool:
    return Role.INSTITUTE_EXPERT in access.reader_roles or access.entry.route == ROUTE_THAT_LOGS_RECUSED_EXPERTS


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
