"""The contract end to end: three parties sign in any order, or the head closes it."""

from itertools import permutations
from typing import Any

import pytest

from tests.intake.agencies.readings import CASES, look_up
from tests.journeys.downloads import download
from tests.journeys.filing import ApplicationDriver, take_granted_application
from tests.journeys.installation import Installation
from tests.journeys.outside_agencies import connect_agency
from tests.journeys.result_mail import (
    build_result_mail_path,
    compose_result_email,
    list_attachments,
    mail_server,  # noqa: F401 - a fixture
)
from tests.support.variations import exhaustive_case

SIGNING_ORDERS = list(permutations(["provider", "financial-agency", "applicant"]))
AFTER_SIGNING_DEADLINE = "2019-12-25 09:00"
"""The morning after the signing deadline, which is Tuesday 24 December."""


async def contract_command_refused(
    installation: Installation, caller: Any, filing: ApplicationDriver, act: str, body: Any, code: str, status: int
) -> dict[str, Any]:
    return await installation.send_refused(caller, f"{filing.contract_path}/{act}", body, code=code, status=status)


async def assert_agency_reads_a_benefit_of_one_day_with_its_sum(
    installation: Installation, filing: ApplicationDriver
) -> None:
    _, client = await connect_agency(installation, "benefits", "lookup")
    [given] = (await client.get(f"{CASES}/{filing.id}/benefits"))["items"]
    assert (given["kind"], given["sum"]) == (None, "3000000.00")
    assert await look_up(client, filing.number, 2019) == [(given["since"], given["since"], False)]


@pytest.mark.usefixtures("mail_server")
class TestContractSigning:
    @pytest.mark.parametrize("order", [SIGNING_ORDERS[4], *map(exhaustive_case, SIGNING_ORDERS[:4:2])], ids="-".join)
    async def test_contract_is_in_force_with_the_third_signature_even_after_the_deadline(
        self, installation: Installation, order: tuple[str, ...]
    ) -> None:
        filing = await take_granted_application(installation)
        await installation.send_ok("clerk", build_result_mail_path(filing.id), {})
        [step] = (await filing.get_cabinet_state())["open"]
        # ten working days from the approval, Friday 6 December: to 13 that is 5; 16, 17 off, 18-20: 8; 23, 24: 10
        assert (step["step"], step["due"]) == ("sign-contract", "2019-12-24T18:30:00+06:00")
        assert step["missing"] == ["provider", "financial-agency", "applicant"]
        for party in order[:2]:
            await filing.sign_contract(party)
        assert (await filing.get_contract())["state"] == "open"
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["open"][0]["missing"]) == ("in-progress", [order[2]])
        assert [e["part"] for e in state["timeline"] if e["event"] == "ContractPartySigned"] == list(order[:2])

        await installation.set_clock(AFTER_SIGNING_DEADLINE)
        await filing.sign_contract(order[2])
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["result"]["event"]) == ("contract", "ContractSigned")
        assert [a["late"] for a in state["actions"] if a["code"] == "contract"] == [True]
        # The timer's notice of the delay races with the signature, so it may be the last message.
        [signed] = [message for message in state["messages"] if message["template"] == "contract-signed"]
        assert "3 000 000" in signed["text"].partition("\n\n")[2].replace("\u00a0", " ")
        papers = await installation.get("executor", f"/api/commission/v1/applications/{filing.id}/papers")
        assert "contract" in [paper["kind"] for paper in papers]
        contract = await filing.get_contract()
        assert (contract["state"], state["result"]["href"]) == ("in-force", filing.contract_path)
        assert (state["result"]["papers"], state["result"]["protocol"]) == (
            {"contract": None},
            contract["terms"]["protocol_number"],
        )
        mail = await compose_result_email(installation, filing.id)
        assert list_attachments(mail) == {"contract": await download(filing.applicant, f"{filing.contract_path}/paper")}
        await assert_agency_reads_a_benefit_of_one_day_with_its_sum(installation, filing)


class TestOverdueContract:
    async def test_overdue_contract_stays_open_until_the_head_closes_it(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        body = {"reason": "Мерзімі өтті."}
        await contract_command_refused(installation, "head", filing, "closure", body, "term-not-over", 409)
        await installation.set_clock(AFTER_SIGNING_DEADLINE)
        state = await filing.get_cabinet_state()
        assert [(o["step"], o["overdue"]) for o in state["open"]] == [("sign-contract", True)]
        assert len(state["open"][0]["waiting_for"]) == len(state["open"][0]["missing"]) == 3
        await contract_command_refused(installation, "agency", filing, "closure", body, "wrong-role", 403)
        await contract_command_refused(installation, "head", filing, "closure", {}, "invalid-input", 422)
        await installation.send_ok("head", f"{filing.contract_path}/closure", body)
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["result"]["event"]) == ("closed", "CaseClosed")
        assert "Мерзімі өтті." in next(m["text"] for m in state["messages"] if m["template"] == "case-closed")
