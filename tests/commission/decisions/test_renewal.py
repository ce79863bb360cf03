"""A permit for a well is valid for twelve months, and renewable in its last 30 days."""

import json
from pathlib import Path
from uuid import UUID

from shared.case.money.benefit_texts import describe_benefit
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.intake import ApplicationAdmitted
from shared.procedure.editions import load_procedure_file
from tests.commission.office import HEAD, CommissionDriver
from tests.commission.providers import Provider, open_provider
from tests.support.service_driver import get_refusal

WELL_FILE = Path(__file__).parents[2] / "reglament/ertis-2025/well.yaml"
UNCLEAR = (422, "which-right-is-renewed")


async def apply_for_permit(provider: Provider, day: str) -> UUID:
    provider.set_clock(f"{day} 10:00")
    application = await provider.register(mark="one person")
    await provider.office.deliver_step("intake", application, "check", ApplicationAdmitted, "admitted")
    await provider.file_report(application, "inspection")
    return application


async def test_renewed_permit_starts_when_the_old_one_ends_and_renews_it_once(shared_office: CommissionDriver) -> None:
    """The first permit is valid until 10 April 2026 and renewable from 12 March. The renewal runs until 10 April 2027."""
    office = shared_office
    provider = await open_provider(office, json.loads(load_procedure_file(WELL_FILE).text), "2025-04-11 10:00")
    first = await apply_for_permit(provider, "2025-04-11")
    await office.post_ok(HEAD, f"/determinations/{first}/grant", what="permit")
    await office.notify_applicant(first, "granted")
    number = (await office.load_case(first)).registered.number
    early, second, third = [await apply_for_permit(provider, f"2026-03-{day}") for day in (11, 12, 13)]
    renewing = {"what": "permit", "renews": number}
    assert get_refusal(await office.post(HEAD, f"/determinations/{early}/grant", **renewing)) == UNCLEAR
    assert get_refusal(await office.post(HEAD, f"/determinations/{second}/grant", what="permit")) == UNCLEAR
    form = (await provider.list_commands(HEAD, f"/applications/{second}"))["grant-service"]["form"]
    assert [choice["const"] for choice in form["properties"]["renews"]["oneOf"]] == [number, "separate"]
    assert (form["required"], form["properties"]["what"]) == (["what", "renews"], {"const": "permit"})

    await office.post_ok(HEAD, f"/determinations/{second}/grant", **renewing)
    case = await office.load_case(second)
    decision = case.get_latest_event(ApplicationDetermined)
    assert decision
    assert decision.gives
    words = describe_benefit(case.procedure, decision.gives)
    assert words["what"]["en"] == f"Permit for a well (renews {number}, first day: 11 April 2026)"
    assert words["last"]["en"] == "10 April 2027"
    assert get_refusal(await office.post(HEAD, f"/determinations/{third}/grant", **renewing)) == UNCLEAR
