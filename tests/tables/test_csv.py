"""Tests of CSV tables in the encodings and dialects that spreadsheet programs produce."""

from pathlib import Path

import pytest

from tests.tables.files import write_csv
from tests.tables.parcels import CheckedParcels, make_row


def read_contents_column(file: Path) -> list[str]:
    return [parcel.contents for parcel in CheckedParcels(file).parcels]


class TestReadingCsv:
    @pytest.mark.parametrize("separator", [",", ";", "\t", "|"])
    def test_common_csv_separators_are_detected(self, tmp_path: Path, separator: str) -> None:
        assert read_contents_column(write_csv(tmp_path / "parcels.csv", [make_row()], separator)) == ["Кітаптар"]

    @pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "kz1048"])
    def test_keeps_kazakh_letters_in_any_usual_encoding(self, tmp_path: Path, encoding: str) -> None:
        value = "Әліби Ғұмар Қаһарман Өңір Үнұу"
        assert read_contents_column(write_csv(tmp_path / "parcels.csv", [make_row(contents=value)], ";", encoding)) == [
            value
        ]

    def test_russian_csv_in_cp1251_is_read(self, tmp_path: Path) -> None:
        assert read_contents_column(
            write_csv(tmp_path / "parcels.csv", [make_row(contents="Ёлка")], ";", "cp1251")
        ) == ["Ёлка"]

    def test_upper_case_kz1048_text_is_not_mistaken_for_utf8(self, tmp_path: Path) -> None:
        value = "ТҮСІРІЛІМ, ТІЛІНІҢ ТІРІСІ ТҰРҒЫН ҮЙ"  # capitals and Kazakh letters in turn look like UTF-8
        assert read_contents_column(
            write_csv(tmp_path / "parcels.csv", [make_row(contents=value)], encoding="kz1048")
        ) == [value]

    def test_csv_may_have_a_title_and_empty_rows(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row(), make_row(number="A-2")])
        file.write_text("Table 1\n\n" + file.read_text().replace("A-2", "\n\nA-2"))
        assert [parcel.number for parcel in CheckedParcels(file).parcels] == ["A-1", "A-2"]

    @pytest.mark.parametrize(
        ("csv_cell", "value"),
        [
            ('"ТОО ""Бұлақ"""', 'ТОО "Бұлақ"'),
            ('ТОО "Бұлақ"', 'ТОО "Бұлақ"'),
            ('"Бұлақ" ', "Бұлақ"),
            ('"A\r\nB"', "A B"),
        ],
    )
    def test_unambiguous_quotation_marks_are_parsed(self, tmp_path: Path, csv_cell: str, value: str) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row(contents="@")], ";")
        file.write_bytes(file.read_bytes().replace(b"@", csv_cell.encode()))
        assert read_contents_column(file) == [value]


class TestAmbiguousCsv:
    def test_csv_in_an_unknown_encoding_is_refused(self, tmp_path: Path) -> None:
        (tmp_path / "parcels.csv").write_bytes(b"number;\x98;\xff")  # neither UTF-8, nor anything in KZ-1048
        assert CheckedParcels(tmp_path / "parcels.csv").errors == [(None, "unknown-encoding")]

    def test_csv_in_two_encodings_is_refused(self, tmp_path: Path) -> None:
        """This happens when differently encoded files are joined.

        Most bytes of one encoding are valid letters in the other.
        """
        file = write_csv(tmp_path / "parcels.csv", [make_row(contents="ТОО «Бұлақ»")], encoding="kz1048")
        second = write_csv(tmp_path / "second.csv", [make_row(contents="ТОО «Ара»")]).read_bytes().splitlines()[1]
        file.write_bytes(file.read_bytes() + second)
        assert CheckedParcels(file).errors == [(None, "two-encodings")]

    def test_utf8_csv_with_one_legacy_byte_is_refused(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row(contents="ТОО «Жаңа қала», филиал")])
        file.write_bytes(file.read_bytes().replace(b",", b"\x96", 1))
        assert CheckedParcels(file).errors == [(None, "two-encodings")]

    @pytest.mark.parametrize("value", ['"ТОО "Бұлақ""', '"Жаңа қала" ТОО', '"ТОО "А", "Б""', '"never closed'])
    def test_csv_cell_with_undoubled_quotes_is_refused(self, tmp_path: Path, value: str) -> None:
        file = write_csv(tmp_path / "parcels.csv", [make_row(contents="@")], ";")
        file.write_text(file.read_text().replace("@", value))
        assert CheckedParcels(file).errors[0] == ("B2", "unclear-quotes")
