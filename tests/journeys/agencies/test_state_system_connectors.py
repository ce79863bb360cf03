"""The example connectors of the regional workplace and of E-sobes keep a copy, and delete it when a person is erased."""

import json
from pathlib import Path

from tests.journeys.erasure import erase_applicant
from tests.journeys.installation import Installation
from tests.journeys.outside_agencies import SOZAK, find_account, read_feed
from tests.journeys.social_assistance import PAYMENTS, approve_list, pay_list, prepare_hardship_case, propose_list
from tests.support.agencies import AddedAgency, add_agency
from tests.support.examples import run_example


async def add_connector(installation: Installation, folder: Path, right: str) -> AddedAgency:
    """Add an agency whose cursor is past the cases of earlier tests."""
    agency = await add_agency(installation.operator, right, procedures=SOZAK)
    _, cursor = await read_feed(installation, agency)
    (folder / f"{agency.name}.cursor").write_text(cursor or "")
    return agency


async def run_connector(installation: Installation, name: str, agency: AddedAgency, folder: Path) -> str:
    await installation.wait_for_feed()
    credentials = {"client_id": agency.name, "client_secret": agency.client_secret}
    return await run_example(name, http=installation.http, folder=folder, **credentials)


async def test_workplace_saves_a_filing_and_deletes_it_after_an_erasure(
    installation: Installation, tmp_path: Path
) -> None:
    case = await prepare_hardship_case(installation)
    agency = await add_connector(installation, tmp_path, "applications")
    await case.perform_action(case.example_case.acts[0])
    await run_connector(installation, "workplace.py", agency, tmp_path)
    folder = tmp_path / "applications" / case.application
    saved = json.loads((folder / "application.json").read_text(encoding="utf-8"))
    assert (saved["applicant"]["number"], saved["project"]["title"]) == (
        case.applicant.number,
        case.applicant.project["title"],
    )
    scans = {path.name: path.read_bytes() for path in folder.glob("*.pdf")}
    assert scans == {f"{code}-1.pdf": content for code, content in case.applicant.documents} != {}

    await case.intake.withdraw_application(case.example_case.acts[0])
    await installation.wait_until_consistent(case.application)
    await erase_applicant(installation, case)

    assert "no copy is kept" in await run_connector(installation, "workplace.py", agency, tmp_path)
    assert not folder.exists()


async def test_e_sobes_follows_a_list_through_a_stop_and_an_erasure(installation: Installation, tmp_path: Path) -> None:
    """Each person gets 5 MCI of 2016: 5 × 2 121 = 10 605. A move on 17 April stops it from 1 April."""

    async def read_record() -> list[tuple[str, str, str | None]]:
        await run_connector(installation, "e_sobes.py", agency, tmp_path)
        record = json.loads((tmp_path / "benefits" / f"{case.application}.json").read_text(encoding="utf-8"))
        return [(b["person"]["name"], b["sum"], b["stop"] and b["stop"]["since"]) for b in record["benefits"]]

    aigul, bekzat = [(installation.new_iin(), name) for name in ("Айгүл", "Бекзат")]
    case = await propose_list(installation, aigul, bekzat)
    agency = await add_connector(installation, tmp_path, "benefits")
    await approve_list(case)
    await pay_list(installation, case)
    assert await read_record() == [("Айгүл", "10605.00", None), ("Бекзат", "10605.00", None)]
    moved = {"number": bekzat[0], "ground": "moved-away", "since": "2016-04-17"}
    await (await case.stage.get_client("executor")).command(f"{PAYMENTS}/circumstances", moved)
    await installation.wait_until_consistent(f"{case.application}:1")
    assert await read_record() == [("Айгүл", "10605.00", None), ("Бекзат", "10605.00", "2016-04-01")]

    await erase_applicant(installation, case, await find_account(installation, aigul[0]))

    assert await read_record() == [("Бекзат", "10605.00", "2016-04-01")]
