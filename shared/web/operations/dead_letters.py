"""Operator routes that list, retry and discard dead-lettered ("parked") events and Kafka records."""

from base64 import b64encode
from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Request
from pydantic import BaseModel, Field

from shared.case.people.expert_secrecy import EVENT_TYPES_THAT_MAY_NAME_EXPERT, select_own_cases_with_experts
from shared.case.people.read_access import CasePart, can_read_every_case
from shared.contracts.schema_names import published_as
from shared.kernel.store.lookups import find_application_numbers, find_event_types
from shared.kernel.subscriptions import held_events
from shared.pagination import decode_cursor, encode_cursor
from shared.refusal import NotFound, Refused
from shared.texts.texts import get_display_name_for_code, load_display_names
from shared.transport import dead_letters
from shared.transport.dead_letters import DeadLetterCipher, KafkaRecordLocation
from shared.transport.wire import EVENT_METADATA_HEADER, InvalidKafkaRecord
from shared.web.command_execution import get_service_node
from shared.web.command_request import identify_caller, log_data_access
from shared.web.language import RequestLanguage
from shared.web.operations.access import (
    REQUIRE_IDEMPOTENCY_KEY,
    OperatorActionResponse,
    OperatorCaller,
    OperatorOrAuditorCaller,
)
from shared.web.operations.case_dependencies import require_dispensable_record, require_event_outside_cases

KafkaPartitionNumber = Annotated[int, Field(ge=0, lt=2**31)]
KafkaOffset = Annotated[int, Field(ge=0, lt=2**63)]


class DeadLetterRecordStillInvalid(Refused, code="still-unfit"):
    """The operator retried a dead-lettered Kafka record, but it still cannot be stored as an event."""

    param_names = ("reason",)


@published_as("HeldFact")
class HeldBackEventResponse(BaseModel):
    """An event whose processing a subscription has postponed.

    The event failed (a dead letter), waits for another event, or is queued behind such an event.
    """

    reader: str = Field(examples=["intake-reactions"])
    subject: str
    number: str | None = Field(description="The number of its application", examples=["KRG/2019/000001"])
    fact: UUID
    title: str | None = Field(description="Its title, in the caller's language", examples=["Өтініш тіркелді"])
    awaits: tuple[str, ...]
    error: str | None
    since: datetime


@published_as("ParkedRecord")
class DeadLetterRecordResponse(BaseModel):
    """A dead-lettered Kafka record that could not be stored as an event. `kept` says whether its bytes were saved."""

    record: str = Field(description="Identifies the record in the other routes")
    cluster: str
    topic: str
    partition: int
    offset: int
    reason: str
    kept: bool
    at: datetime


@published_as("RawRecord")
class RawKafkaRecordResponse(BaseModel):
    """A Kafka record as it was received. Bytes are base64-encoded."""

    topic: str
    key: str | None
    value: str | None
    headers: list[tuple[str, str]]
    withheld: bool = Field(description="`value` is null, because the caller is only an operator, or a party")


def add_dead_letter_routes(router: APIRouter) -> None:
    router.get("/parked", name="_held", summary="List the events that subscriptions hold back")(_list_held_back_events)
    router.post(
        "/parked/{reader}/{subject}/retry",
        name="_retry",
        summary="Retry a subject's held events",
        dependencies=REQUIRE_IDEMPOTENCY_KEY,
    )(_retry_held_back_events)
    router.delete(
        "/parked/{reader}/{subject}/{fact}",
        name="_discard",
        summary="Skip a parked event",
        dependencies=REQUIRE_IDEMPOTENCY_KEY,
    )(_skip_held_back_event)
    router.get("/records/parked", name="_records", summary="List dead-lettered Kafka records")(
        _list_dead_letter_records
    )
    router.get("/records/parked/{record}", name="_record", summary="Get a dead-lettered record's raw content")(
        _get_dead_letter_record
    )
    router.post(
        "/records/parked/{record}/retry", summary="Retry a parked record", dependencies=REQUIRE_IDEMPOTENCY_KEY
    )(_retry_record)
    router.delete("/records/parked/{record}", summary="Delete a parked record", dependencies=REQUIRE_IDEMPOTENCY_KEY)(
        _discard_record
    )


async def _list_held_back_events(
    request: Request, _: OperatorOrAuditorCaller, language: RequestLanguage, waiting: bool = False
) -> list[HeldBackEventResponse]:
    """List the dead-lettered events. With `waiting`, also list the events that are only deferred."""
    store = get_service_node(request).store
    held_back = await held_events.list_dead_letter_events(store, waiting)
    application_numbers, event_types = (
        await find_application_numbers(store, [h.subject for h in held_back]),
        await find_event_types(store, [h.event_id for h in held_back]),
    )
    return [
        HeldBackEventResponse(
            reader=h.subscription,
            subject=h.subject,
            number=application_numbers.get(h.subject),
            fact=h.event_id,
            title=get_display_name_for_code("events", event_types[h.event_id], language)
            if event_types.get(h.event_id) in load_display_names("events")
            else None,
            awaits=h.awaits,
            error=h.error,
            since=h.since,
        )
        for h in held_back
    ]


async def _retry_held_back_events(
    request: Request, reader: str, subject: str, _: OperatorCaller
) -> OperatorActionResponse:
    """Retry, in order, the deferred or failed events that a subscription holds back for one subject, such as an
    application.
    """
    await get_service_node(request).retry_held_back_events(reader, subject)
    return OperatorActionResponse(id=subject)


async def _skip_held_back_event(
    request: Request, reader: str, subject: str, fact: UUID, _: OperatorCaller
) -> OperatorActionResponse:
    """Make a subscription skip an event and continue with those queued behind it.

    The event stays in the event store. An event of a case cannot be skipped.
    """
    await require_event_outside_cases(get_service_node(request).store, subject)
    await get_service_node(request).retry_held_back_events(reader, subject, discard_event_id=fact)
    return OperatorActionResponse(id=str(fact))


async def _list_dead_letter_records(request: Request, _: OperatorOrAuditorCaller) -> list[DeadLetterRecordResponse]:
    return [
        DeadLetterRecordResponse(
            record=encode_cursor(*p.location), **p.location._asdict(), reason=p.reason, kept=p.has_content, at=p.at
        )
        for p in await dead_letters.list_dead_letters(get_service_node(request).store)
    ]


async def _get_dead_letter_record(request: Request, record: str, caller: OperatorCaller) -> RawKafkaRecordResponse:
    """Return the raw content of a dead-lettered Kafka record.

    Its `value` may contain personal data, so it is returned only if the caller is also an auditor. A party to a
    case with an examination gets neither the value nor the header that names the author.
    """
    raw = await dead_letters.load_dead_letter(
        get_service_node(request).store, _decode_record_location(record), _build_dead_letter_cipher(request)
    )
    if raw is None:
        raise NotFound
    work, subjects = await get_service_node(request).begin_unit_of_work(), _parse_subject_ids_from_kafka_key(raw.key)
    subject = str(subjects[0]) if subjects else ""
    naming_experts = [subject] if raw.topic.partition(".")[0] in EVENT_TYPES_THAT_MAY_NAME_EXPERT else []
    is_own = bool(
        await select_own_cases_with_experts(work, identify_caller(request, caller), [subject], naming_experts)
    )
    headers = [
        (name, _encode_base64(value) or "")
        for name, value in raw.headers
        if not (is_own and name == EVENT_METADATA_HEADER)
    ]
    is_withheld = is_own or not can_read_every_case(caller, CasePart.EVENTS)
    if not is_withheld:
        await log_data_access(request, caller, subjects)
    value = None if is_withheld else _encode_base64(raw.value)
    return RawKafkaRecordResponse(
        topic=raw.topic, key=_encode_base64(raw.key), value=value, headers=headers, withheld=is_withheld
    )


def _parse_subject_ids_from_kafka_key(key: bytes | None) -> list[UUID]:
    """Return the id of the application or account that a record's key names, if it names one."""
    try:
        return [UUID((key or b"").decode())]
    except ValueError:
        return []


async def _retry_record(request: Request, record: str, _: OperatorCaller) -> OperatorActionResponse:
    try:
        await dead_letters.retry_dead_letter(
            get_service_node(request).store, _decode_record_location(record), _build_dead_letter_cipher(request)
        )
    except InvalidKafkaRecord as error:
        raise DeadLetterRecordStillInvalid(reason=str(error)) from error
    return OperatorActionResponse(id=record)


async def _discard_record(request: Request, record: str, _: OperatorCaller) -> OperatorActionResponse:
    store, location = get_service_node(request).store, _decode_record_location(record)
    parked = await dead_letters.load_dead_letter(store, location, _build_dead_letter_cipher(request))
    await require_dispensable_record(store, parked)
    await dead_letters.discard_dead_letter(store, location)
    return OperatorActionResponse(id=record)


def _decode_record_location(record: str) -> KafkaRecordLocation:
    return KafkaRecordLocation(*decode_cursor(record, tuple[str, str, KafkaPartitionNumber, KafkaOffset]))


def _build_dead_letter_cipher(request: Request) -> DeadLetterCipher:
    return DeadLetterCipher(request.app.state.secret)


def _encode_base64(value: bytes | None) -> str | None:
    return None if value is None else b64encode(value).decode()
