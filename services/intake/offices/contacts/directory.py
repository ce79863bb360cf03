"""Loads the directory of government offices: the service providers and other offices named in published legal acts."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from services.intake.offices.contacts.refusals import UnknownOffice
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.providers import build_provider_and_office_titles
from shared.kernel.store.event_store import EventStore
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names


@dataclass
class Office:
    """A provider, or another office that takes part in a provider's procedures.

    - `services`: the short names of the public services that this office provides, by `act/procedure`.
    - `providers`: the codes of the providers whose acts name this office. For a provider, this includes its own code.
    """

    code: str
    title: TrilingualName
    services: dict[str, TrilingualName] = field(default_factory=dict)
    providers: set[str] = field(default_factory=set)


async def load_offices(store: EventStore) -> dict[str, Office]:
    """Return all offices by code. Each provider comes before the other offices of its act."""
    return _list_offices(await load_regulation_edition_contents(store))


def _list_offices(editions: Sequence[RegulationEdition]) -> dict[str, Office]:
    offices = {code: Office(code, title) for code, title in build_provider_and_office_titles(editions).items()}
    for edition in editions:
        provider = edition.procedure.provider.code
        offices[provider].services[edition.code] = get_display_names(edition).short
        for code in (provider, *edition.act.list_role_scopes_of_offices()):
            offices[code].providers.add(provider)
    return offices


async def load_office(store: EventStore, code: str) -> Office:
    """Return one office. Raise UnknownOffice."""
    editions = [
        edition
        for edition in await load_regulation_edition_contents(store)
        if code == edition.procedure.provider.code or code in edition.act.list_role_scopes_of_offices()
    ]
    if office := _list_offices(editions).get(code):
        return office
    raise UnknownOffice
