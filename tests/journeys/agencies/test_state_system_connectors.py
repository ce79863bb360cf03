"""The example connector of the regional workplace keeps a copy, and deletes it when a person is erased."""

import json
from pathlib import Path

from tests.journeys.agencies.connectors import add_connector, run_connector
from tests.journeys.erasure import erase_applicant
from tests.journeys.installation import Installation
from tests.journeys.social_assistance import prepare_hardship_case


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
