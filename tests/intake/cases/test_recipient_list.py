"""Tests of parsing tables of proposed people, in the forms in which organisations write them."""

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from services.intake.cases.recipient_list.rows import ImportedPersonRow
from services.intake.cases.recipient_list.template import build_recipient_xlsx_template
from shared.tables.columns import normalize_heading
from shared.tables.people import load_people_table_definition
from shared.texts.languages import LANGUAGES
from tests.intake.cases.recipient_tables import (
    ALIYA_IIN,
    EXAMPLE_IBAN,
    SERIK_IIN,
    UMIT_IIN,
    CheckedFile,
    write_workbook,
)
from tests.tables.files import RowCells, write_csv, write_xlsx

# Check digits, with weights 1 to 11: 9+4+6+21+11 = 51 = 4·11 + 7; 2+8+18+35 = 63 = 5·11 + 8; 6+4+6+28 = 44 = 4·11.


def make_row(**cells: object) -> dict[str, object]:
    """Return a valid row, with `cells` changed or added."""
    return {"iin": SERIK_IIN, "name": "Оразұлы Серік", "address": "Созақ", "account": EXAMPLE_IBAN} | cells


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "list.csv"


def parse_csv_rows(file: Path, *rows: RowCells) -> list[ImportedPersonRow]:
    return CheckedFile(write_csv(file, rows)).people


class TestParsingAPerson:
    def test_row_is_parsed_into_iin_name_address_and_account(self, file: Path) -> None:
        [person] = parse_csv_rows(file, make_row())
        assert person == ImportedPersonRow(
            number=SERIK_IIN, name="Оразұлы Серік", address="Созақ", account=EXAMPLE_IBAN, location=(None, "B2", "name")
        )

    def test_row_needs_only_iin_and_name(self, file: Path) -> None:
        [person] = parse_csv_rows(file, {"iin": SERIK_IIN, "name": "Оразұлы Серік"})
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
    def test_common_heading_variants_are_recognised(self, file: Path, headings: list[str]) -> None:
        lines = [headings, ["1", SERIK_IIN, "Оразұлы Серік", "Созақ", EXAMPLE_IBAN]]
        [person] = CheckedFile(write_workbook(file, List=lines)).people
        assert (person.number, person.name, person.address, person.account) == (
            SERIK_IIN,
            "Оразұлы Серік",
            "Созақ",
            EXAMPLE_IBAN,
        )

    @pytest.mark.parametrize(
        ("headings", "values", "name"),
        [
            (("Тегі", "Аты", "Әкесінің аты"), ("Ахметов", "Серік", "Оразұлы"), "Ахметов Серік Оразұлы"),
            (("Фамилия", "Имя", "Отчество (при наличии)"), ("Ким", "Вера", "-"), "Ким Вера"),
            (("Surname", "Given name"), ("Kim", "Vera"), "Kim Vera"),
        ],
    )
    def test_name_may_be_split_over_several_columns(
        self, file: Path, headings: tuple[str, ...], values: tuple[str, ...], name: str
    ) -> None:
        [person] = parse_csv_rows(file, {"ИИН": SERIK_IIN, **dict(zip(headings, values, strict=True))})
        assert person.name == name

    def test_known_extra_columns_are_ignored(self, file: Path) -> None:
        extra_columns = {
            "Дата рождения": "01.01.1990",
            "Телефон": "8 701",
            "Санаты": "ҰОС",
            "Сумма, тенге": "10605",
            "Қолы": "",
        }
        assert parse_csv_rows(file, make_row(**extra_columns)) == parse_csv_rows(file, make_row())

    def test_address_may_be_split_over_several_columns(self, file: Path) -> None:
        [person] = parse_csv_rows(
            file, make_row(address="Абай к-сі, 5", **{"Елді мекен": "Таукент", "Ауылдық округ": "—"})
        )
        assert person.address == "Таукент, Абай к-сі, 5"

    @pytest.mark.parametrize("cell_text", ["10203500008", "010203 500008", "'010203500008", "\u202d010203500008\u202c"])
    def test_iin_is_normalised(self, file: Path, cell_text: str) -> None:
        assert parse_csv_rows(file, make_row(iin=cell_text))[0].number == UMIT_IIN

    def test_leading_zeros_of_a_numeric_iin_cell_are_restored(self, tmp_path: Path) -> None:
        write_xlsx(tmp_path / "list.xlsx", [make_row(iin=101500001)])
        # 4+6+35 = 45 = 4·11 + 1
        assert CheckedFile(tmp_path / "list.xlsx").people[0].number == "000101500001"

    @pytest.mark.parametrize("cell_text", ["kz86 125K ZT50 0410 0100", "КZ86125КZТ5004100100"])
    def test_iban_is_normalised(self, file: Path, cell_text: str) -> None:
        """The second IBAN has Cyrillic letters that look like Latin ones."""
        assert parse_csv_rows(file, make_row(account=cell_text))[0].account == EXAMPLE_IBAN

    def test_name_is_normalised_to_composed_characters(self, file: Path) -> None:
        assert parse_csv_rows(file, make_row(name="Андреи\u0306"))[0].name == "Андрей"


class TestRowNumberColumn:
    def test_row_number_column_is_ignored(self, file: Path) -> None:
        lines = [["№", "ИИН", "ФИО"], ["=ROW()-1", SERIK_IIN, "Серік"], ["2a", ALIYA_IIN, "Әлия"]]
        assert len(CheckedFile(write_workbook(file, List=lines)).people) == 2

    @pytest.mark.parametrize("number", ["2", "2.", 2, "=A2+1"])
    def test_row_with_only_a_row_number_is_skipped(self, file: Path, number: object) -> None:
        result = CheckedFile(write_workbook(file, List=[["№", "ИИН", "ФИО"], [1, SERIK_IIN, "Серік"], [number]]))
        assert (len(result.people), result.checked.rows) == (1, 1)

    def test_row_that_numbers_the_columns_is_skipped(self, file: Path) -> None:
        lines = [["№", "ИИН", "ФИО"], [1, 2, 3], [1, SERIK_IIN, "Серік"]]
        assert len(CheckedFile(write_workbook(file, List=lines)).people) == 1

    @pytest.mark.parametrize("signature_row", [["Директор ________ Ә. Ахметова"], [None, None, "Ә. Ахметова, 2016 ж."]])
    def test_signature_line_is_reported_as_a_row_without_iin(self, file: Path, signature_row: list[str | None]) -> None:
        lines = [["№", "ИИН", "ФИО"], [1, SERIK_IIN, "Серік"], [], signature_row]
        assert CheckedFile(write_workbook(file, List=lines)).errors == [("B4", "no-iin-in-row")]


class TestInvalidPeopleTable:
    @pytest.mark.parametrize(
        ("column", "value", "code"),
        [
            ("iin", "", "no-iin-in-row"),
            ("iin", "900101300018", "wrong-check-digit"),
            ("iin", "90010130001", "not-twelve-digits"),
            ("iin", "9,00101E+11", "digits-lost"),
            ("iin", "990240002116", "no-day-of-birth"),  # a BIN
            ("name", " ", "empty-cell"),
            ("name", "-", "string_too_short"),
            ("name", "Серік, 1990 ж.", "digit-in-name"),
            ("name", "Ахметов Сер?к", "letters-lost"),  # saved by Excel as Windows CSV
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
    def test_invalid_value_is_reported_with_its_cell(self, file: Path, column: str, value: str, code: str) -> None:
        bad = make_row(**{column: value})
        column_letter = "ABCD"[list(bad).index(column)]
        result = CheckedFile(write_csv(file, [make_row(iin=ALIYA_IIN), bad]))
        assert result.errors == [(f"{column_letter}3", code)]
        assert not result.output_path.exists()

    def test_hidden_or_struck_through_rows_are_refused(self, tmp_path: Path) -> None:
        xlsx = write_xlsx(tmp_path / "list.xlsx", [make_row(), make_row(iin=UMIT_IIN), make_row(iin=ALIYA_IIN)])
        xlsx.worksheets[0].row_dimensions[2].hidden = True
        xlsx.worksheets[0]["B4"].font = Font(strike=True)
        xlsx.save(tmp_path / "list.xlsx")
        assert CheckedFile(tmp_path / "list.xlsx").errors == [("A2", "row-set-aside"), ("A4", "row-set-aside")]

    def test_same_iin_with_different_accounts_is_refused(self, file: Path) -> None:
        assert CheckedFile(write_csv(file, [make_row(), make_row(account="")])).errors == [("A3", "listed-twice")]

    def test_same_iin_with_two_names_is_reported_with_both_cells(self, file: Path) -> None:
        lines, other = ([["ИИН", "ФИО"], [SERIK_IIN, name]] for name in ("Оразұлы Серік", "Оразұлы Берік"))
        [problem] = CheckedFile(write_workbook(file, Созақ=lines, Таукент=other)).checked.problems
        assert problem.localize("en") == {
            "sheet": "Таукент",
            "cell": "A2",
            "what": "This IIN is in the list already, with another name or account: Созақ!A2",
            "how": "Keep one of the rows, or correct the IIN.",
            "code": "listed-twice",
        }

    @pytest.mark.parametrize(
        ("headings", "expected_errors"),
        [
            (["ИИН", "ФИО", "Адресс"], [("C1", "misspelt-heading")]),
            (["ИИН", "ФИО", "ЖСН"], [("C1", "repeated-heading")]),
            (["ИИН", "ФИО", "Фамилия", "Имя"], [("B1", "also-in-parts")]),
            (["ИИН", "Адрес"], [("A1", "missing-columns")]),
            (["ИИН", "Фамилия"], [("A1", "missing-columns")]),
            (["ИИН (ФИО)", "ФИО"], [(None, "no-iin-column")]),
            (["БИН", "ФИО"], [(None, "no-iin-column")]),
            (["ИИН", "ФИО"], [(None, "nobody-listed")]),
        ],
    )
    def test_invalid_headings_are_refused(
        self, file: Path, headings: list[str], expected_errors: list[tuple[str | None, str]]
    ) -> None:
        assert CheckedFile(write_workbook(file, List=[headings])).errors == expected_errors


class TestPeopleTemplate:
    @pytest.mark.parametrize("language", LANGUAGES)
    def test_filled_template_is_accepted_with_its_help_sheet(self, tmp_path: Path, language: str) -> None:
        (tmp_path / "list.xlsx").write_bytes(build_recipient_xlsx_template(language))
        filled = load_workbook(tmp_path / "list.xlsx")
        filled.worksheets[0].append(list(make_row().values()))
        filled.save(tmp_path / "list.xlsx")
        [person] = CheckedFile(tmp_path / "list.xlsx").people
        assert person.account == EXAMPLE_IBAN


def test_no_heading_belongs_to_two_columns() -> None:
    columns = load_people_table_definition().columns
    wordings = [
        {normalize_heading(w) for w in (c.code, *c.heading.text_by_language.values(), *c.also)} for c in columns
    ]
    assert sum(map(len, wordings)) == len(set().union(*wordings))
