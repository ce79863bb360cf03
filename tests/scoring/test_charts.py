"""Tests for the SVG charts and for the HTML page with its equivalent tables."""

from datetime import date
from html.parser import HTMLParser
from xml.etree import ElementTree

import pytest

from services.scoring.papers.charts import YearlyTotalScore, render_points_chart, render_yearly_scores_chart
from services.scoring.papers.form import PrintableSheet, SheetMetadata, build_sheet_view_model
from services.scoring.papers.page import render_sheet_html_page
from services.scoring.sheet.edition import find_scoring_rules_for_period
from services.scoring.sheet.result import ComputedSheetPart, SheetRow
from shared.procedure.basics import TrilingualName
from shared.texts.languages import LANGUAGES, Language

SVG_NAMESPACE = "{http://www.w3.org/2000/svg}"
PERIODS = (YearlyTotalScore(2021, 4, 10), YearlyTotalScore(2022, 6, 10), YearlyTotalScore(2023, None, 10))
POINTS_COLOR = "#0b4a8f"
MAXIMUM_COLOR = "#949494"
POINTS = {"1": 2, "2.1": 0, "2.2": 1, "2.3": None, "3": 2}


def make_form(language: Language, points: dict[str, int | None] = POINTS, body: str = "Әкімдік") -> PrintableSheet:
    edition, reason = find_scoring_rules_for_period(2022), TrilingualName(kk="Себебі", ru="Потому что", en="Because")
    rows = tuple(
        SheetRow(row.number, row.title, None, points[row.number], 2, "annex 1 §1", reason, 1, ("990240002116",), 0)
        for row in edition.get_scored_rows("state-institutions")
    )
    sheet = ComputedSheetPart(edition.digest, "state-institutions", 2022, rows, 10, ())
    about = SheetMetadata(TrilingualName(kk=body, ru=body, en=body), date(2023, 2, 1))
    return build_sheet_view_model(sheet, edition.get_sheet_part("state-institutions"), about, language)


def find_bars(svg: str, color: str) -> list[ElementTree.Element]:
    series = [
        g for g in ElementTree.fromstring(svg).iter(f"{SVG_NAMESPACE}g") if g.get("class", "").startswith("series")
    ]
    return [bar for g in series for bar in g.iter(f"{SVG_NAMESPACE}rect") if bar.get("fill") == color]


class TestPointsChart:
    def test_bar_lengths_are_proportional_to_the_points(self) -> None:
        bars = find_bars(render_points_chart(make_form("kk")), POINTS_COLOR)
        full_width = max(float(bar.get("width", 0)) for bar in bars)
        lengths = {round(float(bar.get("y", 0))): float(bar.get("width", 0)) / full_width for bar in bars}
        # 2, 0, 1 and 2 points out of 2; row 2.3 is unscored.
        assert [lengths[y] for y in sorted(lengths)] == [1.0, 0.0, 0.5, 1.0]

    def test_maximum_bars_are_drawn_only_for_scored_rows(self) -> None:
        assert len(find_bars(render_points_chart(make_form("kk")), MAXIMUM_COLOR)) == 4

    def test_points_chart_shows_only_maximums_when_no_row_is_scored(self) -> None:
        svg = render_points_chart(make_form("kk", dict.fromkeys(POINTS)))
        assert (len(find_bars(svg, POINTS_COLOR)), len(find_bars(svg, MAXIMUM_COLOR))) == (0, 5)


class TestPeriodsChart:
    def test_periods_chart_has_a_column_for_each_scored_period(self) -> None:
        first, second = find_bars(render_yearly_scores_chart(PERIODS, "kk"), POINTS_COLOR)
        assert float(second.get("height", 0)) / float(first.get("height", 1)) == pytest.approx(6 / 4)

    def test_periods_chart_of_one_period_has_one_column(self) -> None:
        assert len(find_bars(render_yearly_scores_chart(PERIODS[:1], "kk"), POINTS_COLOR)) == 1


@pytest.mark.parametrize("language", LANGUAGES)
class TestChartMarkup:
    def test_chart_has_an_accessible_title_and_description(self, language: Language) -> None:
        for svg in (render_points_chart(make_form(language)), render_yearly_scores_chart(PERIODS, language)):
            root = ElementTree.fromstring(svg)
            assert (root.get("role"), root.get("lang")) == ("img", language)
            labels = {element.get("id"): element.text for element in root if element.get("id")}
            assert list(labels) == root.get("aria-labelledby", "").split()
            assert all(labels.values())

    def test_chart_has_no_script_and_is_deterministic(self, language: Language) -> None:
        svg = render_points_chart(make_form(language))
        assert "script" not in svg
        assert render_points_chart(make_form(language)) == svg


class PageParser(HTMLParser):
    """Collects a page's tags, captions and table cells, as a screen reader would see them."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.tags: list[tuple[str, dict[str, str | None]]] = []
        self.tables: list[list[list[str]]] = []
        self.captions: list[str] = []
        self.feed(html)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.tags.append((tag, dict(attrs)))
        if tag == "table":
            self.tables.append([])
        elif tag == "tr":
            self.tables[-1].append([])
        elif tag in ("th", "td"):
            self.tables[-1][-1].append("")

    def handle_data(self, data: str) -> None:
        if self.tags and self.tags[-1][0] in ("th", "td"):
            self.tables[-1][-1][-1] += data.strip()
        elif self.tags and self.tags[-1][0] == "caption":
            self.captions.append(data)


@pytest.mark.parametrize("language", LANGUAGES)
class TestSheetPage:
    def test_page_has_a_table_for_each_chart(self, language: Language) -> None:
        _, points, periods = PageParser(render_sheet_html_page(make_form(language), PERIODS)).tables
        unknown = {"kk": "мәлімет жеткіліксіз", "ru": "недостаточно сведений", "en": "not enough data"}[language]
        assert [row[:3] for row in points[1:]] == [
            ["1", "2", "2"], ["2.1", "0", "2"], ["2.2", "1", "2"], ["2.3", unknown, "2"], ["3", "2", "2"],
        ]  # fmt: skip
        assert periods[1:] == [["2021", "4", "10"], ["2022", "6", "10"], ["2023", unknown, "10"]]

    def test_page_declares_its_language_captions_and_header_scopes(self, language: Language) -> None:
        parsed = PageParser(render_sheet_html_page(make_form(language), PERIODS))
        assert dict(parsed.tags)["html"]["lang"] == language
        assert len(parsed.captions) == len(parsed.tables)
        assert {attrs.get("scope") for tag, attrs in parsed.tags if tag == "th"} == {"col", "row"}

    def test_page_has_no_scripts_or_external_resources(self, language: Language) -> None:
        tags = PageParser(render_sheet_html_page(make_form(language), PERIODS)).tags
        assert [tag for tag, _ in tags if tag in ("script", "link", "img", "iframe", "object")] == []
        assert [name for _, attrs in tags for name in attrs if name.startswith("on") or name in ("src", "href")] == []


def test_page_escapes_html_in_a_bodys_name() -> None:
    parsed = PageParser(render_sheet_html_page(make_form("en", body="<script>alert(1)</script>"), PERIODS))
    assert "script" not in {tag for tag, _ in parsed.tags}
