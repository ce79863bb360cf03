"""Requisites: the official details (name, BIN, address, bank account, signatory) of the parties that sign documents.

They are keyed by provider and then by party: `providers: {karaganda-region: {provider: {bin: …}, financial-agency:
…}}`. They come from `papers/requisites.yaml` of an act, or from a file for all acts named by REGLAMENT_REQUISITES. A
missing detail is printed as a blank line to fill in.
"""

import os
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Annotated

from pydantic import Field, StringConstraints

from shared.documents.templates import find_legal_act_folder
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.procedure.editions import read_regulation_file

LEGAL_ACT_PARTY_DETAILS_FILE = "papers/requisites.yaml"
APPEAL_AUTHORITY_PARTY_CODE = "complaints"
"""The key under which a provider's official details name the higher body that hears complaints against it."""
TextLine = Annotated[str, StringConstraints(min_length=1, max_length=200)]


class PartyOfficialDetails(RegulationModel):
    """The official details (requisites) of one organisation that signs documents.

    `signatory` is the signer's name. `account` is the bank and the account number. The entry `complaints` has only
    `to`, which is the name of the higher body, and its `address`.
    """

    name: TrilingualName | None = None
    bin: Annotated[str, StringConstraints(pattern=r"^\d{12}$")] | None = None
    address: TextLine | None = None
    account: TextLine | None = None
    signatory: TextLine | None = None
    to: TrilingualName | None = None


OfficialDetailsByContractParty = Mapping[Code, PartyOfficialDetails]


class PartyDetailsFile(RegulationModel):
    """The content of a file of official details (address, bank), keyed by service provider and then by contract
    party.
    """

    providers: dict[Code, dict[Code, PartyOfficialDetails]] = Field(default_factory=dict)


def find_party_official_details(
    edition: RegulationEdition, party: str, published: Mapping[str, OfficialDetailsByContractParty]
) -> PartyOfficialDetails:
    """Return the official details (address, bank) of one contract party, for this procedure's service provider.

    Look first in the details published with the legal act, then in the act's folder, then in the operator's file. Raise
    InvalidRegulation if a file is invalid.
    """
    provider = edition.procedure.provider.code
    return next(
        (
            by_party[party]
            for by_party in _iter_sources_of_party_details(edition.act.code, provider, published)
            if party in by_party
        ),
        PartyOfficialDetails(),
    )


def _iter_sources_of_party_details(
    act: str, provider: str, published: Mapping[str, OfficialDetailsByContractParty]
) -> Iterator[OfficialDetailsByContractParty]:
    yield published.get(provider, {})
    if folder := find_legal_act_folder(act):
        yield read_party_details_from_act_folder(folder).providers.get(provider, {})
    yield read_party_details_from_operator_file().providers.get(provider, {})


def read_party_details_from_act_folder(folder: Path) -> PartyDetailsFile:
    """Read the contract parties' official details (address, bank) from a legal act's folder, if it has any.

    Raise InvalidRegulation if the file is invalid.
    """
    path = folder / LEGAL_ACT_PARTY_DETAILS_FILE
    return read_regulation_file(path, PartyDetailsFile) if path.is_file() else PartyDetailsFile()


def read_party_details_from_operator_file() -> PartyDetailsFile:
    """Read the contract parties' official details (address, bank) from the file named by REGLAMENT_REQUISITES.

    Raise InvalidRegulation if the file is invalid.
    """
    return _read_party_details_file(os.environ.get("REGLAMENT_REQUISITES", ""))


@cache
def _read_party_details_file(path: str) -> PartyDetailsFile:
    return read_regulation_file(Path(path), PartyDetailsFile) if path else PartyDetailsFile()
