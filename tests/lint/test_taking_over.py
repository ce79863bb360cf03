"""A region's own act written from one at hand: `reglament act new`."""

from pathlib import Path

import pytest
import yaml

from services.intake.act.units import units_in
from services.intake.lint.notes import TAKEN_OVER
from shared.procedure.editions import ACTS, load_act, load_all
from shared.procedure.words import words_of
from tests.faults.process import COMMAND
from tests.lint.test_law_commands import run
from tests.support.terminal import typed

GIVEN = {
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


def new(folder: Path, source: str = IDEAS, **given: str) -> tuple[int, str]:
    options = [
        f"--{name}={value}" for name, value in (GIVEN | {k.replace("_", "-"): v for k, v in given.items()}).items()
    ]
    told = run("act", "new", folder, "--from", source, *options)
    return told.exit_code, told.stderr


@pytest.mark.parametrize("source", [code for code in load_all() if (ACTS / code.split("/")[0]).is_dir()])
def test_any_procedure_can_be_taken_over_and_then_is_to_be_compared_and_nothing_else(
    source: str, tmp_path: Path
) -> None:
    folder = tmp_path / "abai-2027"
    assert new(folder, source) == (0, "")
    told = run("lint", folder)
    assert (told.exit_code, "copied from another act" in told.stdout, told.stderr) == (1, True, "")
    for file in folder.rglob("*.yaml"):
        file.write_text(file.read_text().replace(f" {TAKEN_OVER}", ""))
    assert run("lint", folder).exit_code == 0


def test_it_has_what_was_answered_and_begins_on_a_working_day(tmp_path: Path) -> None:
    new(tmp_path / "abai-2027")
    [published] = load_act(tmp_path / "abai-2027")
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


def test_it_keeps_the_words_of_people_but_for_the_providers(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    new(tmp_path / "abai-2027")
    monkeypatch.setenv("REGLAMENT_REGULATIONS", str(tmp_path / "abai-2027"))
    words = words_of(load_all()["abai-2027/new-business-ideas"].edition)
    assert (words.short.ru, words.provider.ru) == ("Грант на новую бизнес-идею", "Управление Абая")


def test_it_shares_no_office_and_no_settlement_with_the_other_district(tmp_path: Path) -> None:
    new(tmp_path / "abai-2027", "sozak-2015/memorial-days")
    [published] = load_act(tmp_path / "abai-2027")
    offices = published.edition.act.all_offices()
    assert {"abai-akimat", "akim/abai-taukent"} < set(offices)
    assert not set(offices) & set(load_all()["sozak-2015/memorial-days"].edition.act.all_offices())


def test_the_slash_of_an_abbreviation_parts_no_names() -> None:
    [names] = units_in("Қарауыл а/о / с/о Карауыл/Karauyl").values()
    assert (names.kk, names.ru, names.en) == ("Қарауыл а/о", "с/о Карауыл", "Karauyl")


def test_the_zone_is_asked_for_at_a_terminal(tmp_path: Path) -> None:
    options = [f"--{name}={value}" for name, value in GIVEN.items() if name != "zone"]
    command = [COMMAND, "act", "new", tmp_path / "abai-2027", "--from", IDEAS, *options]
    typed(command, {"Time zone": "Asia/Aqtobe"}, tmp_path / "home")
    assert load_act(tmp_path / "abai-2027")[0].edition.act.zone == "Asia/Aqtobe"


def test_calls_are_left_to_be_announced(tmp_path: Path) -> None:
    new(tmp_path / "abai-2027", "shymkent-2019/new-business-ideas")
    said = yaml.safe_load((tmp_path / "abai-2027/new-business-ideas.yaml").read_text())
    assert said["calls"] == {"assumed": True, "announced": []}


@pytest.mark.parametrize(
    ("folder", "given", "says"),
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
        ("abai-2027", {"unit": "Ақсуат"}, "knows no settlements; leave --unit out"),
        ("Абай 2027", {}, "the folder's name, which is the act's code"),
        (f"{__file__}/abai-2027", {}, "can't be written: Not a directory"),
        (".", {}, "is there already; name a new one"),
    ],
)
def test_what_cannot_be_is_told_and_nothing_is_written(
    tmp_path: Path, folder: str, given: dict[str, str], says: str
) -> None:
    code, told = new(tmp_path / folder, **given)
    assert (code, says in " ".join(told.replace("│", "").split())) == (2, True)
    assert list(tmp_path.iterdir()) == []
