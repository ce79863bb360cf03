"""What an agency may read of a registered application, and what the people in it see of that."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from reglament.client.client import Answered, Client
from services.intake.identity.account.accounts import find_account_by_iin_or_bin
from shared.identity.roles import Role
from tests.intake.agencies.readings import CASES, get_status, look_up
from tests.intake.intake_client import IIN, OTHER_IIN, SECRET, IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.intake.running_case import RunningCase
from tests.support.agencies import add_agency

SOZAK = ["sozak-2015/hardship", "sozak-2015/memorial-days"]


async def connect_agency(counter: IntakeClient, *rights: str, **settings: Any) -> Client:
    return await (await add_agency(counter.operator, *rights, **settings)).log_in()


async def find_account(counter: IntakeClient, number: str) -> UUID:
    account = await find_account_by_iin_or_bin(await counter.node.begin_unit_of_work(), SECRET, number)
    assert account
    return account.account


async def list_agency_readings(counter: IntakeClient, number: str) -> list[dict[str, Any]]:
    account = await find_account(counter, number)
    page = await counter.get("/accounts/me/disclosures", Role.APPLICANT, provider=None, account=account)
    return [item for item in page.json()["items"] if item["agency"]]


async def test_agency_without_the_right_or_the_procedure_gets_nothing(counter: IntakeClient) -> None:
    application = await counter.register_application()
    without_right = await connect_agency(counter, "cases", "money", "terms")
    elsewhere = await connect_agency(counter, "people", "applications", "benefits", procedures=SOZAK)
    for route in ("people", "benefits", "application", "application/form", f"application/documents/{'0' * 64}"):
        assert await get_status(without_right, f"{CASES}/{application}/{route}") == 403
        assert await get_status(elsewhere, f"{CASES}/{application}/{route}") == 404
    for no_case in (uuid4(), await find_account(counter, IIN)):
        assert await get_status(elsewhere, f"{CASES}/{no_case}/people") == 404
    with pytest.raises(Answered) as refused:
        await look_up(without_right, IIN, 2019)
    assert refused.value.status == 403
    assert await list_agency_readings(counter, IIN) == []


async def test_lookup_of_a_stranger_is_shown_once_they_have_an_account(counter: IntakeClient) -> None:
    district = await connect_agency(counter, "lookup")
    assert await look_up(district, IIN, 2019) == []
    await counter.register_application()
    assert await look_up(district, IIN, 2019) == []  # the case is still running
    readings = await list_agency_readings(counter, IIN)
    assert [(r["what"], r["application"]) for r in readings] == [("whether any help was granted", None)] * 2
    assert IIN not in str(await counter.node.store.pool.fetch("select openings::text from openings"))


async def test_annulled_case_is_about_nobody(counter: IntakeClient) -> None:
    application = await counter.register_application()
    client = await connect_agency(counter, "people", "applications")
    assert (
        await counter.post(f"/applications/{application}/annulment", {"reason": "A wrong IIN"}, Role.HEAD)
    ).is_success
    assert (await client.get(f"{CASES}/{application}/people"))["items"] == []
    assert await get_status(client, f"{CASES}/{application}/application") == 404


async def test_representative_is_named_in_the_application_and_sees_the_reading(counter: IntakeClient) -> None:
    application, named = await counter.register_application(), {"number": OTHER_IIN, "name": "Марат"}
    documents = [{"code": "power-of-attorney", "sheets": 1}]
    naming = {"representative": named | {"until": "2020-06-01"}, "documents": documents}
    assert (await counter.post(f"/applications/{application}/representative", naming)).is_success
    workplace = await connect_agency(counter, "applications")
    assert (await workplace.get(f"{CASES}/{application}/application"))["representative"] == named
    assert len(await list_agency_readings(counter, OTHER_IIN)) == 1


async def test_online_case_links_to_its_signed_form_but_its_successor_does_not(
    counter: IntakeClient, visitor: OnlineApplicant
) -> None:
    filing = await (await (await visitor.start_draft()).fill_draft()).file_draft()
    case = await RunningCase.open(counter, filing.json()["id"])
    await case.executor.command(f"{case.path}/refusal", {"ground": "incomplete-package", "reasons": "Смета жоқ."})
    await case.receive_notice("2019-11-25 10:10", "check-refused")
    successor = await case.cancel_refusal("2019-11-27 17:00")
    workplace = await connect_agency(counter, "applications")
    form = (await workplace.get(f"{CASES}/{case.id}/application"))["form"]
    assert (await workplace.file(form))[1].startswith(b"%PDF")
    filed = await workplace.get(f"{CASES}/{successor.id}/application")
    assert (filed["channel"], filed["form"]) == ("portal", None)
