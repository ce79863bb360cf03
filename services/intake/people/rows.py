"""One row of a table of people: whom it proposes."""

from datetime import date
from typing import Any

from pydantic import Field, TypeAdapter

from services.intake.people import refusals
from shared.identity.number import Iin, parse_birth_date
from shared.procedure.basics import RegulationModel
from shared.tables.people import is_person_row, people_table
from shared.tables.rows import Row


class Person(RegulationModel):
    """Somebody who is proposed. `address` and `account` (an IBAN) may be empty, and so may `unit`: the rural district or
    else the settlement, where it has a column of its own. `repeated`: later rows named them again, and were struck."""

    number: Iin
    name: str = Field(min_length=1, max_length=200)
    address: str = Field(max_length=500)
    account: str
    unit: str = ""
    repeated: bool = False


_PERSON_ADAPTER = TypeAdapter(Person)


class PersonRowParser:
    """The people of a file's rows, each of whom is there once and was born by `today`."""

    def __init__(self, today: date) -> None:
        self.today = today
        self.columns = [column for column in people_table().columns if column.reads]
        self.first_seen: dict[str, tuple[str, int]] = {}
        self.repeated = set[str]()

    def parse_row(self, row: Row) -> Person | None:
        """None for a row that is about nobody, that repeats an earlier one, or in which something is wrong."""
        if not is_person_row(row):
            return None
        if "iin" not in row.cells:  # what else is wrong there can't be told: it may be a signature
            row.add_error("iin", refusals.NoIinInRow())
            return None
        values = row.read_values(self.columns)
        if "iin" in values:
            self._check_birth_date(values["iin"], row)
        if row.errors:
            return None
        person = {
            "number": values["iin"],
            "name": self._join_columns("name", " ", values),
            "address": self._join_columns("address", ", ", values),
            "account": values.get("account", ""),
            "unit": values.get("rural-district") or values.get("settlement", ""),
        }
        return (
            row.build_model(_PERSON_ADAPTER, person, self.columns) if self._is_first_occurrence(person, row) else None
        )

    def _check_birth_date(self, number: Iin, row: Row) -> None:
        day = parse_birth_date(number)
        if day is None or day > self.today:
            row.add_error("iin", refusals.NoDayOfBirth())

    def _is_first_occurrence(self, person: dict[str, str], row: Row) -> bool:
        """Where two rows differ in name or account, nobody can tell who is to be paid, or where to."""
        cell_address, payee = row.qualified_address("iin"), hash((person["name"].casefold(), person["account"]))
        earlier, first_payee = self.first_seen.setdefault(person["number"], (cell_address, payee))
        if payee != first_payee:
            row.add_error("iin", refusals.ListedTwice(earlier=earlier))
        elif earlier != cell_address:
            self.repeated.add(person["number"])
        return earlier == cell_address

    def _join_columns(self, field: str, separator: str, values: dict[str, Any]) -> str:
        """What the columns of a field say, in their order."""
        parts = (values.get(column.code) for column in self.columns if column.field == field)
        return separator.join(part for part in parts if part)
