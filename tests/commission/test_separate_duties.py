"""Checking, deciding and paying take different people."""

import json
from uuid import uuid4

import pytest

from shared.contracts.canonical import canonical
from shared.contracts.intake import ApplicationAdmitted, PolicySet
from shared.procedure.editions import parse_edition
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import District
from tests.commission.hardship_cases import HardshipCase
from tests.commission.lists import CHECKED_AT, PeopleList, set_budget
from tests.commission.office import ASEL, BOLAT, EXECUTOR, FARIDA, HEAD, OPERATOR, PROVIDER, STARTS_AT
from tests.support.law_today import build_hardship, remove_examination
from tests.support.upgrades import repeat_migration


async def test_voter_does_not_pay_but_the_secretary_who_only_signed_may(shared_office):
    office = shared_office
    edition = json.loads(remove_examination(build_hardship("duties")).text)
    edition["procedure"]["body"]["secretary_signs"] = {"assumed": True}
    case = await HardshipCase.register(office, parse_edition(canonical(edition)))
    await case.form_body()
    await case.conclude(await case.begin_sitting(), votes="for", what="hardship", count="60")
    await case.grant_and_notify()
    office.grants[BOLAT] = office.grants[FARIDA] = office.grants[EXECUTOR]
    account = {"iban": "KZ86125KZT5004100100"}
    refused = await office.put(BOLAT, f"{case.entitlement}/account", **account)
    assert (refused.status_code, refused.json()["code"]) == (403, "decider-may-not-pay")
    (await office.put(FARIDA, f"{case.entitlement}/account", **account)).raise_for_status()
    assert await office.post_refused(BOLAT, f"{case.entitlement}/payments") == "decider-may-not-pay"
    await office.wait_until_processed()
    await office.post_refused(BOLAT, f"/payments/{case.provider}/pay-lists")
    await office.post_ok(FARIDA, f"{case.entitlement}/payments")


class TestUpgrade:
    @pytest.fixture
    def upgrade(self, shared_office, postgres):
        migration = "commission/migrations/0014_earlier_cases.sql"
        return lambda: repeat_migration(postgres, shared_office.store, migration, "earlier_cases")

    async def check_list_as_head(self, office, provider):
        await set_budget(office, provider, "1000000")
        listed = await PeopleList.register(office, provider, uuid4().hex)
        await listed.deliver_proposal()
        await listed.deliver_people()
        case = await office.load_case(listed.application, "intake")
        step = case.build_step_completion_data("check", outcome="admitted", at=CHECKED_AT)
        admission = ApplicationAdmitted(happened_at=CHECKED_AT, step=step, people=1)
        await office.deliver_event("intake", str(listed.application), admission, author=HEAD)
        return listed

    async def test_checker_decides_only_a_case_from_before_the_upgrade(self, office, upgrade):
        earlier = await self.check_list_as_head(office, "small")
        await upgrade()
        later = await self.check_list_as_head(office, "small")
        await earlier.approve()
        assert await office.post_refused(HEAD, f"/determinations/{later.application}/grant") == "checker-may-not-decide"

    @pytest.mark.parametrize(("switches", "code"), [((True,), "checker-may-not-decide"), ((True, False), None)])
    async def test_provider_that_had_separate_duties_is_not_exempt(self, office, upgrade, switches, code):
        provider = f"strict-{len(switches)}"
        for is_on in switches:
            switch = PolicySet(happened_at=CHECKED_AT, provider=provider, policy="separate-duties", on=is_on)
            await office.deliver_event("intake", "policies", switch)
        listed = await self.check_list_as_head(office, provider)
        await upgrade()
        await District(office, provider).set_up()
        assert (await office.post(HEAD, f"/determinations/{listed.application}/grant")).json().get("code") == code

    async def test_decider_pays_an_earlier_case_but_not_alone(self, office, upgrade):
        district = await District(office).set_up()
        path = f"/entitlements/{await district.create_grant(0)}/payments"
        office.grants[HEAD] += office.grants[EXECUTOR]
        await hold_requests(district)
        assert await office.post_refused(HEAD, path) == "decider-may-not-pay"
        await upgrade()
        await office.post_ok(HEAD, path)
        [request] = await get_waiting_paths(district)
        assert await office.post_refused(HEAD, f"{request}/approval") == "second-official-needed"
        await office.post_ok(EXECUTOR, f"{request}/approval")

    async def test_body_of_two_hears_only_earlier_cases(self, office, upgrade):
        office.body = await office.post_ok(OPERATOR, "/bodies", kind="competition-commission", provider=PROVIDER)
        for account, seat in ((ASEL, "chair"), (BOLAT, "member"), (FARIDA, "secretary")):
            await office.appoint(account, seat)
        earlier = await office.create_admitted_application()
        await upgrade()
        sitting = {"body": office.body, "starts_at": STARTS_AT, "place": "3"}
        agenda = [earlier, await office.create_admitted_application()]
        assert await office.post_refused(EXECUTOR, "/sittings", agenda=agenda, **sitting) == "body-too-small"
        await office.begin_sitting(await office.convene_sitting(earlier), present=(ASEL, BOLAT))
