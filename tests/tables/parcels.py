"""A small example kind of table, listing parcels, for testing what all tables have in common."""

from datetime import date
from decimal import Decimal
from pathlib import Path

from pydantic import BaseModel, TypeAdapter

from shared.procedure.basics import TrilingualName
from shared.tables.cells import day, tenge, text
from shared.tables.check import (
    ProgressCallback,
    TableValidationResult,
    ignore_progress,
    read_validated_rows,
    validate_table_file,
)
from shared.tables.columns import ColumnDefinition, TableDefinition
from shared.tables.refusals import TableImportError
from shared.tables.rows import TableRowReader


class NoParcelsTable(TableImportError):
    """The file has no header row for parcels."""


class NoParcels(TableImportError):
    """The table has a header row but no parcels."""


class Parcel(BaseModel):
    """One row of the table of parcels."""

    number: str
    contents: str
    sent: date | None = None
    price: Decimal | None = None


def make_column(code: str, reads: str, kk: str, ru: str, required: bool = False) -> ColumnDefinition:
    hint = TrilingualName(kk=f"{kk}: мысал", ru=f"{ru}: пример", en=f"{code}: an example")
    return ColumnDefinition(
        code=code, reads=reads, heading=TrilingualName(kk=kk, ru=ru, en=code), hint=hint, required=required
    )


PARCELS = TableDefinition(
    (
        make_column("number", "text", "Нөмірі", "Номер", required=True),
        make_column("contents", "text", "Ішінде", "Содержимое", required=True),
        make_column("sent", "day", "Жіберілген күні", "День отправки"),
        make_column("price", "tenge", "Бағасы", "Цена"),
    ),
    {"text": text, "day": day, "tenge": tenge},
    NoParcelsTable,
    NoParcels,
)


def parse_parcel_row(row: TableRowReader) -> Parcel | None:
    values = row.read_values(PARCELS.columns)
    return None if row.errors else row.build_model(TypeAdapter(Parcel), values, PARCELS.columns)


def check_parcels(file: Path, output_path: Path, progress: ProgressCallback = ignore_progress) -> TableValidationResult:
    return validate_table_file(file, PARCELS, parse_parcel_row, output_path, progress)


class CheckedParcels:
    """The result of validating one file of parcels."""

    def __init__(self, file: Path) -> None:
        self.output_path = file.with_suffix(".kept")
        self.checked = check_parcels(file, self.output_path)

    @property
    def errors(self) -> list[tuple[str | None, str]]:
        """The cell and error code of each problem."""
        return [(problem.cell, problem.code) for problem in self.checked.problems]

    @property
    def parcels(self) -> list[Parcel]:
        assert self.checked.problems == ()
        return list(read_validated_rows(self.output_path, Parcel))


def make_row(**cells: object) -> dict[str, object]:
    """Return a valid row, with `cells` changed or added."""
    return {"number": "A-1", "contents": "Кітаптар", "sent": "2022-12-31", "price": "1500.50"} | cells
