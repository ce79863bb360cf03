"""What papers say of those who sign for a provider and beside it.

By the code of the provider, then that of the party: `providers: {karaganda-region: {provider: {bin: …}, financial-agency: …}}`.
So it stands in `papers/requisites.yaml` of an act, or for all acts in a file that REGLAMENT_REQUISITES names. What isn't there
is a line on the paper to fill in.
"""

import os
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Annotated

from pydantic import Field, StringConstraints

from shared.documents.templates import find_act_folder
from shared.procedure.act import Edition
from shared.procedure.basics import Code, Names, RegulationModel
from shared.procedure.editions import read_file

ACT_REQUISITES_FILE = "papers/requisites.yaml"
TextLine = Annotated[str, StringConstraints(min_length=1, max_length=200)]


class Requisites(RegulationModel):
    """`signatory`: who signs, by name; `account`: at which bank, and its number."""

    name: Names | None = None
    bin: Annotated[str, StringConstraints(pattern=r"^\d{12}$")] | None = None
    address: TextLine | None = None
    account: TextLine | None = None
    signatory: TextLine | None = None


RequisitesByParty = Mapping[Code, Requisites]


class RequisitesFile(RegulationModel):
    """By provider, then by party."""

    providers: dict[Code, dict[Code, Requisites]] = Field(default_factory=dict)


def find_requisites(edition: Edition, party: str, published: Mapping[str, RequisitesByParty]) -> Requisites:
    """Of a party beside or for this procedure's provider: as they were published with the act, else as its folder has them, else
    as the operator's file does. Raises InvalidRegulation where a file is wrong."""
    provider = edition.procedure.provider.code
    return next(
        (
            by_party[party]
            for by_party in _requisite_sources(edition.act.code, provider, published)
            if party in by_party
        ),
        Requisites(),
    )


def _requisite_sources(
    act: str, provider: str, published: Mapping[str, RequisitesByParty]
) -> Iterator[RequisitesByParty]:
    yield published.get(provider, {})
    if folder := find_act_folder(act):
        yield read_act_requisites(folder).providers.get(provider, {})
    yield read_operator_requisites().providers.get(provider, {})


def read_act_requisites(folder: Path) -> RequisitesFile:
    """Those of the act in this folder, if it has any. Raises InvalidRegulation."""
    path = folder / ACT_REQUISITES_FILE
    return read_file(path, RequisitesFile) if path.is_file() else RequisitesFile()


def read_operator_requisites() -> RequisitesFile:
    """The operator's. Raises InvalidRegulation."""
    return _read_requisites_file(os.environ.get("REGLAMENT_REQUISITES", ""))


@cache
def _read_requisites_file(path: str) -> RequisitesFile:
    return read_file(Path(path), RequisitesFile) if path else RequisitesFile()
