"""Tests of the lint warning about a one-time sum that no stop claims back."""

import json
import shutil
from pathlib import Path

import pytest

from reglament.law.lint.run import lint_legal_acts
from services.intake.regulations.lint.stops import find_stops_that_claim_nothing
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from tests.intake.regulations.lint.acts import built_in_procedures, with_changes


@pytest.mark.parametrize(
    ("procedure", "ground", "warnings"),
    [
        ("example-2026/hardship", {}, 0),
        ("example-2026/hardship", {"code": "forgery"}, 1),
        ("example-2026/hardship", {"code": "forgery", "claims_paid_sum": True}, 0),
        ("social-code-2026/targeted-assistance", {"code": "forgery"}, 0),
    ],
)
def test_one_time_sum_needs_a_claiming_ground(procedure: str, ground: dict[str, object], warnings: int) -> None:
    text = with_changes(built_in_procedures()[procedure], lambda p: p["gives"]["stops"][-1].update(ground))
    assert len(list(find_stops_that_claim_nothing(text))) == warnings


def test_warning_is_printed_and_fails_nothing(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    act = shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "example-2026", tmp_path / "example-2026")
    path = act / "hardship.yaml"
    path.write_text(path.read_text().replace('unreliable-data, paragraph: "§29.3"', 'forgery, paragraph: "§29.3"'))
    assert lint_legal_acts(act, show_coverage=False, as_json=True) == 0
    [warning] = json.loads(capsys.readouterr().out)["stops"]
    assert "claims_paid_sum" in warning
