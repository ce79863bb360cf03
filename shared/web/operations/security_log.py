"""The auditor's route to a service's security log."""

from collections.abc import Mapping
from datetime import UTC, date, datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import AwareDatetime, BaseModel, Field

from shared.case.loading import load_regulation_edition_contents
from shared.case.people.expert_secrecy import select_own_cases_with_experts
from shared.case.people.providers import build_provider_and_office_titles
from shared.identity.tokens import Caller
from shared.kernel.store.security_log import SecurityEntry, SecurityLogFilter, list_security_entries
from shared.kernel.store.security_log import SecurityEntryKind as Kind
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.procedure.basics import TrilingualName
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code, load_display_names, load_problem_texts
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller
from shared.web.language import RequestLanguage
from shared.web.operations.access import AuditorCaller

TRANSLATION_CATEGORY_BY_DETAIL_KEY = {"role": "roles", "seat": "seats", "policy": "policies"}
StorableDatetime = Annotated[
    AwareDatetime, Field(ge=datetime.min.replace(tzinfo=UTC), le=datetime.max.replace(tzinfo=UTC))
]
"""A datetime that the database driver can convert to UTC: its year in UTC is between 1 and 9999."""


class SecurityLogItem(BaseModel):
    """An entry of the security log."""

    id: UUID
    at: AwareDatetime = Field(description="System time")
    kind: str = Field(description="Later releases may add kinds", examples=["role-granted"])
    title: str = Field(description="The kind, in the caller's language", examples=["Рөл берілді"])
    summary: str = Field(description="The details, in the caller's language; may be empty", examples=["аудитор"])
    actor: UUID | None = Field(description="The account that acted; none for the system or an anonymous caller")
    subject: UUID | None = Field(description="The account that the entry is about")
    source: str | None = Field(description="The IP address of the request", examples=["203.0.113.7"])
    way: str | None = Field(description="How the user logged in, or tried to", examples=["password"])
    details: dict[str, str] = Field(examples=[{"role": "auditor"}])
    correlation: UUID | None = Field(description="Identifies the request in the logs")
    cursor: str = Field(description="Continues after this entry, in the security log of any service")


def add_security_log_route(router: APIRouter) -> None:
    router.get("/security-log", summary="List logins, refusals and changes of rights, newest first")(list_security_log)


async def list_security_log(
    request: Request,
    caller: AuditorCaller,
    language: RequestLanguage,
    account: Annotated[UUID | None, Query(description="Only entries by or about this account")] = None,
    kind: Annotated[list[Kind] | None, Query(max_length=len(Kind), description="Only these kinds")] = None,
    since: Annotated[StorableDatetime | None, Query(description="Only entries from this time on")] = None,
    until: Annotated[StorableDatetime | None, Query(description="Only entries before this time")] = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> Page[SecurityLogItem]:
    store = get_service_node(request).store
    before = decode_cursor(cursor, tuple[AwareDatetime, UUID]) if cursor else None
    entries = await _list_readable_entries(
        request, caller, SecurityLogFilter(account, kind, since, until), before, limit + 1
    )
    titles = build_provider_and_office_titles(await load_regulation_edition_contents(store))
    items = [_build_security_log_item(entry, titles, language) for entry in entries[:limit]]
    return Page(items=items, next=items[-1].cursor if len(entries) > limit else None)


async def _list_readable_entries(
    request: Request, caller: Caller, wanted: SecurityLogFilter, before: tuple[datetime, UUID] | None, count: int
) -> list[SecurityEntry]:
    """Skip the refusals in the caller's own cases with experts, and read on, because a gap would show the expert too."""
    work, identity = await get_service_node(request).begin_unit_of_work(), identify_caller(request, caller)
    readable: list[SecurityEntry] = []
    while True:
        entries = await list_security_entries(work.store.pool, wanted, before, count)
        cases = [entry.details.get("application") or entry.details.get("id") for entry in entries]
        own = await select_own_cases_with_experts(work, identity, cases)
        readable += [entry for entry, case in zip(entries, cases, strict=True) if case not in own]
        if len(entries) < count or len(readable) >= count:
            return readable[:count]
        before = entries[-1].at, entries[-1].id


def _build_security_log_item(
    entry: SecurityEntry, titles: Mapping[str, TrilingualName], language: Language
) -> SecurityLogItem:
    return SecurityLogItem(
        **entry._asdict(),
        title=get_display_name_for_code("security_log", entry.kind, language),
        summary=", ".join(_translate_log_entry_details(entry.details, titles, language)),
        cursor=encode_cursor(entry.at, entry.id),
    )


def _translate_log_entry_details(
    details: Mapping[str, str], titles: Mapping[str, TrilingualName], language: Language
) -> list[str]:
    """Translate a log entry's details: the role, seat or policy, the office, the date, and the reason for a refusal."""
    parts = [
        get_display_name_for_code(category, details[name], language)
        for name, category in TRANSLATION_CATEGORY_BY_DETAIL_KEY.items()
        if details.get(name) in load_display_names(category)
    ]
    if provider := details.get("provider"):
        parts.append(getattr(titles[provider], language) if provider in titles else provider)
    if day := details.get("day"):
        parts.append(load_display_names("security_log")["from-day"].render(language, {"day": date.fromisoformat(day)}))
    if reason := details.get("reason"):
        title = getattr(problem.title, language) if (problem := load_problem_texts().get(reason)) else reason
        parts.append(reason if "{" in title else title)  # The log does not keep the values of an error's placeholders.
    return parts
