"""Tests of what lists commonly contain besides plain values: placeholders, spellings, extra columns and sums."""

from pathlib import Path

import pytest
from openpyxl import load_workbook

from reglament.demo.people import make_valid_iin_or_bin
from services.intake.cases.recipient_list.check import validate_recipient_spreadsheet
from services.intake.cases.recipient_list.settlements import choose_settlement_spellings
from shared.identity.number import find_iin_or_bin_warning
from shared.tables import people
from shared.tables.placeholders import means_same_as_above
from tests.intake.cases.recipient_tables import (
    ALIYA_IIN,
    EXAMPLE_IBAN,
    SERIK_IIN,
    UMIT_IIN,
    CheckedFile,
    write_workbook,
)


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "list.csv"


def check_lines(file: Path, headings: str, *rows: str) -> CheckedFile:
    """Check a CSV file in which each row follows an IIN."""
    numbered = (f"{number};{row}" for number, row in zip((SERIK_IIN, ALIYA_IIN, UMIT_IIN), rows, strict=False))
    file.write_text("\n".join([f"ИИН;{headings}", *numbered]), encoding="utf-8")
    return CheckedFile(file)


@pytest.mark.parametrize("digits", ["58031202307", "90023030000", "99123160000", "00000000001", "90019930000"])
def test_iin_is_taken_whatever_its_date_digits_say(file: Path, digits: str) -> None:
    number = make_valid_iin_or_bin(digits)
    file.write_text(f"ИИН;ФИО\n{number};Ким Дина", encoding="utf-8")
    assert CheckedFile(file).people[0].number == number
    assert find_iin_or_bin_warning(number, "citizen") is None


class TestWordsForNothing:
    @pytest.mark.parametrize(
        "word", ["нет", "Нет.", "ЖОҚ", "жок", "отсутствует", "н/д", "б/о", "Б.О.", "N/A", "(нет)", "NULL", "0", "___"]
    )
    def test_word_is_read_as_an_empty_cell_in_every_optional_column(self, word: str) -> None:
        assert (people.patronymic(word), people.words(word), people.account(word)) == ("", "", "")

    def test_row_with_such_words_has_only_a_name(self, file: Path) -> None:
        [person] = check_lines(file, "Тегі;Аты;Отчество;Округ;Адрес;ИИК;Сумма", "Ким;Дина;жоқ;нет;н/д;нет;-").people
        assert (person.name, person.unit, person.address, person.account) == ("Ким Дина", "", "", "")

    @pytest.mark.parametrize("name", ["Но", "На", "Бо", "Na", "Nil", "Х.", "Отс", "Нетов", "Жоқтаев"])
    def test_similar_name_is_kept(self, name: str) -> None:
        assert (people.name(name), people.patronymic(name)) == (name, name)

    @pytest.mark.parametrize(
        ("cell", "name"),
        [("Ким Дина нет", "Ким Дина"), ("Ким Дина б/о", "Ким Дина"), ("Ким Н.Д.",) * 2, ("Нгуен Тхи Нет",) * 2],
    )
    def test_full_name_loses_only_a_word_for_nothing(self, cell: str, name: str) -> None:
        assert people.name(cell) == name

    @pytest.mark.parametrize("phrase", ["без отчества", "әкесінің аты жоқ", "не указано"])
    def test_full_name_loses_a_phrase_for_nothing(self, phrase: str) -> None:
        assert people.name(f"Ким Дина {phrase}") == "Ким Дина"

    def test_word_for_nothing_is_no_full_name(self, file: Path) -> None:
        assert check_lines(file, "ФИО", "нет данных").errors == [("B2", "string_too_short")]


class TestDittoMarks:
    @pytest.mark.parametrize(
        "mark", ["-//-", "- // -", "—//—", "//", '-"-', "-«-", "»", "〃", "''", "-||-", "-/-", "То же", "тоже", "сол"]
    )
    def test_usual_marks_are_recognised(self, mark: str) -> None:
        assert means_same_as_above(mark)

    def test_place_is_filled_from_above(self, file: Path) -> None:
        listed = check_lines(file, "ФИО;Округ;Адрес", "Ким;Созақ;Абай 1", "Ли;-//-;то же", 'Цой;-"-;Абай 4').people
        assert [person.address for person in listed] == ["Созақ, Абай 1", "Созақ, Абай 1", "Созақ, Абай 4"]

    def test_mark_is_refused_elsewhere(self, file: Path) -> None:
        result = check_lines(file, "ФИО;ИИК;Округ;Адрес", f"Ким;{EXAMPLE_IBAN};-//-;Абай 1", "то же;-//-;Шу;-//-, 5")
        assert result.errors == [(cell, "ditto-mark") for cell in ("D2", "B3", "E3", "C3")]

    @pytest.mark.parametrize(("merged", "errors"), [("C2:C3", []), ("D2:D3", ["D2:D3"]), ("E2:E3", [])])
    def test_merged_place_is_filled_but_never_an_account(self, file: Path, merged: str, errors: list[str]) -> None:
        lines = [["ИИН", "ФИО", "Округ", "ИИК", "Санаты"], [SERIK_IIN, "Ким", "Шу", EXAMPLE_IBAN], [ALIYA_IIN, "Ли"]]
        workbook = load_workbook(xlsx := write_workbook(file, List=[*lines, [UMIT_IIN, "Цой"]]))
        workbook.worksheets[0].merge_cells(merged)
        workbook.save(xlsx)
        result = CheckedFile(xlsx)
        assert result.errors == [(cell, "merged-cells") for cell in errors]
        assert errors or {p.name: p.unit for p in result.people}["Ли"] == ("Шу" if merged == "C2:C3" else "")


class TestSettlements:
    def test_spellings_of_a_district_form_one_unit(self, file: Path) -> None:
        file.write_text(
            "ИИН;ФИО;Округ\n"
            + "\n".join(
                f"{make_valid_iin_or_bin(f'900101300{n}0')};Ким;{unit}"
                for n, unit in enumerate(["СОЗАҚ", "Шу", "Созак", "Cозақ", "Созақ"])
            ),
            encoding="utf-8",
        )
        result = CheckedFile(file)
        assert result.checked.counts == {"Созақ": 4, "Шу": 1}
        assert [person.unit for person in result.people] == ["Созақ"] * 4 + ["Шу"]

    @pytest.mark.parametrize(
        ("first", "second", "units"),
        [
            ("Қара тау", "Каратау", 1),
            ("Ақкөл", "Акколь", 1),
            ("Жуантөбе №1", "Жуан-тобе 1", 1),
            ("Шолақ қорған", "Шолаккорган", 1),
            ("Абай I", "Абай II", 2),
            ("Абай 1-2", "Абай 12", 2),
            ("Қарасу", "Қаратау", 2),
            ("с. Шу", "г. Шу", 2),
            ("с. Таукент", "Таукент ауылы", 1),
            ("Созақ а/о", "Созак", 1),
        ],
    )
    def test_only_spellings_of_one_name_are_joined(self, first: str, second: str, units: int) -> None:
        assert len(set(choose_settlement_spellings({first: 1, second: 1}).values())) == units


class TestExtraColumns:
    def test_unknown_columns_are_ignored_with_a_remark(self, file: Path) -> None:
        result = check_lines(file, "ФИО;Наименование банка;БИК;Дело;;Сумма, МРП", "Ким Дина;Halyk;HSBKKZKX;7;x;5;y")
        assert len(result.people) == 1
        remarks = [column.localize("en") for column in result.checked.ignored_columns]
        assert [remark.split()[1] for remark in remarks] == list("CDEFGH")
        assert "“Наименование банка”" in remarks[0]

    @pytest.mark.parametrize("heading", ["Адерс", "Мекенжаи", "IBNA", "Адрес получателя", "Сельскй округ", "Сума"])
    def test_misspelt_heading_is_refused(self, file: Path, heading: str) -> None:
        assert check_lines(file, f"ФИО;{heading}", "Ким;1").errors == [("C1", "misspelt-heading")]

    @pytest.mark.parametrize("heading", ["Адрес банка", "Электронный адрес"])
    def test_another_kind_of_address_is_ignored(self, file: Path, heading: str) -> None:
        assert check_lines(file, f"ФИО;{heading}", "Ким;Алматы").people[0].address == ""

    def test_account_in_an_unknown_column_is_refused(self, file: Path) -> None:
        assert check_lines(file, "ФИО;Куда", f"Ким;{EXAMPLE_IBAN}").errors == [("C2", "account-in-unread-column")]

    def test_name_that_continues_in_columns_without_headings_is_refused(self, file: Path) -> None:
        assert check_lines(file, "ФИО;;", "Ким;Дина;Ивановна").errors == [("C2", "cell-without-heading")]

    def test_person_beside_the_table_is_not_lost(self, file: Path) -> None:
        result = check_lines(file, "ФИО;;", f"Ким Дина;{UMIT_IIN};Ли Анна")
        assert result.errors == [("C2", "iin-outside-its-column")]

    @pytest.mark.parametrize("note", ["", "ветеран"])
    def test_row_after_a_lost_line_break_is_not_lost(self, file: Path, note: str) -> None:
        result = check_lines(file, "ФИО;Примечание", f"Ким Дина;{note}{UMIT_IIN};Ли Анна;")
        assert result.errors == [("C2", "iin-outside-its-column")]

    def test_decomposed_heading_is_recognised(self, file: Path) -> None:
        assert check_lines(file, "ФИО;Сельскии\u0306 округ", "Ким;Шу").people[0].unit == "Шу"


class TestSums:
    @pytest.mark.parametrize("heading", ["Сумма", "Сумма выплаты, тг", "Көмек мөлшері"])
    def test_sum_that_differs_from_the_act_is_refused_with_both_sums(self, file: Path, heading: str) -> None:
        [problem] = check_lines(file, f"ФИО;{heading}", "Ким;10 605,00 тг", "Ли;10000", "Цой;").checked.problems
        assert problem.cell == "C3"
        assert problem.localize("en")["what"] == "The list says 10\xa0000 tenge, but the act gives 10\xa0605 tenge"

    @pytest.mark.parametrize("heading", ["К выплате", "Сумма к перечислению", "Итого", "Төлем", "Всего, ₸"])
    def test_further_column_of_sums_is_compared_too(self, file: Path, heading: str) -> None:
        result = check_lines(file, f"ФИО;Сумма;{heading}", "Ким;10605;10 605", "Ли;10605;9000", "Цой;10605;10.605")
        assert result.errors == [("D3", "sum-differs-from-act"), ("D4", "not-an-amount")]

    @pytest.mark.parametrize("heading", ["Сумма, МРП", "Мөлшері (АЕК)", "MCI", "Сумма (5МРП)"])
    def test_column_in_mci_is_compared(self, file: Path, heading: str) -> None:
        cells = ("5", "5,0 МРП", "10 605", "2121", "-", "7,5", "10000")
        rows = (f"{make_valid_iin_or_bin(f'9001014{n}000')};Ким;{cell}" for n, cell in enumerate(cells))
        file.write_text("\n".join([f"ИИН;ФИО;{heading}", *rows]), "utf-8")
        result = CheckedFile(file)
        assert result.errors == [("C7", "mci-differs-from-act"), ("C8", "sum-differs-from-act")]
        assert result.checked.problems[0].localize("en")["what"] == "The list says 7.5 MCI, but the act gives 5 MCI"

    def test_income_in_mci_is_no_sum(self, file: Path) -> None:
        assert check_lines(file, "ФИО;Доход, МРП", "Ким;12").errors == []

    def test_count_date_or_way_of_payment_is_no_sum(self, file: Path) -> None:
        assert check_lines(file, "ФИО;Всего;Төлем;Оплата", "Ким;4;карта;09.05.2016").errors == []

    def test_sums_are_refused_while_the_acts_sum_is_unknown(self, file: Path) -> None:
        assert check_lines(file, "ФИО;Сумма", "Ким;10605").people
        [problem] = validate_recipient_spreadsheet(file, None, file.with_suffix(".kept")).problems
        assert problem.code == "sum-cannot-be-compared"
