"""Looks up service providers, other government offices and their commissions or councils in the published
procedures.
"""

from shared.case.loading import load_regulation_edition_contents
from shared.kernel.store.event_store import EventStore
from shared.refusal import ProcedureStepNotOpenYet, Refused


class UnknownServiceProvider(Refused, code="unknown-provider"):
    """No procedure has a provider with this code."""

    status = 422
    field = "/provider"
    param_names = ("known",)


class UnknownDecidingBodyKind(Refused, code="unknown-kind-of-body"):
    """No procedure of this service provider is decided by a commission or council of this kind."""

    status = 422
    field = "/kind"
    param_names = ("known",)


async def load_deciding_body_kinds(store: EventStore, provider: str) -> set[str]:
    """Return the kinds of commissions and councils that decide in a service provider's procedures.

    The result is empty for an office that is not a provider. Raises UnknownServiceProvider, or ProcedureStepNotOpenYet
    if no procedure has been published yet.
    """
    editions = await load_regulation_edition_contents(store)
    procedures, offices = (
        [e.procedure for e in editions],
        {office for e in editions for office in e.act.list_office_role_scopes()},
    )
    if not procedures:
        raise ProcedureStepNotOpenYet
    provider_procedures = [p for p in procedures if p.provider.code == provider]
    if provider_procedures:
        return {p.body.kind for p in provider_procedures if p.body}
    if provider in offices:
        return set()
    raise UnknownServiceProvider(known=sorted({p.provider.code for p in procedures} | offices))
