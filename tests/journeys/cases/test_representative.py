"""A representative sees the case in their own cabinet, and signs the contract if the power of attorney allows it."""

import json

import pytest

from reglament.client.client import Client
from reglament.demo.people import DEMO_PASSWORD
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.downloads import download
from tests.journeys.filing import CABINET, POWER_OF_ATTORNEY_DOCUMENTS, ApplicationDriver, take_granted_application
from tests.journeys.installation import Installation
from tests.journeys.outside_agencies import find_account

NAME = "Марат Оспанов"


async def name_representative(filing: ApplicationDriver, number: str, *, signs: bool) -> None:
    """Name a representative who acts until Tuesday 10 December."""
    details = {"name": NAME, "number": number, "until": "2019-12-10", "signs": signs}
    await filing.installation.send_ok(
        "clerk", f"{filing.path}/representative", {"representative": details, "documents": POWER_OF_ATTORNEY_DOCUMENTS}
    )
    await filing.installation.wait_until_consistent(filing.id)


async def list_cases(cabinet: Client) -> list[str]:
    return [item["id"] for item in (await cabinet.get(f"{CABINET}/applications"))["items"]]


@pytest.fixture(scope="module")
async def shared_grant(installation: Installation) -> ApplicationDriver:
    return await take_granted_application(installation)


@pytest.fixture
async def filing(installation: Installation, shared_grant: ApplicationDriver) -> ApplicationDriver:
    """A case whose contract is open. Each test names a representative of its own."""
    await installation.set_clock("2019-12-09 10:00")
    return shared_grant


@pytest.mark.typesets
async def test_representative_signs_the_contract_as_the_applicant_and_is_named_on_it(
    installation: Installation, filing: ApplicationDriver
) -> None:
    """This representative is also the provider's head, who could sign for another party."""
    number = installation.new_iin()
    grants = [{"role": "head", "provider": installation.stage.provider_code}, {"role": "applicant"}]
    account = {"name": NAME, "number": number, "grants": grants, "password": DEMO_PASSWORD}
    await installation.send_ok(installation.operator, "/api/intake/v1/accounts", account | {"same_person": True})
    await name_representative(filing, number, signs=True)
    representative = await installation.operator.log_in(number, DEMO_PASSWORD)
    assert await list_cases(representative) == [filing.id]
    request = {"party": "applicant", "digest": (await filing.get_contract())["digest"]}
    await installation.send_ok(representative, f"{filing.contract_path}/signatures", request)
    signed = (await installation.system.nodes["commission"].store.read_stream(f"commission:{filing.id}"))[-1]
    assert (signed.type, json.loads(signed.meta)["role"]) == ("ContractPartySigned", "applicant")
    await installation.send_ok("clerk", f"{filing.path}/representative", {})  # revoking keeps the signature
    await installation.wait_until_consistent(filing.id)
    paper = await download(await installation.stage.get_client("head"), f"{filing.contract_path}/paper")
    assert NAME in extract_pdf_text(paper)


async def test_representative_has_no_rights_beyond_the_power_of_attorney(
    installation: Installation, filing: ApplicationDriver
) -> None:
    number = installation.new_iin()
    await name_representative(filing, number, signs=False)
    request = {"party": "applicant", "digest": (await filing.get_contract())["digest"]}
    cabinet = installation.make_applicant_client(await find_account(installation, number))
    for day, code, visible in (
        ("2019-12-10 18:00", "not-to-be-signed", [filing.id]),
        ("2019-12-11 09:00", "power-of-attorney-over", []),
    ):
        await installation.set_clock(day)
        await installation.send_refused(cabinet, f"{filing.contract_path}/signatures", request, code=code, status=403)
        assert await list_cases(cabinet) == visible
