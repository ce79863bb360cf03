"""The routes of a procedure's diagrams, and the preview of an act that is checked."""

from pathlib import Path

from pydantic import TypeAdapter

from shared.diagrams.build import build_diagram
from shared.diagrams.model import Diagram
from shared.procedure.editions import load_all_editions
from tests.intake.archives import copy_act, replace_in_file, zip_act
from tests.intake.intake_client import PREFIX, IntakeClient
from tests.intake.regulations.publishing import upload_act

HARDSHIP = "sozak-2015/hardship"


async def test_anybody_gets_the_content_and_the_files(counter: IntakeClient, exhaustive: bool) -> None:
    path, published = f"{PREFIX}/procedures/{HARDSHIP}/diagrams", load_all_editions()[HARDSHIP]
    found = await counter.client.get(path, params={"edition": published.digest}, headers={"Accept-Language": "ru"})
    diagrams = TypeAdapter(list[Diagram]).validate_python(found.json()["diagrams"])
    assert diagrams == [build_diagram(published.edition, "directory", "ru")]
    for extension, sign in {"svg": b"<svg", "bpmn": b"BPMN", **({"pdf": b"%PDF"} if exhaustive else {})}.items():
        file = await counter.client.get(f"{path}/directory", params={"format": extension, "lang": "en"})
        assert f"sozak-2015_hardship_directory_en.{extension}" in file.headers["content-disposition"]
        assert sign in file.content
    of_another_procedure = load_all_editions()["sozak-2015/memorial-days"].digest
    for rest, status in (
        ("/interaction", 404),
        (f"?edition={of_another_procedure}", 404),
        ("/directory?format=x", 422),
    ):
        assert (await counter.client.get(path + rest)).status_code == status


async def test_check_compares_each_procedure_with_its_last_edition(counter: IntakeClient, tmp_path: Path) -> None:
    act = copy_act(tmp_path)
    await upload_act(counter, zip_act(act))
    path = f"{PREFIX}/procedures/tobyl-2021/startups/diagrams"
    first = (await counter.client.get(path)).json()
    (act / "second.yaml").write_text((act / "startups.yaml").read_text().replace("code: startups", "code: second"))
    replace_in_file(act / "startups.yaml", "term: {working_days: 5}", "term: {working_days: 7}")

    previews = (await upload_act(counter, zip_act(act), "/acts/checks")).json()["previews"]
    assert {p["procedure"]: (p["previous"], [(c["step"], c["notes"]) for c in p["changes"]]) for p in previews} == {
        "tobyl-2021/second": (None, []),
        "tobyl-2021/startups": (first["edition"], [("examine", ["Earlier time limit: 5 working days"])]),
    }

    await upload_act(counter, zip_act(act))
    assert (await counter.client.get(path)).json()["diagrams"] != first["diagrams"]
    assert (await counter.client.get(path, params={"edition": first["edition"]})).json() == first
