"""`reglament import` turns its options into a matching, and says what the rows do to a budget."""

from pathlib import Path

import pytest
from typer.testing import CliRunner, Result

from reglament.client import moving_in as client
from reglament.operate import moving_in

PREVIEW = {
    name: [] for name in ("sheets", "values", "remarks", "warnings", "problems", "totals", "rows", "questions")
} | {
    "pages": 1,
    "budgets": [{"year": 2026, "sum": "700.00", "available": "500.00"}],
    "new": 1,
    "unanswered": 0,
    "import": None,
}


@pytest.fixture
def sent(monkeypatch: pytest.MonkeyPatch) -> list[object]:
    """Collect the matchings that the command would send."""
    matchings: list[object] = []

    def record_matching(_client: None, _provider: str, _file: Path, matching: object, **_: bool) -> object:
        matchings.append(matching)
        return PREVIEW

    monkeypatch.setattr(client, "import_table", record_matching)
    monkeypatch.setattr(moving_in, "call_api", lambda call, *_: call(None))
    return matchings


def run_import(*options: str) -> Result:
    return CliRunner().invoke(moving_in.app, [__file__, "--provider", "ulgi-district", "--check", *options])


def test_options_become_the_matching(sent: list[object]) -> None:
    run_import(
        "--column", "Март!F=sum", "--default", "kind=help", "--value", "step:а=б: в=akim", "--skip-sheet", "Свод"
    )
    sheets = {"Свод": {"skip": True}, "Март": {"columns": {"F": "sum"}}, "": {"defaults": {"kind": "help"}}}
    assert sent == [{"sheets": sheets, "values": {"step": {"а=б: в": "akim"}}}]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (("--default", "kinds=help"), "is no field"),
        (("--value", "у акима=akim"), "is no field"),
        (("--value", "step=akim"), "FIELD:TEXT=CODE"),
        (("--column", "F"), "NAME=CODE"),
    ],
)
def test_wrong_option_is_explained(sent: list[object], options: tuple[str, str], message: str) -> None:
    result = run_import(*options)
    assert (result.exit_code, sent) == (2, [])
    assert message in result.output


@pytest.mark.usefixtures("sent")
def test_overdraft_is_a_warning() -> None:
    assert "warning: the new rows take 700.00 from the budget for 2026, which is then overdrawn by 200.00" in (
        run_import().output
    )


def test_answers_enter_the_matching(sent: list[object]) -> None:
    run_import("--answer", "3f2a=ended")
    assert sent == [{"sheets": {}, "values": {}, "answers": {"3f2a": "ended"}}]


@pytest.mark.usefixtures("sent")
def test_repeated_problem_is_printed_once(monkeypatch: pytest.MonkeyPatch) -> None:
    problem = {"sheet": "", "column": "E", "heading": "Sum", "code": "", "title": "Empty", "detail": None, "fix": None}
    monkeypatch.setitem(PREVIEW, "problems", [problem | {"row": row} for row in (2, 3, 4, 9)])
    assert "problem: row 2–4, 9, column E, Sum: Empty." in run_import().output


@pytest.mark.usefixtures("sent")
def test_open_question_fails_the_command(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(PREVIEW, "unanswered", 2)
    result = run_import()
    assert (result.exit_code, "Open questions and guesses: 2. Nothing was stored." in result.output) == (2, True)
