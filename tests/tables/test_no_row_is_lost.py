"""Every reader of tables imports each row of a damaged file, or names it as skipped, or refuses the file at a place."""

import re
import runpy
from collections.abc import Callable, Iterator
from contextlib import redirect_stderr
from datetime import UTC, date, datetime
from functools import partial
from io import StringIO
from pathlib import Path
from random import Random
from typing import NamedTuple

import pytest
from openpyxl import Workbook

from reglament.demo.people import make_valid_iin_or_bin
from services.commission.benefits.stop.registry import validate_benefit_stop_table
from services.intake.cases.recipient_list.check import read_validated_people, validate_recipient_spreadsheet
from services.intake.cases.takeover.table.catalogue import build_catalogue
from services.intake.cases.takeover.table.matching import TableMatching
from services.intake.cases.takeover.table.reading import read_office_table
from services.intake.offices.staff.importing.directory import build_office_directory
from services.intake.offices.staff.importing.table import validate_staff_spreadsheet
from services.scoring.importing.check import validate_import_file
from shared.procedure.editions import load_all_editions
from shared.tables.check import TableValidationResult
from tests.support.examples import EXAMPLES_FOLDER

FILES_PER_READER = 120
IINS = [make_valid_iin_or_bin(f"7711{day:02}40021") for day in range(1, 7)]
BINS = [make_valid_iin_or_bin(f"9902400031{digit}") for digit in range(1, 7)]
SLIPS = ('"', '"', '"', '"Үлгі банк', 'Үлгі"', '"ТОО "Ақ"', '""', '"а\nб"', '"а" б', '12" экран', "а\u2028б")
ORDINARY_NOTES = ('"ветеран\nвдова"', '"звонить дочери,\r\n87011234567, вечером"', '"ТОО ""Ақ"""', 'ТОО "Ақ"', "")
OTHER_SOURCES = {"docs/integration/examples/agency_client.py", "services/portal/offices/overview/benefits.py"}
"""The connectors' shared reader, and a page that adds a sheet to the product's own report."""
ROOT = EXAMPLES_FOLDER.parents[2]


class Reader(NamedTuple):
    """A kind of table. `count_rows` returns how many rows it imported or named as skipped, or None after a refusal."""

    source: str
    header: str
    row: str
    count_rows: Callable[[Path], int | None]
    keys: list[str] = IINS


def count_checked_rows(validate: Callable[[Path, Path], TableValidationResult], file: Path) -> int | None:
    checked = validate(file, file.with_suffix(".rows"))
    assert not checked.problems or any(problem.cell for problem in checked.problems)
    return None if checked.problems else checked.rows + sum(skipped.total for skipped in checked.skipped_rows)


def count_connector_rows(read: Callable[[Path], dict[int, object]], file: Path) -> int | None:
    with redirect_stderr(StringIO()) as said:
        try:
            return len(read(file))
        except SystemExit:
            assert re.search(r"csv:\d+: ", said.getvalue())
            return None


def iter_service_readers() -> Iterator[Reader]:
    offices = build_office_directory(
        [p.edition for p in load_all_editions().values()], datetime(2016, 1, 1, tzinfo=UTC)
    )
    yield Reader(
        "services/intake/cases/recipient_list/check.py",
        "ИИН;ФИО;Адрес",
        "{};Ахметова Сәуле;Абай 4",
        partial(count_checked_rows, lambda file, into: validate_recipient_spreadsheet(file, None, into)),
    )
    yield Reader(
        "services/intake/offices/staff/importing/table.py",
        "ФИО;ИИН;Роль;Учреждение",
        "Ахметова Сәуле;{};аким;Шу",
        partial(count_checked_rows, lambda file, into: validate_staff_spreadsheet(file, offices, into)),
    )
    catalogue = build_catalogue([load_all_editions()["example-2026/hardship"].edition], date(2026, 12, 1))
    yield Reader(
        "services/intake/cases/takeover/table/reading.py",
        "ИИН;ФИО;Дата заявления;Этап",
        "{};Ахметова Сәуле;01.11.2026;income",
        partial(count_checked_rows, lambda file, into: read_office_table(file, catalogue, TableMatching(), 99, into)),
    )
    yield Reader(
        "services/commission/benefits/stop/registry.py",
        "ИИН;since;Телефон",
        "{};01.02.2016;2-15-40",
        partial(count_checked_rows, lambda file, into: validate_benefit_stop_table(file, date.max, (), into)),
    )
    yield Reader(
        "services/scoring/importing/check.py",
        "bin;name;kind;region;date;reporter;source;solvent",
        "{};Үлгі;state enterprise;61.0;2022-12-31;Accountant;document: No. 5;1.0",
        partial(count_checked_rows, lambda file, into: validate_import_file(file, 2022, into)),
        BINS,
    )


def iter_connector_readers() -> Iterator[Reader]:
    for name, columns, row in (
        ("payment_gateway", "PAYMENT_COLUMNS", "P-1;{};5000"),
        ("register", "RECORD_COLUMNS", "{};alive;yes;2016-01-05"),
        ("treasury", "STATEMENT_COLUMNS", "/api/commission/v1/orders/a/1;{};paid;2016-04-28;TR-1;AC04"),
    ):
        module = runpy.run_path(str(EXAMPLES_FOLDER / f"{name}.py"))
        count_rows = partial(count_connector_rows, partial(module["read_table"], **module[columns]))
        yield Reader(f"docs/integration/examples/{name}.py", ";".join(module[columns]), row, count_rows)


@pytest.fixture
def readers(monkeypatch: pytest.MonkeyPatch) -> list[Reader]:
    monkeypatch.syspath_prepend(EXAMPLES_FOLDER)
    return [*iter_service_readers(), *iter_connector_readers()]


def write_table(file: Path, reader: Reader, random: Random, *, is_damaged: bool) -> int:
    """Write a table with a column of notes at a random place, and return its number of rows."""
    header = reader.header.split(";")
    header.insert(place := random.randint(0, len(header)), "Примечание")
    rows = [
        reader.row.format(key + random.choice(("", ".0"))).split(";") for key in reader.keys[: random.randint(2, 6)]
    ]
    for row in rows:
        row.insert(place, random.choice(("", "вдова") if is_damaged else ORDINARY_NOTES))
    for _ in range(random.randint(1, 3) if is_damaged else 0):
        random.choice(rows)[random.choice((place, place, random.randrange(len(header))))] = random.choice(SLIPS)
    lines = [header, *rows]
    if is_damaged and random.random() < 0.1:
        header[place] = '"Примечание'
    separator, ending = random.choice(",;\t"), random.choice(("\n", "\r\n"))
    file.write_bytes((ending.join(map(separator.join, lines)) + random.choice(("", ending))).encode())
    return len(rows)


@pytest.mark.parametrize("is_damaged", [True, False], ids=["stray quotation marks", "ordinary notes"])
def test_every_row_is_accounted_for(readers: list[Reader], tmp_path: Path, is_damaged: bool) -> None:
    file = tmp_path / "table.csv"
    for reader in readers:
        for seed in range(FILES_PER_READER if is_damaged else FILES_PER_READER // 4):
            rows = write_table(file, reader, Random(seed), is_damaged=is_damaged)
            assert reader.count_rows(file) in (rows, None if is_damaged else rows), (reader.source, file.read_text())


def test_every_reader_is_tested_here(readers: list[Reader]) -> None:
    sources = [*(ROOT / "services").rglob("*.py"), *(ROOT / "reglament").rglob("*.py"), *EXAMPLES_FOLDER.glob("*.py")]
    reads = re.compile(r"validate_table_file\(|TableChecker\[|= read_table\(|csv\.(Dict)?[rR]eader|\bload_workbook\(")
    found = {path.relative_to(ROOT).as_posix() for path in sources if reads.search(path.read_text())}
    assert found == {reader.source for reader in readers} | OTHER_SOURCES


def check_people(folder: Path, *lines: str) -> TableValidationResult:
    (folder / "list").write_text("\n".join(lines))
    return validate_recipient_spreadsheet(folder / "list", None, folder / "rows")


def test_row_above_the_headings_is_refused(tmp_path: Path) -> None:
    checked = check_people(tmp_path, "Список", f"{IINS[0]};Ким Ян", "ИИН;ФИО", f"{IINS[1]};Ким Ли")
    assert [(problem.cell, problem.code) for problem in checked.problems] == [("A2", "row-above-headings")]


def test_open_quotation_in_a_long_file_is_refused_at_its_cell(tmp_path: Path) -> None:
    checked = check_people(
        tmp_path, "ИИН;ФИО;Телефон", f'{IINS[0]};Ким Ян;"2-15', *[f"{IINS[1]};Ким Ли;{'1' * 999}"] * 200
    )
    assert (checked.problems[0].cell, checked.problems[0].code) == ("C2", "unclear-quotes")


def test_later_rows_complete_a_recipient(tmp_path: Path) -> None:
    rows = (f"{IINS[0]};Ким Я.С.;", f"{IINS[0]};Ким Ян Серік ұлы;", f"{IINS[0]};КИМ ЯН СЕРІКҰЛЫ;Абай 4")
    checked = check_people(tmp_path, "ИИН;ФИО;Адрес", *rows)
    assert [(one.name, one.address) for one in read_validated_people(tmp_path / "rows")] == [
        ("Ким Ян Серік ұлы", "Абай 4")
    ]
    assert "3–4" in checked.skipped_rows[0].localize("ru")


def test_workbook_names_its_hidden_sheet_and_the_row_inside_a_cell(tmp_path: Path) -> None:
    book = Workbook()
    book.create_sheet("Архив").sheet_state = "hidden"
    for row in (["ИИН", "ФИО", "Примечание"], [IINS[0], "Ким Ян", f"\n{IINS[1]};Ким Ли;"]):
        book.worksheets[0].append(row)
    book.save(tmp_path / "list.xlsx")
    checked = validate_recipient_spreadsheet(tmp_path / "list.xlsx", None, tmp_path / "rows")
    assert [(problem.cell, problem.code) for problem in checked.problems] == [("C2", "row-inside-cell")]
    assert checked.skipped_rows[0].localize("en") == "Sheet “Архив”. It is hidden, so it was not read."


def test_workbook_may_name_a_guardian_in_a_note(tmp_path: Path) -> None:
    book = Workbook()
    for row in (["ФИО", "ИИН", "Примечание"], ["Ким Ян", IINS[0], f"Опекун:\nКим Ли, {IINS[1]}"]):
        book.worksheets[0].append(row)
    book.save(tmp_path / "list.xlsx")
    assert validate_recipient_spreadsheet(tmp_path / "list.xlsx", None, tmp_path / "rows").problems == ()
