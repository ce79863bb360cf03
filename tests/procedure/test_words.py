"""What people call services, papers and questions: short, complete in three languages, and in no digest."""

import shutil
from datetime import UTC, datetime
from pathlib import Path
from uuid import UUID

import pytest

from services.intake.application.offers import registration
from shared.identity.tokens import Caller
from shared.procedure.basics import Names
from shared.procedure.editions import InvalidRegulation, load_act, load_all, publish, read
from shared.procedure.wording import Wording, of_procedure
from shared.procedure.words import words_of
from shared.web.offers.form import form_of

RELEASED = {
    "atyrau-2019/grants": "7cb7cf944a9bbcec6d2ee454431f0c1671a1fefd006c47a582aeef61feebea0e",
    "atyrau-2019/infrastructure": "4e04fd286820d088613643245fc1d0152d4e0ef1183ede8df1d45cb4e71d3962",
    "karaganda-2019/infrastructure": "1b11cbe9678ac6e62b03e2fd606e95b8007c3309cdd31f4ef71e96b0ace36e10",
    "karaganda-2019/innovation-projects": "ef24199047a83b6cb70425e5970b185969134cb7632752c262138edba5944886",
    "karaganda-2019/new-business-ideas": "c6c489b30b6ca5ae43fa7f0d8ef9f9dd7e90fae948b2e93cc50b56116407536b",
    "shymkent-2019/infrastructure": "d29fd1fdb763e8b088ea326a7f5cb9f8a832c32c213db1af238e3019287caa36",
    "shymkent-2019/innovation-projects": "e33a473e806da9957834c74ce8ebe241fbe58ddd0411e10fa1f2c5a6f11f8017",
    "shymkent-2019/new-business-ideas": "dd227e5f54e68d7f231bac5ab921194ebe418c1018563557e22f9489268491d0",
}
"""As they were published with their first release; cases run on them."""
CLERK = Caller(account=UUID(int=1), grants=(), language="ru", expires_at=datetime(2031, 1, 1, tzinfo=UTC))
LONGEST = 60
"""Characters that a phone shows in two lines."""


def too_long(names: Names) -> list[str]:
    return [text for text in names.by_language.values() if len(text) > LONGEST]


@pytest.fixture
def own(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An operator's act, without words of its own."""
    folder = Path(shutil.copytree(Path(__file__).parents[1] / "reglament" / "tobyl-2021", tmp_path / "tobyl"))
    monkeypatch.setenv("REGLAMENT_REGULATIONS", str(folder))
    return folder


class TestOurProcedures:
    def test_have_the_digests_that_they_were_released_with(self) -> None:
        found = load_all()
        assert {code: found[code].digest for code in RELEASED} == RELEASED

    @pytest.mark.parametrize("code", RELEASED)
    def test_have_short_words_for_all_that_a_page_names(self, code: str) -> None:
        edition = load_all()[code].edition
        words = words_of(edition)
        called = [words.short, words.provider, *(w.title for w in (*words.documents.values(), *words.fields.values()))]
        assert [text for names in called for text in too_long(names)] == []
        assert set(words.fields) == set(edition.procedure.form.project["properties"])


class TestAnOperatorsAct:
    def test_without_words_has_its_official_names(self, own: Path) -> None:
        (published,) = load_act(own)
        words, procedure = words_of(published.edition), published.edition.procedure
        assert (words.short, words.provider) == (procedure.title, procedure.provider.title)
        assert [w.title for w in words.documents.values()] == [d.title for d in procedure.documents]

    def test_is_asked_about_by_the_datas_own_names_where_nobody_worded_them(self, own: Path) -> None:
        asked = own / "startups.yaml"
        found = "properties:\n      title:"
        assert found in asked.read_text()
        asked.write_text(asked.read_text().replace(found, "properties:\n      roof_area: {type: string}\n      title:"))
        (published,) = load_act(own)
        form = form_of(registration(published.edition, CLERK, "2021-02-01T10:00:00+06:00", "ru"), "ru")
        titles = {name: field["title"] for name, field in form["properties"]["project"]["properties"].items()}
        assert (titles["roof_area"], titles["title"]) == ("Roof area", "Название проекта")

    def test_with_words_has_these_and_the_same_digest(self, own: Path) -> None:
        (before,) = load_act(own)
        (own / "words").mkdir()
        (own / "words" / "words.yaml").write_text(
            "procedures: {startups: {kk: Стартапқа қолдау, ru: Старт, en: Start}}"
        )
        (after,) = load_act(own)
        assert (words_of(after.edition).short.ru, after.digest) == ("Старт", before.digest)

    def test_that_takes_its_words_along_needs_no_folder(self, own: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        (plain,) = load_act(own)
        said = {"kk": "Стартапқа қолдау", "ru": "Старт", "en": "Start"}
        wording = Wording(procedures={"startups": Names(**said), "others": Names(**said)})
        words = of_procedure(wording, plain.edition.procedure)
        published = publish(plain.edition.model_copy(update={"words": words}))
        monkeypatch.delenv("REGLAMENT_REGULATIONS")
        assert words_of(read(published.text).edition).short.ru == "Старт"
        assert "others" not in published.text
        assert published.digest != plain.digest

    def test_is_told_of_words_for_what_it_has_not(self, own: Path) -> None:
        (own / "words").mkdir()
        (own / "words" / "words.yaml").write_text("\nprocedures:\n  start-ups: {kk: Қолдау, ru: Старт, en: Start}\n")
        with pytest.raises(InvalidRegulation, match=r"words\.yaml:3: .* available: startups"):
            load_act(own)

    def test_may_have_a_procedure_called_words(self, own: Path) -> None:
        said = (own / "startups.yaml").read_text().replace("code: startups", "code: words", 1)
        (own / "words.yaml").write_text(said)
        assert [p.edition.procedure.code for p in load_act(own)] == ["startups", "words"]
