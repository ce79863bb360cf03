"""The contract end to end: three parties sign in any order or on paper, the applicant declines, or the head closes
it.
"""

from itertools import permutations
from typing import Any

import pytest

from tests.journeys.filing import ApplicationDriver, take_granted_application
from tests.journeys.installation import Installation, format_karaganda_time
from tests.support.variations import exhaustive_case

SIGNING_ORDERS = list(permutations(["provider", "financial-agency", "applicant"]))
AFTER_SIGNING_DEADLINE = "2019-12-25 09:00"
"""The morning after the signing deadline, which is Tuesday 24 December."""


async def contract_command_refused(
    installation: Installation, caller: Any, filing: ApplicationDriver, act: str, body: Any, code: str, status: int
) -> dict[str, Any]:
    return await installation.send_refused(caller, f"{filing.contract_path}/{act}", body, code=code, status=status)


class TestContractSigning:
    @pytest.mark.parametrize("order", [SIGNING_ORDERS[4], *map(exhaustive_case, SIGNING_ORDERS[:4:2])], ids="-".join)
    async def test_contract_is_in_force_with_the_third_signature_in_any_order(
        self, installation: Installation, order: tuple[str, ...]
    ) -> None:
        filing = await take_granted_application(installation)
        for party in order[:2]:
            await filing.sign_contract(party)
        assert (await filing.get_contract())["state"] == "open"
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["open"][0]["missing"]) == ("in-progress", [order[2]])
        await filing.sign_contract(order[2])
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["result"]["event"]) == ("contract", "ContractSigned")
        contract = await filing.get_contract()
        assert (contract["state"], state["result"]["href"]) == ("in-force", filing.contract_path)
        assert (state["result"]["papers"], state["result"]["protocol"]) == (
            {"contract": None},
            contract["terms"]["protocol_number"],
        )

    async def test_signature_may_state_an_earlier_signing_time(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        await installation.set_clock("2019-12-11 09:00")
        request = {"party": "provider", "digest": (await filing.get_contract())["digest"]}
        ahead = {**request, "at": format_karaganda_time("2019-12-11 10:00")}
        await contract_command_refused(installation, "head", filing, "signatures", ahead, "in-the-future", 422)
        await installation.send_ok(
            "head", f"{filing.contract_path}/signatures", {**request, "at": format_karaganda_time("2019-12-10 12:00")}
        )
        state = await filing.get_cabinet_state()
        signed = next(e for e in state["timeline"] if e["event"] == "ContractPartySigned")
        assert (signed["at"], signed["part"]) == ("2019-12-10T12:00:00+06:00", "provider")


class TestContractDeclining:
    async def test_only_the_applicant_can_end_the_case_by_declining(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        await filing.sign_contract("provider")
        await contract_command_refused(installation, "head", filing, "decline", {}, "wrong-role", 403)
        stranger = installation.make_applicant_client(installation.get_account_id("clerk"))
        await contract_command_refused(installation, stranger, filing, "decline", {}, "signs-for-another", 403)
        await installation.send_ok(
            filing.applicant, f"{filing.contract_path}/decline", {"reason": "Басқа қаржы табылды."}
        )
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["result"]["event"]) == ("declined", "ContractDeclined")
        request = {"party": "financial-agency", "digest": (await filing.get_contract())["digest"]}
        await contract_command_refused(installation, "agency", filing, "signatures", request, "contract-over", 409)


class TestOverdueContract:
    @pytest.mark.exhaustive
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

    async def test_last_party_can_still_sign_an_overdue_contract(self, installation: Installation) -> None:
        filing = await take_granted_application(installation)
        for party in SIGNING_ORDERS[0][:2]:
            await filing.sign_contract(party)
        await installation.set_clock(AFTER_SIGNING_DEADLINE)
        await filing.sign_contract(SIGNING_ORDERS[0][2])
        state = await filing.get_cabinet_state()
        assert state["status"]["code"] == "contract"
        assert [a["late"] for a in state["actions"] if a["code"] == "contract"] == [True]
