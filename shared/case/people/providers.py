"""Looks up service providers, other government offices and their commissions or councils in the published
procedures.
"""

from collections.abc import Iterable

from shared.case.loading import load_regulation_edition_contents
from shared.kernel.store.event_store import EventStore
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names
from shared.refusal import ProcedureStepNotOpenYet, Refused
from shared.texts.languages import LANGUAGES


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


async def load_kinds_of_deciding_bodies(store: EventStore, provider: str) -> set[str]:
    """Return the kinds of commissions and councils that decide in a service provider's procedures.

    The result is empty for an office that is not a provider. Raises UnknownServiceProvider, or ProcedureStepNotOpenYet
    if no procedure has been published yet.
    """
    editions = await load_regulation_edition_contents(store)
    procedures, offices = (
        [e.procedure for e in editions],
        {office for e in editions for office in e.act.list_role_scopes_of_offices()},
    )
    if not procedures:
        raise ProcedureStepNotOpenYet
    provider_procedures = [p for p in procedures if p.provider.code == provider]
    if provider_procedures:
        return {p.body.kind for p in provider_procedures if p.body}
    if provider in offices:
        return set()
    raise UnknownServiceProvider(known=sorted({p.provider.code for p in procedures} | offices))


def build_provider_and_office_titles(editions: Iterable[RegulationEdition]) -> dict[str, TrilingualName]:
    """Return the title of each provider and office by code. A settlement's office includes the settlement's name."""
    title_by_scope = dict[str, TrilingualName]()
    for edition in editions:
        act = edition.act
        title_by_scope[edition.procedure.provider.code] = get_display_names(edition).provider
        for code, office in act.offices.items():
            title_by_scope |= {
                act.get_role_scope_for_office(code, unit): _join_office_and_settlement_titles(
                    office.title, act.units[unit]
                )
                for unit in act.units
                if office.per_unit
            }
            title_by_scope |= {} if office.per_unit else {code: office.title}
    return title_by_scope


def _join_office_and_settlement_titles(office: TrilingualName, unit: TrilingualName) -> TrilingualName:
    return TrilingualName(
        **{language: f"{getattr(office, language)}, {getattr(unit, language)}" for language in LANGUAGES}
    )
