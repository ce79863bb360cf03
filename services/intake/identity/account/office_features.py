"""Says what the acts of an official's offices provide for. The access token carries it, so that a menu needs no request."""

from collections.abc import Iterable, Iterator

from shared.case.loading import load_regulation_edition_contents
from shared.case.money.payment_details import pays_by_contract
from shared.identity.roles import OFFICIAL_ROLES, AccountRoleGrant, Role
from shared.kernel.store.event_store import EventStore
from shared.procedure.format import Procedure


async def list_office_features(store: EventStore, grants: Iterable[AccountRoleGrant]) -> list[str] | None:
    """Return None if the account reads no provider's cases. Expired acts count, because their cases remain."""
    readers = [grant for grant in grants if grant.role in (*OFFICIAL_ROLES, Role.MEMBER, Role.CHAIR, Role.AUDITOR)]
    offices, is_auditor = {grant.provider for grant in readers}, any(grant.role == Role.AUDITOR for grant in readers)
    editions = await load_regulation_edition_contents(store) if readers else []
    procedures = [one.procedure for one in editions if is_auditor or one.procedure.provider.code in offices]
    return sorted({name for procedure in procedures for name in _iter_features(procedure)}) if procedures else None


def _iter_features(procedure: Procedure) -> Iterator[str]:
    if procedure.body:
        yield "sittings"
    if procedure.gives or procedure.asks_for_amount:
        yield "payments"
    if procedure.gives:
        yield "benefits"
    if procedure.calls and pays_by_contract(procedure):
        yield "grants"
