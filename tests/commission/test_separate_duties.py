"""The policy `separate-duties`: checking, deciding and paying take different people."""

import json

from shared.contracts.canonical import canonical
from shared.contracts.intake import ApplicationAdmitted
from shared.procedure.editions import parse_edition
from tests.commission.hardship_cases import HardshipCase
from tests.commission.lists import CHECKED_AT, PeopleList, set_budget
from tests.commission.office import BOLAT, EXECUTOR, FARIDA, HEAD
from tests.support.law_today import build_hardship, remove_examination


async def test_one_person_may_check_and_decide_while_the_policy_is_off(shared_office):
    """Another provider has switched the policy on."""
    office = shared_office
    await set_budget(office, "district", "1000000")
    listed = await PeopleList.register(office, "district", "Айгүл")
    await listed.deliver_proposal()
    await listed.deliver_people()
    case = await office.load_case(listed.application, "intake")
    step = case.build_step_completion_data("check", outcome="admitted", at=CHECKED_AT)
    admission = ApplicationAdmitted(happened_at=CHECKED_AT, step=step, people=1)
    await office.deliver_event("intake", str(listed.application), admission, author=HEAD)
    await listed.approve()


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
