"""Tests that a mistake in a file that an operator writes is told in one line, with the file, the line and a remedy."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest
from pydantic import BaseModel
from typer.testing import CliRunner

from reglament import cli
from reglament.editions_check import check_published_benefit_amounts
from reglament.law.input import read_json
from reglament.operator_files import validate_operator_files, validate_operator_files_and_warn
from reglament.requirements_check import check_requirements
from shared.calendar.rules import load_all_calendar_rules
from shared.operator_files import InvalidRegulation
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file, parse_edition

FIGURES = "mci:\n  title: {kk: АЕК, ru: МРП, en: MCI}\n  since:\n    2016-01-01: {tenge: 2121, source: Law}\n"
FIGURES_WITH_TAB = FIGURES + "\t2016-07-01: {tenge: 2250, source: Law}\n"


@pytest.fixture
def path(tmp_path: Path) -> Iterator[Path]:
    load_all_calendar_rules.cache_clear()
    yield tmp_path / "own.yaml"
    load_all_calendar_rules.cache_clear()


@pytest.mark.parametrize(
    ("variable", "text", "said"),
    [
        ("FIGURES", FIGURES_WITH_TAB, ":5: this isn't YAML: the line is indented with a tab"),
        (
            "FIGURES",
            FIGURES + "    2016-07-01:\n      tenge: 2.250\n      source: Law",
            ":6: mci.since.2016-07-01.tenge",
        ),
        ("FIGURES", FIGURES + "    2016-07-01: {tenge: 2,250, source: Law}", ":5: mci.since.2016-07-01.250: a comma"),
        ("FIGURES", FIGURES + "    01.07.2016: {tenge: 2250, source: Law}", ":5: mci.since.01.07.2016: write a date"),
        ("FIGURES", FIGURES + "    2016-02-30: {tenge: 2250, source: Law}", ":5: mci.since.2016-02-30: write a date"),
        ("FIGURES", FIGURES + "    2016-01-01: {tenge: 2250, source: Law}", ":5: 2016-01-01: this key appears twice"),
        ("FIGURES", FIGURES + "    2016-07-01: {tenge: 2250, source: Law\n", ":5: this isn't YAML"),
        ("FIGURES", FIGURES.replace("  since", "\u00a0\u00a0since"), ":3: this line has a no-break space"),
        ("FIGURES", FIGURES.replace("mci", "MCI"), ":1: MCI: 'MCI' has the wrong format"),
        ("FIGURES", FIGURES.replace("2121", "!!bool x"), ":4: mci.since.2016-01-01.tenge: write a sum"),
        ("FIGURES", "", ": the file is empty"),
        ("CALENDAR", "kz-2015:\n\trevision: 9", ":2: this isn't YAML: the line is indented with a tab"),
        ("CALENDAR", "kz-2015:\n  revision: 0", ":2: kz-2015.revision: must be above"),
        ("AGENCIES", "- name: taxes\n  topics: [Nothing]", ":2: 0.topics.0: there is no topic Nothing"),
        ("BANKS", "banks:\n  123: {bic: short, name: Bank}", ":2: banks.123.bic: 'short' has the wrong format"),
        ("REQUISITES", "providers:\n\ta: b", ":2: this isn't YAML"),
    ],
)
def test_mistake_is_told_with_its_line(
    path: Path, monkeypatch: pytest.MonkeyPatch, variable: str, text: str, said: str
) -> None:
    path.write_text(text)
    monkeypatch.setenv(f"REGLAMENT_{variable}", str(path))
    with pytest.raises(InvalidRegulation) as refused:
        validate_operator_files()
    [fault] = refused.value.errors
    assert str(fault).startswith(f"{path}{said}")


@pytest.mark.parametrize("arguments", [["lint"], ["run"], ["stack"], ["demo"], ["procedures", "list"]], ids=" ".join)
def test_command_stops_with_one_line(path: Path, monkeypatch: pytest.MonkeyPatch, arguments: list[str]) -> None:
    path.write_text(FIGURES_WITH_TAB)
    result = CliRunner().invoke(
        cli.app, arguments, env={"REGLAMENT_FIGURES": str(path), "REGLAMENT_HOME": str(path.parent / "home")}
    )
    assert (result.exit_code, result.stderr.count("\n"), f"{path}:5: " in result.stderr) == (2, 1, True)
    assert not (path.parent / "home").exists()


@pytest.mark.parametrize(("code", "warnings"), [("mrp", 1), ("mci", 0)])
def test_figure_that_nothing_uses_gets_a_warning(
    path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], code: str, warnings: int
) -> None:
    path.write_text(FIGURES.replace("mci", code))
    monkeypatch.setenv("REGLAMENT_FIGURES", str(path))
    validate_operator_files_and_warn()
    assert capsys.readouterr().err.count(f"{path}:1: {code}: no built-in figure has this code") == warnings


def test_check_names_the_mistake(path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path.write_text(FIGURES_WITH_TAB)
    monkeypatch.setenv("REGLAMENT_FIGURES", str(path))
    [need] = [need for need in asyncio.run(check_requirements(path.parent)) if f"{path}:5: " in need.says]
    assert not need.met


@pytest.mark.parametrize(("stored", "warnings"), [("150.0", 1), ("1500.000", 1), ("150", 0), ("150000.5", 0)])
def test_check_warns_about_a_published_sum_that_may_have_lost_its_thousands(stored: str, warnings: int) -> None:
    text = load_procedure_file(BUILT_IN_LEGAL_ACTS_DIR / "sozak-2015/memorial-days.yaml").text
    published = parse_edition(text.replace('"mci":"3"', f'"tenge":"{stored}"', 1))
    assert len(check_published_benefit_amounts([published.edition])) == warnings


class Report(BaseModel):
    name: str
    year: int


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_json_file_is_read_in_any_unicode_encoding(path: Path, encoding: str) -> None:
    path.write_text('{"name": "Әлия", "year": 2022}', encoding)
    assert read_json(path, Report).name == "Әлия"


@pytest.mark.parametrize(
    ("content", "said"),
    [
        ('{"name": "Алия"}'.encode("cp1251"), ": the text isn't in UTF-8"),
        (b'{\n\t"name": "a",\n\t"year": "x"\n}', ":3: year: "),
        (b'{\n"name": "a"\n"year": 1}', ":3: this isn't JSON"),
        (b'{"name": "a", "year": 1,\n"year": 2}', ":2: year: this key appears twice"),
    ],
)
def test_mistake_in_a_json_file_is_told_with_its_line(path: Path, content: bytes, said: str) -> None:
    path.write_bytes(content)
    with pytest.raises(InvalidRegulation) as refused:
        read_json(path, Report)
    assert str(refused.value).startswith(f"{path}{said}")
