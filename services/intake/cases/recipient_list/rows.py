"""Parse the rows of an uploaded table into people."""

import re
from contextlib import suppress
from decimal import Decimal
from typing import Any, NamedTuple

from pydantic import Field, TypeAdapter

from services.intake.cases.recipient_list import refusals
from shared.identity.names import is_same_name_or_shortened, measure_name_fullness
from shared.identity.number import Iin, is_bin
from shared.procedure.basics import RegulationModel
from shared.procedure.figures import round_to_tiyn
from shared.refusal import Refused
from shared.tables.people import (
    NameLocation,
    amount,
    is_bank_account_number,
    is_person_row,
    load_people_table_definition,
)
from shared.tables.refusals import CellWithoutHeading
from shared.tables.rows import TableRowReader
from shared.texts.amounts import InvalidAmount, parse_number


class ImportedPersonRow(RegulationModel):
    """A benefit recipient read from one row of an uploaded spreadsheet.

    - `address`: the person's address. It may be empty.
    - `account`: the person's bank account (IBAN). It may be empty.
    - `unit`: the person's rural district, or else their town or village. It is empty if no separate column gives it.
    - `repeated`: true if later rows named the same person and were merged into this one.
    """

    number: Iin
    name: str = Field(min_length=1, max_length=200)
    address: str = Field(max_length=500)
    account: str
    unit: str = ""
    repeated: bool = False
    location: NameLocation = NameLocation()


_PERSON_ADAPTER = TypeAdapter(ImportedPersonRow)
_POSSIBLE_SUM_HEADING_PATTERN = re.compile(
    r"(итого|всего|выплата|выплачено|оплата|плат[её]ж|помощь"
    r"|барлығы|жиыны|төлем\w?|төлеуге|аударуға|көмек|total|payment|to pay)\W*",
    re.IGNORECASE,
)
"""Matches ambiguous column headings, such as "total". Such a column may hold sums, counts or the way of payment."""
_SUM_LIKE_CELL_PATTERN = re.compile(r"(?![0-9]{1,2}[.,][0-9]{2}[.,])[0-9][0-9\s.,]{2,}\D{0,7}")
"""Matches a number of three or more characters, with or without a currency, but not a date."""
_MCI_HEADING_PATTERN = re.compile(
    r"(?!.*(доход|табыс|income|пенси|зейнет|комисси|удерж)).*(?<![^\W\d])(мрп|аек|mci)\b", re.IGNORECASE | re.DOTALL
)
LEAST_TENGE_IN_COLUMN_OF_MCI = 1000


def _find_multiple_of_index(text: str) -> Decimal | None:
    """Return the number of monthly calculation indices in a cell, unless it seems to hold tenge."""
    with suppress(InvalidAmount):
        if 0 <= (count := parse_number(text, "mci", is_sum=True)) < LEAST_TENGE_IN_COLUMN_OF_MCI:
            return count
    return None


class _FirstRow(NamedTuple):
    """What later rows about the same person are compared with."""

    cell: str
    name: str
    account: str
    has_address: bool


class PersonRowParser:
    """Parses the rows of one file into people. `repeated` holds, by IIN, the fields that later rows add to a person.

    `act_sum` is the sum that the act gives to each person, or None if it is not known. `act_mci` is the same sum as a
    multiple of the monthly calculation index (MCI), or None if the act does not fix it that way.
    """

    def __init__(self, act_sum: Decimal | None, act_mci: Decimal | None) -> None:
        self.act_sum, self.act_mci = act_sum, act_mci
        self.columns = [column for column in load_people_table_definition().columns if column.reads]
        self._sum_column = next(column for column in self.columns if column.code == "sum")
        self.first_seen: dict[str, _FirstRow] = {}
        self.repeated: dict[str, dict[str, object]] = {}

    def parse_row(self, row: TableRowReader) -> ImportedPersonRow | None:
        """Return the row's person, or None if the row describes no person, repeats an earlier row or has errors."""
        if not is_person_row(row):
            return None
        if "iin" not in row.cells:  # report no other errors: the row may be a signature line
            row.add_error("iin", refusals.NoIinInRow())
            return None
        values = row.read_values(self.columns)
        if "iin" in values and is_bin(values["iin"]):
            row.add_error("iin", refusals.BinInsteadOfIin())
        self._check_cells_in_unknown_columns(values, row)
        self._check_sum_matches_legal_act(values.get("sum"), row.headings.get_column_position("sum"), row)
        if row.errors:
            return None
        person = {
            "number": values["iin"],
            "name": self._join_column_values("name", " ", values),
            "address": self._join_column_values("address", ", ", values),
            "account": values.get("account", ""),
            "unit": values.get("rural-district") or values.get("settlement", ""),
            "location": NameLocation.from_row(row),
        }
        return (
            row.build_model(_PERSON_ADAPTER, person, self.columns) if self._is_first_row_with_iin(person, row) else None
        )

    def _check_sum_matches_legal_act(self, stated: Decimal | None, position: int, row: TableRowReader) -> None:
        if stated is None or stated == self.act_sum:
            return
        if self.act_sum is None:
            raise refusals.SumCannotBeCompared
        row.add_error_at(position, refusals.SumDiffersFromAct(stated=str(stated), given=str(self.act_sum)))

    def _check_sum_in_unknown_column(self, position: int, row: TableRowReader) -> None:
        """Compare a cell in an unrecognised column with the act's sum per person, if the heading and the cell look like a sum."""
        cell, heading = row.extra_cells[position], row.headings.get_heading_of_unknown_column(position) or ""
        if not isinstance(cell, str | int | float):
            return
        text, mci = str(cell).strip(), self.act_mci if _MCI_HEADING_PATTERN.match(heading) else None
        if mci and (count := _find_multiple_of_index(text)) is not None:
            if count != mci:
                row.add_error_at(position, refusals.MciDiffersFromAct(stated=str(count), given=str(mci)))
        elif _SUM_LIKE_CELL_PATTERN.fullmatch(text) and (mci or self._is_sum_heading(heading)):
            try:
                stated = amount(cell)
            except Refused as refused:
                row.add_error_at(position, refused)
            else:
                is_index_itself = mci and stated and round_to_tiyn(stated * mci) == self.act_sum
                self._check_sum_matches_legal_act(None if is_index_itself else stated, position, row)

    def _is_sum_heading(self, heading: str) -> bool:
        return self._sum_column.matches_heading_pattern(heading) or bool(
            _POSSIBLE_SUM_HEADING_PATTERN.fullmatch(heading)
        )

    def _check_cells_in_unknown_columns(self, values: dict[str, Any], row: TableRowReader) -> None:
        """Record an error for each cell in an unknown column that holds a part of the name, the account or a wrong sum."""
        for position, cell in row.extra_cells.items():
            self._check_sum_in_unknown_column(position, row)
            if is_bank_account_number(cell) and not values.get("account"):
                row.add_error_at(position, refusals.AccountInUnreadColumn())
        after_name = row.headings.get_column_position("name") + 1
        is_surname_only = len(values.get("name", "").split()) == 1
        if (
            is_surname_only
            and after_name in row.extra_cells
            and not row.headings.get_heading_of_unknown_column(after_name)
        ):
            row.add_error_at(after_name, CellWithoutHeading())

    def _is_first_row_with_iin(self, person: dict[str, Any], row: TableRowReader) -> bool:
        """Return whether this is the first row with this IIN.

        A repeat may give a fuller name or a missing address. Another name or account is an error, because it is unclear
        who should be paid, or to which account.
        """
        number = person["number"]
        here = _FirstRow(
            row.get_cell_address_with_sheet("iin"), person["name"], person["account"], bool(person["address"])
        )
        first = self.first_seen.setdefault(number, here)
        if first is here:
            return True
        if first.account != here.account or not is_same_name_or_shortened(first.name, here.name):
            row.add_error("iin", refusals.DuplicateIinWithDifferentDetails(earlier=first.cell))
        elif row.build_model(_PERSON_ADAPTER, person, self.columns):
            added = self.repeated.setdefault(number, {"repeated": True})
            if measure_name_fullness(here.name) > measure_name_fullness(first.name):
                added |= {"name": here.name, "location": person["location"]}
                first = first._replace(name=here.name)
            if here.has_address and not first.has_address:
                added |= {"address": person["address"], "unit": person["unit"]}
                first = first._replace(has_address=True)
            self.first_seen[number] = first
        return False

    def _join_column_values(self, field: str, separator: str, values: dict[str, Any]) -> str:
        """Join the values of all columns that belong to one field, in column order."""
        parts = (values.get(column.code) for column in self.columns if column.field == field)
        return separator.join(part for part in parts if part)
