"""Checks on a parsed import row: whether its organisation is allowed, and whether it agrees with earlier rows.

An organisation may appear in several rows. These rows must give the same name, kind and region, and must not repeat a
fact.
"""

from typing import NamedTuple

from services.scoring.organisation.refusals import ScopeNotInEdition, WrongOrganisationKind
from services.scoring.refusals import NotYourOrganisation
from services.scoring.sheet.facts import OrganisationWithReportedData
from services.scoring.sheet.scope import does_fact_exclude_organisation
from services.scoring.table import refusals
from shared.tables.rows import TableRowReader


class AllowedOrganisations(NamedTuple):
    """The organisations that a file import may contain.

    They must be of this `kind`. If `bins` is not None, their business id (BIN) must be in it. Unless the evaluation
    `can_rules_leave_organisations_out`, no fact may take an organisation out of the count.
    """

    kind: str
    bins: tuple[str, ...] | None = None
    can_rules_leave_organisations_out: bool = True

    def check_row(self, organisation: OrganisationWithReportedData, row: TableRowReader) -> None:
        """Add an error to the row if its organisation is not allowed."""
        if self.bins is not None and organisation.bin not in self.bins:
            row.add_error("bin", NotYourOrganisation(organisation=organisation.bin))
        if organisation.kind != self.kind:
            row.add_error("kind", WrongOrganisationKind(organisation=organisation.bin, kind=self.kind))
        if not self.can_rules_leave_organisations_out and any(map(does_fact_exclude_organisation, organisation.facts)):
            row.add_error("bin", ScopeNotInEdition(organisation=organisation.bin))


class _SeenOrganisation(NamedTuple):
    """What the duplicate check remembers about an organisation from earlier rows of an import file.

    The record is small, so that 100,000 of them fit in memory.

    - `first_cell`: the address of the cell in which the organisation first appears.
    - `description_hash`: a hash of the organisation's name, kind and region.
    - `fact_bits`: a bit mask of the facts that are already reported.
    """

    first_cell: str
    description_hash: int
    fact_bits: int


class DuplicateRowChecker:
    """Finds rows of an import file that repeat or contradict an earlier row about the same organisation."""

    def __init__(self) -> None:
        self._seen: dict[str, _SeenOrganisation] = {}
        self._bits: dict[str, int] = {}

    def __len__(self) -> int:
        return len(self._seen)

    def check_row(self, organisation: OrganisationWithReportedData, row: TableRowReader) -> None:
        """Add an error to the row if it contradicts or repeats an earlier row of the organisation, then remember the
        row.
        """
        description_hash = hash((organisation.name, organisation.kind, organisation.region))
        fact_bits = sum({1 << self._get_bit_index_for_fact_key(fact.key) for fact in organisation.facts})
        seen = self._seen.setdefault(
            organisation.bin, _SeenOrganisation(row.get_cell_address_with_sheet("bin"), description_hash, 0)
        )
        if seen.description_hash != description_hash:
            row.add_error("bin", refusals.OrganisationDetailsDifferBetweenRows(earlier=seen.first_cell))
        if seen.fact_bits & fact_bits:
            row.add_error("bin", refusals.SameDataReportedInEarlierRow(earlier=seen.first_cell))
        self._seen[organisation.bin] = seen._replace(fact_bits=seen.fact_bits | fact_bits)

    def _get_bit_index_for_fact_key(self, key: str) -> int:
        return self._bits.setdefault(key, len(self._bits))
