"""Tests of the lint warnings about formulas without a result. `refused_work_on` is asked only if `refused_work`."""

import json
import shutil
from pathlib import Path

import pytest

from reglament.law.lint.run import lint_legal_acts
from services.intake.regulations.lint.formulas import find_formulas_without_result
from services.intake.regulations.lint.notes import collect_lint_warnings
from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from tests.intake.regulations.lint.acts import built_in_procedures, with_changes


@pytest.mark.parametrize(
    ("benefit", "warning"),
    [
        ({"amount": "year_of(refused_work_on)"}, "needs refused_work_on"),
        ({"amount": "0 if refused_work else year_of(refused_work_on)"}, "needs refused_work_on"),
        ({"amount": "sum(household.income)", "when": "true"}, "needs income"),
        ({"amount": "year_of(refused_work_on)", "when": "received > date(2030, 1, 1)"}, "needs refused_work_on"),
        ({"amount": "mci / (1 - 1)"}, "division by zero"),
        ({"until": "date(2026, 2, 29)"}, "does not exist"),
        ({"until": "date(year_of(received), 4, 31)"}, "does not exist"),
        ({"until": "date(year_of(received), 2, 29)"}, None),
        ({"amount": "year_of(refused_work_on)", "when": "refused_work"}, None),
        ({"when": "refused_work_on < received or not refused_work"}, None),
    ],
)
def test_only_a_formula_without_a_result_is_reported(benefit: dict[str, str], warning: str | None) -> None:
    assistance = built_in_procedures()["social-code-2026/targeted-assistance"]
    text = with_changes(assistance, lambda p: p["gives"]["what"][0].update(benefit))
    messages = [fault.message for fault in find_formulas_without_result(text)]
    assert [str(warning) in message for message in messages] == ([True] if warning else []), messages


def test_built_in_formulas_get_no_warning() -> None:
    assert [fault for text in built_in_procedures().values() for fault in find_formulas_without_result(text)] == []


def test_warning_names_its_line_and_fails_nothing(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    act = shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "social-code-2026", tmp_path / "social-code-2026")
    path = act / "targeted-assistance.yaml"
    before, _, after = path.read_text().partition("refused_work and ")
    path.write_text(before + after)
    assert lint_legal_acts(act, show_coverage=False, as_json=True) == 0
    [at_upload] = collect_lint_warnings(act, load_procedures_for_lint(act))
    assert json.loads(capsys.readouterr().out)["formulas"] == [str(at_upload)]
    assert at_upload.line == len(before.splitlines())
