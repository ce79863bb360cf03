"""Show a citizen which government offices read their personal data. Each service uses its own access log.

Only intake knows all the applications and lists that belong to a person. It gives the citizen links to the other
services, with a signed list of those ids.
"""

import hmac
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Mapping, Sequence, Set
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic import AwareDatetime, BaseModel, Field

from shared.case.loading import load_case, load_registrations, load_regulation_edition_contents
from shared.case.people.providers import build_provider_and_office_titles
from shared.case.people.representation import iter_offices_that_may_read_case
from shared.contracts.intake import AnyRegistered
from shared.identity.digests import compute_keyed_digest
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.access_log import AccessLogPosition, Disclosure, list_personal_data_reads
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.procedure.basics import TrilingualName
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.documents_by_code import ANONYMOUS_ACCOUNT
from shared.web.language import RequestLanguage
from shared.web.operations.access_log import describe_data_read_by_route

DISCLOSURES_PATH = "/accounts/me/disclosures"
MAX_APPLICATION_IDS_IN_SIGNED_LINK = 500
"""The most applications, latest first, for which a citizen is shown who read them. Their ids must fit into a URL."""
UUID_BYTES = 16

ApplicantCaller = Annotated[Caller, Depends(allow_roles(Role.APPLICANT))]


class DisclosureItem(BaseModel):
    """One occasion on which somebody else read the caller's personal data. It never names the official."""

    at: AwareDatetime = Field(description="System time")
    reader: str = Field(description="The reader's roles, in the caller's language", examples=["жауапты орындаушы"])
    office: str | None = Field(description="The title of the reader's office, or of the agency that read")
    agency: str | None = Field(description="The title of the agency, if another agency read the data")
    ground: str | None = Field(description="That agency's legal ground at the time", examples=["Agreement 7 of 2026"])
    what: str = Field(description="What was read, in the caller's language", examples=["өтініш"])
    application: UUID | None = Field(description="The application or list that was read; none for the account")
    number: str | None = Field(description="That application's number", examples=["KRG/2019/000001"])
    cursor: str = Field(description="Continues after this item, in the list of any service")


def build_personal_data_reads_router(prefix: str) -> APIRouter:
    """Build the route that shows a citizen who read their data in this service.

    The intake service's list links to it.
    """
    router = APIRouter(prefix=prefix, tags=["accounts"])

    @router.get(DISCLOSURES_PATH, summary="List which offices opened the caller's data in this service, newest first")
    async def list_my_disclosures(
        request: Request,
        caller: ApplicantCaller,
        language: RequestLanguage,
        applications: Annotated[str, Query(max_length=12_000, description="From a link in intake's `elsewhere`")] = "",
        cursor: Cursor = None,
        limit: PageSize = 50,
    ) -> Page[DisclosureItem]:
        ids = _verify_and_unpack_application_ids(request.app.state.secret, caller, applications) if applications else []
        work = await get_service_node(request).begin_unit_of_work()
        return await build_page_of_personal_data_reads(work, caller.account, ids, language, cursor, limit)

    return router


def sign_application_ids(secret: bytes, caller: Caller, applications: Sequence[UUID]) -> str:
    """Pack and sign the ids of the caller's applications, so that another service can trust them in a URL."""
    packed = urlsafe_b64encode(b"".join(application.bytes for application in applications)).decode().rstrip("=")
    return f"{packed}.{_compute_application_ids_signature(secret, caller, packed)}"


def _verify_and_unpack_application_ids(secret: bytes, caller: Caller, signed: str) -> list[UUID]:
    """Return the ids that `sign_application_ids` signed. Raises NotFound unless it signed them for this caller."""
    packed, _, signature = signed.partition(".")
    if not (
        signed.isascii() and hmac.compare_digest(signature, _compute_application_ids_signature(secret, caller, packed))
    ):
        raise NotFound
    raw = urlsafe_b64decode(packed + "=" * (-len(packed) % 4))
    return [UUID(bytes=raw[start : start + UUID_BYTES]) for start in range(0, len(raw), UUID_BYTES)]


def _compute_application_ids_signature(secret: bytes, caller: Caller, packed: str) -> str:
    scope = caller.counter_scope.model_dump_json() if caller.counter_scope else ""
    return compute_keyed_digest(secret, "disclosures", str(caller.account), scope, packed)


async def build_page_of_personal_data_reads(
    work: UnitOfWork,
    account: UUID,
    applications: Sequence[UUID],
    language: Language,
    cursor: str | None,
    limit: int,
    holder_id: UUID | None = None,
) -> Page[DisclosureItem]:
    """Return one page of the list that shows a citizen who else has read their account or these applications.

    `holder_id` is the id under which the citizen's data was logged before they had an account.
    """
    own_ids = {account, holder_id or account}
    before = decode_cursor(cursor, tuple[AwareDatetime, AccessLogPosition]) if cursor else None
    found = await list_personal_data_reads(work.store.pool, account, [*own_ids, *applications], before, limit + 1)
    registrations = await load_registrations(
        work.store, {str(read.subject) for read in found if read.subject not in own_ids}
    )
    titles = build_provider_and_office_titles(await load_regulation_edition_contents(work.store))
    items = []
    for disclosure in found[:limit]:
        registered = registrations.get(str(disclosure.subject))
        offices = await _find_offices_for_choosing_roles(work, disclosure, registered) if registered else set()
        grants = _select_reader_roles_to_show(disclosure.grants, offices)
        items.append(_describe_access_to_personal_data(disclosure, registered, grants, titles, language))
    return Page(items=items, next=items[-1].cursor if len(found) > limit else None)


async def _find_offices_for_choosing_roles(
    work: UnitOfWork, disclosure: Disclosure, registered: AnyRegistered
) -> set[str]:
    """Return the offices that work on the case, or only its provider if the others cannot change the choice of roles."""
    held_at = {grant.provider for grant in disclosure.grants}
    if len(held_at) == 1 or held_at <= {None, registered.provider}:
        return {registered.provider}
    return set(iter_offices_that_may_read_case(await load_case(work, disclosure.subject)))


def _describe_access_to_personal_data(
    disclosure: Disclosure,
    registered: AnyRegistered | None,
    grants: Sequence[AccountRoleGrant],
    titles: Mapping[str, TrilingualName],
    language: Language,
) -> DisclosureItem:
    roles = dict.fromkeys(get_display_name_for_code("roles", grant.role, language) for grant in grants)
    offices = dict.fromkeys(
        getattr(titles[g.provider], language) for g in grants if g.provider and g.provider in titles
    )
    unnamed_reader = "holder-of-code" if disclosure.reader == ANONYMOUS_ACCOUNT else "unrecorded-reader"
    agency = disclosure.agency
    return DisclosureItem(
        at=disclosure.at,
        reader=", ".join(roles)
        or get_display_name_for_code("readers", "agency" if agency else unnamed_reader, language),
        office=agency.title if agency else "; ".join(offices) or None,
        agency=agency.title if agency else None,
        ground=agency.ground if agency else None,
        what=describe_data_read_by_route(disclosure.route, language),
        application=disclosure.subject if registered else None,
        number=registered.number if registered else None,
        cursor=encode_cursor(disclosure.at, disclosure.position),
    )


def _select_reader_roles_to_show(grants: Sequence[AccountRoleGrant], offices: Set[str]) -> Sequence[AccountRoleGrant]:
    """Return which of an official's roles to show to a citizen whose data the official has read.

    Prefer roles in the `offices` that work on the case, then roles that belong to no office. Failing both, return all.
    """
    return [g for g in grants if g.provider in offices] or [g for g in grants if g.provider is None] or grants
