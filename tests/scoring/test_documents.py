"""Tests for the sheet as PDF and XLSX: the official form in three languages, with deterministic output."""

from dataclasses import replace
from datetime import date
from io import BytesIO
from typing import Any

import pytest
from openpyxl import load_workbook
from pypdf import PdfReader

from services.scoring.body.commands import PRINTABLE_TEXT_PATTERN
from services.scoring.papers.form import PrintableSheet, SheetMetadata, build_sheet_view_model
from services.scoring.papers.page import render_sheet_html_page
from services.scoring.papers.pdf import render_pdf
from services.scoring.papers.workbook import render_workbook
from services.scoring.sheet.edition import find_scoring_rules_for_period
from services.scoring.sheet.result import ComputedSheetPart, MissingReportedFact, SheetRow
from shared.procedure.basics import TrilingualName
from shared.texts.languages import LANGUAGES, Language

BODY_NAME = TrilingualName(kk="«Үлгі ауданының әкімдігі»", ru="Акимат района Үлгі", en="Akimat of Ulgi district")
LISTED_BINS = ("990240002116", "990240002126")


def make_sheet(part: str = "state-institutions", points: int | None = 1) -> ComputedSheetPart:
    """Return a sheet with the same points in every row, or with a missing fact in every row for None."""
    edition, reason = (
        find_scoring_rules_for_period(2022),
        TrilingualName(kk="Себебі", ru="Потому что", en="Because of that"),
    )
    rows = tuple(
        SheetRow(
            r.number,
            r.title,
            None if points is None else "x",
            points,
            2,
            "annex 1 §1",
            reason,
            len(LISTED_BINS),
            LISTED_BINS,
            0,
        )
        for r in edition.get_scored_rows(part)
    )
    lacks = tuple(
        MissingReportedFact(r.number, LISTED_BINS[0], "solvency", "not-reported", reason, reason) for r in rows
    )
    return ComputedSheetPart(
        edition.digest, part, 2022, rows, edition.get_sheet_part(part).max, () if points is not None else lacks
    )


def make_form(language: Language, sheet: ComputedSheetPart | None = None, **about: Any) -> PrintableSheet:
    sheet = sheet or make_sheet()
    return build_sheet_view_model(
        sheet,
        find_scoring_rules_for_period(2022).get_sheet_part(sheet.part),
        SheetMetadata(BODY_NAME, date(2023, 2, 1), **about),
        language,
    )


def extract_pdf_text(content: bytes) -> str:
    """Return the text of all pages as one line."""
    return " ".join(" ".join(page.extract_text() for page in PdfReader(BytesIO(content)).pages).split())


@pytest.mark.parametrize("language", LANGUAGES)
class TestSheetPdf:
    def test_pdf_has_every_row_and_the_total(self, language: Language) -> None:
        pdf_text = extract_pdf_text(render_pdf(make_form(language)))
        part = find_scoring_rules_for_period(2022).get_sheet_part("state-institutions")
        for title in (BODY_NAME, part.title, *(row.title for row in part.rows)):
            assert " ".join(getattr(title, language).split()) in pdf_text
        assert {"kk": "Жиыны: 5", "ru": "Итого: 5", "en": "Total: 5"}[language] in pdf_text

    def test_pdf_has_reasons_paragraphs_and_deciding_organisations(self, language: Language) -> None:
        pdf_text = extract_pdf_text(render_pdf(make_form(language)))
        assert {"kk": "Себебі", "ru": "Потому что", "en": "Because of that"}[language] in pdf_text
        assert {"kk": "1-қосымша, §1", "ru": "приложение 1, §1", "en": "annex 1 §1"}[language] in pdf_text
        assert LISTED_BINS[1] in pdf_text

    def test_pdf_is_deterministic(self, language: Language) -> None:
        assert render_pdf(make_form(language)) == render_pdf(make_form(language))

    def test_pdf_is_tagged_as_pdf_a_and_pdf_ua(self, language: Language) -> None:
        catalog: Any = PdfReader(BytesIO(render_pdf(make_form(language)))).root_object
        assert catalog["/MarkInfo"]["/Marked"]
        assert catalog["/Lang"].startswith(language)
        metadata = catalog["/Metadata"].get_data().decode()
        assert all(f"{standard}:part>" in metadata for standard in ("pdfaid", "pdfuaid"))


@pytest.mark.parametrize("language", LANGUAGES)
class TestWholeSheet:
    """The whole sheet has four parts, each with its own total (annex 2)."""

    PARTS = find_scoring_rules_for_period(2022).evaluation.parts

    def make_all_forms(self, language: Language) -> list[PrintableSheet]:
        return [
            make_form(language, sheet=make_sheet(part.code, points=None if part.max == 20 else 1))
            for part in self.PARTS
        ]

    def test_whole_pdf_has_every_part_under_one_heading(self, language: Language) -> None:
        pdf_text = extract_pdf_text(render_pdf(*self.make_all_forms(language)))
        assert pdf_text.count(getattr(BODY_NAME, language)) == 1
        titles = [" ".join(getattr(part.title, language).split()) for part in self.PARTS]
        assert [pdf_text.count(title) for title in titles] == [2, 2, 2, 2]
        total = {"kk": "Жиыны:", "ru": "Итого:", "en": "Total:"}[language]
        unknown = {"kk": "мәлімет жеткіліксіз", "ru": "недостаточно сведений", "en": "not enough data"}[language]
        assert [f"{total} {points}" in pdf_text for points in (5, unknown, 9)] == [True, True, True]

    def test_whole_workbook_has_every_part_on_its_first_worksheet(self, language: Language) -> None:
        book = load_workbook(BytesIO(render_workbook(*self.make_all_forms(language))))
        column = [cell.value for cell in book.worksheets[0]["B"]]
        title_positions = [column.index(getattr(part.title, language)) for part in self.PARTS]
        assert title_positions == sorted(title_positions)
        computed_label = {"kk": "Есептелген күні: ", "ru": "Рассчитан: ", "en": "Computed on: "}[language]
        note_positions = [position for position, text in enumerate(column) if str(text).startswith(computed_label)]
        assert len(note_positions) == len(title_positions)
        assert min(note_positions) > max(title_positions)  # Our notes come after the official form, not inside it.
        # The form, two detail worksheets per part, and one for missing facts.
        assert len(book.worksheets) == 1 + 2 * len(self.PARTS) + 1


class TestPdfCharacters:
    def test_pdf_prints_all_kazakh_letters(self) -> None:
        letters = "Әә Ғғ Ққ Ңң Өө Ұұ Үү Һһ Іі"
        assert letters in extract_pdf_text(render_pdf(replace(make_form("kk"), body=letters)))

    def test_pdf_font_covers_every_character_allowed_in_a_bodys_name(self) -> None:
        all_letters = "".join(letter for letter in map(chr, range(0x10000)) if PRINTABLE_TEXT_PATTERN.fullmatch(letter))
        assert render_pdf(
            replace(make_form("kk"), body=all_letters)
        )  # PDF/A rendering fails on a character that the font lacks.

    def test_pdf_prints_typst_markup_literally(self) -> None:
        body = "#panic() *x* $y$ \\ <b> @z =1+1"
        assert body in extract_pdf_text(render_pdf(replace(make_form("kk"), body=body)))


class TestDocumentsWithMissingFacts:
    @pytest.mark.parametrize("language", LANGUAGES)
    def test_pdf_shows_missing_facts_instead_of_points(self, language: Language) -> None:
        pdf_text = extract_pdf_text(render_pdf(make_form(language, sheet=make_sheet(points=None))))
        unknown = {"kk": "мәлімет жеткіліксіз", "ru": "недостаточно сведений", "en": "not enough data"}[language]
        assert pdf_text.count(unknown) == 2 * 5 + 1  # the rows of the form and of the reasons, and the total
        assert LISTED_BINS[0] in pdf_text

    def test_workbook_lists_the_missing_facts(self) -> None:
        book = load_workbook(BytesIO(render_workbook(make_form("en", sheet=make_sheet(points=None)))))
        assert [cell.value for cell in book["Missing facts"][2]] == [
            "1",
            LISTED_BINS[0],
            "Because of that",
            "Because of that",
        ]


class TestApprovalNotes:
    def test_approved_pdf_shows_the_date_version_and_digest(self) -> None:
        pdf_text = extract_pdf_text(render_pdf(make_form("ru", approved=date(2023, 3, 1), version=2, digest="ab" * 32)))
        assert "Утверждён: 1 марта 2023" in pdf_text
        assert "Версия: 2" in pdf_text
        assert "ab" * 32 in pdf_text.replace(" ", "")

    def test_draft_pdf_says_it_is_unapproved_and_notes_uncounted_organisations(self) -> None:
        pdf_text = extract_pdf_text(render_pdf(make_form("ru", behind=3)))
        assert "Не утверждён" in pdf_text
        assert "Организаций, новые сведения которых ещё не подсчитаны: 3" in pdf_text


@pytest.mark.parametrize("language", LANGUAGES)
class TestSheetWorkbook:
    def test_workbook_has_the_form_on_its_first_worksheet(self, language: Language) -> None:
        first = load_workbook(BytesIO(render_workbook(make_form(language)))).worksheets[0]
        cells = [[cell.value for cell in row] for row in first.iter_rows(min_row=8)]
        headings = {"kk": "Р/с №", "ru": "№ п/п", "en": "No."}
        assert cells[0][0] == headings[language]
        part = find_scoring_rules_for_period(2022).get_sheet_part("state-institutions")
        assert [row[0] for row in cells[1:7]] == [row.number for row in part.rows]
        assert [row[2] for row in cells[1:8]] == [1, None, 1, 1, 1, 1, 5]  # 2 is a heading

    def test_workbook_rows_are_tall_enough_for_their_text(self, language: Language) -> None:
        """Without an explicit height, LibreOffice shows only the first line of a row."""
        first = load_workbook(BytesIO(render_workbook(make_form(language)))).worksheets[0]
        for row in first.iter_rows():
            lines = max(len(str(cell.value or "")) / first.column_dimensions[cell.column_letter].width for cell in row)
            assert first.row_dimensions[row[0].row].height >= 15 * min(lines, 27)

    def test_documents_state_the_number_of_unlisted_organisations(self, language: Language) -> None:
        base_sheet = make_sheet()
        rows = [replace(row, organisations=10_000) if row.number == "2.1" else row for row in base_sheet.rows]
        sheet_form = make_form(language, replace(base_sheet, rows=tuple(rows)))
        more = {"kk": "және тағы 9998", "ru": "и ещё 9998", "en": "and 9998 more"}[language]
        lines = load_workbook(BytesIO(render_workbook(sheet_form))).worksheets[2].iter_rows(values_only=True)
        assert [value for number, value in lines if number in ("1", "2.1")] == [*LISTED_BINS, *LISTED_BINS, more]
        assert (
            extract_pdf_text(render_pdf(sheet_form)).count(more)
            == render_sheet_html_page(sheet_form, ()).count(more)
            == 1
        )

    def test_workbook_is_deterministic(self, language: Language) -> None:
        assert render_workbook(make_form(language)) == render_workbook(make_form(language))


class TestWorkbookText:
    def test_workbook_text_is_never_treated_as_a_formula(self) -> None:
        first = load_workbook(
            BytesIO(render_workbook(replace(make_form("en"), body='=HYPERLINK("http://x")')))
        ).worksheets[0]
        assert (first["B3"].value, first["B3"].data_type) == ('=HYPERLINK("http://x")', "s")
