"""Turns one row of an office's table into the fields of a typed row."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from typing import Any

from services.intake.cases.takeover.table import cells, refusals
from services.intake.cases.takeover.table.choices import Service, ValueMatcher
from services.intake.cases.takeover.table.headings import get_cell_text
from services.intake.cases.takeover.table.matching import LEAVE_OUT, ReadRow
from services.intake.cases.takeover.table.vocabulary import CHOICE_FIELDS, ChoiceField
from shared.refusal import Refused
from shared.tables import people
from shared.tables.refusals import EmptyCell
from shared.tables.rows import TableRowReader

_UNTIL_PATTERN = re.compile(r"(?!.*(включ|inclu)).*\b(до|until|up to)\b", re.IGNORECASE)
_NUMBER_AND_DAY_PATTERN = re.compile(r"\D*?(?:([^\s№]*[0-9][^\s,]*),? )?от (.+)")
_COLUMNS_THAT_CONTRADICT_KIND = {"case": ("decided-on", "paid", "paid-on"), "spending": ("iin",)}


@dataclass
class RecordReader:
    """Reads one row. Errors go to `row`, and the columns that the whole sheet lacks go to `missing`.

    `is_sheet_of_given_help` says that the sheet's name or title calls its help paid.
    """

    row: TableRowReader
    matcher: ValueMatcher
    defaults: dict[ChoiceField, str]
    is_sheet_of_given_help: bool
    missing: list[tuple[str, Refused]] = field(default_factory=list)
    codes: dict[ChoiceField, str] = field(default_factory=dict)
    values: dict[str, Any] = field(default_factory=dict)

    @property
    def is_left_out(self) -> bool:
        return LEAVE_OUT in self.codes.values()

    def read(self) -> ReadRow | None:
        """Return None if the row has an error or is left out."""
        self._read_cells()
        self._match_values()
        service = None if self.is_left_out else self._find_service()
        if service is None or (kind := self._find_kind(service)) is None:
            return None
        for code in _COLUMNS_THAT_CONTRADICT_KIND.get(kind, ()):
            if self.values.get(code):
                self.row.add_error(code, refusals.ValueContradictsKind())
        readers: dict[str, Callable[[], dict[str, object]]] = {
            "case": self._read_case,
            "benefit": self._read_benefit,
            "help": self._read_help,
            "contract": self._read_contract,
            "spending": self._read_spending,
        }
        fields = readers[kind]() | ({} if kind == "spending" else self._read_person(service))
        if self.row.errors or self.missing:
            return None
        fields |= {"kind": kind, "procedure": service.code, "sheet": self.row.sheet or "", "row": self.row.row.number}
        stated = {name: value for name, value in fields.items() if value not in (None, "") or name == "paid_through"}
        return ReadRow(fields=stated, paid=self.values.get("paid") if kind in ("benefit", "help") else None)

    def _read_cells(self) -> None:
        decision = self.row.cells.get("decided-on")
        if both := isinstance(decision, str) and _NUMBER_AND_DAY_PATTERN.fullmatch(decision[:200].strip()):
            self.values["decision-number"], self.row.cells["decided-on"] = both.groups()
        self.values |= self.row.read_values([column for column in self.row.headings.columns.values() if column.reads])

    def _match_values(self) -> None:
        for name in CHOICE_FIELDS:
            column = "rural-district" if name == "settlement" and self.values.get("rural-district") else name
            text = self.values.get(column) if self.matcher.catalogue.choices[name] else None
            if name == "step" and text and self.values.get("decided-on"):  # A status can only leave the row out.
                may_leave_out = cells.mentions_end(text) or self.matcher.is_chosen(name, text)
                if may_leave_out and self.matcher.match(name, text) == LEAVE_OUT:
                    self.codes[name] = LEAVE_OUT
                continue
            code = self.matcher.match(name, text) if text else ""
            if code := self.defaults.get(name, "") if code == "" else code:
                self.codes[name] = code
            if code is None:
                self._refuse(column, refusals.ValueNotMatched())

    def _find_service(self) -> Service | None:
        """A row need not name its service if only one can have its benefit, its step or its kind."""
        services, kind = list(self.matcher.catalogue.services), self.codes.get("kind")
        for name in ("service", "benefit", "step"):
            owners = {one.service for one in self.matcher.find_choices(name, self.codes.get(name, ""))}
            services = [one for one in services if one.code in owners] or services
        if kind != "spending" and self._has_column("iin"):
            services = [one for one in services if not one.is_for_lists] or services
        if kind in ("contract", "benefit", "help"):
            services = [one for one in services if one.has_contracts == (kind == "contract")] or services
        services = [one for one in services if one.is_in_force] or services
        if len(services) != 1:
            self._ask_for("service")
        return services[0] if len(services) == 1 else None

    def _find_kind(self, service: Service) -> str | None:
        """One-time help is taken as paid only if the table says so."""
        values = self.values
        if kind := self.codes.get("kind"):
            return kind
        if not any(map(self._has_column, ("iin", *people.NAME_COLUMN_CODES))):
            return "spending"
        is_granted = any(values.get(code) for code in ("decided-on", "paid", "paid-on", "paid-through"))
        if not is_granted and ("step" in values or "step" in self.codes or "received-on" in values):
            return "case"
        if service.has_contracts:
            return "contract"
        benefits = self.matcher.find_choices("benefit", self._require_code("benefit") or "")
        if "paid-through" in values or any(one.is_recurring for one in benefits if one.service == service.code):
            return "benefit"
        if values.get("paid-on") or values.get("paid") or self.is_sheet_of_given_help:
            return "help"
        self._ask_for("kind")
        return None

    def _read_person(self, service: Service) -> dict[str, object]:
        values, account = self.values, self.values.get("account")
        parts = ("surname", "given-name") if self._has_column("surname") else ("name",)
        name = " ".join(filter(None, (*map(self._require, parts), values.get("patronymic"))))
        if name and not service.has_contracts:
            name = self._try(parts[0], partial(people.name, name))
        is_place_coded = "settlement" in self.codes and not values.get("rural-district")
        place = None if is_place_coded else values.get("settlement")
        return {
            "number": self._require("iin"),
            "name": name,
            "old_number": values.get("old-number"),
            "address": ", ".join(filter(None, (place, values.get("address")))),
            "unit": self.codes.get("settlement"),
            "iban": None if account == cells.CASH else account,
            "cash": account == cells.CASH,
            **{code: values.get(code) for code in ("phone", "language", "household", "title")},
        }

    def _read_case(self) -> dict[str, object]:
        return {
            "received_on": self._require("received-on", "date"),
            "step": self._require_code("step"),
            "reached_on": self.values.get("reached-on"),
            "amount": self.values.get("sum") or None,
        }

    def _read_decision(self) -> dict[str, object]:
        return {
            "decided_on": self._require("decided-on", "date"),
            "decision_number": self.values.get("decision-number"),
            "received_on": self.values.get("received-on"),
        }

    def _read_benefit(self) -> dict[str, object]:
        decision, (first, last) = self._read_decision(), self.values.get("period") or (None, None)
        months = {
            "first-month": self.values.get("first-month") or first,
            "last-month": self.values.get("last-month") or last,
            "paid-through": self._read_last_paid_month(),
        }
        if self.values.get("paid-on") and not (months["paid-through"] or self._has_error("paid-through")):
            self.row.add_error("paid-through", refusals.PaidMonthUnclear())
        fields = decision | {
            "benefit": self._require_code("benefit"),
            "sum": self._require("sum"),
            "paid_through": None,
        }
        for code, month in months.items():
            if month and isinstance(decided_on := decision["decided_on"], date):
                resolve = partial(cells.resolve_month, month, decided_on, self.matcher.catalogue.today)
                fields[code.replace("-", "_")] = self._try(code if self._has_column(code) else "period", resolve)
        return fields

    def _read_last_paid_month(self) -> cells.Month | None:
        if not self._has_column("paid-through"):
            self._refuse("paid-through", refusals.ColumnNotMatched())
        if not self._has_column("paid-through") or self._has_error("paid-through"):
            return None
        heading = get_cell_text(self.row.headings.row, self.row.headings.get_column_position("paid-through"))
        cell, is_until = self.values.get("paid-through"), bool(_UNTIL_PATTERN.match(heading))
        month: cells.Month | None = self._try(
            "paid-through", partial(cells.read_last_paid_month, cell, may_exclude_month=is_until)
        )
        return month

    def _read_help(self) -> dict[str, object]:
        if people.words(self.values.get("paid-through", "")) and self._read_last_paid_month() is None:
            self.row.add_error("paid-through", refusals.ValueContradictsKind())
        if (status := self.values.get("step")) and (cells.says_nothing_was_paid(status) or cells.mentions_end(status)):
            self.row.add_error("step", refusals.ValueContradictsKind())
        own = {"benefit": self._require_code("benefit"), "sum": self._require("sum", "paid")}
        return self._read_decision() | own | {"paid_on": self.values.get("paid-on")}

    def _read_contract(self) -> dict[str, object]:
        own = {"sum": self._require("sum"), "paid": self._require("paid"), "paid_on": self.values.get("paid-on")}
        return self._read_decision() | own

    def _read_spending(self) -> dict[str, object]:
        return {
            "spent_on": self._require("paid-on", "date"),
            "sum": self._require("paid", "sum"),
            "benefit": self.codes.get("benefit"),
            "reference": self.values.get("reference"),
        }

    def _require(self, *codes: str) -> Any:
        """Return the value in the first of these columns that the sheet has."""
        code = next(filter(self._has_column, codes), codes[-1] if codes[0] == "paid" else codes[0])
        if self.values.get(code) in (None, "") and not self._has_error(code):
            self._refuse(code, EmptyCell() if self._has_column(code) else refusals.ColumnNotMatched())
        return self.values.get(code)

    def _require_code(self, name: ChoiceField) -> str | None:
        if name not in self.codes:
            self._ask_for(name)
        return self.codes.get(name)

    def _ask_for(self, name: ChoiceField) -> None:
        """An unmatched value may be all that is missing, so it is reported alone."""
        if not any(map(self._has_error, ("kind", "service", "benefit", "step"))):
            self._refuse(name, refusals.ValueNotChosen())

    def _try(self, code: str, read: Callable[[], object]) -> Any:
        try:
            return read()
        except Refused as refused:
            self.row.add_error(code, refused)
            return None

    def _refuse(self, code: str, refused: Refused) -> None:
        if self._has_column(code):
            self.row.add_error(code, refused)
        else:
            self.missing.append((code, refused))

    def _has_column(self, code: str) -> bool:
        return any(column.code == code for column in self.row.headings.columns.values())

    def _has_error(self, code: str) -> bool:
        if not self._has_column(code):
            return any(column == code for column, _ in self.missing)
        return any(error.cell == self.row.get_cell_address(code) for error in self.row.errors)
