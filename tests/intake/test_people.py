"""Tables of people whom an organisation proposes, as organisations write them."""

from collections.abc import Sequence
from datetime import date
from pathlib import Path

import pytest
from openpyxl import Workbook, load_workbook
from openpyxl.styles import Font

from services.intake.people.check import check, people
from services.intake.people.rows import Person
from services.intake.people.template import template
from shared.tables.columns import plain
from shared.tables.people import the_table
from shared.texts.languages import LANGUAGES
from tests.tables.files import Cells, book, text

TODAY = date(2016, 4, 11)
SERIK, UMIT, ALIYA = "900101300017", "010203500008", "600101400000"
"""Weights 1 to 11: 9+4+6+21+11 = 51 = 4·11 + 7; 2+8+18+35 = 63 = 5·11 + 8; 6+4+6+28 = 44 = 4·11."""
ACCOUNT = "KZ86125KZT5004100100"
"""The example in the registry of IBANs."""


def row(**cells: object) -> dict[str, object]:
    """A good row; `cells` change or add."""
    return {"iin": SERIK, "name": "Оразұлы Серік", "address": "Созақ", "account": ACCOUNT} | cells


class Listed:
    """What came of a file."""

    def __init__(self, file: Path) -> None:
        self.kept = file.with_suffix(".kept")
        self.checked = check(file, TODAY, self.kept)

    @property
    def wrong(self) -> list[tuple[str | None, str]]:
        """(cell, code) of each problem."""
        return [(problem.cell, problem.code) for problem in self.checked.problems]

    @property
    def people(self) -> list[Person]:
        assert self.checked.problems == ()
        return list(people(self.kept))


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "list.csv"


def listed(file: Path, *rows: Cells) -> list[Person]:
    return Listed(text(file, rows)).people


def workbook(file: Path, **sheets: Sequence[Sequence[object]]) -> Path:
    made = Workbook()
    made.remove(made.worksheets[0])
    for name, lines in sheets.items():
        sheet = made.create_sheet(name)
        for line in lines:
            sheet.append(line)
    made.save(file.with_suffix(".xlsx"))
    return file.with_suffix(".xlsx")


class TestAPersonOfAList:
    def test_has_number_name_address_and_account(self, file: Path) -> None:
        [person] = listed(file, row())
        assert person == Person(number=SERIK, name="Оразұлы Серік", address="Созақ", account=ACCOUNT)

    def test_needs_number_and_name_alone(self, file: Path) -> None:
        [person] = listed(file, {"iin": SERIK, "name": "Оразұлы Серік"})
        assert (person.address, person.account) == ("", "")

    @pytest.mark.parametrize(
        "headings",
        [
            ["№", "ЖСН", "Т.А.Ә.", "Мекенжайы", "Банк шоты"],
            ["№ п/п", "ИИН", "Ф.И.О.", "Адрес проживания", "ИИК"],
            ["No.", "IIN", "Full name", "Address", "IBAN"],
            ["Р/с №", "ЖСН / ИИН", "Аты-жөні (ФИО)", "Елді мекен/Населенный пункт", "ЖСК\nИИК"],
            [
                "№",
                "ИИН/БИН",
                "Тегі, аты, әкесінің аты (бар болса) / Фамилия, имя, отчество (при наличии)",
                "Село",
                "Счет",
            ],
        ],
        ids=["kk", "ru", "en", "both", "forms"],
    )
    def test_stands_below_headings_as_organisations_word_them(self, file: Path, headings: list[str]) -> None:
        lines = [headings, ["1", SERIK, "Оразұлы Серік", "Созақ", ACCOUNT]]
        [person] = Listed(workbook(file, List=lines)).people
        assert (person.number, person.name, person.address, person.account) == (
            SERIK,
            "Оразұлы Серік",
            "Созақ",
            ACCOUNT,
        )

    @pytest.mark.parametrize(
        ("headings", "said", "name"),
        [
            (("Тегі", "Аты", "Әкесінің аты"), ("Ахметов", "Серік", "Оразұлы"), "Ахметов Серік Оразұлы"),
            (("Фамилия", "Имя", "Отчество (при наличии)"), ("Ким", "Вера", "-"), "Ким Вера"),
            (("Surname", "Given name"), ("Kim", "Vera"), "Kim Vera"),
        ],
    )
    def test_may_have_the_name_in_parts(
        self, file: Path, headings: tuple[str, ...], said: tuple[str, ...], name: str
    ) -> None:
        [person] = listed(file, {"ИИН": SERIK, **dict(zip(headings, said, strict=True))})
        assert person.name == name

    def test_may_stand_beside_what_else_organisations_keep(self, file: Path) -> None:
        more = {"Дата рождения": "01.01.1990", "Телефон": "8 701", "Санаты": "ҰОС", "Сумма, тенге": "1", "Қолы": ""}
        assert listed(file, row(**more)) == listed(file, row())

    def test_may_have_the_address_in_parts(self, file: Path) -> None:
        [person] = listed(file, row(address="Абай к-сі, 5", **{"Елді мекен": "Таукент", "Ауылдық округ": "—"}))
        assert person.address == "Таукент, Абай к-сі, 5"

    @pytest.mark.parametrize("written", ["10203500008", "010203 500008", "'010203500008", "\u202d010203500008\u202c"])
    def test_has_the_number_that_was_meant(self, file: Path, written: str) -> None:
        assert listed(file, row(iin=written))[0].number == UMIT

    def test_has_the_zeros_back_that_a_workbook_dropped(self, tmp_path: Path) -> None:
        book(tmp_path / "list.xlsx", [row(iin=101500001)])
        # 4+6+35 = 45 = 4·11 + 1
        assert Listed(tmp_path / "list.xlsx").people[0].number == "000101500001"

    @pytest.mark.parametrize("written", ["kz86 125K ZT50 0410 0100", "КZ86125КZТ5004100100"])
    def test_has_the_account_that_was_meant(self, file: Path, written: str) -> None:
        """The second has Cyrillic letters that look the same."""
        assert listed(file, row(account=written))[0].account == ACCOUNT

    def test_has_each_letter_as_one_character(self, file: Path) -> None:
        assert listed(file, row(name="Андреи\u0306"))[0].name == "Андрей"


class TestARunningNumber:
    def test_isnt_read_whatever_it_is(self, file: Path) -> None:
        lines = [["№", "ИИН", "ФИО"], ["=ROW()-1", SERIK, "Серік"], ["2a", ALIYA, "Әлия"]]
        assert len(Listed(workbook(file, List=lines)).people) == 2

    @pytest.mark.parametrize("number", ["2", "2.", 2, "=A2+1"])
    def test_without_a_person_is_an_empty_row(self, file: Path, number: object) -> None:
        done = Listed(workbook(file, List=[["№", "ИИН", "ФИО"], [1, SERIK, "Серік"], [number]]))
        assert (len(done.people), done.checked.rows) == (1, 1)

    def test_may_stand_in_each_column_below_the_headings(self, file: Path) -> None:
        lines = [["№", "ИИН", "ФИО"], [1, 2, 3], [1, SERIK, "Серік"]]
        assert len(Listed(workbook(file, List=lines)).people) == 1

    @pytest.mark.parametrize("signed", [["Директор ________ Ә. Ахметова"], [None, None, "Ә. Ахметова, 2016 ж."]])
    def test_isnt_where_somebody_signs(self, file: Path, signed: list[str | None]) -> None:
        lines = [["№", "ИИН", "ФИО"], [1, SERIK, "Серік"], [], signed]
        assert Listed(workbook(file, List=lines)).wrong == [("B4", "no-iin-in-row")]


class TestAListIsRefused:
    @pytest.mark.parametrize(
        ("column", "value", "code"),
        [
            ("iin", "", "no-iin-in-row"),
            ("iin", "900101300018", "wrong-check-digit"),
            ("iin", "90010130001", "not-twelve-digits"),
            ("iin", "9,00101E+11", "digits-lost"),
            ("iin", "990240002116", "no-day-of-birth"),  # a BIN
            ("iin", "900230300009", "no-day-of-birth"),  # 30 February; 9+8+15+21 = 53 = 4·11 + 9
            ("iin", "160412500004", "no-day-of-birth"),  # tomorrow; 1+12+16+5+12+35 = 81 = 7·11 + 4
            ("name", " ", "empty-cell"),
            ("name", "-", "string_too_short"),
            ("name", "Серік, 1990 ж.", "digit-in-name"),
            ("name", "Ахметов Сер?к", "letters-lost"),  # saved by Excel as CSV of Windows
            ("address", "?ара??р", "letters-lost"),
            ("name", "#Н/Д", "no-name"),
            ("name", ".", "no-name"),
            ("name", "А" + "\N{MODIFIER LETTER APOSTROPHE}" * 60 + "!", "no-name"),
            ("name", "Иванов И.И. (умер)", "no-name"),
            ("name", "Ә" * 201, "string_too_long"),
            ("address", "Ә" * 501, "string_too_long"),
            ("account", "125KZT5004100100", "no-account"),
            ("account", "KZ87125KZT5004100100", "wrong-account"),
        ],
    )
    def test_with_the_cell_that_is_wrong(self, file: Path, column: str, value: str, code: str) -> None:
        bad = row(**{column: value})
        place = "ABCD"[list(bad).index(column)]
        done = Listed(text(file, [row(iin=ALIYA), bad]))
        assert done.wrong == [(f"{place}3", code)]
        assert not done.kept.exists()

    def test_with_rows_that_are_hidden_or_struck_through(self, tmp_path: Path) -> None:
        made = book(tmp_path / "list.xlsx", [row(), row(iin=UMIT), row(iin=ALIYA)])
        made.worksheets[0].row_dimensions[2].hidden = True
        made.worksheets[0]["B4"].font = Font(strike=True)
        made.save(tmp_path / "list.xlsx")
        assert Listed(tmp_path / "list.xlsx").wrong == [("A2", "row-set-aside"), ("A4", "row-set-aside")]

    def test_where_somebody_is_to_be_paid_in_two_ways(self, file: Path) -> None:
        assert Listed(text(file, [row(), row(account="")])).wrong == [("A3", "listed-twice")]

    def test_with_both_cells_of_a_number_that_has_two_names(self, file: Path) -> None:
        lines, other = ([["ИИН", "ФИО"], [SERIK, name]] for name in ("Оразұлы Серік", "Оразұлы Берік"))
        [problem] = Listed(workbook(file, Созақ=lines, Таукент=other)).checked.problems
        assert problem.told("en") == {
            "sheet": "Таукент",
            "cell": "A2",
            "what": "This IIN is in the list already, with another name or account: Созақ!A2",
            "how": "Keep one of the rows, or correct the IIN.",
            "code": "listed-twice",
        }

    @pytest.mark.parametrize(
        ("headings", "wrong"),
        [
            (["ИИН", "ФИО", "Примечание"], [("C1", "unknown-heading")]),
            (["ИИН", "ФИО", "ЖСН"], [("C1", "repeated-heading")]),
            (["ИИН", "ФИО", "Фамилия", "Имя"], [("B1", "also-in-parts")]),
            (["ИИН", "Адрес"], [("A1", "missing-columns")]),
            (["ИИН", "Фамилия"], [("A1", "missing-columns")]),
            (["ИИН (ФИО)", "ФИО"], [(None, "no-iin-column")]),
            (["БИН", "ФИО"], [(None, "no-iin-column")]),
            (["ИИН", "ФИО"], [(None, "nobody-listed")]),
        ],
    )
    def test_with_headings_that_arent_clear(
        self, file: Path, headings: list[str], wrong: list[tuple[str | None, str]]
    ) -> None:
        assert Listed(workbook(file, List=[headings])).wrong == wrong


class TestTheTemplate:
    @pytest.mark.parametrize("language", LANGUAGES)
    def test_may_be_filled_in_with_its_help_beside(self, tmp_path: Path, language: str) -> None:
        (tmp_path / "list.xlsx").write_bytes(template(language))
        filled = load_workbook(tmp_path / "list.xlsx")
        filled.worksheets[0].append(list(row().values()))
        filled.save(tmp_path / "list.xlsx")
        [person] = Listed(tmp_path / "list.xlsx").people
        assert person.account == ACCOUNT


def test_no_wording_stands_for_two_columns() -> None:
    columns = the_table().columns
    wordings = [{plain(w) for w in (c.code, *c.heading.by_language.values(), *c.also)} for c in columns]
    assert sum(map(len, wordings)) == len(set().union(*wordings))
