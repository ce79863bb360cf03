"""Who may correct a report, until when, and what a correction changes."""

from uuid import UUID

from shared.case.reports import collect_reports
from shared.contracts.commission import ApplicationDetermined
from shared.identity.roles import Role
from tests.expertise.driver import ExpertiseDriver
from tests.expertise.household import Household
from tests.support.service_driver import get_refusal


async def file_positive_report(expertise: ExpertiseDriver, application: UUID, step: str, office: str) -> None:
    official, path = expertise.create_official(Role.EXECUTOR, office), f"/applications/{application}/reports"
    await expertise.post_ok(official, path, step=step, outcome="positive", findings="-")


async def refuse_correction(expertise: ExpertiseDriver, application: UUID, step: str, office: str) -> tuple[int, str]:
    official = expertise.create_official(Role.EXECUTOR, office)
    path = f"/applications/{application}/reports/corrections"
    return get_refusal(await expertise.post(official, path, step=step, outcome="negative", findings="-", reason="-"))


async def test_report_is_corrected_only_by_its_office_between_its_filing_and_the_decision(
    expertise: ExpertiseDriver,
) -> None:
    well = await expertise.create_admitted_application("ertis-2025/well.yaml", "2025-04-07 10:00+05:00")
    assert await refuse_correction(expertise, well, "inspection", "ertis-basin") == (409, "nothing-reported")
    await file_positive_report(expertise, well, "inspection", "ertis-basin")
    assert await refuse_correction(expertise, well, "inspection", "ertis-land") == (403, "not-your-provider")
    await expertise.deliver_step("commission", well, "determine", ApplicationDetermined, "granted")
    assert await refuse_correction(expertise, well, "inspection", "ertis-basin") == (409, "decided-on-it")


async def test_outcome_that_chose_the_next_step_cannot_be_corrected(expertise: ExpertiseDriver) -> None:
    house = await expertise.create_admitted_application("mysal-2023/guest-house.yaml", "2024-03-11 10:00+05:00")
    await file_positive_report(expertise, house, "sanitary", "sanitary")
    await file_positive_report(expertise, house, "fire-safety", "fire")
    assert await refuse_correction(expertise, house, "sanitary", "sanitary") == (422, "outcome-set-the-way")


async def test_corrected_income_is_assessed_again(expertise: ExpertiseDriver, household: Household) -> None:
    """Two people, three months: 600 000 / 6 = 100 000 a head, above 12 818.40."""
    await household.report_low_income()
    offers = await expertise.get_json(household.executor, f"{household.path}/commands")
    [path] = [offer["href"].removeprefix(expertise.prefix) for offer in offers if offer["name"] == "correct-income"]
    incomes = {"0": "600000", "1": "0"}
    await expertise.post_ok(household.executor, path, incomes=incomes, findings="-", reason="Пропущен ноль.")
    report = collect_reports(await expertise.load_case(household.application))["income"]
    assert report.latest.income
    assert (report.outcome, report.latest.income.per_head.text) == ("negative", "100000.00")
