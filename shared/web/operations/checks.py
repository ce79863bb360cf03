"""The data consistency check routes that the commands `reglament verify` and `reglament stuck` call.

Each response is a page of limited size, however large the event store is.
"""

from base64 import urlsafe_b64encode
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import replace
from functools import partial
from typing import Annotated

from cryptography.fernet import Fernet, InvalidToken
from fastapi import APIRouter, Path, Query, Request, Response
from pydantic import BaseModel, Field

from shared.case.people.expert_secrecy import hide_expert_in_stream_name
from shared.contracts.schema_names import published_as
from shared.eds import revocation_list_archive
from shared.identity.digests import compute_keyed_digest
from shared.identity.server_token import SERVER_TOKEN_ACCOUNT
from shared.kernel.checks.delays import (
    EventProcessingDelay,
    OldestOpenTransaction,
    find_event_processing_delays,
    find_oldest_transaction,
)
from shared.kernel.checks.event_copies import StoredEventDigest, StreamVersion, read_range_of_event_digests
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.checks.reaction_effects import find_events_handled_twice, find_missing_event_handler_results
from shared.kernel.checks.read_models import compare_read_models_with_events
from shared.kernel.checks.signed_documents import find_documents_with_missing_file
from shared.kernel.checks.snapshots import compare_snapshots_with_events
from shared.kernel.checks.stream_integrity import HashChainLink, check_stream_integrity
from shared.kernel.projections.full_pass import group_by_subject_kind
from shared.kernel.store.event_store import INTEGRATION_EVENTS_FILTER
from shared.pagination import Cursor, decode_cursor, encode_cursor
from shared.refusal import InvalidPaginationCursor, NotFound
from shared.web.command_execution import get_service_node
from shared.web.operations.access import OperatorOrAuditorCaller

EVENTS_PER_PAGE = 5000
EVENT_SUBJECT_IDS_PER_PAGE = 100
FILES_CURSOR_PREFIX = "files "
"""The checks of files and of revocation lists share a route, and both page by stream."""
SourceServiceQueryParam = Annotated[
    str, Query(pattern="^[a-z]{1,40}$", description="The service that published the events")
]
PageLimitQueryParam = Annotated[int, Query(ge=1, le=EVENTS_PER_PAGE)]


@published_as("Checked")
class ConsistencyCheckResultsPage(BaseModel):
    """One page of the results of a data consistency check.

    `next` is the cursor of the next page, or null after the last.
    """

    differences: list[ConsistencyProblem]
    next: str | None = None


@published_as("shared__web__operations__checks__Section")
class Section(BaseModel):
    """A range of the integration events that one service published, used to compare copies between services.

    `digest` is a hash of all events in the range. `facts` lists the events, but only on request.
    """

    count: int
    digest: str
    until: str | None = Field(description="Cursor of the last event; null if the range runs to the end")
    facts: list[StoredEventDigest] | None = None


@published_as("Lateness")
class EventProcessingDelaysResponse(BaseModel):
    """The current delays in a service's event processing, and the oldest open database transaction, which may be
    causing them.
    """

    late: list[EventProcessingDelay]
    oldest_transaction: OldestOpenTransaction | None


def add_consistency_check_routes(router: APIRouter) -> None:
    router.get("/checks/streams", name="_streams", summary="Check streams for gaps and broken hash chains")(
        _check_stream_integrity
    )
    router.get("/checks/effects", name="_effects", summary="Find events that were reacted to twice")(
        _check_for_events_handled_twice
    )
    router.get("/checks/reactions", name="_reactions", summary="Find reactions whose effect is missing")(
        _check_for_missing_event_handler_results
    )
    router.get("/checks/views", name="_views", summary="Compare the read models with their events")(_check_read_models)
    router.get("/checks/papers", name="_papers", summary="Find missing documents, scans and revocation lists")(
        _check_signed_documents
    )
    router.get(
        "/checks/revocation-lists/{sha256}",
        name="get_archived_revocation_list",
        summary="Download a revocation list that is too large to be embedded in a signed document",
        response_class=Response,
        responses={200: {"content": {revocation_list_archive.REVOCATION_LIST_MEDIA_TYPE: {}}}},
    )(_get_archived_revocation_list)
    router.get("/checks/facts", name="_facts", summary="Get a digest of events, to compare with another service")(
        _get_event_digest
    )
    router.get("/checks/late", name="_late", summary="List silent sources, lagging subscriptions and gaps")(
        _list_event_processing_delays
    )


async def _check_stream_integrity(
    request: Request, caller: OperatorOrAuditorCaller, cursor: Cursor = None
) -> ConsistencyCheckResultsPage:
    after = HashChainLink()
    if cursor:
        after = HashChainLink(*decode_cursor(_decrypt_cursor(request, cursor), tuple[str, int, str, int, int]))
    problems, last = await check_stream_integrity(get_service_node(request).store, after, EVENTS_PER_PAGE)
    if caller.account != SERVER_TOKEN_ACCOUNT:
        problems = [replace(problem, subject=hide_expert_in_stream_name(problem.subject)) for problem in problems]
    return _build_check_results_page(problems, _encrypt_cursor(request, *last) if last else None)


async def _check_for_events_handled_twice(request: Request, _: OperatorOrAuditorCaller) -> ConsistencyCheckResultsPage:
    return _build_check_results_page(await find_events_handled_twice(get_service_node(request).store), None)


async def _check_for_missing_event_handler_results(
    request: Request, _: OperatorOrAuditorCaller, cursor: Cursor = None
) -> ConsistencyCheckResultsPage:
    """Run every event handler (reaction) again without writing, and report those whose results are missing."""
    after = decode_cursor(cursor, tuple[str])[0] if cursor else ""
    problems, last = await find_missing_event_handler_results(
        get_service_node(request), after, EVENT_SUBJECT_IDS_PER_PAGE
    )
    return _build_check_results_page(problems, encode_cursor(last) if last else None)


async def _check_read_models(
    request: Request, _: OperatorOrAuditorCaller, cursor: Cursor = None
) -> ConsistencyCheckResultsPage:
    """Recompute the rows of each read model from its events, and compare them with the stored rows."""
    node = get_service_node(request)
    checks: list[Callable[[str, int], Awaitable[tuple[list[ConsistencyProblem], str | None]]]] = [
        *(
            partial(compare_read_models_with_events, group)
            for group in group_by_subject_kind(node.read_model_projectors)
        ),
        *(model.check for model in node.sequential_read_models.values()),
        *([partial(compare_snapshots_with_events, node)] if node.service.snapshots.schemas else []),
    ]
    check_index, after = decode_cursor(cursor, tuple[int, str]) if cursor else (0, "")
    if not 0 <= check_index < len(checks):
        return ConsistencyCheckResultsPage(differences=[])
    problems, last = await checks[check_index](after, EVENT_SUBJECT_IDS_PER_PAGE)
    has_more = last is not None or check_index + 1 < len(checks)
    next_cursor = (check_index, last) if last is not None else (check_index + 1, "")
    return _build_check_results_page(problems, encode_cursor(*next_cursor) if has_more else None)


async def _check_signed_documents(
    request: Request, _: OperatorOrAuditorCaller, cursor: Cursor = None
) -> ConsistencyCheckResultsPage:
    node = get_service_node(request)
    after = decode_cursor(_decrypt_cursor(request, cursor), tuple[str])[0] if cursor else ""
    problems: list[ConsistencyProblem] = []
    if not after.startswith(revocation_list_archive.SIGNED_TEXT_STREAM_PREFIX):
        problems, last = await find_documents_with_missing_file(
            node.store, node.vault, after.removeprefix(FILES_CURSOR_PREFIX), EVENTS_PER_PAGE
        )
        if last:
            return _build_check_results_page(problems, _encrypt_cursor(request, FILES_CURSOR_PREFIX + last))
        after = ""
    unconfirmed, last = await revocation_list_archive.find_signatures_with_lost_revocation_list(
        node.store.pool, node.vault, after
    )
    return _build_check_results_page([*problems, *unconfirmed], _encrypt_cursor(request, last) if last else None)


async def _get_archived_revocation_list(
    request: Request, _: OperatorOrAuditorCaller, sha256: Annotated[str, Path(pattern="^[0-9a-f-]{1,64}$")]
) -> Response:
    content = await revocation_list_archive.load_archived_revocation_list(get_service_node(request).store.pool, sha256)
    if content is None:
        raise NotFound
    headers = {"Content-Disposition": f'attachment; filename="{sha256}.crl"'}
    return Response(content, headers=headers, media_type=revocation_list_archive.REVOCATION_LIST_MEDIA_TYPE)


async def _get_event_digest(
    request: Request,
    _: OperatorOrAuditorCaller,
    of: SourceServiceQueryParam,
    after: Cursor = None,
    until: Cursor = None,
    limit: PageLimitQueryParam = EVENTS_PER_PAGE,
    listed: bool = False,
    reader: Annotated[str, Query(max_length=40, description="Count only the events that this service gets")] = "",
) -> Section:
    """Return a hash of a range of events, to compare with another service's copy.

    - `of`: the service that published the events. It is this service or one that this service receives events from.
    - `after`: the cursor after which the range starts.
    - `until`: the cursor at which the range ends.
    - `limit`: the maximum number of events if `until` is not given.
    - `listed`: whether to list the events too.
    """
    event_range = await read_range_of_event_digests(
        get_service_node(request).store,
        of,
        _decode_stream_version(after) or StreamVersion(),
        _decode_stream_version(until),
        limit,
        reader,
    )
    end = encode_cursor(*event_range.until) if event_range.until else None
    # A plain hash would confirm a guess of what an event withholds, such as a case's experts.
    keyed = partial(compute_keyed_digest, request.app.state.secret, "events")
    events = [event._replace(digest=keyed(event.digest)) for event in event_range.events] if listed else None
    return Section(count=len(event_range.events), digest=keyed(event_range.digest), until=end, facts=events)


async def _list_event_processing_delays(request: Request, _: OperatorOrAuditorCaller) -> EventProcessingDelaysResponse:
    node = get_service_node(request)
    subscriptions = [
        *[name for name, model in node.sequential_read_models.items() if await model.is_active()],
        *([node.event_handler_runner.name] if node.reactions else []),
    ]
    filters = {view.name: view.event_filter for view in node.projections}
    filters |= dict.fromkeys(subscriptions, INTEGRATION_EVENTS_FILTER)
    return EventProcessingDelaysResponse(
        late=await find_event_processing_delays(node.store, filters),
        oldest_transaction=await find_oldest_transaction(node.store),
    )


def _build_check_results_page(
    problems: Iterable[ConsistencyProblem], next_cursor: str | None
) -> ConsistencyCheckResultsPage:
    return ConsistencyCheckResultsPage(differences=list(problems), next=next_cursor)


def _encrypt_cursor(request: Request, *sort_key: object) -> str:
    """For the checks that page through all streams, because a draft's stream is named after its case and its expert."""
    return _build_cursor_cipher(request).encrypt(encode_cursor(*sort_key).encode()).decode()


def _decrypt_cursor(request: Request, cursor: str) -> str:
    try:
        return _build_cursor_cipher(request).decrypt(cursor.encode()).decode()
    except InvalidToken as error:
        raise InvalidPaginationCursor from error


def _build_cursor_cipher(request: Request) -> Fernet:
    key = bytes.fromhex(compute_keyed_digest(request.app.state.secret, "check-cursors"))
    return Fernet(urlsafe_b64encode(key))


def _decode_stream_version(cursor: str | None) -> StreamVersion | None:
    return StreamVersion(*decode_cursor(cursor, tuple[str, int])) if cursor else None
