"""Tests of `reglament act new`, which writes a region's own act as a copy of an existing one."""

from pathlib import Path

import pytest
import yaml
from typer.testing import CliRunner

from reglament.cli import app
from services.intake.regulations.act.units import parse_towns_and_villages
from services.intake.regulations.lint.notes import COPIED_LINE_YAML_COMMENT
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_all_editions, load_editions_from_act_folder
from tests.intake.regulations.lint.command_line import run_cli
from tests.support.cli import REGLAMENT_EXECUTABLE
from tests.support.terminal import run_in_terminal
from tests.support.variations import variations

DEFAULT_OPTIONS = {
    "name-kk": "Абай басқармасы",
    "name-ru": "Управление Абая",
    "name-en": "Department of Abai",
    "prefix": "ABA",
    "number": "12/3",
    "adopted": "10.01.2027",
    "registered": "2027-01-17",
    "registered-as": "7001",
    "since": "2027-02-06",
    "zone": "Asia/Almaty",
}
"""6 February 2027 is a Saturday."""
IDEAS = "karaganda-2019/new-business-ideas"


def run_act_new(folder: Path, source: str = IDEAS, **overrides: str) -> tuple[int, str]:
    options = [
        f"--{name}={value}"
        for name, value in (DEFAULT_OPTIONS | {k.replace("_", "-"): v for k, v in overrides.items()}).items()
    ]
    result = run_cli("act", "new", folder, "--from", source, *options)
    return result.exit_code, result.stderr


def is_marked_for_review(code: str) -> bool:
    is_bundled = (BUILT_IN_LEGAL_ACTS_DIR / code.partition("/")[0]).is_dir()
    return is_bundled and not load_all_editions()[code].edition.act.template


def test_copy_of_a_template_keeps_the_hints_of_its_fields(tmp_path: Path) -> None:
    run_act_new(tmp_path / "abai-2027", "social-code-2026/targeted-assistance")
    words = yaml.safe_load((tmp_path / "abai-2027/words/words.yaml").read_text())
    assert words["totals"] == {"income": "previous-quarter"}
    assert words["compared_with_iin"] == {"born": "date-of-birth"}


def test_copy_of_a_template_says_what_it_keeps(tmp_path: Path) -> None:
    exit_code, warning = run_act_new(tmp_path / "abai-2027", "social-code-2026/targeted-assistance")
    assert (exit_code, "keeps its title, number" in warning, "sample settlements" in warning) == (0, True, True)
    assert run_cli("lint", tmp_path / "abai-2027").exit_code == 0


@pytest.mark.parametrize(
    "source",
    variations(
        [code for code in load_all_editions() if is_marked_for_review(code)],
        always=["example-2026/competition", "shymkent-2019/innovation-projects", "sozak-2015/hardship"],
    ),
)
def test_copy_of_any_procedure_passes_lint_once_its_markers_are_removed(source: str, tmp_path: Path) -> None:
    folder = tmp_path / "abai-2027"
    exit_code, warning = run_act_new(folder, source)
    assert (exit_code, "is invented" in warning) == (0, source.startswith("example-"))
    assert not load_editions_from_act_folder(folder)[0].edition.act.example
    result = run_cli("lint", folder)
    assert (result.exit_code, "copied from another act" in result.stdout, result.stderr) == (1, True, "")
    for file in folder.rglob("*.yaml"):
        file.write_text(file.read_text().replace(f" {COPIED_LINE_YAML_COMMENT}", ""))
    assert run_cli("lint", folder).exit_code == 0


def test_copy_has_the_given_details_and_its_demo_starts_on_a_working_day(tmp_path: Path) -> None:
    run_act_new(tmp_path / "abai-2027")
    [published] = load_editions_from_act_folder(tmp_path / "abai-2027")
    act, procedure = published.edition.act, published.edition.procedure
    assert (published.edition.code, act.number, act.registered.number) == (
        "abai-2027/new-business-ideas",
        "12/3",
        "7001",
    )
    assert (str(act.adopted), str(act.in_force.since), act.in_force.until) == ("2027-01-10", "2027-02-06", None)
    assert (procedure.provider.code, procedure.provider.number_prefix) == ("abai", "ABA")
    assert (procedure.provider.title.ru, act.title.ru) == ("Управление Абая", "Акт № 12/3, 10 января 2027\u202fг.")
    assert str(procedure.demonstration.starts_on) == "2027-02-08"


def test_copy_keeps_the_wording_except_the_providers_name(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    run_act_new(tmp_path / "abai-2027")
    monkeypatch.setenv("REGLAMENT_REGULATIONS", str(tmp_path / "abai-2027"))
    words = get_display_names(load_all_editions()["abai-2027/new-business-ideas"].edition)
    assert (words.short.ru, words.provider.ru) == ("Грант на новую бизнес-идею", "Управление Абая")


def test_copy_shares_no_office_or_settlement_code_with_its_source(tmp_path: Path) -> None:
    run_act_new(tmp_path / "abai-2027", "sozak-2015/memorial-days")
    [published] = load_editions_from_act_folder(tmp_path / "abai-2027")
    offices = published.edition.act.list_role_scopes_of_offices()
    assert {"abai-akimat", "akim/abai-taukent"} < set(offices)
    assert not set(offices) & set(
        load_all_editions()["sozak-2015/memorial-days"].edition.act.list_role_scopes_of_offices()
    )


def test_slash_in_an_abbreviation_does_not_separate_settlement_names() -> None:
    [names] = parse_towns_and_villages("Қарауыл а/о / с/о Карауыл/Karauyl").values()
    assert (names.kk, names.ru, names.en) == ("Қарауыл а/о", "с/о Карауыл", "Karauyl")


def test_the_zone_is_asked_for_at_a_terminal_until_it_exists(tmp_path: Path) -> None:
    options = [f"--{name}={value}" for name, value in DEFAULT_OPTIONS.items() if name != "zone"]
    command = [REGLAMENT_EXECUTABLE, "act", "new", tmp_path / "abai-2027", "--from", IDEAS, *options]
    run_in_terminal(command, {"Time zone": "Asia", "[Asia/Almaty]": "Asia/Aqtobe"}, tmp_path / "home")
    assert load_editions_from_act_folder(tmp_path / "abai-2027")[0].edition.act.zone == "Asia/Aqtobe"


@pytest.mark.parametrize(
    ("omitted", "typed", "number"),
    [
        (("registered", "registered-as"), "", None),
        (("registered", "registered-as", "since"), "\n2027-02-06\n", None),
        (("registered", "registered-as", "since"), "soon\n17.01.2027\n7002\n2027-02-06\n", "7002"),
    ],
)
def test_registration_is_optional(omitted: tuple[str, ...], typed: str, number: str | None, tmp_path: Path) -> None:
    options = [f"--{name}={value}" for name, value in DEFAULT_OPTIONS.items() if name not in omitted]
    result = CliRunner().invoke(app, ["act", "new", str(tmp_path / "abai-2027"), "--from", IDEAS, *options], typed)
    assert result.exit_code == 0, result.output
    registration = load_editions_from_act_folder(tmp_path / "abai-2027")[0].edition.act.registered
    assert (registration and registration.number) == number


def test_copy_has_no_announced_calls(tmp_path: Path) -> None:
    run_act_new(tmp_path / "abai-2027", "shymkent-2019/new-business-ideas")
    data = yaml.safe_load((tmp_path / "abai-2027/new-business-ideas.yaml").read_text())
    assert data["calls"] == {"assumed": True, "announced": []}


@pytest.mark.parametrize(
    ("folder", "overrides", "expected"),
    [
        ("Abai_2027", {}, "a code is small Latin letters, digits and hyphens"),
        ("abai-2027", {"zone": "Asia/Abai"}, "There is no such time zone"),
        (
            "abai-2027",
            {"source": "karaganda-2019/none"},
            "no procedure karaganda-2019/none; there are: atyrau-2019/grants",
        ),
        ("abai-2027", {"prefix": "aba"}, "write two to six capital Latin letters"),
        ("abai-2027", {"registered": "2027-01-09"}, "An act cannot be registered before it is adopted"),
        ("abai-2027", {"since": "2017-02-06"}, "An act cannot be in force before it is adopted"),
        ("abai-2027", {"unit": "Ақсуат\nақсуат"}, "Line 2. List each settlement once"),
        ("abai-2027", {"unit": "Ақсуат, Қарауыл"}, "Line 1. List each settlement once"),
        ("abai-2027", {"also": "none"}, "no procedure karaganda-2019/none"),
        ("abai-2027", {"unit": "Ақсуат"}, "has no settlements; omit --unit"),
        ("Абай 2027", {}, "the folder's name, which is the act's code"),
        (f"{__file__}/abai-2027", {}, "can't be written: Not a directory"),
        (".", {}, "already exists; choose a new folder"),
    ],
)
def test_invalid_options_are_reported_and_nothing_is_written(
    tmp_path: Path, folder: str, overrides: dict[str, str], expected: str
) -> None:
    code, stderr = run_act_new(tmp_path / folder, **overrides)
    assert (code, expected in " ".join(stderr.replace("│", "").split())) == (2, True)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize("option", ["adopted", "since"])
def test_mistyped_day_is_asked_again_with_an_example(option: str, tmp_path: Path) -> None:
    options = [f"--{name}={value}" for name, value in DEFAULT_OPTIONS.items() if name != option]
    typed = f"31.02.2027\n {DEFAULT_OPTIONS[option]} \n"
    result = CliRunner().invoke(app, ["act", "new", str(tmp_path / "abai-2027"), "--from", IDEAS, *options], typed)
    assert (result.exit_code, "Error: write a day such as 2027-01-10 or 10.01.2027" in result.output) == (0, True)
