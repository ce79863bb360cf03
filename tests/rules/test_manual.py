"""The manual's calculated service works as the page says."""

import json
import re

import yaml
from typer.testing import CliRunner

from reglament.law.commands import app
from tests.architecture.sources import ROOT
from tests.rules.acts import TEMPLATE_FILE, TEMPLATE_FOLDER


def test_service_of_the_manual_passes_lint_and_pays_until_the_child_is_18(tmp_path):
    page = (ROOT / "docs/regulations/calculations.md").read_text()
    keys, case = (re.search(f"```{language}\n(.*?)```", page, re.DOTALL)[1] for language in ("yaml", "json"))
    (folder := tmp_path / "act").mkdir()
    (folder / "act.yaml").write_text((TEMPLATE_FOLDER / "act.yaml").read_text())
    (folder / "help.yaml").write_text(yaml.safe_dump(yaml.safe_load(TEMPLATE_FILE.read_text()) | yaml.safe_load(keys)))
    (tmp_path / "case.json").write_text(case)
    linted = CliRunner().invoke(app, ["lint", str(folder)])
    assert linted.exit_code == 0, linted.output
    result = CliRunner().invoke(app, ["calculate", str(folder / "help.yaml"), str(tmp_path / "case.json"), "--json"])
    payments = [(payment["month"], payment["sum"]) for payment in json.loads(result.stdout)["payments"]]
    assert payments == [("2026-09", "8650.00"), ("2026-10", "8650.00")]  # 2 × 4,325
