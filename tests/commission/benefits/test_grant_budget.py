"""A commission grants a lower sum than was requested, within the procedure's ceiling and the provider's budget."""

import json
from typing import Any
from uuid import UUID

import pytest

from shared.contracts import intake
from shared.contracts.canonical import canonical
from shared.contracts.commission import ApplicationDecided
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from shared.procedure.editions import load_all_editions, parse_edition
from tests.commission.district import District
from tests.commission.office import (
    ASEL,
    BOLAT,
    FARIDA,
    HEAD,
    OPERATOR,
    RECEIVED_AT,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.regions import Region, open_region


async def test_benefit_cannot_take_money_that_a_vote_has_earmarked(region: Region) -> None:
    """The vote leaves 4,999 tenge, and the benefit is 5,000."""
    office = region.office
    await region.set_budget("3004999")
    voted = await region.admit("3000000.00")
    assert (await region.vote(await region.begin_sitting(voted), voted)).is_success
    now = office.clock.at
    district = await District(office, region.code).set_up()
    office.clock.at = now
    path = f"/determinations/{await district.create_application(0)}/grant"
    assert await office.post_refused(HEAD, path, what="once") == "budget-spent"
    await region.set_budget("3005000")
    await office.post_ok(HEAD, path, what="once")


@pytest.mark.typesets
async def test_lower_sum_is_reserved_by_the_protocol_stated_in_the_contract_and_freed_on_declining(
    region: Region,
) -> None:
    office, application = region.office, await region.admit("5000000.00")
    await region.set_budget("4000000")
    sitting = await region.begin_sitting(application)
    assert (await region.vote(sitting, application, "3 000 000")).is_success
    assert await region.get_budget() == ("3000000.00", "0.00", "4000000.00")
    await office.sign_and_approve_protocol(sitting)
    assert await region.get_budget() == ("0.00", "3000000.00", "1000000.00")
    await office.notify_applicant(application, "granted")

    case = await office.load_case(application)
    decided = case.get_latest_event(ApplicationDecided)
    assert (case.requested_amount, case.awarded, decided and decided.sum) == ("5000000.00", "3000000.00", "3000000.00")
    contract = await region.read_pdf(f"/contracts/{application}/paper")
    assert "3 000 000" in contract
    assert "5 000 000" not in contract
    annex = await region.read_pdf(f"/sittings/{sitting}/items/{application}/paper")
    assert annex.index("5 000 000") < annex.index("Выделенная сумма") < annex.index("3 000 000")

    await office.post_ok(application, f"/contracts/{application}/decline")
    assert await region.get_budget() == ("0.00", "0.00", "4000000.00")


async def test_vote_counts_the_sums_of_protocols_that_are_not_final_yet(region: Region) -> None:
    first, second = await region.admit("5000000.00"), await region.admit("1500000.00")
    await region.set_budget("4000000")
    other_sitting = await region.office.convene_sitting(second)
    sitting = await region.begin_sitting(first)
    await region.vote(sitting, first, "3000000")
    await region.office.begin_sitting(other_sitting)

    problem = (await region.vote(other_sitting, second)).json()
    assert problem["code"] == "budget-spent"
    assert "қалғаны: 1 000 000 теңге" in " ".join(problem["detail"].split())
    assert (await region.set_budget("2999999")).json()["code"] == "less-than-reserved"

    correction = {"member": BOLAT, "choice": "against", "reason": "misheard", "reasons": "too risky"}
    await region.office.post_ok(FARIDA, f"/sittings/{sitting}/corrections/{first}/vote", **correction)
    await region.office.post_ok(FARIDA, f"/sittings/{other_sitting}/items/{second}/decision", reasons="feasible plan")
    assert await region.get_budget() == ("1500000.00", "0.00", "4000000.00")


async def test_proposal_is_limited_by_the_request_and_the_ceiling_and_fixed_by_the_first_vote(region: Region) -> None:
    modest, bold = await region.admit("2000000.00"), await region.admit("9000000.00")
    sitting = await region.begin_sitting(modest, bold)
    assert (await region.propose(sitting, modest, sum="2000000.01")).json()["code"] == "sum-above-request"
    assert (await region.propose(sitting, modest, sum="0")).status_code == 422
    assert (await region.propose(sitting, bold, sum="5050000.01")).json()["code"] == "sum-above-ceiling"
    assert (await region.vote(sitting, bold)).json()["code"] == "sum-above-ceiling"

    await region.office.discuss_item(sitting, modest)
    assert (await region.propose(sitting, modest, sum="2000000")).is_success
    await region.office.post_ok(ASEL, f"/sittings/{sitting}/items/{modest}/votes", choice="for")
    assert (await region.propose(sitting, modest, sum="1000000")).json()["code"] == "proposed-before"


class TestRequisites:
    """No requisites are configured here, so every party of a new contract has blanks."""

    IBAN = "KZ86125KZT5004100100"

    async def find_commands(self, office: CommissionDriver, account: UUID, application: UUID) -> dict[str, Any]:
        return {c["name"]: c for c in await office.get_json(account, f"/applications/{application}/commands")}

    @pytest.mark.typesets
    async def test_parties_fill_their_blanks_until_the_first_signature(self, region: Region) -> None:
        office, application = region.office, await region.grant()
        path, first_digest = f"/contracts/{application}", await office.get_contract_digest(application)
        commands = await self.find_commands(office, HEAD, application)
        asked = commands["complete-contract"]["form"]["properties"]["requisites"]
        assert commands["sign-contract"]["blocked"]["temporary"]
        assert asked["required"] == ["provider", "financial-agency"]

        details = {"bin": "100140000003", "address": "Әлиханов көшесі, 13", "account": self.IBAN}
        requisites = {"provider": details, "financial-agency": {**details, "name": "Даму қоры"}}
        assert (await office.put(application, f"{path}/requisites", requisites=requisites)).status_code == 403
        assert (await office.put(HEAD, f"{path}/requisites", requisites=requisites)).is_success
        wrong = await office.put(application, f"{path}/requisites", requisites={"applicant": {"account": "KZ12"}})
        assert wrong.json()["errors"][0]["pointer"] == "/requisites/applicant/account"
        own = {"applicant": {"account": self.IBAN.lower()}}
        assert (await office.put(application, f"{path}/requisites", requisites=own)).is_success

        contract = await region.read_pdf(f"{path}/paper")
        assert (contract.count(self.IBAN), "Даму қоры" in contract, "____" in contract) == (3, True, False)
        assert (await self.find_commands(office, HEAD, application))["sign-contract"]["blocked"] is None
        signature = {"party": "provider", "digest": first_digest}
        assert await office.post_refused(HEAD, f"{path}/signatures", **signature) == "contract-text-changed"
        await office.post_ok(
            HEAD, f"{path}/signatures", **signature | {"digest": await office.get_contract_digest(application)}
        )
        late = await office.put(application, f"{path}/requisites", requisites=own)
        assert late.json()["code"] == "contract-already-signed"

    @pytest.mark.typesets
    async def test_typed_account_replaces_the_applications_unless_a_barred_decider_types_it(
        self, region: Region
    ) -> None:
        office, application, mistyped = region.office, await region.grant(), "KZ75125KZT2069100100"
        payment = PaymentDetails(iban=Personal(person=application, text=mistyped))
        await office.deliver_event(
            "intake", str(application), ApplicantDetailsGiven(happened_at=RECEIVED_AT, payment=payment)
        )
        office.grants[ASEL] += office.grants[HEAD]
        path, requisites = f"/contracts/{application}", {"applicant": {"account": self.IBAN}}
        refused = await office.put(ASEL, f"{path}/requisites", requisites=requisites)
        assert refused.json()["code"] == "decider-may-not-pay"

        assert (await office.put(HEAD, f"{path}/requisites", requisites=requisites)).is_success
        contract = await region.read_pdf(f"{path}/paper")
        assert (self.IBAN in contract, mistyped in contract) == (True, False)

    @pytest.mark.typesets
    async def test_result_documents_ask_for_the_blanks_and_state_the_lower_sum(self, office: CommissionDriver) -> None:
        edition = json.loads(load_all_editions()["karaganda-2019/infrastructure"].text)
        edition["procedure"]["body"]["kind"] = "competition-commission"
        edition["procedure"]["given"]["papers"] = ["contract", "extract"]
        region = await open_region(office, edition)
        application = await region.admit("5000000.00")
        sitting = await region.begin_sitting(application)
        await region.vote(sitting, application, "3000000")
        await office.sign_and_approve_protocol(sitting)
        form = (await self.find_commands(office, FARIDA, application))["prepare-result"]["form"]
        assert form["properties"]["requisites"]["required"] == ["provider", "applicant"]

        provider = {"bin": "100140000003", "address": "Әлиханов көшесі, 13", "account": self.IBAN}
        requisites = {"provider": provider, "applicant": {"account": self.IBAN}}
        await office.post_ok(FARIDA, f"/results/{application}", requisites=requisites)
        contract, extract = [
            await region.read_pdf(f"/results/{application}/papers/{k}") for k in ("contract", "extract")
        ]
        assert (contract.count(self.IBAN), "3 000 000" in contract, "5 000 000" in contract) == (2, True, False)
        assert extract.index("5 000 000") < extract.index("Выделенная сумма") < extract.index("3 000 000")

        await office.hold_requests(region.code)
        office.grants[FARIDA] += office.grants[HEAD]
        own, others = [(await self.find_commands(office, who, application))["sign-result"] for who in (FARIDA, HEAD)]
        assert (bool(own["blocked"]), others["blocked"]) == (True, None)
        papers = own["form"]["properties"]["papers"]["const"]
        refused = await office.post(FARIDA, f"/results/{application}/signature", papers=papers)
        assert refused.json()["code"] == "account-needs-second-official"
        assert self.IBAN in str(others)

    async def test_company_must_name_its_signatory(self, region: Region, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr("services.commission.contract.requisites.is_company", lambda _: True)
        office, application = region.office, await region.grant()
        path, digest = f"/contracts/{application}", await office.complete_contract(application)
        refusal = await office.post_refused(HEAD, f"{path}/signatures", party="provider", digest=digest)
        assert refusal == "signatory-not-named"
        await office.put(application, f"{path}/requisites", requisites={"applicant": {"signatory": "директор"}})
        digest = await office.get_contract_digest(application)
        await office.post_ok(HEAD, f"{path}/signatures", party="provider", digest=digest)

    async def test_contract_with_blanks_cannot_be_signed(self, region: Region) -> None:
        office, application = region.office, await region.grant()
        signature = {"party": "provider", "digest": await office.get_contract_digest(application)}
        assert (
            await office.post_refused(HEAD, f"/contracts/{application}/signatures", **signature)
            == "contract-has-blanks"
        )


async def test_operator_learns_whether_a_budget_is_set_but_not_its_amount(region: Region) -> None:
    async def get_this_year(account: UUID) -> Any:
        return next(p for p in await region.office.get_json(account, "/budgets") if p["provider"] == region.code)[
            "years"
        ][0]

    assert await get_this_year(OPERATOR) == {"year": 2019, "is_set": False, "amounts": None}
    await region.set_budget("4000000")
    assert await get_this_year(OPERATOR) == {"year": 2019, "is_set": True, "amounts": None}
    assert (await get_this_year(HEAD))["amounts"]["available"] == "4000000.00"


@pytest.mark.parametrize(("since", "grants_this_year"), [("2019-12-31", True), ("2020-01-01", False)])
async def test_provider_grants_from_the_year_in_which_its_act_takes_effect(office, since, grants_this_year) -> None:
    edition = json.loads(load_test_edition().text)
    edition["act"]["in_force"] |= {"since": since, "until": None}
    region = await open_region(office, edition)
    [provider] = [p for p in await office.get_json(OPERATOR, "/budgets") if p["provider"] == region.code]
    assert (provider["is_active"], provider["grants_this_year"]) == (True, grants_this_year)


@pytest.mark.parametrize("changes_provider", [False, True])
async def test_provider_stops_granting_when_a_later_edition_ends_its_act(office, changes_provider) -> None:
    edition = json.loads(load_test_edition().text)
    edition["act"] |= {"code": f"ended-{changes_provider:d}", "in_force": {"since": "2018-01-01"}}
    region = await open_region(office, edition)
    edition["act"]["in_force"]["until"] = "2019-01-01"
    if changes_provider:
        edition["procedure"]["provider"]["code"] = "successor"
    ended = parse_edition(canonical(edition))
    event = intake.EditionPublished(happened_at=RECEIVED_AT, procedure=ended.edition.code, edition=ended.text)
    await office.deliver_event("intake", ended.digest, event)
    [provider] = [p for p in await office.get_json(OPERATOR, "/budgets") if p["provider"] == region.code]
    assert (provider["is_active"], provider["grants_this_year"]) == (False, False)
