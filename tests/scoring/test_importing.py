"""Tests for parsing and validating tables of facts, including the mistakes that people and spreadsheets make."""

import gc
import tracemalloc
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from openpyxl import load_workbook

from services.scoring.importing.template import build_import_template
from services.scoring.sheet.facts import (
    AssetRecordKeepingBacklog,
    DevelopmentPlanSubmissions,
    IncomeTransferToBudget,
    KeyPerformanceIndicators,
    NetFinancialResult,
    OrganisationSolvency,
    ReportedDataSource,
    ResourceLimitAudits,
)
from services.scoring.table.columns import list_columns
from shared.texts.languages import LANGUAGES
from tests.scoring.builders import make_bins
from tests.scoring.tables import BIN_WITH_LEADING_ZEROS, OTHER_BIN, ImportResult, make_row
from tests.tables.files import write_csv, write_xlsx


class TestCsvImport:
    def test_csv_import_restores_leading_zeros_of_a_bin(self, tmp_path: Path) -> None:
        rows = [make_row(bin="80140003214"), make_row(bin=BIN_WITH_LEADING_ZEROS.lstrip("0"))]
        parsed = ImportResult(write_csv(tmp_path / "facts.csv", rows)).organisations
        assert [organisation.bin for organisation in parsed] == ["080140003214", BIN_WITH_LEADING_ZEROS]

    def test_csv_import_rejects_a_short_bin_that_lacks_more_than_zeros(self, tmp_path: Path) -> None:
        """No BIN starts with 0990, because 90 is not a month."""
        assert ImportResult(write_csv(tmp_path / "facts.csv", [make_row(bin="99024000211")])).errors == [
            ("A2", "not-twelve-digits")
        ]

    @pytest.mark.parametrize(
        ("cell_text", "expected"),
        [("ИСТИНА", True), ("True", True), ("1", True), ("ЛОЖЬ", False), ("ЖАЛҒАН", False), ("0", False)],
    )
    def test_csv_import_reads_spreadsheet_booleans(self, tmp_path: Path, cell_text: str, expected: bool) -> None:
        [fact] = ImportResult(write_csv(tmp_path / "facts.csv", [make_row(solvent=cell_text)])).organisations[0].facts
        assert isinstance(fact, OrganisationSolvency)
        assert fact.solvent is expected

    def test_csv_import_reads_counts_with_zero_decimals(self, tmp_path: Path) -> None:
        counted = make_row(
            solvent="", objects_inventory="0,00", objects_passporting="2.0", objects_revaluation="1 500,00"
        )
        [fact] = ImportResult(write_csv(tmp_path / "facts.csv", [counted])).organisations[0].facts
        assert isinstance(fact, AssetRecordKeepingBacklog)
        assert (fact.inventory, fact.passporting, fact.revaluation) == (0, 2, 1500)

    @pytest.mark.parametrize("kind", ["мемлекеттiк мекеме", "МЕМЛЕКЕТТIК МЕКЕМЕ", "мeмлекеттік мекeме"])
    def test_csv_import_reads_latin_lookalike_letters(self, tmp_path: Path, kind: str) -> None:
        assert (
            ImportResult(write_csv(tmp_path / "facts.csv", [make_row(kind=kind)])).organisations[0].kind
            == "state-institution"
        )

    def test_csv_import_reads_multiline_cells(self, tmp_path: Path) -> None:
        paid = make_row(due="10", due_by="2022-04-15", payments="2022-04-01: 4\n15.04.2022: 6")
        [transfer, _] = ImportResult(write_csv(tmp_path / "facts.csv", [paid])).organisations[0].facts
        assert isinstance(transfer, IncomeTransferToBudget)
        assert {payment.on for payment in transfer.payments} == {date(2022, 4, 1), date(2022, 4, 15)}

    @pytest.mark.parametrize("language", LANGUAGES)
    def test_csv_import_reads_headings_in_any_language(self, tmp_path: Path, language: str) -> None:
        file = write_csv(tmp_path / "facts.csv", [make_row()])
        headings, *others = file.read_text().splitlines()
        names = {column.code: getattr(column.heading, language) for column in list_columns()}
        file.write_text("\n".join([",".join(names[code].upper() for code in headings.split(",")), *others]))
        assert len(ImportResult(file).organisations) == 1


class TestXlsxImport:
    def test_xlsx_import_restores_leading_zeros_of_a_numeric_bin(self, tmp_path: Path) -> None:
        write_xlsx(tmp_path / "facts.xlsx", [make_row(bin=int(BIN_WITH_LEADING_ZEROS))])
        assert ImportResult(tmp_path / "facts.xlsx").organisations[0].bin == BIN_WITH_LEADING_ZEROS

    def test_xlsx_import_reads_native_dates_numbers_and_booleans(self, tmp_path: Path) -> None:
        write_xlsx(tmp_path / "facts.xlsx", [make_row(date=date(2022, 12, 31), solvent=True, net_result=-1500.5)])
        result = ImportResult(tmp_path / "facts.xlsx").organisations[0].facts[0]
        assert isinstance(result, NetFinancialResult)
        assert (result.date, result.amount, result.year) == (date(2022, 12, 31), Decimal("-1500.5"), 2022)

    def test_xlsx_import_reads_escaped_line_breaks(self, tmp_path: Path) -> None:
        paid = make_row(name="ТОО «Бұлақ»,_x000D_\nфилиал", solvent="", due=10, due_by="2022-04-15")
        write_xlsx(tmp_path / "facts.xlsx", [paid | {"payments": "2022-04-01: 4_x000D_\n2022-04-02: 6"}])
        [organisation] = ImportResult(tmp_path / "facts.xlsx").organisations
        [transfer] = organisation.facts
        assert isinstance(transfer, IncomeTransferToBudget)
        assert (organisation.name, len(transfer.payments)) == ("ТОО «Бұлақ», филиал", 2)


class TestInvalidCell:
    @pytest.mark.parametrize(
        ("column", "value", "code"),
        [
            ("bin", "990240002117", "wrong-check-digit"),
            ("bin", "9,9024E+11", "digits-lost"),
            ("bin", "0002116", "not-twelve-digits"),
            ("name", " ", "empty-cell"),
            ("kind", "school", "unknown-word"),
            ("date", "31/12/2022", "no-day"),
            ("date", "30.02.2022", "no-day"),
            ("source", "No. 5", "unclear-source"),
            ("source", "letter: No. 5", "unknown-word"),
            ("solvent", "perhaps", "unknown-word"),
            ("net-result", "1,500.50", "not-an-amount"),
            ("net-result", "1,500", "not-an-amount"),
            ("net-result", "ten", "not-an-amount"),
            ("audits-areas", "2022-10-03", "not-in-parts"),
            ("audits-areas", "2022-10-03: -1", "no-count"),
            ("audits-areas", "2022-10-03: 0; 2021-12-31: 2", "outside-period"),
            ("plans", "2021-10-03: 2022-10-03", "outside-period"),
            ("plans", "2022-10-03: 2023-01-09", "after-its-date"),
            ("plans", "2022-10-03: soon", "no-day"),
            ("indicators", "Patients: 100", "not-in-parts"),
            ("indicators", "Waiting days: 9: 12", "unknown-word"),
            ("indicators", "9: 12: less is better", "not-in-parts"),
            ("indicators", "Patients: 100: 90 %: more is better", "no-measure"),
            ("indicators", "Patients: 1,500: 999: more is better", "no-measure"),
            ("indicators", "Pupils a teacher: 8:1: 9:1: less is better", "no-measure"),
            ("indicators", "Waiting: 2:30: 2:15: less is better", "no-measure"),
            ("indicators", "Pupils a teacher: 8: 9:1: less is better", "no-measure"),
            ("region", "x" * 501, "string_too_long"),
            ("name", "A\0B", "control-character"),
            ("source", "document: \x1b[2J", "control-character"),
            ("indicators", "a: 1: 2: more is better; " * 1400, "cell-too-long"),
        ],
    )
    def test_invalid_cell_is_reported_with_its_address_and_code(
        self, tmp_path: Path, column: str, value: str, code: str
    ) -> None:
        bad = make_row(**{column: value})
        letter = chr(ord("A") + list(bad).index(column))
        assert ImportResult(write_csv(tmp_path / "facts.csv", [bad])).errors == [(f"{letter}2", code)]

    def test_all_invalid_cells_are_reported_in_the_callers_language(self, tmp_path: Path) -> None:
        write_xlsx(
            tmp_path / "facts.xlsx",
            [make_row(date="soon", solvent="maybe"), make_row(bin=OTHER_BIN), make_row(kind="?")],
        )
        problems = ImportResult(tmp_path / "facts.xlsx").checked.problems
        assert [problem.cell for problem in problems] == ["E2", "H2", "C4"]
        assert problems[0].localize("ru") == {
            "sheet": "Facts",
            "cell": "E2",
            "what": "В ячейке нет даты",
            "how": "Напишите, например: 31.12.2022 или 2022-12-31.",
            "code": "no-day",
        }
        assert {len({str(p.localize(language)) for language in LANGUAGES}) for p in problems} == {3}

    @pytest.mark.parametrize("column", ["due-by", "payments"])
    def test_empty_cell_of_a_multi_column_fact_is_reported(self, tmp_path: Path, column: str) -> None:
        paid = make_row(due="10", due_by="2022-04-15", payments="none") | {column: ""}
        letter = chr(ord("A") + list(paid).index(column))
        assert ImportResult(write_csv(tmp_path / "facts.csv", [paid])).errors == [(f"{letter}2", "empty-cell")]

    def test_missing_column_of_a_fact_is_reported_at_its_first_cell(self, tmp_path: Path) -> None:
        paid = make_row(due="10", payments="none")
        assert ImportResult(write_csv(tmp_path / "facts.csv", [paid])).errors == [("I2", "missing-columns")]

    def test_fact_without_a_source_is_reported(self, tmp_path: Path) -> None:
        assert ImportResult(write_csv(tmp_path / "facts.csv", [make_row(source="")])).errors == [("H2", "no-source")]

    @pytest.mark.parametrize(
        ("days", "expected_error"),
        [
            ({"due_by": "2015-04-15"}, ("J2", "outside-period")),
            ({"payments": "2022-04-01: 10; 2023-01-10: 5"}, ("K2", "after-its-date")),
        ],
    )
    def test_impossible_deadline_or_payment_date_is_reported(
        self, tmp_path: Path, days: dict[str, str], expected_error: tuple[str, str]
    ) -> None:
        paid = make_row(**{"due": "10", "due_by": "2022-04-15", "payments": "none"} | days)
        assert ImportResult(write_csv(tmp_path / "facts.csv", [paid])).errors == [expected_error]

    def test_negative_amount_due_is_reported(self, tmp_path: Path) -> None:
        expected_error = make_row(due="-1", due_by="2022-04-15", payments="none")
        assert ImportResult(write_csv(tmp_path / "facts.csv", [expected_error])).errors == [("I2", "not-an-amount")]


class TestInvalidHeadings:
    def test_table_without_a_bin_column_has_no_headings(self, tmp_path: Path) -> None:
        assert ImportResult(write_csv(tmp_path / "facts.csv", [{"name": "A"}])).errors == [(None, "no-headings")]

    def test_table_with_only_headings_has_nothing_to_import(self, tmp_path: Path) -> None:
        file = write_csv(tmp_path / "facts.csv", [make_row()])
        file.write_text(file.read_text().splitlines()[0])
        assert ImportResult(file).errors == [(None, "nothing-to-import")]


class TestOrganisationInSeveralRows:
    def test_organisation_may_report_different_facts_in_several_rows(self, tmp_path: Path) -> None:
        rows = [make_row(), make_row(solvent="", net_result="5", date="2023-01-15")]
        facts = [
            fact.fact for o in ImportResult(write_csv(tmp_path / "facts.csv", rows)).organisations for fact in o.facts
        ]
        assert facts == ["solvency", "net-result"]

    def test_same_fact_in_two_rows_is_rejected(self, tmp_path: Path) -> None:
        [problem] = ImportResult(
            write_csv(tmp_path / "facts.csv", [make_row(), make_row(solvent="no")])
        ).checked.problems
        assert (problem.cell, problem.code, problem.params) == ("A3", "reported-twice", {"earlier": "A2"})

    def test_different_details_for_one_bin_are_rejected(self, tmp_path: Path) -> None:
        rows = [make_row(), make_row(region="62", solvent="", net_result="5")]
        assert ImportResult(write_csv(tmp_path / "facts.csv", rows)).errors == [("A3", "described-otherwise")]


class TestRowFacts:
    def test_fact_uses_its_own_source_or_else_the_rows(self, tmp_path: Path) -> None:
        both = make_row(net_result="1", net_result_source="register: R-1")
        result, solvency = ImportResult(write_csv(tmp_path / "facts.csv", [both])).organisations[0].facts
        assert result.source == ReportedDataSource(kind="register", reference="R-1")
        assert solvency.source == ReportedDataSource(kind="document", reference="No. 5")

    def test_empty_cell_means_unreported_and_none_means_an_empty_list(self, tmp_path: Path) -> None:
        facts = (
            ImportResult(write_csv(tmp_path / "facts.csv", [make_row(audits_areas="none", audits_cars="")]))
            .organisations[0]
            .facts
        )
        audits = [fact for fact in facts if isinstance(fact, ResourceLimitAudits)]
        assert [(fact.norm, fact.audits) for fact in audits] == [("areas", ())]

    def test_none_as_last_years_result_means_the_organisation_did_not_exist(self, tmp_path: Path) -> None:
        both = make_row(net_result="5", net_result_before="none")
        facts = ImportResult(write_csv(tmp_path / "facts.csv", [both])).organisations[0].facts
        results = [(fact.year, fact.amount) for fact in facts if isinstance(fact, NetFinancialResult)]
        assert results == [(2022, Decimal(5)), (2021, None)]

    def test_import_reads_submitted_and_unsubmitted_plans(self, tmp_path: Path) -> None:
        plans = make_row(plans="2022-02-01: 2022-01-31; 2022-09-01: none", solvent="")
        [fact] = ImportResult(write_csv(tmp_path / "facts.csv", [plans])).organisations[0].facts
        assert isinstance(fact, DevelopmentPlanSubmissions)
        assert {s.given_on for s in fact.submissions} == {date(2022, 1, 31), None}

    def test_import_reads_indicators_with_their_direction(self, tmp_path: Path) -> None:
        planned = make_row(
            indicators="Water: thousand m³: 100: 104,5: more is better; Days without: 9: 8: less is better", solvent=""
        )
        [fact] = ImportResult(write_csv(tmp_path / "facts.csv", [planned])).organisations[0].facts
        assert isinstance(fact, KeyPerformanceIndicators)
        assert {(i.name, i.reached, i.better) for i in fact.indicators} == {
            ("Water: thousand m³", Decimal("104.5"), "more"),
            ("Days without", Decimal(8), "less"),
        }


class TestImportTemplate:
    @pytest.mark.parametrize("language", LANGUAGES)
    def test_filled_in_template_is_imported_despite_its_help_sheet(self, tmp_path: Path, language: str) -> None:
        file = tmp_path / "facts.xlsx"
        file.write_bytes(build_import_template(language))
        filled = load_workbook(file)
        filled.worksheets[0].append([make_row().get(column.code) for column in list_columns()])
        filled.save(file)
        assert len(ImportResult(file).organisations) == 1

    def test_rows_typed_on_the_templates_help_sheet_are_reported(self, tmp_path: Path) -> None:
        file = tmp_path / "facts.xlsx"
        file.write_bytes(build_import_template("en"))
        filled = load_workbook(file)
        for sheet in filled.worksheets:
            sheet.append([make_row().get(column.code) for column in list_columns()])
        filled.save(file)
        [problem] = ImportResult(file).checked.problems
        assert (problem.sheet, problem.code) == ("How to fill in", "no-headings")

    @pytest.mark.parametrize("language", LANGUAGES)
    def test_empty_template_has_valid_headings_and_no_rows(self, tmp_path: Path, language: str) -> None:
        (tmp_path / "facts.xlsx").write_bytes(build_import_template(language))
        assert ImportResult(tmp_path / "facts.xlsx").errors == [(None, "nothing-to-import")]

    def test_import_template_is_deterministic(self) -> None:
        build_import_template.cache_clear()
        first = build_import_template("kk")
        build_import_template.cache_clear()
        assert build_import_template("kk") == first


def test_long_cells_are_not_cached(tmp_path: Path) -> None:
    """Each of the 4 cells holds 400 indicators. Caching their parsed values would take about 750 KB."""
    rows = [make_row(bin=n, indicators=f"{n}: 1: 2: more is better; " * 400) for n in make_bins(4)]
    ImportResult(write_csv(tmp_path / "warm-up.csv", [make_row()]))
    file = write_csv(tmp_path / "facts.csv", rows)
    gc.collect()
    tracemalloc.start()
    assert ImportResult(file).checked.problems == ()
    retained_bytes, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert retained_bytes < 250_000
