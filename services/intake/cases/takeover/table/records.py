"""Turns one row of an office's table into the fields of a typed row."""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from functools import partial
from typing import Any

from services.intake.cases.takeover.table import cells, decisions, periods, refusals
from services.intake.cases.takeover.table.asides import iter_columns_with_asides
from services.intake.cases.takeover.table.choices import Service, ValueMatcher
from services.intake.cases.takeover.table.headings import MONTH_COLUMNS, get_cell_text
from services.intake.cases.takeover.table.matching import LEAVE_OUT, ReadRow
from services.intake.cases.takeover.table.vocabulary import CHOICE_FIELDS, ChoiceField
from shared.refusal import Refused
from shared.tables import people
from shared.tables.cells import CellValue
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.refusals import EmptyCell
from shared.tables.rows import TableRowReader
from shared.tables.sheets import UnreadableCell, is_blank

_UNTIL_PATTERN = re.compile(r"(?!.*(включ|inclu)).*\b(до|until|up to)\b", re.IGNORECASE)
_COLUMNS_THAT_CONTRADICT_KIND = {"case": ("decided-on", "paid", "paid-on"), "spending": ("iin",)}
_COLUMNS_THAT_A_GRANT_IGNORES = ("step", "reached-on", "reference")


@dataclass
class RecordReader:
    """Reads one row. Errors go to `row`, and the columns that the whole sheet lacks go to `missing`.

    `place` may name the settlement. `unused_cells` are in known columns, but say more than is read from them.
    """

    row: TableRowReader
    matcher: ValueMatcher
    defaults: dict[ChoiceField, str]
    place: str
    has_monthly_columns: bool
    unused_cells: dict[int, CellValue | UnreadableCell] = field(default_factory=dict)
    missing: list[tuple[str, Refused]] = field(default_factory=list)
    codes: dict[ChoiceField, str] = field(default_factory=dict)
    values: dict[str, Any] = field(default_factory=dict)

    @property
    def is_left_out(self) -> bool:
        return LEAVE_OUT in self.codes.values()

    @property
    def lacks_proof_of_payment(self) -> bool:
        if self._has_column("paid-on"):
            return not (self.values.get("paid-on") or self._has_error("paid-on"))
        return not (self.values.get("paid") or "kind" in self.codes)

    def read(self) -> ReadRow:
        """Read as much as possible also after an error, so that one preview names all that the sheet lacks."""
        self._read_cells()
        self._match_values()
        services = self._list_possible_services()
        kind = self._find_kind(services)
        if kind in ("benefit", "help") and (sole := self._find_sole_benefit()):
            self.codes["benefit"] = sole
            services = self._list_possible_services()
            kind = self._find_kind(services)
        if len(services) > 1 and (kind not in ("benefit", "help") or "benefit" in self.codes):
            self._ask_for("service")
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
        fields = readers[kind]()
        if kind != "spending":
            self._find_settlement(services, kind)
            fields |= self._read_person(may_be_firm=any(service.has_contracts for service in services))
        self._collect_unused_cells(kind)
        procedure = services[0].code if len(services) == 1 else None
        fields |= {"kind": kind, "procedure": procedure, "sheet": self.row.sheet or "", "row": self.row.row.number}
        return ReadRow(
            fields={name: value for name, value in fields.items() if value not in (None, "") or name == "paid_through"},
            paid=self.values.get("paid") if kind in ("benefit", "help") else None,
            has_errors=bool(self.row.errors or self.missing),
            is_one_time=kind == "help",
        )

    def _collect_unused_cells(self, kind: str) -> None:
        unused = [] if kind in ("case", "spending") else list(_COLUMNS_THAT_A_GRANT_IGNORES)
        unused += ["step"] if kind == "spending" else []
        unused += MONTH_COLUMNS if kind == "contract" else ["unpaid-rest"]
        unused += iter_columns_with_asides(self.row)
        if self._has_column("decided-on") and kind not in ("case", "spending"):
            unused.append("date")
        if kind == "benefit" and (period := self.values.get("period")) and period[1].is_day_before_last:
            unused += [] if self.values.get("last-month") else ["period"]
        if kind == "help" and self.values.get("paid") is None:
            unused.append("paid")
        for position, column in self.row.headings.columns.items():
            if column.code == "position" and get_cell_text(self.row.row, position).strip("0123456789.) "):
                self.unused_cells[position] = self.row.row.cells[position]
        for code in self.row.cells.keys() & unused:
            self.unused_cells[self.row.headings.get_column_position(code)] = self.row.cells[code]

    def _read_cells(self) -> None:
        for code, cell in self.row.cells.items():
            if isinstance(cell, str) and cell.lstrip().startswith("##"):
                self.row.cells[code] = UnreadableCell(refusals.CellShowsHashes)
        paid_on = self.row.cells.get("paid-on")
        if isinstance(paid_on, str) and not (re.search("[0-9]", paid_on) or is_placeholder_for_no_value(paid_on)):
            self.unused_cells[self.row.headings.get_column_position("paid-on")] = self.row.cells.pop("paid-on")
        decision = self.row.cells.get("decided-on")
        if isinstance(decision, str) and (parts := decisions.split_decision(decision)):
            self.values["decision-number"], self.row.cells["decided-on"] = parts.number, parts.day
            if parts.words:
                self.unused_cells[self.row.headings.get_column_position("decided-on")] = parts.words
        self.values |= self.row.read_values([column for column in self.row.headings.columns.values() if column.reads])
        if "further-paid" in self.values:
            self._add_further_payments()

    def _add_further_payments(self) -> None:
        """Several columns may have this meaning, such as one for each tranche."""
        for position, cell in enumerate(self.row.row.cells):
            column = self.row.headings.columns.get(position)
            if column and column.code == "further-paid" and not is_blank(cell):
                try:
                    if isinstance(cell, UnreadableCell):
                        raise cell.refused
                    if str(cell).lstrip().startswith("##"):
                        raise refusals.CellShowsHashes
                    self.values["paid"] = (self.values.get("paid") or 0) + (people.amount(cell) or 0)
                except Refused as refused:
                    self.row.add_error_at(position, refused)

    def _match_values(self) -> None:
        for name in CHOICE_FIELDS:
            column = "rural-district" if name == "settlement" and self.values.get("rural-district") else name
            text = self.values.get(column) if self.matcher.catalogue.choices[name] else None
            if name == "step" and text and self.values.get("decided-on"):  # A status can only leave the row out.
                if self.matcher.is_chosen(name, text) and self.matcher.match(name, text) == LEAVE_OUT:
                    self.codes[name] = LEAVE_OUT
                continue
            code = self.matcher.match(name, text) if text else ""
            if code := self.defaults.get(name, "") if code == "" else code:
                self.codes[name] = code
            if code is None:
                self._refuse(column, refusals.ValueNotMatched())

    def _find_sole_benefit(self) -> str | None:
        """Return the provider's only benefit, if the row names none."""
        choices = self.matcher.catalogue.choices["benefit"]
        is_named = "benefit" in self.codes or self.values.get("benefit")
        return choices[0].code if len(choices) == 1 and not is_named else None

    def _list_possible_services(self) -> list[Service]:
        """A row need not name its service if only one can have its benefit, its step or its kind."""
        services, kind = list(self.matcher.catalogue.services), self.codes.get("kind")
        for name in ("service", "benefit", "step"):
            owners = {one.service for one in self.matcher.find_choices(name, self.codes.get(name, ""))}
            services = [one for one in services if one.code in owners] or services
        if kind != "spending" and self._has_column("iin"):
            services = [one for one in services if not one.is_for_lists] or services
        if kind in ("contract", "benefit", "help"):
            services = [one for one in services if one.has_contracts == (kind == "contract")] or services
        return [one for one in services if one.is_in_force] or services

    def _find_kind(self, services: list[Service]) -> str:
        """While the service or the benefit is unknown, the sheet's columns suggest what else to ask for."""
        values = self.values
        if kind := self.codes.get("kind"):
            return kind
        if not any(map(self._has_column, ("iin", *people.NAME_COLUMN_CODES))):
            return "spending"
        is_granted = any(values.get(code) for code in ("decided-on", "paid", "paid-on", "paid-through"))
        if not is_granted and ("step" in values or "step" in self.codes or "received-on" in values):
            return "case"
        if all(service.has_contracts for service in services):
            return "contract"
        codes = {service.code for service in services}
        benefits = [
            one for one in self.matcher.find_choices("benefit", self.codes.get("benefit", "")) if one.service in codes
        ]
        if "paid-through" in values or any(one.is_recurring for one in benefits):
            return "benefit"
        has_months = any(map(self._has_column, MONTH_COLUMNS)) or self.has_monthly_columns
        if not benefits and has_months:
            return "benefit"
        may_be_contract = any(service.has_contracts for service in services) and not self._has_column("benefit")
        return "contract" if may_be_contract and any(map(self._has_column, ("paid", "title"))) else "help"

    def _find_settlement(self, services: list[Service], kind: str) -> None:
        """A row without other errors is left to the check against its own edition."""
        fitting = [one for one in services if kind == "case" or one.has_contracts == (kind == "contract")]
        if self.values.get("settlement") or self.values.get("rural-district"):
            return
        if not any(service.needs_settlement for service in fitting):
            return
        if self.place and (code := self.matcher.match("settlement", self.place)):
            self.codes["settlement"] = code
        if "settlement" not in self.codes and not self.place and (self.row.errors or self.missing):
            self._refuse("settlement", refusals.ValueNotChosen())

    def _read_person(self, *, may_be_firm: bool) -> dict[str, object]:
        values, account = self.values, self.values.get("account")
        parts = ("surname", "given-name") if self._has_column("surname") else ("name",)
        name = " ".join(filter(None, (*map(self._require, parts), values.get("patronymic"))))
        if name and not may_be_firm:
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
        decision = self._read_decision()
        paid = self._read_last_paid_month()
        if self.values.get("paid-on") and not (paid or self._has_error("paid-through")):
            self.row.add_error("paid-through", refusals.PaidMonthUnclear())
        fields = decision | {
            "benefit": self._require_code("benefit"),
            "sum": self._require("sum"),
            "paid_through": None,
        }
        decided_on = decision["decided_on"]
        return fields | self._resolve_months(decided_on, paid) if isinstance(decided_on, date) else fields

    def _resolve_months(self, decided_on: date, paid: cells.Month | None) -> dict[str, date | None]:
        """A month without a year takes it from the months before it and from the decision."""

        def resolve(code: str, found: cells.Month | None, how: Callable[..., date], *known: date | None) -> date | None:
            column = code if self._has_column(code) else "period"
            return self._try(column, partial(how, found, decided_on, *known)) if found else None

        start, end = self.values.get("period") or (None, None)
        first = resolve("first-month", self.values.get("first-month") or start, periods.resolve_first_month)
        last = resolve("last-month", self.values.get("last-month") or end, periods.resolve_last_month, first)
        through = resolve("paid-through", paid, periods.resolve_paid_month, first, last, self.matcher.catalogue.today)
        return {"first_month": first, "last_month": last, "paid_through": through}

    def _read_last_paid_month(self) -> cells.Month | None:
        if not self._has_column("paid-through"):
            self._refuse("paid-through", refusals.ColumnNotMatched())
        if not self._has_column("paid-through") or self._has_error("paid-through"):
            return None
        heading = get_cell_text(self.row.headings.row, self.row.headings.get_column_position("paid-through"))
        cell, is_until = self.values.get("paid-through"), bool(_UNTIL_PATTERN.match(heading))
        if cell == 0 and self.row.row.has_saved_results:  # A formula gives 0 for an empty cell.
            cell = None
        month: cells.Month | None = self._try(
            "paid-through", partial(periods.read_last_paid_month, cell, may_exclude_month=is_until)
        )
        return month

    def _read_help(self) -> dict[str, object]:
        if people.words(self.values.get("paid-through", "")) and self._read_last_paid_month() is None:
            self.row.add_error("paid-through", refusals.ValueContradictsKind())
        own = {"benefit": self._require_code("benefit"), "sum": self._require("sum", "paid")}
        return self._read_decision() | own | {"paid_on": self.values.get("paid-on")}

    def _read_contract(self) -> dict[str, object]:
        whole = self._require("sum")
        if whole and (rest := self.values.get("unpaid-rest")) is not None:
            if self.values.get("paid") is None:
                self.values["paid"] = whole - rest
            if self.values["paid"] != whole - rest or rest > whole:
                self.row.add_error("unpaid-rest", refusals.RestDisagrees())
        paid = self.values.get("paid")
        source = "unpaid-rest" if self._has_column("unpaid-rest") else "paid"
        own = {"sum": whole, "paid": self._require(source) if paid is None else paid}
        return self._read_decision() | own | {"paid_on": self.values.get("paid-on")}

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
        telling = ("kind", "service", "benefit", "step") if name == "service" else ("kind", name)
        if not any(self._has_error(code) for code in telling if self._has_column(code)):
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
        return code in self.row.headings.codes

    def _has_error(self, code: str) -> bool:
        if not self._has_column(code):
            return any(column == code for column, _ in self.missing)
        return any(error.cell == self.row.get_cell_address(code) for error in self.row.errors)
