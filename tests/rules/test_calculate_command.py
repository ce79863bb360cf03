"""`reglament calculate`, whose JSON output and exit codes are a released interface."""

import json
import shutil

import pytest
from typer.testing import CliRunner

from reglament.law.commands import app
from tests.rules.acts import TEMPLATE_FILE

PARENT = {"born": "1991-04-04", "income": "210 000"}
CHILD = {"born": "2023-10-10", "income": 0}


@pytest.fixture
def run(tmp_path, monkeypatch):
    figures = tmp_path / "figures.yaml"
    figures.write_text(
        "poverty-line: {title: {kk: Шек, ru: Черта, en: Line}, since: {2026-01-01: {tenge: 37060, source: S}}}"
    )
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))

    def calculate(household, *options, file=TEMPLATE_FILE, **case):
        path = tmp_path / "case.json"
        path.write_text(
            json.dumps({"received": "2026-03-02", "answers": {"household": household}, **case}), "utf-8-sig"
        )
        return CliRunner().invoke(app, ["calculate", str(file), str(path), *options])

    return calculate


def test_grant_as_json(run):
    """2 × 37,060 − 210,000 / 3 = 4,120, and the child adds 6,488."""
    result = run([PARENT, CHILD], "--json")
    output = json.loads(result.stdout)
    trace = output.pop("trace")
    assert (result.exit_code, output) == (
        0,
        {
            "outcome": "grant",
            "what": "assistance",
            "grounds": [],
            "missing": [],
            "total": "10608.00",
            "payments": [{"month": "2026-03", "sum": "10608.00", "after": None}],
            "provisional": [],
            "obligations": [],
        },
    )
    assert {"rule": "per_head", "row": None, "month": None, "value": "35000", "paragraph": "article §127.2"} in trace
    assert {"rule": "young", "row": 2, "month": "2026-03", "value": True, "paragraph": "article §126.2"} in trace


def test_grant_in_words(run):
    lines = run([PARENT, CHILD], "--lang", "ru").stdout.splitlines()
    assert [line.split() for line in lines[-2:]] == [["март", "2026", "10", "608"], ["Всего", "10", "608"]]


def test_grant_without_a_payment_shows_its_total(run):
    """An income of 3 × 37,060 is not above the poverty line, and leaves no shortfall."""
    assert run([PARENT | {"income": "111180"}]).stdout.split()[-2:] == ["Total", "0"]


def test_family_in_which_nobody_counts_is_refused_and_needs_its_guard(run, tmp_path):
    conscript = [{"born": "2005-01-01", "away": "conscript"}]
    assert json.loads(run(conscript, "--json").stdout)["outcome"] == "refuse"
    file = shutil.copytree(TEMPLATE_FILE.parent, tmp_path / TEMPLATE_FILE.parent.name) / TEMPLATE_FILE.name
    file.write_text(file.read_text().replace("members > 0 and ", ""))
    result = run(conscript, file=file)
    assert (result.exit_code, "The formula: per_head. The cause: division by zero" in result.stderr) == (2, True)


def test_incomplete_case_names_the_missing_answers(run):
    result = run([{"born": "1991-04-04"}])
    assert (result.exit_code, result.stdout.splitlines()[-1].split()[-1]) == (3, "household.1.income")


@pytest.mark.parametrize(
    ("household", "case", "said"),
    [
        ([PARENT | {"income": "much"}], {}, "household.1.income: A number is expected"),
        ([PARENT | {"income": 1.5}], {}, "household.1.income: A decimal number in quotes"),
        ([PARENT | {"away": "conscript"}], {}, "household.1.income: With the other answers"),
        ([PARENT | {"age": "3"}], {}, "household.1.age: There is no such field"),
        ([PARENT | {"away": "army"}], {}, "household.1.away: write one of: at-home, state-care"),
        ([], {"answers": {"refused_work": "yes"}}, "refused_work: write one of: true, false"),
        ([], {"answers": {"household": [PARENT], "household.1.income": "5"}}, "household.1.income: There is no such"),
        ([], {}, "household: The list is too short"),
        ("two", {}, "household: A list is expected"),
        ([PARENT, CHILD | {"born": "2026-03-03"}], {}, "household.2.born: This day has not come yet"),
        ([PARENT], {"received": "2026-04-01"}, "Add poverty-line to the file"),
        ([PARENT], {"what": "cows"}, "what: write one of: assistance"),
        ([PARENT], {"decided": "2026-03-01"}, "decided: the decision cannot come before"),
    ],
)
def test_error_names_its_cause(run, household, case, said):
    result = run(household, **case)
    assert (result.exit_code, said in result.stderr) == (2, True), result.output
