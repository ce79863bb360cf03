"""Which providers and offices there are, and which bodies decide for them: those that the published procedures name."""

from shared.case.loading import load_edition_contents
from shared.kernel.store.event_store import EventStore
from shared.refusal import NotOpenYet, Refused


class UnknownProvider(Refused):
    """No procedure is given by a provider of this code."""

    status = 422
    field = "/provider"
    param_names = ("known",)


class UnknownKindOfBody(Refused):
    """In no procedure of this provider such a body decides."""

    status = 422
    field = "/kind"
    param_names = ("known",)


async def load_body_kinds(store: EventStore, provider: str) -> set[str]:
    """The kinds of bodies in the provider's procedures, none for an office. Raises UnknownProvider, and NotOpenYet before any
    procedure has come."""
    editions = await load_edition_contents(store)
    procedures, offices = (
        [e.procedure for e in editions],
        {office for e in editions for office in e.act.office_scopes()},
    )
    if not procedures:
        raise NotOpenYet
    provider_procedures = [p for p in procedures if p.provider.code == provider]
    if provider_procedures:
        return {p.body.kind for p in provider_procedures if p.body}
    if provider in offices:
        return set()
    raise UnknownProvider(known=sorted({p.provider.code for p in procedures} | offices))
