"""A commission votes on a benefit that has a formula."""

from services.intake.cases.projection_context import load_register_projection_context
from services.intake.offices.register.rows import build_case_register_rows
from tests.commission.office import FARIDA, HEAD, CommissionDriver
from tests.commission.providers import open_provider
from tests.commission.successors import TITLE
from tests.support.law_today import take_over_procedure

BENEFITS = [
    {"code": "half", "amount": "costs / 2", **TITLE},
    {"code": "capped", "amount": "costs", "up_to": True, **TITLE},
    {"code": "small", "tenge": "10", "when": "costs < 100", **TITLE},
]


async def test_commission_sees_the_calculated_sum(shared_office: CommissionDriver) -> None:
    office, edition = shared_office, take_over_procedure("example-2026/hardship", "voted-formula")
    edition["act"]["example"] = False
    edition["procedure"]["form"]["fields"] = [{"code": "costs", "type": "tenge", "title": TITLE["title"]}]
    edition["procedure"]["gives"]["what"] += BENEFITS
    provider = await open_provider(office, edition, "2026-03-02 10:00")
    application = await provider.register_poor_household(project={"title": "-", "other": {"costs": "24690"}})
    sitting = await provider.convene(application)
    await provider.record_results(sitting, {"application": application, "what": "half", "votes": "for"})
    assert (await office.get_json(HEAD, f"/applications/{application}/verdict"))["sum"] == "12345.00"
    table = await office.get_json(FARIDA, f"{sitting}/results")
    options = {option["what"]: option["payment"] for option in table["rows"][str(application)]["options"]}
    assert (options["half"], options["capped"], "small" in options) == ("12345.00", "24690.00", False)
    assert "12 345" in " ".join(table["sitting"]["items"][0]["proposed"].split())
    events = await office.store.read_integration_events_for_subjects([str(application)])
    context = await load_register_projection_context(office.store, office.vault, events)
    [row] = build_case_register_rows(str(application), events, context)
    assert row["proposed"] is None  # The register converts only a count of an index to tenge.
    await provider.sign_protocol(sitting)
    await office.post_ok(HEAD, f"/determinations/{application}/grant")
    assert (await office.get_json(HEAD, f"/budgets/{provider.code}/2026"))["reserved"] == "12345.00"
