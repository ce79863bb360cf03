"""What an act was published with for its papers, as every service is told it."""

from collections.abc import Mapping
from typing import NamedTuple

from pydantic import TypeAdapter

from shared.contracts.intake import ActPapersPublished
from shared.documents.requisites import Requisites, RequisitesByParty
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import Code

REQUISITES_ADAPTER = TypeAdapter(dict[Code, Requisites])


class ActDocumentSettings(NamedTuple):
    """Templates by their place in the act's archive, requisites by provider."""

    templates: Mapping[str, str] = {}
    requisites: Mapping[str, RequisitesByParty] = {}


def act_subject(act: str) -> str:
    """The subject of the facts that tell it."""
    return f"act:{act}"


async def load_document_settings(work: UnitOfWork, act: str) -> ActDocumentSettings:
    """As they came last; nothing for an act that was published without."""
    rows = [row for row in await work.load_events(act_subject(act)) if row.type == ActPapersPublished.name()]
    if not rows:
        return ActDocumentSettings()
    published = work.parse_event(ActPapersPublished, max(rows, key=lambda row: row.version))
    return ActDocumentSettings(
        published.templates,
        parse_requisites({code: value.text for code, value in published.requisites.items() if value.text}),
    )


def parse_requisites(json_by_provider: Mapping[str, str]) -> dict[str, RequisitesByParty]:
    """`said`: by provider, as JSON."""
    return {provider: REQUISITES_ADAPTER.validate_json(text) for provider, text in json_by_provider.items()}
