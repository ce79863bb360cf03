"""Tests for `reglament score` and for linting an evaluation act."""

import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner, Result

from reglament.cli import app
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR
from tests.scoring.builders import REPORT_METADATA, build_organisation_json, nth_bin

LOSS = {"fact": "net-result", "year": 2022, "amount": "-1"}
LAST_YEAR_LOSS = {"fact": "net-result", "year": 2021, "amount": "-1"}


def run_cli(*arguments: object) -> Result:
    return CliRunner().invoke(app, [str(a) for a in arguments])


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return tmp_path


def write_facts_file(folder: Path, *organisations: dict[str, Any], period: int = 2022) -> Path:
    return write_json(folder / "facts.json", {"period": period, "organisations": organisations})


def write_json(path: Path, data: Any) -> Path:
    path.write_text(json.dumps(data))
    return path


def parse_json_output(result: Result) -> dict[str, Any]:
    data: dict[str, Any] = json.loads(result.stdout)
    return data


class TestScoreWithCompleteFacts:
    def test_score_accepts_a_file_with_a_byte_order_mark(self, folder: Path) -> None:
        facts = write_facts_file(folder, build_organisation_json(0, "llp-interests"))
        facts.write_text(f"\ufeff{facts.read_text()}")
        assert run_cli("score", "llp-interests", facts).exit_code == 0

    def test_score_exits_with_0_and_prints_rows_total_and_maximum(self, folder: Path) -> None:
        result = run_cli(
            "score", "llp-interests", write_facts_file(folder, build_organisation_json(0, "llp-interests")), "--json"
        )
        assert result.exit_code == 0
        data = parse_json_output(result)
        assert (data["total"], data["max"], len(data["rows"])) == (16, 16, 9)
        first = data["rows"][0]
        assert {k: first[k] for k in ("number", "outcome", "points", "max", "paragraph", "organisations")} == {
            "number": "1", "outcome": "none", "points": 2, "max": 2, "paragraph": "annex 1 §1", "organisations": [nth_bin(0)],
        }  # fmt: skip
        assert first["criterion"] == "Fewer organisations with a negative financial result"
        assert first["because"].startswith("No organisation with a negative financial result (annex 1 §1)")

    @pytest.mark.parametrize(("lang", "expected"), [("kk", "ұйымдардың болмауы"), ("ru", "Нет организаций")])
    def test_score_uses_the_requested_language(self, lang: str, expected: str, folder: Path) -> None:
        path = write_facts_file(folder, build_organisation_json(0, "llp-interests"))
        assert (
            expected
            in parse_json_output(run_cli("score", "llp-interests", path, "--json", "--lang", lang))["rows"][0][
                "because"
            ]
        )

    def test_score_prints_a_readable_sheet_without_json(self, folder: Path) -> None:
        result = run_cli(
            "score",
            "llp-interests",
            write_facts_file(folder, build_organisation_json(0, "llp-interests", instead=[LOSS])),
        )
        assert result.exit_code == 0
        assert "1     0/2  Fewer organisations with a negative financial result" in result.stdout
        assert "14/16" in result.stdout
        assert f"Organisations (BIN): {nth_bin(0)}" in result.stdout

    def test_score_if_shows_what_a_changed_fact_would_alter(self, folder: Path) -> None:
        path = write_facts_file(
            folder,
            build_organisation_json(0, "llp-interests", instead=[LOSS, LAST_YEAR_LOSS]),
            build_organisation_json(1, "llp-interests"),
        )
        gain = REPORT_METADATA | LOSS | {"amount": "1"}
        change = write_json(folder / "change.json", {"organisation": nth_bin(0), "fact": gain})
        # 1 now and 1 the year before: not fewer 0; without the loss none 2: 14 + 2 = 16.
        data = parse_json_output(run_cli("score", "llp-interests", path, "--if", change, "--json"))
        assert data["total"] == 14
        before, after = {"outcome": "not-fewer", "points": 0}, {"outcome": "none", "points": 2}
        assert data["if"]["rows"] == [{"row": "1", "before": before, "after": after}]
        assert data["if"]["total"] == 16
        *_, total, _, heading, row, new_total = run_cli(
            "score", "llp-interests", path, "--if", change
        ).stdout.splitlines()
        assert (total, heading, new_total) == ("     14/16 Total", "With the changed fact:", "     14 → 16 Total")
        assert row.startswith("1     0 → 2  No organisation with a negative financial result")


class TestReadmeExample:
    """The example of a facts file in the handbook."""

    def test_readme_example_produces_the_documented_sheet(self, folder: Path) -> None:
        (example,) = re.findall(
            r"```json\n(.*?)```",
            (BUILT_IN_LEGAL_ACTS_DIR.parents[1] / "docs/handbook/scoring.md").read_text(),
            re.S,
        )
        path = folder / "facts.json"
        path.write_text(example)
        data = parse_json_output(run_cli("score", "joint-stock-companies", path, "--json"))
        # 0 + 2 + (2 + 1) + (1 + 0) + 2 + (2 + 2) = 12
        assert [row["points"] for row in data["rows"]] == [0, 2, 2, 1, 1, 0, 2, 2, 2]
        assert (data["total"], data["max"]) == (12, 16)
        assert {row["number"]: row["assumed"] for row in data["rows"] if row["assumed"]} == {"6.2": 1}


class TestScoreWithMissingFacts:
    def test_score_exits_with_3_and_lists_missing_facts_with_their_supplier(self, folder: Path) -> None:
        path = write_facts_file(folder, build_organisation_json(0, "llp-interests", without=["audits:cars"]))
        result = run_cli("score", "llp-interests", path, "--json")
        assert result.exit_code == 3
        data = parse_json_output(result)
        assert data["total"] is None
        assert data["missing"] == [
            {
                "row": "3.2",
                "organisation": nth_bin(0),
                "fact": "audits:cars",
                "why": "not-reported",
                "what": "Audits of the norm in the period and their findings",
                "from": "the state financial control body",
            }
        ]

    @pytest.mark.parametrize(
        ("lang", "problem"),
        [
            ("en", "Reports contradict each other. Source: the organisation"),
            ("ru", "Сведения противоречат друг другу. Источник – организация"),
            ("kk", "Мәліметтер бір-біріне қайшы. Дереккөзі – ұйым"),
        ],
    )
    def test_score_lists_contradictory_facts(self, lang: str, problem: str, folder: Path) -> None:
        path = write_facts_file(folder, build_organisation_json(0, "llp-interests", also=[LOSS]))
        result = run_cli("score", "llp-interests", path, "--lang", lang)
        assert result.exit_code == 3
        assert f"(net-result:2022)\n          {nth_bin(0)}: {problem}" in result.stdout

    @pytest.mark.parametrize(
        "part", ["state-institutions", "state-enterprises", "joint-stock-companies", "llp-interests"]
    )
    def test_score_asks_for_organisations_when_there_are_none(self, part: str, folder: Path) -> None:
        result = run_cli("score", part, write_facts_file(folder), "--json")
        assert result.exit_code == 3
        assert {m["fact"] for m in parse_json_output(result)["missing"]} == {"organisation"}


class TestScoreWithInvalidInput:
    def test_score_reports_the_location_of_an_invalid_fact(self, folder: Path) -> None:
        bad = build_organisation_json(
            0, "llp-interests", instead=[LOSS | {"amount": -1.5}, {"fact": "points", "points": 2}]
        )
        result = run_cli("score", "llp-interests", write_facts_file(folder, bad), "--json")
        assert result.exit_code == 2
        errors_by_location = {e["where"]: e["what"] for e in parse_json_output(result)["errors"]}
        assert "write the number as text" in errors_by_location["organisations.0.facts.12.net-result.amount"]
        assert "'net-result'" in errors_by_location["organisations.0.facts.13"]

    @pytest.mark.parametrize(("number", "expected"), [("99014000000", "twelve digits"), ("990140000000", "mistyped")])
    def test_score_rejects_an_invalid_bin(self, number: str, expected: str, folder: Path) -> None:
        result = run_cli(
            "score",
            "llp-interests",
            write_facts_file(folder, build_organisation_json(0, "llp-interests") | {"bin": number}),
        )
        assert result.exit_code == 2
        assert "organisations.0.bin" in result.stderr
        assert expected in result.stderr

    @pytest.mark.parametrize("text", [b"", b"[]", b"{", b"\xff\xfe{}", b"[" * 100_000, b'{"period": "x"}'])
    def test_score_rejects_a_malformed_facts_file(self, text: bytes, folder: Path) -> None:
        path = folder / "facts.json"
        path.write_bytes(text)
        result = run_cli("score", "llp-interests", path)
        assert result.exit_code == 2
        assert str(path) in result.stderr

    def test_score_rejects_a_missing_file_or_a_folder(self, folder: Path) -> None:
        assert run_cli("score", "llp-interests", folder / "nothing.json").exit_code == 2
        assert run_cli("score", "llp-interests", folder).exit_code == 2

    def test_score_rejects_an_unknown_part(self, folder: Path) -> None:
        result = run_cli("score", "llc-interests", write_facts_file(folder))
        assert result.exit_code == 2
        assert "llp-interests" in result.stderr

    def test_score_rejects_an_unknown_language(self, folder: Path) -> None:
        result = run_cli(
            "score",
            "llp-interests",
            write_facts_file(folder, build_organisation_json(0, "llp-interests")),
            "--lang",
            "xx",
        )
        assert result.exit_code == 2
        assert "there are: kk, ru, en" in result.stderr

    def test_score_rejects_a_period_without_an_edition(self, folder: Path) -> None:
        result = run_cli("score", "llp-interests", write_facts_file(folder, period=2019))
        assert result.exit_code == 2
        assert "in force on 2019-12-31" in result.stderr

    def test_score_rejects_a_net_result_of_another_year(self, folder: Path) -> None:
        old = build_organisation_json(0, "llp-interests", also=[LOSS | {"year": 2020}])
        result = run_cli("score", "llp-interests", write_facts_file(folder, old))
        assert result.exit_code == 2
        assert "organisations.0.facts.13" in result.stderr

    def test_score_if_rejects_an_organisation_outside_the_part(self, folder: Path) -> None:
        change = write_json(folder / "change.json", {"organisation": nth_bin(3), "fact": REPORT_METADATA | LOSS})
        path = write_facts_file(
            folder, build_organisation_json(0, "llp-interests"), build_organisation_json(3, "state-enterprises")
        )
        result = run_cli("score", "llp-interests", path, "--if", change)
        assert result.exit_code == 2
        assert "no such organisation for this sheet" in result.stderr


class TestEvaluationLint:
    def test_lint_shows_contradictions_and_choices_with_the_reading_in_use(self) -> None:
        data = parse_json_output(run_cli("lint", BUILT_IN_LEGAL_ACTS_DIR / "evaluation-2022", "--json"))
        (evaluation,) = data["evaluations"]
        assert data["procedures"] == []
        found = {f"{f['rule']}:{f['subject']}" for f in evaluation["findings"]}
        # annex 2 §3.2 of three parts cites resolution 145, annex 1 §3.2 the Budget Code; annex 1 §7.1 prints "that reached".
        assert found == {
            "cites-otherwise:state-enterprises/3.2",
            "cites-otherwise:joint-stock-companies/3.2",
            "cites-otherwise:llp-interests/3.2",
            "read-otherwise:7.1/not-all",
        }
        assert all(f["declared"] for f in evaluation["findings"])
        by_reading = {c["code"]: c["in_use"] for c in evaluation["by_reading"]}
        assert by_reading["some-and-fewer"] == "compared"
        assert by_reading["count-of-last-year"] == "with-departed"
        assert by_reading["no-organisation"] == "not-enough-data"

    def test_lint_without_arguments_includes_the_evaluation_act(self) -> None:
        result = run_cli("lint")
        assert result.exit_code == 0
        assert "evaluation-2022" in result.stdout
        assert "by reading  last-year-unknown" in result.stdout

    def test_lint_exits_with_1_on_an_undeclared_contradiction(self, folder: Path) -> None:
        copy = Path(shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "evaluation-2022", folder / "evaluation-2022"))
        scale = copy / "evaluation" / "scale.yaml"
        scale.write_text(scale.read_text().replace('    shows: ["read-otherwise:7.1/not-all"]\n', ""))
        result = run_cli("lint", copy)
        assert result.exit_code == 1
        assert "UNDECLARED  read-otherwise:7.1/not-all" in result.stdout

    def test_lint_exits_with_2_and_the_line_on_invalid_data(self, folder: Path) -> None:
        copy = Path(shutil.copytree(BUILT_IN_LEGAL_ACTS_DIR / "evaluation-2022", folder / "evaluation-2022"))
        part = copy / "evaluation" / "parts" / "llp-interests.yaml"
        part.write_text(part.read_text().replace("max: 16", "max: 15"))
        result = run_cli("lint", copy)
        assert result.exit_code == 2
        assert "llp-interests.yaml:5: max: the rows' maximum points add up to 16" in result.stderr
