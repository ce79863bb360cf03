"""Tests for `reglament due`, run as a subprocess with arguments or JSON lines."""

import json
import os
import shutil
import subprocess
from importlib.resources import files
from pathlib import Path

from tests.support.cli import REGLAMENT_EXECUTABLE, run_reglament


def run_due(*arguments: str, lines: str = "", **environment: str) -> subprocess.CompletedProcess[str]:
    return run_reglament("due", *arguments, stdin=lines, **environment)


class TestDueWithArguments:
    def test_due_prints_the_deadline_and_its_explanation(self) -> None:
        """From 12:50 in Almaty, ten minutes pass before the lunch break and ten after it."""
        output = run_due("2019-09-02T12:50+06:00", "20m").stdout.splitlines()
        assert output[0] == "2019-09-02T14:40:00+06:00"
        assert "  Term: 20 minutes" in output

    def test_due_uses_bundled_time_zones_not_the_systems(self, tmp_path: Path) -> None:
        """Simulate outdated system data: until March 2024, Almaty had the offset that Omsk still has."""
        (tmp_path / "Asia").mkdir()
        (tmp_path / "Asia/Almaty").write_bytes((files("tzdata") / "zoneinfo/Asia/Omsk").read_bytes())
        command = [REGLAMENT_EXECUTABLE, "due", "2026-11-02T10:00+05:00", "2wd"]
        environment = os.environ | {"PYTHONTZPATH": str(tmp_path)}
        output = subprocess.check_output(command, env=environment, text=True).splitlines()
        assert output[0] == "2026-11-04T18:30:00+05:00"
        assert not any(line.startswith("  Provisional") for line in output)

    def test_due_without_a_time_limit_explains_the_format(self) -> None:
        result = run_due("2019-09-02T12:50+06:00")
        assert result.returncode == 2
        assert "3wd" in result.stderr

    def test_due_accepts_input_with_a_byte_order_mark(self) -> None:
        """Notepad and PowerShell start their files with a byte order mark."""
        request = {"zone": "Asia/Almaty", "from": "2019-03-07T11:00+06:00", "term": {"working_days": 3}}
        assert run_due(lines=f"\ufeff{json.dumps(request)}\n").stdout.startswith("2019-03-13T18:30:00+06:00")

    def test_due_works_in_a_terminal_without_kazakh_letters(self) -> None:
        request = [REGLAMENT_EXECUTABLE, "due", "2019-09-02T12:50+06:00", "20m", "--lang", "kk"]
        result = subprocess.run(request, env={**os.environ, "PYTHONIOENCODING": "cp1251"}, capture_output=True)
        assert (result.returncode, result.stderr) == (0, b"")

    def test_due_rejects_an_unknown_language(self) -> None:
        result = run_due("2019-09-02T12:50+06:00", "20m", "--lang", "de", COLUMNS="200")
        assert (result.returncode, "'kk', 'ru', 'en'" in result.stderr) == (2, True)


class TestDueWithProvider:
    def test_due_uses_the_providers_time_zone(self) -> None:
        """Count one hour from 09:30 on Monday 2 September 2019 in Atyrau (UTC+5)."""
        output = run_due("2019-09-02T09:30+05:00", "1h", "--provider", "atyrau-entrepreneurship").stdout.splitlines()
        assert output[0] == "2019-09-02T10:30:00+05:00"

    def test_due_uses_the_providers_own_working_hours(self, tmp_path: Path) -> None:
        """Count one working day from Friday 5 February 2021. Tobyl's department works 08:00 to 17:00, Saturdays
        included.
        """
        act = shutil.copytree(Path(__file__).parent / "tobyl-2021", tmp_path / "tobyl-2021") / "act.yaml"
        hours = '{week: [mon, tue, wed, thu, fri, sat], hours: ["08:00", "17:00"], break: ["12:00", "13:00"], assumed: true}'
        act.write_text(f"{act.read_text()}working_time: {{tobyl-entrepreneurship: {hours}}}\n")
        request = "2021-02-05T10:00+06:00", "1wd", "--provider", "tobyl-entrepreneurship"
        result = run_due(*request, REGLAMENT_REGULATIONS=str(tmp_path))
        output = result.stdout.splitlines()
        assert output[0] == "2021-02-06T17:00:00+06:00", result.stderr
        assert "  Working time of the office: 08:00–17:00, break 12:00–13:00" in output

    def test_due_with_an_unknown_provider_lists_the_known_ones(self) -> None:
        result = run_due("2019-09-02T12:50+06:00", "20m", "--provider", "nobody")
        assert result.returncode == 2
        assert "karaganda-region" in result.stderr


class TestDueWithJsonLines:
    def test_due_answers_each_json_line_and_continues_after_a_bad_one(self) -> None:
        """One working day from Friday 6 September 2019 ends on Monday the 9th at 18:30."""
        good = '{"zone": "Asia/Almaty", "from": "2019-09-06T04:00Z", "term": {"working_days": 1}}'
        result = run_due("--json", lines=f"{good}\nnonsense\n\n{good}\n")
        output = [json.loads(line) for line in result.stdout.splitlines()]
        assert [t.get("due") for t in output] == ["2019-09-09T18:30:00+06:00", None, "2019-09-09T18:30:00+06:00"]
        assert output[1]["error"].startswith("line 2:")
        assert result.returncode == 2
