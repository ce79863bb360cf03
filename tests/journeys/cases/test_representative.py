"""A representative sees the case in their own cabinet, and signs the contract if the power of attorney allows it."""

import json

from reglament.demo.people import DEMO_PASSWORD
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.filing import CABINET, POWER_OF_ATTORNEY_DOCUMENTS, ApplicationDriver, take_granted_application
from tests.journeys.installation import Installation


async def create_represented_application(installation: Installation, *, signs: bool) -> tuple[ApplicationDriver, str]:
    """Return a granted application and the account of its representative, who acts from Monday 9 to Tuesday 10
    December.
    """
    filing, number = await take_granted_application(installation), installation.new_iin()
    details = {"name": "Марат Оспанов", "number": number, "until": "2019-12-10", "signs": signs}
    await installation.send_ok(
        "clerk", f"{filing.path}/representative", {"representative": details, "documents": POWER_OF_ATTORNEY_DOCUMENTS}
    )
    case_events = (await installation.load_case("intake", filing.id)).events.values()
    [account] = [f.body.representative.account for f in case_events if f.name == "RepresentativeNamed"]
    await installation.wait_until_consistent(filing.id)
    return filing, str(account)


async def test_representative_signs_the_contract_and_is_named_on_it(installation: Installation) -> None:
    filing, account = await create_represented_application(installation, signs=True)
    cabinet = installation.make_applicant_client(account)
    assert [entry["id"] for entry in (await installation.get(cabinet, f"{CABINET}/applications"))["items"]] == [
        filing.id
    ]
    request = {"party": "applicant", "digest": (await filing.get_contract())["digest"]}
    await installation.send_ok(cabinet, f"{filing.contract_path}/signatures", request)
    await installation.send_ok("clerk", f"{filing.path}/representative", {})  # revoking keeps the signature
    await installation.wait_until_consistent(filing.id)
    paper = await installation.send(
        await installation.stage.get_client("head"), f"{filing.contract_path}/paper", method="GET"
    )
    assert "Марат Оспанов" in extract_pdf_text(paper.content)


async def test_representative_who_is_also_a_head_signs_in_the_applicant_role(installation: Installation) -> None:
    filing, name = await take_granted_application(installation), "Марат Оспанов"
    details = {"name": name, "number": installation.new_iin(), "until": "2019-12-10", "signs": True}
    office = {
        "grants": [{"role": "head", "provider": installation.stage.provider_code}, {"role": "applicant"}],
        "password": DEMO_PASSWORD,
    }
    await installation.send_ok(
        installation.stage.operator, "/api/intake/v1/accounts", {"name": name, "number": details["number"], **office}
    )
    await installation.send_ok(
        "clerk", f"{filing.path}/representative", {"representative": details, "documents": POWER_OF_ATTORNEY_DOCUMENTS}
    )
    await installation.wait_until_consistent(filing.id)
    request = {"party": "applicant", "digest": (await filing.get_contract())["digest"]}
    await installation.send_ok(
        await installation.stage.operator.log_in(details["number"], DEMO_PASSWORD),
        f"{filing.contract_path}/signatures",
        request,
    )
    signed = (await installation.system.nodes["commission"].store.read_stream(f"commission:{filing.id}"))[-1]
    assert (signed.type, json.loads(signed.meta)["role"]) == ("ContractPartySigned", "applicant")


async def test_representative_has_no_rights_beyond_the_power_of_attorney(installation: Installation) -> None:
    filing, account = await create_represented_application(installation, signs=False)
    request = {"party": "applicant", "digest": (await filing.get_contract())["digest"]}
    cabinet = installation.make_applicant_client(account)
    for day, code, visible in (
        ("2019-12-10 18:00", "not-to-be-signed", [filing.id]),
        ("2019-12-11 09:00", "power-of-attorney-over", []),
    ):
        await installation.set_clock(day)
        await installation.send_refused(cabinet, f"{filing.contract_path}/signatures", request, code=code, status=403)
        assert [item["id"] for item in (await cabinet.get(f"{CABINET}/applications"))["items"]] == visible
