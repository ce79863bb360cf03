"""Tests that display names of services, documents and form fields are short and do not affect edition digests."""

import shutil
from datetime import UTC, datetime
from pathlib import Path
from uuid import UUID

import pytest

from services.intake.cases.application.available_commands import build_register_application_command
from shared.identity.tokens import Caller
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import (
    InvalidRegulation,
    load_all_editions,
    load_editions_from_act_folder,
    parse_edition,
    to_published_edition,
)
from shared.procedure.wording import DisplayNamesFile, select_used_display_names
from shared.web.available_commands.form import build_command_form_schema

RELEASED_DIGESTS = {
    "atyrau-2019/grants": "7cb7cf944a9bbcec6d2ee454431f0c1671a1fefd006c47a582aeef61feebea0e",
    "atyrau-2019/infrastructure": "4e04fd286820d088613643245fc1d0152d4e0ef1183ede8df1d45cb4e71d3962",
    "karaganda-2019/infrastructure": "1b11cbe9678ac6e62b03e2fd606e95b8007c3309cdd31f4ef71e96b0ace36e10",
    "karaganda-2019/innovation-projects": "ef24199047a83b6cb70425e5970b185969134cb7632752c262138edba5944886",
    "karaganda-2019/new-business-ideas": "c6c489b30b6ca5ae43fa7f0d8ef9f9dd7e90fae948b2e93cc50b56116407536b",
    "shymkent-2019/infrastructure": "d29fd1fdb763e8b088ea326a7f5cb9f8a832c32c213db1af238e3019287caa36",
    "shymkent-2019/innovation-projects": "e33a473e806da9957834c74ce8ebe241fbe58ddd0411e10fa1f2c5a6f11f8017",
    "shymkent-2019/new-business-ideas": "dd227e5f54e68d7f231bac5ab921194ebe418c1018563557e22f9489268491d0",
}
"""The digests of the built-in editions at their first release. Existing cases refer to them."""
CLERK = Caller(account=UUID(int=1), grants=(), language="ru", expires_at=datetime(2031, 1, 1, tzinfo=UTC))
MAX_NAME_LENGTH = 60
"""The number of characters that fit on two lines of a phone screen."""


def find_too_long(names: TrilingualName) -> list[str]:
    return [text for text in names.text_by_language.values() if len(text) > MAX_NAME_LENGTH]


@pytest.fixture
def operator_act(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The folder of an operator's act that has no wording file."""
    folder = Path(shutil.copytree(Path(__file__).parents[1] / "reglament" / "tobyl-2021", tmp_path / "tobyl"))
    monkeypatch.setenv("REGLAMENT_REGULATIONS", str(folder))
    return folder


class TestBuiltInProcedures:
    def test_built_in_editions_keep_their_released_digests(self) -> None:
        editions = load_all_editions()
        assert {code: editions[code].digest for code in RELEASED_DIGESTS} == RELEASED_DIGESTS

    @pytest.mark.parametrize("code", RELEASED_DIGESTS)
    def test_built_in_procedures_have_short_display_names_for_everything(self, code: str) -> None:
        edition = load_all_editions()[code].edition
        words = get_display_names(edition)
        titles = [words.short, words.provider, *(w.title for w in (*words.documents.values(), *words.fields.values()))]
        assert [text for names in titles for text in find_too_long(names)] == []
        assert set(words.fields) == set(edition.procedure.form.project["properties"])


class TestOperatorAct:
    def test_act_without_wording_uses_its_official_names(self, operator_act: Path) -> None:
        (published,) = load_editions_from_act_folder(operator_act)
        words, procedure = get_display_names(published.edition), published.edition.procedure
        assert (words.short, words.provider) == (procedure.title, procedure.provider.title)
        assert [w.title for w in words.documents.values()] == [d.title for d in procedure.documents]

    def test_form_field_without_wording_gets_a_title_from_its_name(self, operator_act: Path) -> None:
        path = operator_act / "startups.yaml"
        anchor = "properties:\n      title:"
        assert anchor in path.read_text()
        path.write_text(path.read_text().replace(anchor, "properties:\n      roof_area: {type: string}\n      title:"))
        (published,) = load_editions_from_act_folder(operator_act)
        form = build_command_form_schema(
            build_register_application_command(published.edition, CLERK, "2021-02-01T10:00:00+06:00", "ru"), "ru"
        )
        titles = {name: field["title"] for name, field in form["properties"]["project"]["properties"].items()}
        assert (titles["roof_area"], titles["title"]) == ("Roof area", "Название проекта")

    def test_wording_file_changes_names_but_not_the_digest(self, operator_act: Path) -> None:
        (before,) = load_editions_from_act_folder(operator_act)
        (operator_act / "words").mkdir()
        (operator_act / "words" / "words.yaml").write_text(
            "procedures: {startups: {kk: Стартапқа қолдау, ru: Старт, en: Start}}"
        )
        (after,) = load_editions_from_act_folder(operator_act)
        assert (get_display_names(after.edition).short.ru, after.digest) == ("Старт", before.digest)

    def test_edition_with_embedded_wording_needs_no_folder(
        self, operator_act: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        (plain,) = load_editions_from_act_folder(operator_act)
        translations = {"kk": "Стартапқа қолдау", "ru": "Старт", "en": "Start"}
        wording = DisplayNamesFile(
            procedures={"startups": TrilingualName(**translations), "others": TrilingualName(**translations)}
        )
        words = select_used_display_names(wording, plain.edition.procedure)
        published = to_published_edition(plain.edition.model_copy(update={"words": words}))
        monkeypatch.delenv("REGLAMENT_REGULATIONS")
        assert get_display_names(parse_edition(published.text).edition).short.ru == "Старт"
        assert "others" not in published.text
        assert published.digest != plain.digest

    def test_wording_for_an_unknown_code_is_rejected(self, operator_act: Path) -> None:
        (operator_act / "words").mkdir()
        (operator_act / "words" / "words.yaml").write_text(
            "\nprocedures:\n  start-ups: {kk: Қолдау, ru: Старт, en: Start}\n"
        )
        with pytest.raises(InvalidRegulation, match=r"words\.yaml:3: .* available: startups"):
            load_editions_from_act_folder(operator_act)

    def test_procedure_file_may_be_named_words_yaml(self, operator_act: Path) -> None:
        text = (operator_act / "startups.yaml").read_text().replace("code: startups", "code: words", 1)
        (operator_act / "words.yaml").write_text(text)
        assert [p.edition.procedure.code for p in load_editions_from_act_folder(operator_act)] == ["startups", "words"]
