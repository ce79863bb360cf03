"""Reads the document templates and official details (address, bank) that were published with a legal act."""

from collections.abc import Mapping
from typing import NamedTuple

from pydantic import TypeAdapter

from shared.contracts.intake import ActPapersPublished
from shared.documents.requisites import OfficialDetailsByContractParty, PartyOfficialDetails
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import Code

PARTY_DETAILS_TYPE_ADAPTER = TypeAdapter(dict[Code, PartyOfficialDetails])


class LegalActDocumentSettings(NamedTuple):
    """A legal act's document templates, by path in the act's archive, and its service providers' official details
    (address, bank).
    """

    templates: Mapping[str, str] = {}
    requisites: Mapping[str, OfficialDetailsByContractParty] = {}


def build_subject_id_for_legal_act(act: str) -> str:
    """Return the event subject (grouping key) under which a legal act's templates and official details are
    published.
    """
    return f"act:{act}"


async def load_act_document_settings(work: UnitOfWork, act: str) -> LegalActDocumentSettings:
    """Return the latest document templates and official details (address, bank) published for a legal act.

    Both are empty if none were published.
    """
    rows = [
        row
        for row in await work.load_events(build_subject_id_for_legal_act(act))
        if row.type == ActPapersPublished.name()
    ]
    if not rows:
        return LegalActDocumentSettings()
    published = work.parse_event(ActPapersPublished, max(rows, key=lambda row: row.version))
    return LegalActDocumentSettings(
        published.templates,
        parse_contract_party_details({code: value.text for code, value in published.requisites.items() if value.text}),
    )


def parse_contract_party_details(json_by_provider: Mapping[str, str]) -> dict[str, OfficialDetailsByContractParty]:
    """Parse each service provider's official details (address, bank) from JSON."""
    return {provider: PARTY_DETAILS_TYPE_ADAPTER.validate_json(text) for provider, text in json_by_provider.items()}
