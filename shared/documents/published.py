"""Reads the document templates and requisites that were published with an act."""

from collections.abc import Mapping
from typing import NamedTuple

from pydantic import TypeAdapter

from shared.contracts.intake import ActPapersPublished
from shared.documents.requisites import Requisites, RequisitesByParty
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import Code

REQUISITES_ADAPTER = TypeAdapter(dict[Code, Requisites])


class ActDocumentSettings(NamedTuple):
    """An act's templates by their path in its archive, and its requisites by provider."""

    templates: Mapping[str, str] = {}
    requisites: Mapping[str, RequisitesByParty] = {}


def act_subject(act: str) -> str:
    """Return the subject of the events that publish this act's templates and requisites."""
    return f"act:{act}"


async def load_document_settings(work: UnitOfWork, act: str) -> ActDocumentSettings:
    """Return the act's latest published templates and requisites. Both are empty if none were published."""
    rows = [row for row in await work.load_events(act_subject(act)) if row.type == ActPapersPublished.name()]
    if not rows:
        return ActDocumentSettings()
    published = work.parse_event(ActPapersPublished, max(rows, key=lambda row: row.version))
    return ActDocumentSettings(
        published.templates,
        parse_requisites({code: value.text for code, value in published.requisites.items() if value.text}),
    )


def parse_requisites(json_by_provider: Mapping[str, str]) -> dict[str, RequisitesByParty]:
    """Parse each provider's requisites from JSON."""
    return {provider: REQUISITES_ADAPTER.validate_json(text) for provider, text in json_by_provider.items()}
