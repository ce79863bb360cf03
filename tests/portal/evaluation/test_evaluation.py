"""Tests of how the evaluation pages present the API's responses."""

import httpx
import pytest
from starlette.responses import JSONResponse

from services.portal.evaluation.comparison import ScoreComparisonRow, build_criterion_rows, build_state_body_score_rows
from services.portal.form_signing import FormSigner
from services.portal.table_errors import SpreadsheetCellsError, group_spreadsheet_errors
from tests.portal.stubs import fake_token, portal_browser, stub_api

HEALTH = {"en": "Health"}
CULTURE = {"en": "Culture"}
EVALUATION_PATH = "/evaluations/5ac4229e-ca1b-5f86-ab38-62fea493038a"


def api_error(pointer, what="No day", title=None):
    return {"pointer": pointer, "what": what, "how": "Write a day.", "title": title}


class TestTableErrors:
    def test_same_error_in_one_column_is_shown_once_with_all_cells(self):
        errors = [
            api_error("/file/E3", title="Date"),
            api_error("/file/C3", "Unknown word"),
            api_error("/file/E7", title="Date"),
        ]
        assert group_spreadsheet_errors({"errors": errors}) == [
            SpreadsheetCellsError("", "Date", "No day", "Write a day.", ["E3", "E7"]),
            SpreadsheetCellsError("", None, "Unknown word", "Write a day.", ["C3"]),
        ]

    @pytest.mark.parametrize(
        ("pointer", "sheet", "cells"),
        [
            ("/file/Facts/B7", "Facts", ["B7"]),
            ("/file/2022~12023/B7:B9", "2022/2023", ["B7:B9"]),
            ("/file/Facts", "Facts", []),
            ("/file", "", []),
        ],
    )
    def test_table_error_names_its_sheet(self, pointer, sheet, cells):
        [error] = group_spreadsheet_errors({"errors": [api_error(pointer)]})
        assert (error.sheet, error.cells) == (sheet, cells)

    def test_consecutive_cells_are_shown_as_a_range(self):
        [error] = group_spreadsheet_errors({"errors": [api_error(f"/file/E{row}") for row in (2, 3, 8, 9, 10, 11, 13)]})
        assert error.cells == ["E2", "E3", "E8:E11", "E13"]

    def test_form_field_error_is_not_a_table_error(self):
        assert group_spreadsheet_errors({"errors": [api_error("/reason")]}) == []


def test_bodies_are_compared_by_year_with_their_latest_rank():
    ranked = [("a", HEALTH, 2023, 7, 1), ("b", CULTURE, 2022, 10, 1), ("a", HEALTH, 2022, 9, 2)]
    ranking = [dict(zip(("body", "name", "period", "total", "place"), item, strict=True), max=10) for item in ranked]
    assert build_state_body_score_rows(ranking, "en") == [
        ScoreComparisonRow("Health", {2023: (7, 10), 2022: (9, 10)}, "a", 1),
        ScoreComparisonRow("Culture", {2022: (10, 10)}, "b", None),
    ]


def test_one_body_is_compared_by_total_and_by_criterion():
    row = {"number": "3.1", "criterion": {"en": "Keeping the norms for areas"}, "max": 2}
    periods = [
        {"period": y, "total": 5 + n, "max": 10, "rows": [{**row, "points": n}]} for y, n in ((2022, 0), (2023, 2))
    ]
    assert build_criterion_rows(periods, "en", {"Keeping the norms for areas": "Areas"}, "Total") == [
        ScoreComparisonRow("Total", {2022: (5, 10), 2023: (7, 10)}),
        ScoreComparisonRow("3.1. Areas", {2022: (0, 2), 2023: (2, 2)}),
    ]


class TestTableImport:
    COMMAND = {
        "name": "import-table", "title": "Загрузить таблицу", "method": "POST", "href": f"/api{EVALUATION_PATH}/imports",
        "media_type": "multipart/form-data", "zone": None, "item": None, "blocked": None, "says": [], "papers": [],
        "form": {"properties": {"file": {
            "title": "Таблица", "format": "file", "accept": [".xlsx"], "empty": "/template.xlsx", "progress": "/sent",
        }}},
    }  # fmt: skip

    @pytest.mark.parametrize(("stage", "is_running"), [("taking", True), ("done", False)])
    async def test_only_a_running_import_has_a_bar_and_reloads_the_page(self, stage, is_running):
        upload = {"stage": stage, "title": "Загружается", "done": 300, "rows": 900, "at": "2023-02-01T10:00:00+06:00"}
        api, _ = stub_api(commands=[self.COMMAND], sent=[upload])
        page = await portal_browser(api, session=fake_token(role="evaluator")).get(f"{EVALUATION_PATH}/import-table")
        assert "Загружается" in page.text
        assert ('<progress value="300" max="900">' in page.text, 'http-equiv="refresh"' in page.text) == (
            is_running,
        ) * 2

    @pytest.mark.parametrize(
        ("again", "expected"),
        [
            (False, "Таблица загружена, организаций: 12, с новыми сведениями: 3"),
            (True, "Этот файл уже загружали, ничего не изменилось"),
        ],
    )
    async def test_import_confirmation_says_what_was_imported(self, again, expected):
        api, _ = stub_api(imports={"organisations": 12, "new": 3, "again": again})
        form = {"command": FormSigner(b"secret").sign("a1", self.COMMAND), "key": "k"}
        response = await portal_browser(api, session=fake_token(role="evaluator")).post(
            f"{EVALUATION_PATH}/import-table",
            data=form,
            files={"file": ("facts.csv", b"BIN", "text/csv")},
            headers={"Accept-Language": "ru"},
        )
        done = httpx.URL(response.headers["location"]).params["done"]
        assert FormSigner(b"secret").verify("a1", done) == expected

    async def test_rejected_import_lists_the_cells_to_fix(self):
        refused = {
            "title": "Ошибки",
            "errors": [api_error("/file/E3", title="Дата"), api_error("/file/E7", title="Дата")],
        }
        api, _ = stub_api(imports=JSONResponse(refused, 422, media_type="application/problem+json"), sent=[])
        form = {"command": FormSigner(b"secret").sign("a1", self.COMMAND), "key": "k"}
        response = await portal_browser(api, session=fake_token(role="evaluator")).post(
            f"{EVALUATION_PATH}/import-table", data=form, files={"file": ("facts.csv", b"BIN", "text/csv")}
        )
        assert response.status_code == 422
        assert "E3, E7" in response.text
        assert f'href="{EVALUATION_PATH}/import-table/table.xlsx"' in response.text


async def test_evaluators_home_page_is_the_evaluation_list():
    api, _ = stub_api(board={"period": None, "periods": [], "bodies": []}, commands=[], parts=[])
    response = await portal_browser(api, session=fake_token(role="evaluator")).get(
        "/", headers={"Accept-Language": "ru"}
    )
    assert "Пока ни одна оценка не открыта" in response.text
