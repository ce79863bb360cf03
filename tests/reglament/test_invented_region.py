"""Tests that the acts of fictional regions run from their own data folder without any code change.

Tobyl's procedure is deliberately unusual: the executor registers, the institute is consulted before the head checks,
calls close, and the notice and the result run in parallel before the issue.
"""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.cli import run_reglament

pytestmark = pytest.mark.server

PROCEDURE = "tobyl-2021/startups"


@pytest.fixture
def act_folder(tmp_path: Path) -> Path:
    """Copy Tobyl's act to a folder outside the product, as an operator would."""
    return Path(shutil.copytree(Path(__file__).parent / "tobyl-2021", tmp_path / "regulations" / "tobyl"))


def run_with_act(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    home = folder.parent.parent / "home"
    return run_reglament(*arguments, REGLAMENT_REGULATIONS=folder.parent, REGLAMENT_HOME=home)


@pytest.mark.exhaustive
class TestDistrictWithoutCommission:
    @pytest.fixture
    def act_folder(self, tmp_path: Path) -> Path:
        return Path(shutil.copytree(Path(__file__).parent / "mysal-2023", tmp_path / "regulations" / "mysal"))

    @pytest.mark.parametrize(
        ("service", "case", "outcome", "last_valid_day"),
        [
            ("guest-house", "granted", "decision", "25 March 2027"),
            ("guest-house", "refused", "refused", None),
            ("guest-house", "unpaid", "refused", None),
            ("market-stall", "granted", "decision", None),
            ("market-stall", "refused", "refused", None),
        ],
    )
    def test_mysal_example_case_runs_to_its_expected_outcome(
        self, act_folder: Path, service: str, case: str, outcome: str, last_valid_day: str | None
    ) -> None:
        """`last_valid_day` is when the granted right ends: three years after the decision of 26 March 2024."""
        result = run_with_act(act_folder, "demo", "--json", "--procedure", f"mysal-2023/{service}", "--case", case)
        assert result.returncode == 0, result.stderr
        report = json.loads(result.stdout.splitlines()[-1])
        assert (report["outcome"], report["given"] and report["given"]["last"]) == (outcome, last_valid_day)

    def test_mysal_application_can_be_filed_online(self, act_folder: Path) -> None:
        result = run_with_act(
            act_folder, "demo", "--json", "--procedure", "mysal-2023/guest-house", "--channel", "portal"
        )
        assert result.returncode == 0, result.stderr
        assert json.loads(result.stdout.splitlines()[-1])["channel"] == "portal"


class TestFictionalRegion:
    @pytest.mark.exhaustive
    @pytest.mark.parametrize(
        ("case", "outcome"),
        [("granted", "extract"), ("refused", "refused"), ("corrected", "refused")],
    )
    def test_tobyl_example_case_runs_to_its_expected_outcome(self, act_folder: Path, case: str, outcome: str) -> None:
        result = run_with_act(act_folder, "demo", "--json", "--procedure", PROCEDURE, "--case", case)
        assert result.returncode == 0, result.stderr
        assert json.loads(result.stdout.splitlines()[-1])["outcome"] == outcome

    @pytest.mark.exhaustive
    def test_tobyl_case_can_be_withdrawn_after_returning_to_intake(self, act_folder: Path) -> None:
        result = run_with_act(act_folder, "demo", "--json", "--procedure", PROCEDURE, "--case", "withdrawn")
        assert result.returncode == 0, result.stderr
        assert json.loads(result.stdout.splitlines()[-1])["outcome"] == "withdrawn"

    @pytest.mark.exhaustive
    def test_tobyl_case_runs_with_an_added_assign_step(self, act_folder: Path) -> None:
        procedure_file, case = act_folder / "startups.yaml", act_folder / "cases/startups/granted.yaml"
        sending = "- {kind: send, role: executor, after: [register]}"
        assigned = (
            "- {kind: assign, role: head, after: [register]}\n      - {kind: send, role: executor, after: [assign]}"
        )
        procedure_file.write_text(procedure_file.read_text().replace(sending, assigned))
        assigning = '  - {do: assign, at: "2021-02-01 11:00"}\n'
        before, send, after = case.read_text().partition("  - {do: send")
        case.write_text(before + assigning + send + after)
        result = run_with_act(act_folder, "demo", "--json", "--procedure", PROCEDURE, "--outcome", "granted")
        assert result.returncode == 0, result.stderr
        assert json.loads(result.stdout.splitlines()[-1])["outcome"] == "extract"

    def test_external_act_passes_lint_and_is_listed_with_built_in_procedures(self, act_folder: Path) -> None:
        assert run_with_act(act_folder, "lint", str(act_folder)).returncode == 0
        listed = json.loads(run_with_act(act_folder, "procedures", "list", "--json").stdout)
        assert PROCEDURE in {p["code"] for p in listed}
        assert len(listed) == 15

    def test_unknown_key_in_an_external_act_is_reported_before_startup(self, act_folder: Path) -> None:
        path = act_folder / "startups.yaml"
        path.write_text(path.read_text().replace("channels:", "chanels:"))
        result = run_with_act(act_folder, "demo", "--json", "--procedure", PROCEDURE)
        assert result.returncode != 0
        assert "startups.yaml" in result.stderr
        assert "chanels" in result.stderr
        assert "Traceback" not in result.stderr

    def test_demo_of_a_portal_case_tells_the_user_to_add_the_channel(self, act_folder: Path) -> None:
        result = run_with_act(act_folder, "demo", "--case", "portal-granted")
        expected = "the case portal-granted uses the channel portal: add --channel portal\n"
        assert (result.returncode, result.stderr) == (2, expected)
