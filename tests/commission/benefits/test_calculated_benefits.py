"""A benefit whose formula gives each month its own sum. Applications arrive on 11 April 2016, when the MCI is 2,121."""

from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from services.commission.benefits.entitlement import indexation
from shared.case.money.recalculations import get_current_benefit, list_recalculations
from shared.contracts.intake import FigureSet
from shared.kernel.commands import chunks
from tests.commission.calculated import (
    FIELDS,
    MONTHLY,
    apply,
    get_decision,
    list_payments,
    recalculate,
    require_journal_to_agree,
)
from tests.commission.district import District
from tests.commission.lists import load_memorial_days_edition
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import (
    TITLE,
    create_successor,
    get_entitlement,
    grant,
    load_current_case,
    replace_grant,
)

UNEVEN = "rate if month < date(2016, 5, 1) else 0 if month < date(2016, 6, 1) else rate / 3"
BENEFITS = [
    {"code": "uneven", "amount": UNEVEN, "until": "add_months(received, 3)", **MONTHLY},
    {"code": "capped", "amount": UNEVEN, "up_to": True, "times": 3, **MONTHLY},
    {"code": "long", "amount": "rate", "times": 11, **MONTHLY},
    {"code": "indexed", "amount": "poverty_line - rate", "indexed": True, "times": 4, **MONTHLY},
    {"code": "into-winter", "amount": "poverty_line - rate", "indexed": True, "times": 9, **MONTHLY},
    {"code": "purchase", "amount": "rate", "once_for": "animals.tag", **TITLE},
    {"code": "upkeep", "amount": "rate", "once_for": "animals.tag", "times": 2, **MONTHLY},
]


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    return await set_up_district(shared_office)


async def set_up_district(office: CommissionDriver) -> District:
    district = await District(office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, once_a_year=None)
    return district


async def test_each_month_is_paid_and_claimed_back_at_its_own_sum(district: District) -> None:
    application = await apply(district)
    assert await grant(district, application, "uneven") is None
    assert await list_payments(district, application) == [(4, "1000.00"), (6, "333.33"), (7, "333.33")]
    calculation = (await get_decision(district, application)).calculation
    assert calculation
    assert (calculation.total, calculation.answers["rate"]) == ("1666.66", "1000")
    assert await district.get_reserved_and_owed() == ("1666.66", "0.00")
    assert "333,33" in (await get_entitlement(district, application))["gives"]["sum"]
    assert await district.issue_pay_list() == [(0, "1000.00")]
    district.set_date(5, 20)
    assert await district.issue_pay_list() == []
    district.set_date(6, 20)
    assert await district.issue_pay_list() == [(0, "333.33")]
    await district.record_circumstance(0, "2016-06-02")
    assert await district.get_reserved_and_owed() == ("1333.33", "333.33")


async def test_grant_without_a_known_payment_is_refused(district: District) -> None:
    unanswered = await district.create_application(0)
    problem = (await district.office.post(HEAD, f"/determinations/{unanswered}/grant", what="uneven")).json()
    assert problem["code"] == "answers-missing"
    assert "SZK/2016/" in problem["detail"], "a ranking must say which of its cases lacks them"
    assert any(title in problem["detail"] for title in FIELDS[0]["title"].values())
    assert await grant(district, await apply(district, rate="0"), "uneven") == "nothing-to-pay"
    assert await district.get_reserved_and_owed() == ("0.00", "0.00")


async def test_refusal_stores_its_calculation(district: District) -> None:
    application = await district.create_application(0)
    ground = (await load_current_case(district, application)).procedure.refusal_grounds[0].code
    await district.office.post_ok(HEAD, f"/determinations/{application}/refusal", ground=ground, reasons="-")
    calculation = (await get_decision(district, application)).calculation
    assert calculation
    assert calculation.missing == ("rate",)


async def test_formula_is_the_ceiling_of_each_payment(district: District) -> None:
    application = await apply(district)
    assert await grant(district, application, "capped") == "amount-missing"
    assert await grant(district, application, "capped", count="1000.01") == "more-than-allowed"
    assert await grant(district, application, "capped", count="500") is None
    assert await list_payments(district, application) == [(4, "500.00"), (6, "333.33")]


async def test_months_of_an_earlier_grant_are_not_paid_again(district: District) -> None:
    assert await grant(district, await apply(district), "uneven") is None
    assert await grant(district, await apply(district), "uneven") == "given-already"
    district.set_date(6, 20)
    later = await district.create_application(0, received_at=datetime(2016, 6, 14, tzinfo=UTC), answers={"rate": "900"})
    assert await grant(district, later, "uneven") is None
    assert await list_payments(district, later) == [(8, "300.00"), (9, "300.00")]


async def test_payment_of_a_coming_year_counts_once_its_budget_is_entered(district: District) -> None:
    assert await grant(district, await apply(district), "long") is None
    assert await district.get_reserved_and_owed() == ("9000.00", "0.00")
    await district.set_budget("3000.00", 2017)
    assert (await district.office.get_json(HEAD, f"/budgets/{district.code}/2017"))["reserved"] == "2000.00"
    assert await grant(district, await apply(district, 1), "long") == "budget-spent"


async def test_value_is_paid_for_once_whoever_applies(district: District) -> None:
    assert await grant(district, await apply(district, 0, "KZ 01-a", "KZ02"), "purchase") is None
    second = await apply(district, 1, "KZ03", "kz01A")
    problem = (await district.office.post(HEAD, f"/determinations/{second}/grant", what="purchase")).json()
    assert problem["code"] == "value-already-paid-for"
    assert await grant(district, await apply(district, 0, "KZ03"), "purchase") is None
    stored = await district.office.store.pool.fetch(
        "select stream, data::text from events where stream like 'recipient:%'"
    )
    assert not any("kz03" in "".join(row).lower() for row in stored)


async def test_value_is_paid_for_once_in_a_month(district: District) -> None:
    assert await grant(district, await apply(district, 0, "A"), "upkeep") is None
    assert await grant(district, await apply(district, 1, "A", "B"), "upkeep") == "value-already-paid-for"
    renewal = await apply(district, 1, "A")
    assert await grant(district, renewal, "upkeep") is None
    assert await list_payments(district, renewal) == [(6, "1000.00"), (7, "1000.00")]


async def test_corrected_decision_frees_its_values(district: District) -> None:
    await district.publish_edition(False, notifies=True, what=BENEFITS, fields=FIELDS, once_a_year=None)
    mistaken, other = await apply(district, 0, "A"), await apply(district, 1, "A")
    assert await grant(district, mistaken, "purchase") is None
    await district.office.post_ok(HEAD, f"/determinations/{mistaken}/corrections/grant", what="uneven", correction="-")
    assert await grant(district, other, "purchase") is None


async def test_stopped_benefit_cannot_resume_once_its_value_is_granted_again(district: District) -> None:
    stopped = await apply(district, 0, "A")
    assert await grant(district, stopped, "purchase") is None
    await district.record_circumstance(0, "2016-04-19")
    assert await grant(district, await apply(district, 1, "A"), "purchase") is None
    assert await district.lift_circumstance(0, "mistaken") == "value-already-paid-for"


async def enter_figure(district: District, since: date, tenge: str) -> None:
    figure = FigureSet(
        happened_at=district.office.clock.at, figure="poverty-line", since=since, tenge=tenge, source="-"
    )
    await district.office.deliver_event("intake", f"figures:{load_memorial_days_edition().edition.act.code}", figure)
    await district.office.wait_until_processed()


async def test_provisional_months_are_indexed_once(
    own_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    district = await set_up_district(own_office)
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 1)
    await enter_figure(district, date(2016, 4, 1), "1000.00")
    first, second = await apply(district, 0, rate="0"), await apply(district, 1, rate="900")
    assert [await grant(district, one, "indexed") for one in (first, second)] == [None, None]
    gives = (await get_decision(district, first)).gives
    assert gives
    assert [payment.provisional for payment in gives.schedule or ()] == [False, False, False, True]
    await district.set_budget("4400.00")
    district.set_date(7, 5)
    assert await district.issue_pay_list() == [(0, "4000.00"), (1, "400.00")]
    for _ in range(2):
        await enter_figure(district, date(2016, 7, 1), "1250.00")
    assert await district.get_reserved_and_owed() == ("4900.00", "0.00")
    assert await district.issue_pay_list() == [(0, "250.00"), (1, "250.00")]
    [change] = list_recalculations(await load_current_case(district, second))
    assert change.gives
    assert (change.since, change.gives.total) == (date(2016, 7, 1), "650.00")
    await require_journal_to_agree(district)


async def test_stopped_month_is_indexed_although_another_grant_covers_it(own_office: CommissionDriver) -> None:
    """The first grant resumes once the second is stopped, and pays three months of 1,000 and July's 1,250."""
    district = await set_up_district(own_office)
    await enter_figure(district, date(2016, 4, 1), "1000.00")
    first, second = await apply(district, rate="0"), await apply(district, rate="0")
    stop = {"ground": "moved-away", "since": "2016-04-15"}
    assert await grant(district, first, "indexed") is None
    await district.office.post_ok(EXECUTOR, f"/entitlements/{first}/stop", **stop)
    assert await grant(district, second, "indexed") is None
    await enter_figure(district, date(2016, 7, 1), "1250.00")
    await district.office.post_ok(EXECUTOR, f"/entitlements/{second}/stop", **stop)
    await district.office.post_ok(EXECUTOR, f"/entitlements/{first}/resumption", ground="moved-away", reason="-")
    district.set_date(7, 5)
    assert await district.issue_pay_list() == [(0, "4250.00")]
    await require_journal_to_agree(district)


async def test_figure_from_a_file_indexes_a_repaid_month_too(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    for since in (date(2016, 4, 1), date(2016, 7, 1)):
        await enter_figure(district, since, "1250.00")
    plain, repaid = await apply(district, 0, rate="250"), await apply(district, 1, rate="250")
    assert [await grant(district, one, "into-winter") for one in (plain, repaid)] == [None, None]
    district.set_date(10, 20)
    assert await district.issue_pay_list() == [(0, "7000.00"), (1, "7000.00")]
    assert await recalculate(district, repaid, "2016-10-01", rate="350") is None
    await district.office.post_ok(EXECUTOR, f"/entitlements/{repaid}/returns", sum="100", reference="PP-21")
    figures = tmp_path / "figures.yaml"
    figures.write_text("poverty-line: {title: {kk: a, ru: a, en: a}, since: {2016-10-01: {tenge: '1300', source: a}}}")
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))
    for _ in range(2):
        await indexation.index_by_figures_in_files(district.office.node)
    for application, sums in ((plain, ["1050.00"] * 3), (repaid, ["950.00"] * 3)):
        gives = get_current_benefit(await load_current_case(district, application))
        assert gives
        assert [payment.sum for payment in (gives.schedule or ())[6:]] == sums
    assert await district.issue_pay_list() == [(0, "50.00"), (1, "50.00")]
    await require_journal_to_agree(district)


async def enter_lines_until_september(district: District) -> None:
    for since in (date(2016, 4, 1), date(2016, 7, 1)):
        await enter_figure(district, since, "1000.00")


def write_line_of_october(monkeypatch: pytest.MonkeyPatch, folder: Path, tenge: str) -> None:
    """An entered figure would stay for this file's other tests."""
    figures = folder / f"{tenge}.yaml"
    since = f"{{2016-10-01: {{tenge: '{tenge}', source: a}}}}"
    figures.write_text(f"poverty-line: {{title: {{kk: a, ru: a, en: a}}, since: {since}}}")
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))


async def test_successor_keeps_what_was_indexed_after_the_complaint(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The successor's own formula gives 9,600, which is more than the 9,000 that were contested."""
    await enter_lines_until_september(district)
    old = await apply(district, rate="0")
    assert await grant(district, old, "into-winter") is None
    successor = await create_successor(district, old)
    write_line_of_october(monkeypatch, tmp_path, "1400")
    await indexation.index_by_figures_in_files(district.office.node)
    write_line_of_october(monkeypatch, tmp_path, "1200")
    assert await grant(district, successor, "into-winter") is None
    assert (await list_payments(district, successor))[-1] == (12, "1400.00")


async def test_indexation_grants_no_month_that_was_left_out(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The recalculation gives up all the months, and the second grant then frees them again."""
    await enter_lines_until_september(district)
    first, second = await apply(district, rate="0"), await apply(district, rate="0")
    stop = {"ground": "moved-away", "since": "2016-04-15"}
    assert await grant(district, first, "into-winter") is None
    await district.office.post_ok(EXECUTOR, f"/entitlements/{first}/stop", **stop)
    assert await grant(district, second, "into-winter") is None
    assert await recalculate(district, first, "2016-04-01", rate="0") is None
    await district.office.post_ok(EXECUTOR, f"/entitlements/{second}/stop", **stop)
    write_line_of_october(monkeypatch, tmp_path, "1250")
    await indexation.index_by_figures_in_files(district.office.node)
    assert [change.is_indexation for change in list_recalculations(await load_current_case(district, first))] == [False]


async def test_reduction_of_a_paid_month_is_owed(district: District) -> None:
    application = await apply(district, rate="900")
    assert await grant(district, application, "uneven") is None
    district.set_date(6, 20)
    assert await district.issue_pay_list() == [(0, "1200.00")]
    assert await recalculate(district, application, "2016-06-01", rate="0") is None
    assert await district.get_reserved_and_owed() == ("1200.00", "300.00")
    await district.office.post_ok(EXECUTOR, f"/entitlements/{application}/returns", sum="300", reference="PP-22")
    await require_journal_to_agree(district)


async def test_recalculation_moves_a_value_from_its_month_on(district: District) -> None:
    first, second = await apply(district, 0, "A", "B"), await apply(district, 1, "C")
    assert [await grant(district, one, "upkeep") for one in (first, second)] == [None, None]
    assert await recalculate(district, second, "2016-05-01", "C", "B", rate="2000") == "value-already-paid-for"
    assert await recalculate(district, first, "2016-05-01", "A", rate="500") is None
    assert await recalculate(district, second, "2016-04-01", "C", "B", rate="2000") == "value-already-paid-for"
    assert await recalculate(district, second, "2016-05-01", "C", "B", rate="2000") is None


async def test_successor_holds_the_values_of_the_sums_that_it_keeps(district: District) -> None:
    old = await apply(district, 0, "A")
    assert await grant(district, old, "upkeep") is None
    assert await recalculate(district, old, "2016-05-01", "A", "B", rate="2000") is None
    await replace_grant(district, old, "upkeep")
    assert await grant(district, await apply(district, 1, "B", "C"), "upkeep") == "value-already-paid-for"


async def test_successor_keeps_what_a_recalculation_had_added(district: District) -> None:
    old = await apply(district, rate="900")
    assert await grant(district, old, "uneven") is None
    assert await recalculate(district, old, "2016-07-01", rate="1500") is None
    successor = await replace_grant(district, old, "uneven")
    assert await list_payments(district, successor) == [(4, "900.00"), (6, "300.00"), (7, "500.00")]
