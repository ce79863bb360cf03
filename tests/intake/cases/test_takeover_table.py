"""An office's own tables are read like the template, and what is ambiguous is a problem."""

import re
from datetime import date, datetime
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import Workbook, load_workbook
from openpyxl.comments import Comment
from openpyxl.styles import Font

from reglament.demo.people import make_valid_iin_or_bin
from services.intake.cases.takeover.table.answers import compute_id
from services.intake.cases.takeover.table.catalogue import build_blank_workbook, build_catalogue
from services.intake.cases.takeover.table.choices import Catalogue, Choice
from services.intake.cases.takeover.table.matching import ReadRow, ReadTable, TableMatching
from services.intake.cases.takeover.table.reading import read_office_table
from shared.procedure.basics import TrilingualName
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES

IIN = make_valid_iin_or_bin("05031260011")
HEADINGS = "ИИН;ФИО;Вид помощи;Дата решения;Сумма;Выплачено по"
CELLS = dict(zip(HEADINGS.split(";"), (IIN, "Ким Ян", "taught-at-home", "20.03.2026", "17300", "11.2026"), strict=True))
ROW = ";".join(CELLS.values())
GRANTS = {"": {"defaults": {"service": "example-2026/competition"}}}
EXPECTED = {
    "kind": "benefit",
    "procedure": "example-2026/hardship",
    "benefit": "taught-at-home",
    "cash": False,
    "number": IIN,
    "name": "Ким Ян",
    "decided_on": "2026-03-20",
    "sum": "17300",
    "paid_through": "2026-11-01",
}


@pytest.fixture(scope="module")
def catalogue() -> Catalogue:
    editions = [one.edition for code, one in load_all_editions().items() if code.startswith("example-2026/")]
    return build_catalogue(editions, date(2026, 12, 10))


@pytest.fixture
def read(catalogue: Catalogue, tmp_path: Path):
    def read_content(
        content: str | bytes | Workbook, encoding: str = "kz1048", catalogue: Catalogue = catalogue, **matching: object
    ) -> list[object]:
        """Return the place and code of each problem, or else the fields of each row."""
        file, into = tmp_path / "table", tmp_path / "rows"
        if isinstance(content, Workbook):
            content.save(file)
        else:
            file.write_bytes(content.encode(encoding) if isinstance(content, str) else content)
        outcome = read_office_table(file, catalogue, TableMatching.model_validate(matching), 5, into)
        found = ReadTable.model_validate_json(into.read_bytes())
        problems = [(one.cell, one.code) for one in outcome.problems] + [
            (one.column, one.code) for one in found.problems
        ]
        rows = (row for row in map(ReadRow.model_validate_json, found.rows) if row.effect != "leave-out")
        return problems or [{k: v for k, v in row.fields.items() if k not in ("row", "sheet")} for row in rows]

    return read_content


def change_cell(heading: str, value: str) -> str:
    return f"{HEADINGS}\n{';'.join((CELLS | {heading: value}).values())}"


@pytest.mark.parametrize(
    ("cell", "kept"),
    [
        ("8 705 555 02 31, 8 747 555 02 32", "+77055550231"),
        ("+7 (705) 555-02-31 87475550232", "+77055550231"),
        ("8 (7172) 55-02-31, 8 747 555 02 32", "+77475550232"),
        ("87252550231 87475550232", "+77475550232"),
        ("8 (7172) 55-02-31", "+77172550231"),
        ("8 705 555 02 31 (дочь), 8 747 555 02 32", "+77055550231"),
        ("2-15-43 / 8 747 555 02 32", "+77475550232"),
        ("8 705 555 02 3 8 747 555 02 32", "8 705 555 02 3 8 747 555 02 32"),
    ],
)
def test_first_full_phone_of_a_cell_is_kept(read, cell, kept) -> None:
    assert read(f"{HEADINGS};Телефон\n{ROW};{cell}") == [EXPECTED | {"phone": kept}]


def test_sole_benefit_need_not_be_named(read, catalogue: Catalogue) -> None:
    sole = [one for one in catalogue.choices["benefit"] if one.code == "taught-at-home"]
    narrow = catalogue._replace(choices=catalogue.choices | {"benefit": sole})
    table = f"{HEADINGS}\n{ROW}".replace("Вид помощи;", "").replace("taught-at-home;", "")
    assert read(table, catalogue=narrow) == [EXPECTED]
    assert [code for _, code in read(table)] == ["value-not-chosen"]


@pytest.mark.parametrize("language", LANGUAGES)
def test_filled_template_needs_no_matching(read, catalogue: Catalogue, language) -> None:
    book = load_workbook(BytesIO(build_blank_workbook(catalogue, language)))
    book.worksheets[1].append([IIN, "Ким Ян", "", "taught-at-home", "", "20.03.2026", "", 17300, "", "", "11.2026"])
    assert read(book) == [EXPECTED]


@pytest.mark.parametrize(
    ("heading", "values"),
    [
        ("ИИН", [IIN[1:], f"{IIN}.0"]),
        ("Вид помощи", ["Үйде оқитын балаға көмек", "учится на дому"]),
        (
            "Дата решения",
            ["20.03.26", "46101", "20 марта 2026 г.", "2026 жылғы 20 наурыз", "3/20/2026", "2026-03-20 10:15"],
        ),
        ("Сумма", ["17 300 тг"]),
        ("Выплачено по", ["ноябрь", "по ноябрь 2026 г.", "ноя.26", "2026 ж. қараша", "30.11.2026", "2026-11", "46327"]),
    ],
)
def test_usual_spellings_give_the_same_row(read, heading: str, values: list[str]) -> None:
    for value in values:
        assert read(change_cell(heading, value)) == [EXPECTED], value


@pytest.mark.parametrize(
    "decision",
    [
        "№3, 20.03.2026",
        "№ 3 от 20.03.26",
        "Протокол №3 от 20 марта 2026 г.",
        "20.03.2026 №3",
        "от 20.03.2026г. № 3",
        "20.03.2026ж., №3 шешім",
        "2026 жылғы 20 наурыздағы №3",
        "№3/20.03.2026",
        "3, 20.03.2026",
        "3 от 20.03.2026",
        "№3 от 2026-03-20",
        '№3 от "20" марта 2026',
        "№3 от 20марта 2026",
        "№3 от 20-мар-2026",
        "№3 от March 20, 2026",
    ],
)
def test_decision_has_its_number_and_day_in_either_order(read, decision: str) -> None:
    assert read(change_cell("Дата решения", decision)) == [EXPECTED | {"decision_number": "3"}]


@pytest.mark.parametrize(
    ("first", "last", "periods"),
    [
        (
            "2026-01",
            "2026-12",
            [
                "январь-декабрь 2026",
                "01.01.26-31.12.26",
                "01.01.2026ж.-31.12.2026ж.",
                "01.01-31.12.2026",
                "2026-01-01 - 2026-12-31",
                "с 01.01.2026г. до 31.12.2026г.",
                "с января по декабрь 2026 года",
                "2026 жылғы қаңтар-желтоқсан айлары",
                "2026 ж. қаңтардан желтоқсанға дейін",
                "01.01.2026 ж. бастап 31.12.2026 ж. дейін",
                "01.01.2026-дан 31.12.2026-ға дейін",
                "1-4 кв. 2026",
                "с 1 января по 31 декабря 2026",
                "2026 жылғы 1 қаңтардан 31 желтоқсанға дейін",
            ],
        ),
        (
            "2026-10",
            "2026-12",
            [
                "4 квартал 2026",
                "IV кв. 2026 г.",
                "за 4-й квартал",
                "четвёртый квартал 2026 года",
                "2026 ж. 4-тоқсан",
                "2026 жылдың ІV тоқсаны",
                "4-ші тоқсан 2026",
                "төртінші тоқсан",
                "Q4 2026",
                "4 кв. 26г.",
                "4кв2026",
                "қазан-желтоқсан",
            ],
        ),
        ("2026-07", "2026-12", ["2 полугодие 2026", "3 и 4 квартал 2026", "2026 ж. II жартыжылдық"]),
        ("2026-09", "2027-05", ["сентябрь–май", "01.09.2026-31.05.2027"]),
    ],
)
def test_period_gives_the_year_of_the_last_paid_month_after_new_year(
    read, catalogue: Catalogue, first: str, last: str, periods: list[str]
) -> None:
    january = catalogue._replace(today=date(2027, 1, 3))
    for period in periods:
        rows = read(f"{HEADINGS};Период\n{ROW.replace('11.2026', 'ноябрь')};{period}", catalogue=january)
        assert rows == [EXPECTED | {"first_month": f"{first}-01", "last_month": f"{last}-01"}], period


@pytest.mark.parametrize(("paid", "first"), [("2 тоқсан", "01"), ("2-тоқсан", "04"), ("за 2 квартал", "04")])
def test_quarter_that_cannot_be_a_count_is_paid_to_its_end(read, paid: str, first: str) -> None:
    [row] = read(f"{HEADINGS};Период\n{ROW.replace('11.2026', paid)};{first}.2026-12.2026")
    assert row["paid_through"] == "2026-06-01"


@pytest.mark.parametrize(("end", "is_asked"), [("01.12.2026", True), ("31.12.2026", False)])
def test_plain_range_that_ends_inside_a_month_is_asked_about(read, tmp_path: Path, end: str, is_asked: bool) -> None:
    [row] = read(f"{HEADINGS};Период\n{ROW};01.03.2026-{end}")
    assert (row["last_month"], end in " ".join(list_open_texts(tmp_path))) == ("2026-12-01", is_asked)


def test_month_that_two_years_fit_is_a_problem(read, catalogue: Catalogue) -> None:
    april = catalogue._replace(today=date(2027, 4, 3))
    assert read(change_cell("Выплачено по", "ноябрь"), catalogue=april) == [EXPECTED]
    assert read(change_cell("Выплачено по", "март"), catalogue=april) == [("F2", "cell-is-not-month")]


@pytest.mark.parametrize("heading", ["Перечислено (дата)", "Перечислено", "Төленді"])
def test_column_of_days_is_not_guessed_to_hold_sums(read, heading: str) -> None:
    [row] = read(f"ИИН;ФИО;Вид помощи;Дата решения;Сумма;{heading}\n{IIN};Ким Ян;low-income;20.03.2026;9000;27.03.2026")
    assert row["paid_on"] == "2026-03-27"


def test_sheet_with_a_column_for_each_month_is_asked_for_the_last_paid_one(read) -> None:
    table = f"ЖСН;Аты-жөні;Шешім күні;Сомасы;Төленгені қаңтар;Төленгені ақпан\n{IIN};Ким Ян;14.01.2026;4325;4325;4325"
    assert read(table) == [("paid-through", "column-not-matched"), ("benefit", "value-not-chosen")]


def test_untidy_workbook_gives_the_same_rows(read) -> None:
    book = Workbook()
    sheet, other = book.worksheets[0], make_valid_iin_or_bin("77110140021")
    for row in (
        ["Список получателей на 01.12.2026"],
        ["№", "Ф.И.О. получателя", "ИИН", "Вид помощи", "Решение", None, "Сумма в месяц, тг", "Оплачено по"],
        [None, None, None, None, "дата", "номер"],
        range(1, 9),
        [1, "Ким Ян", int(IIN), "учится на дому", datetime(2026, 3, 20), None, 17300.0, date(2026, 11, 1)],  # noqa: DTZ001
        [2, "Ким Ян", other, None, 46101, "-", "17 300", "ноябрь"],
        ["Итого", None, None, None, None, None, "=SUM(G5:G6)"],
        ["Бухгалтер", "Иванова А."],
    ):
        sheet.append(list(row))
    for merged in ("A1:H1", "B2:B3", "E2:F2", "D5:D6", "A7:F7"):
        sheet.merge_cells(merged)
    book.create_sheet("Расходы").append(["Дата", "Сумма", "Услуга"])
    book["Расходы"].append(["01.06.2026", 500, "Грант малому бизнесу"])
    spending = {"kind": "spending", "procedure": "example-2026/competition", "spent_on": "2026-06-01", "sum": "500"}
    assert read(book) == [EXPECTED, EXPECTED | {"number": other}, spending]


@pytest.mark.parametrize(
    ("table", "problem"),
    [
        *((change_cell("Выплачено по", v), ("F2", "paid-month-unclear")) for v in ("", "-", "05.12.2026", "до ноября")),
        *((change_cell("Выплачено по", v), ("F2", "cell-is-not-month")) for v in ("январь", "казпочта", "декрет")),
        (change_cell("Выплачено по", "с ноября"), ("F2", "paid-month-unclear")),
        (f"{HEADINGS};Дата выплаты\n{ROW.replace('11.2026', 'нет')};05.11.2026", ("F2", "paid-month-unclear")),
        *(
            (
                f"ИИН;ФИО;Услуга;Дата заявления;Статус\n{IIN};Ким Ян;example-2026/hardship;01.12.2026;{v}",
                ("E2", "value-not-matched"),
            )
            for v in ("отказ", "назначено", "обследовано")
        ),
        ("Дата;Сумма;Документ\nиюнь 2026;500;Всего за июнь", ("B2", "total-or-record")),
        (f"{HEADINGS.replace(' по', ' до', 2).replace('Вид до', 'Вид по')}\n{ROW}", ("F2", "paid-month-unclear")),
        *(
            (f"{HEADINGS};Период\n{ROW};{v}", ("G2", "cell-is-not-month"))
            for v in ("с марта до декабря", "5 квартал", "3 полугодие", "4-1 квартал", "желтоқсан", "2026")
        ),
        *(
            (f"{HEADINGS};Период\n{ROW};{period}", ("G2", code))
            for code, periods in {
                "cell-is-not-month": ("до конца 3 квартала", "1 и 4 квартал", "2 тоқсаннан", "01.12.9999-декабрь"),
                "quarter-may-be-count": ("3 квартала", "2 полугодия", "2 тоқсанға"),
                "period-end-unclear": ("01.03.2026 бастап 01.09.2026 дейін", "15.03.26-14.03.27"),
            }.items()
            for period in periods
        ),
        *(
            (f"{change_cell('Выплачено по', paid)};{period}".replace("\n", ";Период\n"), ("F2", code))
            for paid, period, code in (
                ("за 2 квартала", "апрель-декабрь 2026", "quarter-may-be-count"),
                ("2 тоқсан", "апрель-декабрь 2026", "quarter-may-be-count"),
                ("за 2 кв.", "апрель-декабрь 2026", "quarter-may-be-count"),
                ("июль", "03.2026-06.2026", "paid-month-outside-period"),
            )
        ),
        *(
            (change_cell("Дата решения", v), ("D2", "no-day"))
            for v in (
                "1 4.10.2026",
                "от 1 4.10.2026",
                "14.01.20 26",
                "13-14.01.2026",
                "20.03.2026 10.30",
                "от мая 2026 №3",
            )
        ),
        *((change_cell("Дата решения", v), ("D2", "no-day")) for v in ("№3, №4, 20.03.2026", "20.03.2026, 21.03.2026")),
        (change_cell("Сумма", "17.300"), ("E2", "not-an-amount")),
        (change_cell("Дата решения", "03/04/2026"), ("D2", "day-and-month-unclear")),
        (change_cell("ИИН", ""), ("A2", "empty-cell")),
        (change_cell("Вид помощи", "уголь"), ("C2", "value-not-matched")),
        (f"{HEADINGS};Сумма в месяц\n{ROW};1", ("G1", "column-matched-twice")),
        (f"тыс. тенге\n{HEADINGS}\n{ROW}", ("A1", "sums-not-in-tenge")),
        (f"{HEADINGS}\n{ROW}\nФИО;ИИН;Этап", ("A3", "second-table-on-sheet")),
        (f"{HEADINGS};Последний месяц\n{ROW};########", ("G2", "cell-shows-hashes")),
        (f"{HEADINGS}\n{ROW};я".encode()[:-1], (None, "text-ends-inside-letter")),
        (HEADINGS + f"\n{ROW}" * 6, (None, "too-many-rows")),
    ],
)
def test_what_is_ambiguous_is_a_problem(read, table: str, problem: tuple[str, str]) -> None:
    assert read(table) == [problem]


@pytest.mark.parametrize(
    ("table", "has_ended"),
    [
        (f"{HEADINGS};Статус\n{ROW};отказ", True),
        (f"{HEADINGS};Дата смерти\n{ROW};01.10.2026", True),
        (change_cell("Дата решения", "20.03.2026 отменено"), True),
        (f"{HEADINGS}\nВыбывшие\n{ROW}", True),
        (f"Выбывшие\n{HEADINGS}\n{ROW}", True),
        (f"{HEADINGS};Умер;Дата смерти\n{ROW};нет;-", False),
        (f"Утверждаю: Умербеков Б.\n{HEADINGS}\n{ROW}", False),
    ],
)
def test_end_of_payments_is_noticed(read, tmp_path: Path, table: str, has_ended: bool) -> None:
    assert read(table) == [EXPECTED]
    [row] = ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).rows
    assert any(note.is_alarming for note in ReadRow.model_validate_json(row).notes) == has_ended


def list_open_texts(folder: Path, rows: slice = slice(1)) -> list[str]:
    found = ReadTable.model_validate_json((folder / "rows").read_bytes())
    notes = [note for row in found.rows[rows] for note in ReadRow.model_validate_json(row).notes if not note.answer]
    assert not any(note.is_alarming for note in notes)
    return [text for note in notes for text in (note.text, *found.questions[note.question].lines) if text]


@pytest.mark.parametrize(
    "table",
    [
        change_cell("ФИО", "Ким Ян скончался"),
        change_cell("Дата решения", "скончался, №5 от 20.03.2026"),
        *(f"{HEADINGS};{heading}\n{ROW};12 скончался" for heading in ("Адрес", "Телефон", "Номер дела")),
        *(f"{HEADINGS};Прочее\n{ROW};{start} скончался" for start in ("=>", '"Забота"', "а " * 300)),
        f"№;{HEADINGS};№\nскончался;{ROW};1",
        f"{HEADINGS};;Ким скончался\n{ROW}",
        f"{HEADINGS}\n{ROW}\nИтого;;;;17300;;Ким скончался",
        f"{HEADINGS};Прочее\n{ROW}\n;;;;;;скончался\n{ROW}",
    ],
)
def test_remark_is_asked_about(read, tmp_path: Path, table: str) -> None:
    assert read(table)[0]["sum"] == "17300"
    assert "скончался" in " ".join(list_open_texts(tmp_path))


def test_plain_cells_raise_no_question(read, tmp_path: Path) -> None:
    read(f"{HEADINGS};Адрес;Телефон;Номер дела\n{ROW};ул. Абая 1, кв. 2;нет;АСП-12\nИтого;;;;17300")
    assert list_open_texts(tmp_path) == []


def test_answer_that_contradicts_the_row_settles_nothing(read, tmp_path: Path) -> None:
    read(table := f"{HEADINGS};Прочее\n{ROW};возврат")
    *_, key = ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).questions
    for answer, still_open in (("unpaid", ["возврат"]), ("paid", [])):
        read(table, answers={key: answer})
        assert list_open_texts(tmp_path) == still_open


def test_status_leaves_a_decided_row_out(read) -> None:
    assert read(f"{HEADINGS};Статус\n{ROW};архив\n{ROW};действует", values={"step": {"архив": "-"}}) == [EXPECTED]


def test_user_matches_columns_and_values(read) -> None:
    table = f"{HEADINGS.replace('Сумма', 'Деньги')}\n{ROW}\n{ROW.replace('taught-at-home', 'уголь')}"
    values = {"benefit": {"Уголь": "-"}}
    assert read(table, values=values) == [("sum", "column-not-matched")]
    assert read(table, values=values, sheets={"": {"columns": {"Деньги": "sum"}}}) == [EXPECTED]
    assert (None, "matching-names-unknown-part") in read(table, sheets={"": {"columns": {"Денги": "sum"}}})
    assert read(f"{HEADINGS}\n{ROW}", sheets={"": {"columns": {"Денги": "sum"}}}, ignore_missing=True) == [EXPECTED]


@pytest.mark.parametrize(
    "matching", [{"sheets": {"": {"defaults": {"kind": "hlep"}}}}, {"values": {"benefit": {"уголь": "coal"}}}]
)
def test_unknown_code_is_named_as_the_matchings_fault(read, matching: dict[str, object]) -> None:
    assert read(f"{HEADINGS}\n{ROW}", **matching) == [(None, "matching-names-unknown-code")]


@pytest.mark.parametrize(
    ("sheets", "params"),
    [
        ({"Shet": {"skip": True}}, {"name": "Shet"}),
        ({"": {"columns": {"Денги": "sum"}}}, {"name": "Денги"}),
        ({"": {"columns": {"G": "summ"}}}, {"name": "summ"}),
        ({"": {"defaults": {"kind": "hlep"}}}, {"field": "kind", "code": "hlep"}),
    ],
)
def test_mistake_in_the_matching_is_quoted_and_blames_no_sheet(
    catalogue: Catalogue, tmp_path: Path, sheets: dict[str, object], params: dict[str, str]
) -> None:
    book = Workbook()
    for row in (HEADINGS, ROW):
        book.worksheets[0].append([*row.split(";"), "Прочее"])
    book.save(file := tmp_path / "table")
    outcome = read_office_table(file, catalogue, TableMatching.model_validate({"sheets": sheets}), 5, tmp_path / "rows")
    assert [(one.sheet, one.params) for one in outcome.problems] == [(None, params)]


def test_matched_text_that_no_cell_has_is_quoted(read, tmp_path: Path) -> None:
    values = {"benefit": {"Уголь": "-", "taught-at-home": "taught-at-home"}}
    assert read(f"{HEADINGS}\n{ROW}", values=values) == [EXPECTED]
    assert ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).unused_matches == [("benefit", "Уголь")]


def test_dos_encoding_is_named(read) -> None:
    assert read(f"{HEADINGS}\n{ROW}", "cp866") == [(None, "unknown-encoding")]


def test_table_of_contracts_needs_no_matching(read) -> None:
    headings = "БИН;Наименование получателя;Проект;Дата договора;№ договора;Сумма гранта, тг;Перечислено"
    number = make_valid_iin_or_bin("15014000011")
    assert read(f"{headings}\n{number};ТОО «Үлгі»;Пекарня;01.06.2026;7;600 000;200 000", sheets=GRANTS) == [
        {
            "kind": "contract",
            "procedure": "example-2026/competition",
            "number": number,
            "name": "ТОО «Үлгі»",
            "title": "Пекарня",
            "decided_on": "2026-06-01",
            "decision_number": "7",
            "cash": False,
            "sum": "600000",
            "paid": "200000",
        }
    ]


def build_workbook(*lines: str) -> Workbook:
    book = Workbook()
    for line in lines:
        book.worksheets[0].append(line.split(";"))
    return book


@pytest.fixture
def villages(catalogue: Catalogue) -> Catalogue:
    names = {"east": "Ақ Бұлақ", "west": "Қайнар"}
    places = [Choice(code, TrilingualName(kk=name, ru=name, en=code)) for code, name in names.items()]
    services = [one._replace(needs_settlement=not one.has_contracts) for one in catalogue.services]
    return catalogue._replace(services=services, choices=catalogue.choices | {"settlement": places})


def test_formula_is_read_only_with_a_saved_result(read) -> None:
    book = build_workbook(*change_cell("Сумма", "=4*4325").splitlines())
    assert read(book) == [("E2", "formula-in-cell")]
    book.save(plain := BytesIO())
    with ZipFile(plain) as parts, ZipFile(saved := BytesIO(), "w") as output:
        for name in parts.namelist():
            output.writestr(name, re.sub(rb"</f>.*?</c>", b"</f><v>17300</v></c>", parts.read(name)))
    assert read(saved.getvalue()) == [EXPECTED]


@pytest.mark.parametrize("value", [None, "."])
def test_cell_in_the_last_row_adds_no_rows(read, value: str | None) -> None:
    book = build_workbook(HEADINGS, ROW)
    book.worksheets[0].cell(1_048_576, 1, value).font = Font(bold=True)
    assert read(book) == [EXPECTED]


def test_subtitle_gives_its_settlement_until_the_next(read, villages: Catalogue) -> None:
    table = "\n".join((HEADINGS, ";Ақ Бұлақ", ROW, ROW, "Итого", "с. Кайнар", ROW, "с. Дальнее", ROW))
    assert [row.get("unit") for row in read(table, catalogue=villages)] == ["east", "east", "west", None]


def test_merged_settlement_outlasts_an_empty_row(read, villages: Catalogue) -> None:
    book = build_workbook(f"{HEADINGS};Село", f"{ROW};Қайнар", "", ROW)
    book.worksheets[0].merge_cells("G2:G4")
    assert [row["unit"] for row in read(book, catalogue=villages)] == ["west", "west"]


def test_all_that_a_sheet_lacks_is_asked_at_once(read, villages: Catalogue) -> None:
    table = f"ИИН;ФИО;Дата решения;Первый месяц\n{IIN};Ким Ян;20.03.2026;03.2026"
    assert sorted(name for name, _ in read(table, catalogue=villages)) == [
        "benefit",
        "paid-through",
        "settlement",
        "sum",
    ]


def test_each_unread_text_can_end_its_rows(read, tmp_path: Path) -> None:
    book = build_workbook(f"{HEADINGS};Прочее", f"{ROW};одна семья", ROW, ROW, ROW, "архив", ROW, "* сноска")
    sheet = book.worksheets[0]
    sheet.merge_cells("G2:G3")
    sheet["B4"].comment = Comment("в интернате", "")
    sheet["B5"].font = Font(strike=True)
    assert read(book) == [EXPECTED] * 5
    ended = {}
    for key, source in ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).questions.items():
        rows = read(book, answers={key: "ended"})
        ended[" ".join(source.lines) or source.topic] = [
            n for n, row in enumerate(rows) if row.get("last_month") == "2026-11-01"
        ]
    assert ended == {"* сноска": [0, 1, 2, 3, 4], "column": [0, 1], "comment": [2], "set-aside": [3], "subtitle": [4]}


def test_contract_is_paid_by_its_tranches_or_its_rest(read) -> None:
    table = f"ИИН;ФИО;Дата договора;Сумма;Аванс;Второй;Третий;Долг\n{IIN};Ким Ян;01.06.2026;9000;1000;2000;4000;2000"

    def read_as(**columns: str) -> object:
        return read(table, sheets={"": GRANTS[""] | {"columns": columns}})[0]

    assert read_as(E="paid", F="further-paid", G="further-paid")["paid"] == read_as(H="unpaid-rest")["paid"] == "7000"
    assert read_as(E="paid", H="unpaid-rest") == ("H2", "rest-disagrees")


def test_address_may_begin_with_the_settlement(read, villages: Catalogue) -> None:
    table = f"{HEADINGS};Адрес\n{ROW};с. Қайнар, ул. Абая 1\n{ROW};ул. Абая, 2"
    assert [row.get("unit") for row in read(table, catalogue=villages)] == ["west", None]


def test_repeated_headings_may_differ_in_unread_columns(read) -> None:
    assert read(f"{HEADINGS};янв\n{ROW}\n{HEADINGS};апр\n{ROW}\n;Исполнитель: Ли А.") == [EXPECTED] * 2


def test_meaning_of_several_columns_is_one_problem(read) -> None:
    assert read(f"{HEADINGS};Сумма 2;Сумма 3\n{ROW};1;текст") == [("G1", "column-matched-twice")]


def test_rest_of_help_is_due_only_after_an_answer(read, tmp_path: Path) -> None:
    table = f"ИИН;ФИО;Вид помощи;Решение;Сумма;Выплачено\n{IIN};Ким Ян;hardship;20.03.2026;9000;4000"
    assert "paid" not in read(table)[0]
    *_, key = ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).questions
    [due], [ended] = (read(table, answers={key: answer}) for answer in ("unpaid", "ended"))
    assert (due["sum"], due["paid"], ended["sum"]) == ("9000", "4000", "4000")


def test_answer_stays_with_its_row_when_a_column_is_matched(read, tmp_path: Path) -> None:
    table = f"{HEADINGS.replace('Дата решения', 'Когда')}\n{ROW}"
    read(table)
    [row] = ReadTable.model_validate_json((tmp_path / "rows").read_bytes()).rows
    answers = {ReadRow.model_validate_json(row).id: "leave-out"}
    assert read(table, sheets={"": {"columns": {"D": "decided-on"}}}, answers=answers) == []


def load_rows(folder: Path) -> tuple[list[ReadRow], dict[str, str]]:
    """Return the rows of the last reading, and the ids of its questions by topic."""
    found = ReadTable.model_validate_json((folder / "rows").read_bytes())
    return list(map(ReadRow.model_validate_json, found.rows)), {one.topic: key for key, one in found.questions.items()}


@pytest.mark.parametrize(
    ("paid_on", "answers", "expected"),
    [
        ("", {"titles": "unpaid", "text": "paid"}, "help"),
        ("", {"titles": "paid", "name": "unpaid"}, "benefit"),
        ("", {"titles": "paid", "payment": "unpaid"}, "conflict"),
        ("25.03.2026", {"column": "unpaid"}, "conflict"),
        ("25.03.2026", {"row": "unpaid"}, "benefit"),
        ("", {"text": "ended", "row": "unpaid"}, "leave-out"),
        ("", {"payment": "paid", "text": "unpaid", "row": "ended"}, "leave-out"),
    ],
)
def test_answers_that_disagree(read, tmp_path: Path, paid_on: str, answers: dict[str, str], expected: str) -> None:
    headings = "ИИН;ФИО;Вид помощи;Решение;Сумма;Дата выплаты;Прочее"
    table = f"{headings}\n{IIN};Ким Ян;hardship;20.03.2026;9000;{paid_on};текст"
    read(table)
    [row], ids = load_rows(tmp_path)
    ids |= {"row": row.id, "text": compute_id(ids["column"], "текст"), "name": compute_id(ids.get("payment"), "Ким Ян")}
    read(table, answers={ids[name]: answer for name, answer in answers.items()})
    [row], ids = load_rows(tmp_path)
    assert ("conflict" if "conflict" in ids else row.effect or row.fields["kind"]) == expected


def test_answer_fits_only_the_row_that_was_seen(read, tmp_path: Path) -> None:
    read(f"№;{HEADINGS}\n1;{ROW}")
    [row], _ = load_rows(tmp_path)
    answers = {row.id: "leave-out"}
    other = f"№;{HEADINGS}\n1;{ROW.replace('17300', '4325')}"
    assert [one["sum"] for one in read(f"{other}\n2;{ROW}", answers=answers)] == ["4325"]
    read(other, answers=answers)
    [row], ids = load_rows(tmp_path)
    assert [(note.question, note.answer) for note in row.notes if note.is_alarming] == [(ids["changed"], None)]


def test_answer_outlasts_the_matching_of_the_period(read, tmp_path: Path) -> None:
    read(table := f"{HEADINGS};Когда\n{ROW};03.2026-12.2026")
    [row], _ = load_rows(tmp_path)
    assert read(table, sheets={"": {"columns": {"G": "period"}}}, answers={row.id: "leave-out"}) == []


def test_end_in_one_row_is_asked_about_in_the_persons_other_rows(read, tmp_path: Path) -> None:
    table = f"{HEADINGS};Примечание\n{ROW};\n{ROW.replace('17300', '4325')};скончалась"
    read(table)
    (_, noted), _ = load_rows(tmp_path)
    read(table, answers={noted.id: "ended"})
    (other, _), ids = load_rows(tmp_path)
    assert (ids["ended-elsewhere"], None) in [(note.question, note.answer) for note in other.notes]


def test_third_word_of_a_name_is_asked_about_unless_it_is_a_patronymic(read, tmp_path: Path) -> None:
    names = ["Ким Ян Интернат", "Ким Ян Ильич", "Аман Ая Серікқызы", "Ким Я. И."]
    read("\n".join([HEADINGS, *(ROW.replace("Ким Ян", name) for name in names)]))
    assert list_open_texts(tmp_path, slice(None)) == names[:1]


def test_row_without_its_last_cell_is_asked_about(read, tmp_path: Path) -> None:
    read(f"{HEADINGS};Прочее\n{ROW};\n{ROW}")
    assert list_open_texts(tmp_path, slice(None)) == [ROW.replace(";", " ")]


def test_column_that_is_not_read_can_be_reopened(read, tmp_path: Path) -> None:
    table, sheets = f"{HEADINGS};Прочее\n{ROW};в интернате", {"": {"columns": {"G": ""}}}
    read(table, sheets=sheets)
    assert list_open_texts(tmp_path) == []
    read(table, sheets=sheets, reopened=[load_rows(tmp_path)[1]["column"]])
    assert list_open_texts(tmp_path) == ["в интернате"]


def test_namesakes_are_answered_separately(read, tmp_path: Path) -> None:
    table = "ИИН;ФИО;Вид помощи;Решение;Сумма" + f"\n{IIN};Ким Ян;hardship;20.03.2026;9000" * 2
    read(table)
    first = compute_id(load_rows(tmp_path)[1]["payment"], "Ким Ян")
    assert [row["kind"] for row in read(table, answers={first: "unpaid"})] == ["benefit", "help"]
