"""Operator routes that show stored events."""

import re
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import BaseModel, Field, Json
from pydantic_core import from_json, to_json

from shared.case.erasure import build_redacted_events_of_erased_persons
from shared.case.people.expert_secrecy import EVENT_TYPES_THAT_MAY_NAME_EXPERT, select_own_cases_with_experts
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER, load_names_of_officials
from shared.case.people.read_access import CasePart, can_read_every_case
from shared.contracts.intake import (
    ActPapersPublished,
    CalendarAmended,
    CalendarPublished,
    EditionPublished,
    FigureSet,
    PolicySet,
)
from shared.contracts.offices import OfficeDetailsSet
from shared.contracts.schema_names import published_as
from shared.contracts.scoring import EvaluationApproved, SheetSent
from shared.contracts.topics import list_readers
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.lookups import find_events_by_trace
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller, log_data_access
from shared.web.language import RequestLanguage
from shared.web.operations.access import OperatorOrAuditorCaller

UUID_PATTERN = "^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$"
TRACE_OR_CORRELATION_ID_PATTERN = "^(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?$|" + UUID_PATTERN
EVENT_TYPES_WITHOUT_PERSONAL_DATA = frozenset(
    event.name()
    for event in (
        EditionPublished,
        CalendarPublished,
        CalendarAmended,
        ActPapersPublished,
        FigureSet,
        PolicySet,
        OfficeDetailsSet,
        SheetSent,
        EvaluationApproved,
    )
)
"""The event types that an operator may read in full.

For other types, an operator sees only the fields in `EVENT_FIELDS_SHOWING_CASE_PROGRESS`.
"""
EVENT_FIELDS_SHOWING_CASE_PROGRESS = (
    "happened_at",
    "step",
    "ends",
    "number",
    "procedure",
    "edition",
    "provider",
    "sitting",
)


@published_as("shared__web__operations__facts__FactShown")
class FactShown(BaseModel):
    """An integration event as this service stores it. Personal fields stay encrypted.

    An operator who is not also an auditor gets only the step, the times and the ids in `data` of an event about people.
    So does a party to a case with an examination, who is not told the events' authors either.
    After an erasure, the person's sensitive fields are blank even if they are stored unencrypted.
    """

    id: UUID
    stream: str = Field(examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e"])
    version: int
    subject: str
    type: str = Field(examples=["ApplicationRegistered"])
    title: str = Field(description="What happened, in the caller's language", examples=["Өтініш тіркелді"])
    readers: list[str] = Field(
        description="Services that read it", examples=[["expertise", "commission", "notification"]]
    )
    recorded_at: datetime
    by: str | None = Field(description="The official who did it", examples=["Ерлан Сағатов"])
    origin: str | None = Field(description="The service that it was copied from; null for an own event")
    data: Json[Any]
    meta: Json[Any]
    withheld: bool = Field(
        description="Fields were left out of `data`, because the caller is only an operator, or a party"
    )


def _build_event_response(
    row: EventRow, data: str, names_by_account: Mapping[str, str], language: Language, whole: bool
) -> FactShown:
    is_withheld = not whole and row.type not in EVENT_TYPES_WITHOUT_PERSONAL_DATA
    return FactShown(
        id=row.id,
        stream=row.stream,
        version=row.version,
        subject=row.subject or "",
        type=row.type,
        title=get_display_name_for_code("events", row.type, language),
        readers=list_readers(row.source_service, row.type),
        recorded_at=row.at,
        by=None
        if is_withheld and _is_event_caused_by_applicant(row)
        else names_by_account.get(_get_actor_account(row)),
        origin=row.origin,
        data=_keep_only_case_progress_fields(data) if is_withheld else data,
        withheld=is_withheld,
        meta=row.meta,
    )


def _keep_only_case_progress_fields(data: str) -> str:
    fields = from_json(data)
    return to_json({name: fields[name] for name in EVENT_FIELDS_SHOWING_CASE_PROGRESS if name in fields}).decode()


def _is_event_caused_by_applicant(row: EventRow) -> bool:
    """Return whether the applicant or their representative caused the event.

    The author's name must then be hidden from an operator. It would be known if the applicant is also an official.
    """
    return from_json(row.meta).get("role") in (Role.APPLICANT, Role.REPRESENTATIVE)


async def list_events_by_subject_id(
    request: Request, caller: Caller, subject: str, language: Language, *, whole: bool
) -> list[FactShown]:
    """Return all of this service's integration events about one subject (such as an application), oldest first.

    `whole` says whether the caller may read all their fields.
    """
    rows = await get_service_node(request).store.read_integration_events_for_subjects([subject])
    return await _build_event_responses(request, caller, rows, language, whole)


async def _build_event_responses(
    request: Request, caller: Caller, rows: Iterable[EventRow], language: Language, whole: bool
) -> list[FactShown]:
    """Build the responses for these events, oldest first, with the names of the officials who acted.

    A read of whole events about people is written to the access log.
    """
    rows = sorted(rows, key=lambda r: (r.at, r.stream, r.version))
    if whole:
        subjects = {row.subject for row in rows if row.subject and row.type not in EVENT_TYPES_WITHOUT_PERSONAL_DATA}
        await log_data_access(request, caller, [UUID(s) for s in subjects if re.fullmatch(UUID_PATTERN, s)])
    work = await get_service_node(request).begin_unit_of_work()
    officials = await load_names_of_officials(
        work, {UUID(account) for row in rows if (account := _get_actor_account(row))}
    )
    names_by_account = {
        str(official.account): official.name
        for official in officials.values()
        if official.name != UNKNOWN_NAME_PLACEHOLDER
    }
    blanked = await build_redacted_events_of_erased_persons(work, rows)
    naming_experts = (row.subject for row in rows if row.subject and row.type in EVENT_TYPES_THAT_MAY_NAME_EXPERT)
    own = await select_own_cases_with_experts(
        work, identify_caller(request, caller), (row.subject for row in rows), naming_experts
    )
    responses = []
    for row in rows:
        is_own, data = row.subject in own, blanked.get(row.id, row.data)
        response = _build_event_response(row, data, names_by_account, language, whole and not is_own)
        responses.append(_remove_author(response) if is_own else response)
    return responses


def _remove_author(event: FactShown) -> FactShown:
    """The hash goes too, because it would confirm a guess of the author."""
    meta = {name: value for name, value in event.meta.items() if name not in ("account", "hash")}
    return event.model_copy(update={"by": None, "meta": meta})


def _get_actor_account(row: EventRow) -> str:
    return str(from_json(row.meta).get("account") or "")


def add_event_routes(router: APIRouter) -> None:
    router.get("/facts", name="_together", summary="List own integration events by trace or correlation id")(
        _list_correlated_events
    )
    router.get("/facts/{subject}", name="_facts", summary="List the integration events about a subject")(_list_events)


async def _list_correlated_events(
    request: Request,
    caller: OperatorOrAuditorCaller,
    language: RequestLanguage,
    of: Annotated[
        str, Query(pattern=TRACE_OR_CORRELATION_ID_PATTERN, description="A trace id, a correlation id or a traceparent")
    ],
) -> list[FactShown]:
    """Return the first 200 integration events that this service wrote under a trace id or correlation id."""
    id_match = re.fullmatch(TRACE_OR_CORRELATION_ID_PATTERN, of)
    rows = await find_events_by_trace(get_service_node(request).store, (id_match and id_match[1]) or of)
    return await _build_event_responses(request, caller, rows, language, can_read_every_case(caller, CasePart.EVENTS))


async def _list_events(
    request: Request, subject: str, caller: OperatorOrAuditorCaller, language: RequestLanguage
) -> list[FactShown]:
    return await list_events_by_subject_id(
        request, caller, subject, language, whole=can_read_every_case(caller, CasePart.EVENTS)
    )
