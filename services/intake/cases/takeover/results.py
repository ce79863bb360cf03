"""Adds up checked rows, and keeps of each only what a preview and a confirmation need."""

import hashlib
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.intake.cases.takeover import refusals
from services.intake.cases.takeover.checking import CheckedRow
from services.intake.cases.takeover.rows import GrantRow, RowKind, SpendingRow
from shared.case.money.payment_status import list_payment_months
from shared.refusal import Refused

WARNINGS_ABOUT_SUMS = (
    refusals.RowSumDiffersFromAct,
    refusals.RowSumUnusual,
    refusals.RowHasArrears,
    refusals.RowResemblesAnother,
)
PROBLEMS_THAT_SUGGEST_REMOVAL = (
    refusals.RowIsOwnClaim,
    refusals.RowRepeatsRow,
    refusals.RowRepeatsCase,
    refusals.SpendingMayBeImported,
    refusals.ContractMayBeRepeated,
)


class RowFinding(NamedTuple):
    """`at_stake` is what the row states as paid and as due, if the message suggests removing it."""

    sheet: str
    row: int
    refused: Refused
    at_stake: tuple[Decimal, Decimal] | None = None


@dataclass
class RowTotal:
    rows: int = 0
    paid: Decimal = Decimal(0)
    due: Decimal = Decimal(0)

    def add_row(self, checked: CheckedRow) -> None:
        self.rows, self.paid, self.due = self.rows + 1, self.paid + checked.paid, self.due + checked.due


@dataclass
class CheckResult:
    """What the check of an import's rows has found.

    - `totals`: of the rows without a problem, of which `repeated` were imported earlier.
    - `new_rows`: the others among them, each a `KeyedRow` as JSON, which takes a tenth of the memory.
    - `charges`: what the new rows take from each year's budget.
    - `digest`: covers each new row with its edition and sums.
    """

    problems: list[RowFinding] = field(default_factory=list)
    warnings: list[RowFinding] = field(default_factory=list)
    totals: defaultdict[RowKind, RowTotal] = field(default_factory=lambda: defaultdict(RowTotal))
    repeated: defaultdict[RowKind, int] = field(default_factory=lambda: defaultdict(int))
    new: RowTotal = field(default_factory=RowTotal)
    new_rows: list[bytes] = field(default_factory=list)
    charges: defaultdict[int, Decimal] = field(default_factory=lambda: defaultdict(Decimal))
    officials: int = 0
    unusual: int = 0
    known_accounts: set[UUID] = field(default_factory=set)
    digest: str = ""

    def add_row(self, checked: CheckedRow) -> None:
        row = checked.keyed.row
        self.known_accounts |= checked.known_accounts
        for problem in checked.problems:
            is_money_lost = isinstance(problem, PROBLEMS_THAT_SUGGEST_REMOVAL) and (checked.paid or checked.due)
            at_stake = (checked.paid, checked.due) if is_money_lost else None
            self.problems.append(RowFinding(row.sheet, row.row, problem.with_traceback(None), at_stake))
        self.warnings += (RowFinding(row.sheet, row.row, one) for one in checked.warnings if not checked.is_repeated)
        if not checked.problems:
            self.totals[row.kind].add_row(checked)
            self.repeated[row.kind] += checked.is_repeated
        if checked.is_new:
            self._add_new_row(checked)

    def _add_new_row(self, checked: CheckedRow) -> None:
        assert checked.published
        self.new.add_row(checked)
        self.new_rows.append(stored := checked.keyed.model_dump_json().encode())
        self.officials += any(isinstance(warning, refusals.RowNamesOfficial) for warning in checked.warnings)
        self.unusual += any(isinstance(warning, WARNINGS_ABOUT_SUMS) for warning in checked.warnings)
        stated = f"{self.digest} {checked.published.digest} {checked.paid} {checked.due} "
        self.digest = hashlib.sha256(stated.encode() + stored).hexdigest()
        gives = checked.published.edition.procedure.gives
        if gives is None or gives.budget:
            for year, amount in self._iter_charges(checked):
                self.charges[year] += amount

    def _iter_charges(self, checked: CheckedRow) -> Iterator[tuple[int, Decimal]]:
        row, grant = checked.keyed.row, checked.draft.grant if checked.draft else None
        if isinstance(row, SpendingRow):
            yield row.spent_on.year, row.sum
        elif grant and grant.gives and grant.gives.schedule:
            yield from ((payment.month.year, Decimal(payment.sum)) for payment in grant.gives.schedule)
        elif isinstance(row, GrantRow) and grant and grant.gives:
            for month in list_payment_months(grant.gives):
                yield max(month.year, row.decided_on.year), Decimal(grant.gives.sum)
        elif isinstance(row, GrantRow):
            yield row.decided_on.year, checked.paid + checked.due
