"""What a region and an operator write of their own for papers."""

from dataclasses import replace
from datetime import date
from pathlib import Path
from shutil import copytree

import pytest

from reglament.law.sample_paper import draw_sample
from shared.papers.drawing import Paper, draw
from shared.papers.requisites import Requisites, requisites_of
from shared.papers.samples import must_be_drawable, sample
from shared.papers.templates import template_of
from shared.procedure.editions import InvalidRegulation, load_act, load_all
from tests.papers.reading import words

REGION = Path(__file__).parents[1] / "reglament" / "tobyl-2021"
OWN = '#import "house.typ": *\n#show: paper.with("Шарт")\n= ӨЗ ШАРТЫМЫЗ № #said.number\n'


@pytest.fixture
def act(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """An act of a region of its own, at hand."""
    folder = copytree(REGION, tmp_path / "region")
    (folder / "papers").mkdir()
    monkeypatch.setenv("REGLAMENT_REGULATIONS", str(folder))
    return folder


def contract(act: Path, day: date = date(2019, 12, 19)) -> Paper:
    [published, *_] = load_act(act)
    drawn = sample(published.edition, "contract")
    return Paper(drawn.kind, drawn.edition, day, drawn.said)


class TestAnOwnTemplate:
    def test_takes_the_houses_place(self, act: Path) -> None:
        (act / "papers" / "contract.typ").write_text(OWN)
        assert "ӨЗ ШАРТЫМЫЗ № TBL/2019/000001" in words(draw(contract(act)))

    def test_of_one_procedure_goes_before_the_acts(self, act: Path) -> None:
        procedure = contract(act).edition.procedure.code
        (act / "papers" / procedure).mkdir()
        for folder in (act / "papers", act / "papers" / procedure):
            (folder / "contract.typ").write_text(OWN)
        assert template_of(contract(act).edition, "contract", date(2019, 1, 1), {}).path.parent.name == procedure

    def test_holds_from_its_day_on(self, act: Path) -> None:
        (act / "papers" / "contract.typ").write_text(OWN)
        (act / "papers" / "contract.2020-02-12.typ").write_text(OWN.replace("ӨЗ", "ЖАҢА"))
        assert "ӨЗ ШАРТЫМЫЗ" in words(draw(contract(act, date(2020, 2, 11))))
        assert "ЖАҢА ШАРТЫМЫЗ" in words(draw(contract(act, date(2020, 2, 12))))

    @pytest.mark.parametrize(
        ("text", "told"),
        [
            (OWN.replace("said.number", "said.total"), r'contract\.typ:3: column 23: .* key "total"'),
            (OWN + "#strong[", r"contract\.typ:4: column 8: unclosed delimiter"),
            (OWN + '#import "@preview/cetz:0.3.2"', r"contract\.typ: a template may import only house.typ"),
            (OWN + '#read("/etc/hostname")', r"contract\.typ:4: column 7: "),
        ],
    )
    def test_that_cannot_be_set_is_told_with_its_place_before_anybody_needs_it(
        self, act: Path, text: str, told: str
    ) -> None:
        (act / "papers" / "contract.typ").write_text(text)
        with pytest.raises(InvalidRegulation, match=told):
            must_be_drawable([contract(act).edition])

    def test_of_no_known_paper_is_told_too(self, act: Path) -> None:
        (act / "papers" / "contrakt.typ").write_text(OWN)
        with pytest.raises(
            InvalidRegulation, match="there is no document contrakt; available: application, contract, "
        ):
            must_be_drawable([contract(act).edition])

    def test_is_shown_by_the_path_of_its_procedure(self, act: Path, tmp_path: Path) -> None:
        (act / "papers" / "contract.typ").write_text(OWN)
        file = act / f"{contract(act).edition.procedure.code}.yaml"
        assert "ӨЗ ШАРТЫМЫЗ" in words(draw_sample(str(file), "contract", tmp_path / "c.pdf").read_bytes())


class TestATemplatePublishedWithItsAct:
    def test_goes_before_the_folder_and_holds_from_its_day_on(self, act: Path) -> None:
        (act / "papers" / "contract.typ").write_text(OWN)
        published = {
            "papers/contract.typ": OWN.replace("ӨЗ", "ЖАРИЯЛАНҒАН"),
            "papers/contract.2020-02-12.typ": OWN.replace("ӨЗ", "ЖАҢА"),
            "papers/others/contract.typ": OWN.replace("ӨЗ", "БАСҚА"),
        }
        drawn = [replace(contract(act, date(2020, 2, day)), templates=published) for day in (11, 12)]
        assert "ЖАРИЯЛАНҒАН ШАРТЫМЫЗ" in words(draw(drawn[0]))
        assert "ЖАҢА ШАРТЫМЫЗ" in words(draw(drawn[1]))


class TestRequisites:
    def test_published_with_the_act_go_before_its_folder_and_that_before_the_operators(
        self, act: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        edition = contract(act).edition
        provider = edition.procedure.provider.code

        def said(*parties: str, by: str) -> str:
            return f"providers: {{{provider}: {{{', '.join(f'{party}: {{signatory: {by}}}' for party in parties)}}}}}"

        (act / "papers" / "requisites.yaml").write_text(said("provider", "financial-agency", by="Folder"))
        operators = act.parent / "requisites.yaml"
        operators.write_text(said("provider", "financial-agency", "national-institute", by="Operator"))
        monkeypatch.setenv("REGLAMENT_REQUISITES", str(operators))
        published = {provider: {"provider": Requisites(signatory="Act")}}
        parties = ("provider", "financial-agency", "national-institute", "applicant")
        signing = [requisites_of(edition, party, published).signatory for party in parties]
        assert signing == ["Act", "Folder", "Operator", None]

    def test_of_an_act_for_a_provider_that_it_has_not_are_told(self, act: Path) -> None:
        (act / "papers" / "requisites.yaml").write_text("providers:\n  tobol: {provider: {signatory: Омарова}}\n")
        with pytest.raises(
            InvalidRegulation, match=r"requisites\.yaml:2: providers\.tobol: no procedure of the act has"
        ):
            must_be_drawable([contract(act).edition])

    def test_are_the_operators(self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        file = tmp_path / "requisites.yaml"
        file.write_text("providers: {karaganda-region: {provider: {signatory: Гүлнар Омарова}}}")
        monkeypatch.setenv("REGLAMENT_REQUISITES", str(file))
        edition = load_all()["karaganda-2019/infrastructure"].edition
        assert requisites_of(edition, "provider", {}).signatory == "Гүлнар Омарова"
        assert requisites_of(edition, "financial-agency", {}).signatory is None

    def test_that_are_wrong_keep_an_installation_from_starting(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        file = tmp_path / "requisites.yaml"
        file.write_text('providers:\n  karaganda-region:\n    provider: {bin: "123"}')
        monkeypatch.setenv("REGLAMENT_REQUISITES", str(file))
        with pytest.raises(InvalidRegulation, match=r"requisites\.yaml:3: providers\.karaganda-region\.provider\.bin"):
            must_be_drawable([])
