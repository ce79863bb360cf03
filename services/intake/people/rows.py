"""One row of a table of people: whom it proposes."""

from datetime import date
from typing import Any

from pydantic import Field, TypeAdapter

from services.intake.people import refusals
from shared.identity.number import Iin, born
from shared.procedure.basics import Data
from shared.tables.people import is_meant, the_table
from shared.tables.rows import Row


class Person(Data):
    """Somebody who is proposed. `address` and `account` (an IBAN) may be empty, and so may `unit`: the rural district or
    else the settlement, where it has a column of its own. `repeated`: later rows named them again, and were struck."""

    number: Iin
    name: str = Field(min_length=1, max_length=200)
    address: str = Field(max_length=500)
    account: str
    unit: str = ""
    repeated: bool = False


_PERSON = TypeAdapter(Person)


class ProposedPeople:
    """The people of a file's rows, each of whom is there once and was born by `today`."""

    def __init__(self, today: date) -> None:
        self.today = today
        self.columns = [column for column in the_table().columns if column.reads]
        self.earlier: dict[str, tuple[str, int]] = {}
        self.repeated = set[str]()

    def person_in(self, row: Row) -> Person | None:
        """None for a row that is about nobody, that repeats an earlier one, or in which something is wrong."""
        if not is_meant(row):
            return None
        if "iin" not in row.cells:  # what else is wrong there can't be told: it may be a signature
            row.refuse("iin", refusals.NoIinInRow())
            return None
        said = row.values(self.columns)
        if "iin" in said:
            self._look_at(said["iin"], row)
        if row.wrong:
            return None
        person = {
            "number": said["iin"],
            "name": self._together("name", " ", said),
            "address": self._together("address", ", ", said),
            "account": said.get("account", ""),
            "unit": said.get("rural-district") or said.get("settlement", ""),
        }
        return row.made(_PERSON, person, self.columns) if self._is_first(person, row) else None

    def _look_at(self, number: Iin, row: Row) -> None:
        day = born(number)
        if day is None or day > self.today:
            row.refuse("iin", refusals.NoDayOfBirth())

    def _is_first(self, person: dict[str, str], row: Row) -> bool:
        """Where two rows differ in name or account, nobody can tell who is to be paid, or where to."""
        here, payee = row.place("iin"), hash((person["name"].casefold(), person["account"]))
        earlier, first_payee = self.earlier.setdefault(person["number"], (here, payee))
        if payee != first_payee:
            row.refuse("iin", refusals.ListedTwice(earlier=earlier))
        elif earlier != here:
            self.repeated.add(person["number"])
        return earlier == here

    def _together(self, field: str, between: str, said: dict[str, Any]) -> str:
        """What the columns of a field say, in their order."""
        parts = (said.get(column.code) for column in self.columns if column.field == field)
        return between.join(part for part in parts if part)
