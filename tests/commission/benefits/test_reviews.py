"""Three people with 180,000 tenge of income in a quarter get 60,000 a month from April to June, at a line of 40,000."""

from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest

from services.commission.decisions.review import subscription
from services.intake.cases.takeover.claims import find_claim
from services.intake.cases.takeover.projections import list_all_members
from shared.case.disputes.reduction import find_reduction_hearing
from shared.case.money.recalculations import find_household_of_month
from shared.contracts.delivery import NoticeHandedOver
from shared.contracts.intake import ApplicantErased, OfficialNamed
from shared.contracts.personal import Personal
from shared.contracts.successors import DecisionCancelled
from shared.kernel.commands import chunks
from tests.commission.calculated import require_journal_to_agree
from tests.commission.debts import undo_reduction
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.reviews import (
    BENEFITS,
    CHILD,
    FIELDS,
    NEWBORN,
    SHORTFALL,
    SPOUSE,
    build_answers,
    enter_figure,
    follow_review,
    get_thousands,
    is_named_before_payment,
    keep,
    list_causes,
    recalculate,
    set_up_district,
)
from tests.commission.revocations import complain, decide
from tests.commission.successors import TITLE, create_successor, grant, load_current_case, replace_grant

FAILING = "1 / (poverty_line - 40000)"


@pytest.fixture
async def district(shared_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    return await set_up_district(shared_office, monkeypatch)


@pytest.fixture
async def only_district(own_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    """All districts have one deciding office, so the shared service would add other tests' reviews to its work."""
    return await set_up_district(own_office, monkeypatch)


async def grant_family(district: District, applicant: int = 0, what: str = "help") -> UUID:
    family = await district.create_application(*range(applicant, applicant + 3), answers=build_answers(2))
    assert await grant(district, family, what) is None
    return family


@pytest.mark.parametrize(
    ("ground", "why", "restored"), [("death", "mistaken", [60, 60, 60]), ("moved-away", "no-longer-so", [60, 20, 60])]
)
async def test_benefit_follows_a_members_circumstance(
    district: District, ground: str, why: str, restored: list[int]
) -> None:
    family = await grant_family(district)
    district.set_date(6, 2)
    assert await list_causes(district) == []
    await district.record_circumstance(SPOUSE, "2016-05-01", ground)
    assert await list_causes(district) == ["member-reported"]
    assert await follow_review(district, family) == [60, 20, 20]
    assert await district.lift_circumstance(SPOUSE, why, ground) is None
    assert await list_causes(district) == ["report-withdrawn"]
    assert await is_named_before_payment(district, family)
    assert await follow_review(district, family) == restored


async def read_review_work(district: District, account: UUID = HEAD, part: str = "all") -> list[tuple[Any, ...]]:
    await list_causes(district)
    groups = (await district.office.get_json(account, f"/current-work?part={part}"))["groups"]
    return [
        (group["count"], group["late"], group["today"], [UUID(item["application"]) for item in group["items"]])
        for group in groups
        if group["kind"] == "review"
    ]


async def test_reviews_are_the_deciding_officials_work_by_deadline(only_district: District) -> None:
    """Ten working days from 1 and 2 June end on 15 and 16 June."""
    late, today = await grant_family(only_district), await grant_family(only_district, 3)
    for day, member in ((1, SPOUSE), (2, 4)):
        only_district.set_date(6, day)
        await only_district.record_circumstance(member, "2016-05-01")
        await list_causes(only_district)
    only_district.set_date(6, 16)
    assert await read_review_work(only_district, EXECUTOR) == []
    for part, listed in (("all", [late, today]), ("late", [late]), ("today", [today])):
        assert await read_review_work(only_district, part=part) == [(2, 1, 1, listed)]


async def test_review_is_no_work_while_its_reduction_is_heard(only_district: District) -> None:
    family = await grant_family(only_district)
    await only_district.record_circumstance(SPOUSE, "2016-04-19")
    assert await read_review_work(only_district) == [(1, 0, 0, [family])]
    only_district.office.clock.at = datetime(2026, 4, 9, 5, tzinfo=UTC)  # The law had no hearing in 2016.
    await recalculate(only_district, family, 5, CHILD, announce=True)
    assert (await list_causes(only_district), await read_review_work(only_district)) == (["member-reported"], [])


async def test_review_is_no_work_of_a_member_of_its_family(only_district: District) -> None:
    family, relative = await grant_family(only_district), uuid4()
    await only_district.record_circumstance(SPOUSE, "2016-04-19")
    office = only_district.office
    office.grants[relative] = office.grants[HEAD]
    await office.vault.create_key(relative)
    number = Personal(person=relative, text=IINS[CHILD])
    named = OfficialNamed(happened_at=office.clock.at, called=number, number=number)
    await office.deliver_event("intake", str(relative), named, relative)
    assert [await read_review_work(only_district, one) for one in (HEAD, relative)] == [[(1, 0, 0, [family])], []]


async def test_family_keeps_the_month_in_which_a_member_died(district: District) -> None:
    family = await grant_family(district)
    await district.record_circumstance(SPOUSE, "2016-04-19")
    assert await follow_review(district, family) == [60, 20, 20]
    successor = await replace_grant(district, family, "help")
    assert await list_causes(district) == ["member-reported", "recalculation-not-repeated"]
    assert await follow_review(district, successor) == [60, 20, 20]


async def test_each_member_keeps_their_own_month_beside_other_causes(district: District) -> None:
    family = await district.create_application(0, SPOUSE, CHILD, NEWBORN, answers=build_answers(3))
    assert await grant(district, family, "help") is None
    district.set_date(5, 25)
    await district.record_circumstance(SPOUSE, "2016-04-19")
    await district.record_circumstance(CHILD, "2016-05-20")
    await enter_figure(district, "41000.00")
    assert await follow_review(district, family) == [104, 63, 22]


async def test_death_is_reviewed_again_when_its_months_get_sums(district: District) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 4, SPOUSE, CHILD, income=360_000)
    await district.record_circumstance(SPOUSE, "2016-04-01")
    assert await keep(district, family) is None
    await undo_reduction(district, family)
    assert await follow_review(district, family) == [20, 20, 20]


async def test_death_of_the_earner_raises_its_own_month(district: District) -> None:
    answers = build_answers(2, income=0) | {"household.2.income": "180000.00"}
    family = await district.create_application(0, SPOUSE, CHILD, answers=answers)
    assert await grant(district, family, "help") is None
    await district.record_circumstance(SPOUSE, "2016-04-19")
    assert await follow_review(district, family) == [80, 80, 80]


async def test_only_a_permanent_circumstance_from_before_the_application_counts(district: District) -> None:
    await district.record_circumstance(SPOUSE, "2016-03-05")
    await district.record_circumstance(CHILD, "2016-03-05", "moved-away")
    family = await district.create_application(0, SPOUSE, CHILD, answers=build_answers(2))
    assert "review_after_grant" in str(await district.office.get_json(HEAD, f"/applications/{family}/commands"))
    assert await grant(district, family, "help") is None
    assert await follow_review(district, family) == [20, 20, 20]


async def test_stopped_months_need_no_review_until_they_are_resumed(district: District) -> None:
    await grant_family(district)
    for person in (SPOUSE, 0):
        await district.record_circumstance(person, "2016-04-15")
    assert await list_causes(district) == []
    await district.lift_circumstance(0, "mistaken")
    assert await list_causes(district) == ["member-reported"]


async def test_resumed_months_reopen_a_review_that_was_closed_without_them(district: District) -> None:
    """The spouse dies in April, and June is stopped. Without the spouse, June gets 20,000."""
    family = await grant_family(district)
    await district.record_circumstance(SPOUSE, "2016-04-15")
    district.set_date(6, 20)
    await district.record_circumstance(0, "2016-06-15")
    assert await keep(district, family) is None
    assert await list_causes(district) == []
    await district.lift_circumstance(0, "mistaken")
    assert await list_causes(district) == ["member-reported"]
    assert await follow_review(district, family) == [60, 60, 20]


async def test_keeping_a_benefit_closes_only_the_causes_that_were_seen(district: District) -> None:
    family = await grant_family(district)
    assert await keep(district, family) == "nothing-to-review"
    await district.record_circumstance(SPOUSE, "2016-04-15", "moved-away")
    seen = await district.office.get_json(HEAD, f"/applications/{family}/benefit-review")
    assert await list_causes(district) == ["member-reported"]
    assert await keep(district, family, causes_digest=seen["digest"]) is None
    assert await list_causes(district) == []
    await enter_figure(district, "39000.00")
    assert await keep(district, family, causes_digest=seen["digest"]) == "review-causes-changed"
    assert await follow_review(district, family) == [57, 57, 57]


async def test_corrected_income_reaches_the_later_periods(district: District) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 5, SPOUSE, CHILD, NEWBORN)
    await recalculate(district, family, 4, SPOUSE, CHILD, income=270_000)
    assert await list_causes(district) == ["answer-not-carried-on"]
    assert await follow_review(district, family) == [30, 70, 70]


async def test_later_period_keeps_an_income_of_its_own(district: District) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 5, SPOUSE, CHILD, income=90_000)
    await recalculate(district, family, 4, SPOUSE, CHILD, income=270_000)
    assert await follow_review(district, family) == [30, 90, 90]


async def test_second_successor_repeats_a_members_coming_and_going(district: District) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 5, SPOUSE, CHILD, NEWBORN)
    await recalculate(district, family, 6, SPOUSE, CHILD)
    successor = await create_successor(district, await replace_grant(district, family, "help"))
    assert "review_after_grant" in str(await district.office.get_json(HEAD, f"/applications/{successor}/commands"))
    assert await grant(district, successor, "help") is None
    assert await list_causes(district) == ["recalculation-not-repeated"]
    assert await follow_review(district, successor) == [60, 100, 60]


@pytest.mark.parametrize("was_reviewed", [False, True])
async def test_death_opens_a_review_of_a_sum_that_a_successor_kept(district: District, was_reviewed: bool) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 4, SPOUSE, CHILD, NEWBORN)
    successor = await replace_grant(district, family, "help")
    if was_reviewed:
        assert await keep(district, successor) is None
    await district.record_circumstance(NEWBORN, "2016-04-01")
    assert "member-reported" in await list_causes(district)
    assert await follow_review(district, successor) == [60, 60, 60]


async def test_head_raises_all_benefits_in_batches(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 1)
    await enter_figure(district, "44000.00")
    overpaid = await grant_family(district, 20)
    await enter_figure(district, "34000.00")
    grown = await grant_family(district)
    await recalculate(district, grown, 6, SPOUSE, CHILD, NEWBORN)
    plain = await grant_family(district, 10)
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == ["figure-corrected"] * 3
    await district.office.post_ok(HEAD, f"{district.payments_path}/figure-corrections")
    await require_journal_to_agree(district)
    sums = [await get_thousands(district, family) for family in (plain, grown, overpaid)]
    assert sums == [[69, 69, 69], [69, 69, 112], [72, 72, 72]]
    assert await list_causes(district) == ["figure-corrected"]
    refused = await district.office.post(HEAD, f"{district.payments_path}/figure-corrections")
    assert refused.json()["code"] == "no-benefit-to-raise"


async def test_head_cannot_raise_a_benefit_that_loses_in_an_earlier_month(district: District) -> None:
    """The corrected line would lower April to 57,000, and raise May and June to 69,000."""
    benefit = BENEFITS[0] | {"amount": f"100000 - poverty_line if month <= received else {SHORTFALL}"}
    await district.publish_edition(False, what=[benefit], fields=FIELDS, once_a_year=None)
    family = await grant_family(district)
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == ["figure-corrected"]
    path = f"{district.payments_path}/figure-corrections"
    assert await district.office.post_refused(HEAD, path) == "no-benefit-to-raise"
    assert await get_thousands(district, family) == [60, 60, 60]


async def test_raise_grants_no_month_that_was_left_out_for_another_grant(district: District) -> None:
    """April is free once the husband's payment is repaid, but the official has decided not to grant it to the widow."""
    benefit = BENEFITS[0] | {"times": None, "until": 'end_of(received, "quarter")'}
    await district.publish_edition(False, what=[benefit], fields=FIELDS, once_a_year=None)
    husband = await grant_family(district)
    await district.issue_pay_list()
    await district.record_circumstance(0, "2016-04-19")
    widow = await grant_family(district, SPOUSE)
    await district.office.post_ok(EXECUTOR, f"/entitlements/{husband}/returns", sum="60000", reference="PP-21")
    assert await list_causes(district) == ["month-freed"]
    assert await keep(district, widow) is None
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == ["figure-corrected"]
    await district.office.post_ok(HEAD, f"{district.payments_path}/figure-corrections")
    assert await get_thousands(district, widow) == [69, 69]
    assert await list_causes(district) == []


async def test_index_that_a_file_corrects_raises_a_fixed_benefit(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    await grant_family(district, what="fixed")
    assert await district.issue_pay_list() == [(0, "21210.00")]
    assert await list_causes(district) == []
    figures = tmp_path / "figures.yaml"
    figures.write_text("mci: {title: {kk: a, ru: a, en: a}, since: {2016-01-01: {tenge: '2211', source: a}}}")
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))
    await subscription.get_review_list(district.office.node).follow_figure_files()
    await district.office.post_ok(HEAD, f"{district.payments_path}/figure-corrections")
    assert await district.issue_pay_list() == [(0, "900.00")]
    assert await list_causes(district) == []
    await require_journal_to_agree(district)


async def test_lower_index_reduces_a_fixed_benefit_until_a_complaint_undoes_it(
    district: District, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    """The reduction is made in 2026, when the law asks for a hearing."""
    office = district.office
    family = await grant_family(district, what="fixed")
    await district.issue_pay_list()
    path = f"/determinations/{family}/recalculations"
    body = {"since": "2016-04-01", "reasons": "-", "total_confirmed": True}
    assert await office.post_refused(HEAD, path, **body) == "nothing-to-recalculate"
    figures = tmp_path / "figures.yaml"
    figures.write_text("mci: {title: {kk: a, ru: a, en: a}, since: {2016-01-01: {tenge: '2021', source: a}}}")
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures))
    office.clock.at = datetime(2026, 3, 2, 5, tzinfo=UTC)
    assert await office.post_refused(HEAD, path, since="2016-05-01", reasons="-") == "index-applies-to-whole-benefit"
    await office.post_ok(HEAD, path, announce=True, **body)
    assert await office.post_refused(HEAD, path, **body) == "notice-not-delivered-yet"
    hearing, now = find_reduction_hearing(await load_current_case(district, family)), office.clock.at
    assert hearing
    record = NoticeHandedOver(happened_at=now, message=hearing.announcement.id, way="in-person", told_at=now)
    await office.deliver_event("notification", str(family), record)
    assert await office.post_refused(HEAD, path, **body) == "reduction-not-heard-yet"
    offers = await office.get_json(HEAD, f"/applications/{family}/commands?command=recalculate-benefit")
    assert [offer["item"] for offer in offers] == [None, "review"]
    office.clock.at += timedelta(days=14)
    await office.post_ok(HEAD, path, **body)
    assert (await office.get_json(HEAD, f"/entitlements/{family}"))["owed"] == "1000.00"
    assert await list_causes(district) == []

    filed = await complain(office, family, "reduction")
    await decide(office, family, filed)
    undoing = f"/determinations/{family}/reductions/{filed.contested}/undoing"
    await office.post_ok(HEAD, undoing, reasons="-")
    assert (await office.get_json(HEAD, f"/entitlements/{family}"))["owed"] == "0.00"
    assert await office.post_refused(HEAD, undoing, reasons="-") == "no-reduction-to-undo"
    await require_journal_to_agree(district)


async def test_refusal_is_reviewed_while_a_corrected_figure_would_grant(district: District) -> None:
    """Each of the three has 42,000 a month."""
    office = district.office
    grounds = [{"code": "rich", "when": f"{SHORTFALL} <= 0", **TITLE}, {"code": "forged", **TITLE}]
    await district.publish_edition(
        False, notifies=True, what=BENEFITS, fields=FIELDS, grounds=grounds, once_a_year=None
    )
    families = [
        await district.create_application(n, n + 1, n + 2, answers=build_answers(2, 378_000)) for n in (0, 3, 6)
    ]
    for family, ground in zip(families, ("rich", "rich", "forged"), strict=True):
        await office.post_ok(HEAD, f"/determinations/{family}/refusal", ground=ground, reasons="-")
        await office.notify_applicant(family, "refused")
    await enter_figure(district, "42000.00")
    assert await list_causes(district) == []
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == ["refusal-outdated"] * 2

    kept, cancelled, _ = families
    assert "keep-refusal" in [one["name"] for one in await office.get_json(HEAD, f"/applications/{kept}/commands")]
    closure = f"/applications/{kept}/benefit-review/closure"
    assert (await office.post(EXECUTOR, closure, reasons="-", causes_digest="-")).status_code == 403
    assert await office.post_refused(HEAD, closure, reasons="-") == "invalid-input"
    assert await keep(district, kept) is None
    successor = await create_successor(district, cancelled)
    cancellation = DecisionCancelled(happened_at=office.clock.at, successor=successor, number="SZK/2016/000004")
    await office.deliver_event("intake", str(cancelled), cancellation, cancelled)
    assert await list_causes(district) == []
    assert await grant(district, successor, "help") is None
    assert await get_thousands(district, successor) == [3, 3, 3]


@pytest.mark.parametrize(
    ("when", "ground", "members", "is_reviewed"),
    [(f"{FAILING} < 0", "rich", None, True), (f"{FAILING} < 0", "forged", 2, False), (None, "rich", 2, True)],
    ids=["ground-ruled-out-while-answers-are-missing", "other-ground", "no-ground-is-calculated"],
)
async def test_refusal_without_a_result_is_reviewed_once_there_is_one(
    district, when, ground, members, is_reviewed
) -> None:
    grounds = [{"code": "rich", "when": when, **TITLE}, {"code": "forged", **TITLE}]
    benefits = [BENEFITS[0] | {"amount": f"{FAILING} * 3000 + {SHORTFALL}"}]
    await district.publish_edition(
        False, notifies=True, what=benefits, fields=FIELDS, grounds=grounds, once_a_year=None
    )
    family = await district.create_application(0, SPOUSE, CHILD, answers=build_answers(members) if members else {})
    await district.office.post_ok(HEAD, f"/determinations/{family}/refusal", ground=ground, reasons="-")
    await district.office.notify_applicant(family, "refused")
    assert await list_causes(district) == []
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == (["refusal-not-calculated"] if is_reviewed else [])


async def test_review_opens_again_when_a_lower_figure_is_quashed(district: District) -> None:
    family = await grant_family(district)
    await enter_figure(district, "39000.00")
    assert await follow_review(district, family) == [57, 57, 57]
    await undo_reduction(district, family)
    assert await get_thousands(district, family) == [60, 60, 60]
    assert await list_causes(district) == ["figure-corrected"]


async def test_list_is_reviewed_when_its_index_is_corrected(own_office: CommissionDriver) -> None:
    """Each person got 5 MCI of 2,121 tenge."""
    district = await District(own_office, applicant_kind="citizen").set_up()
    await district.publish_edition(True)
    listed = await district.create_approved_list([0, 1])
    assert await list_causes(district) == []
    await enter_figure(district, "2211.00", "mci")
    assert await list_causes(district) == ["list-outdated"]
    [cause] = (await district.office.get_json(HEAD, f"/applications/{listed}/benefit-review"))["causes"]
    digits = "".join(filter(str.isdigit, cause["text"]))
    assert all(each in digits for each in ("10605", "11055")), cause
    offers = await district.office.get_json(HEAD, f"/applications/{listed}/commands")
    names = {offer["name"] for offer in offers if offer["name"].startswith(("keep", "recalculate"))}
    assert names == {"keep-benefit", "recalculate-list"}
    assert "under_review" in str(await district.office.get_json(EXECUTOR, f"/applications/{listed}/commands"))
    assert await keep(district, listed) is None
    assert await list_causes(district) == []


async def test_import_sees_each_member_only_in_their_months(district: District) -> None:
    family = await grant_family(district)
    await recalculate(district, family, 6, SPOUSE, NEWBORN)
    case = await load_current_case(district, family)
    members = (*case.household, find_household_of_month(case, date(2016, 6, 1))[-1])
    claims = [find_claim(case, [member.mark]) for member in members]
    months = [{date(2016, month, 1) for month in run} for run in ((4, 5, 6), (4, 5), (6,))]
    assert [claim and claim.periods for claim in claims] == months
    assert list_all_members(case) == sorted(member.mark for member in members)


async def test_building_the_list_changes_no_benefit(district: District) -> None:
    family = await grant_family(district)
    await enter_figure(district, "43000.00")
    reviews = subscription.get_review_list(district.office.node)
    await reviews.rebuild()
    assert await list_causes(district) == ["figure-corrected"]
    assert await get_thousands(district, family) == [60, 60, 60]
    await reviews.store.pool.execute("update views.benefit_reviews set kinds = '{}' where subject = $1", str(family))
    problems, _ = await reviews.check("", 100)
    assert [problem.subject for problem in problems] == [f"benefit_reviews/{family}"]


async def test_review_is_due_ten_working_days_after_it_opens(district: District) -> None:
    """A further cause and a rebuild leave the deadline alone, and the next review has its own."""

    async def read_deadlines() -> list[str]:
        await list_causes(district)
        return [item["due"] for item in (await district.office.get_json(EXECUTOR, "/benefit-reviews"))["items"]]

    family = await grant_family(district)
    district.office.clock.at = datetime(2016, 6, 1, 5, tzinfo=UTC)
    await enter_figure(district, "43000.00")
    assert await read_deadlines() == ["2016-06-15T18:30:00+06:00"]
    district.office.clock.at += timedelta(days=7)
    await district.record_circumstance(SPOUSE, "2016-04-15")
    await subscription.get_review_list(district.office.node).rebuild()
    shown = await district.office.get_json(HEAD, f"/applications/{family}/benefit-review")
    assert await read_deadlines() == [shown["due"]] == ["2016-06-15T18:30:00+06:00"]
    assert await keep(district, family) is None
    assert await read_deadlines() == []
    await district.record_circumstance(CHILD, "2016-04-15")
    assert await read_deadlines() == ["2016-06-22T18:30:00+06:00"]


async def test_erasure_ends_the_review(district: District) -> None:
    family = await grant_family(district)
    await enter_figure(district, "43000.00")
    assert await keep(district, family) is None
    await district.record_circumstance(SPOUSE, "2016-04-15")
    assert await list_causes(district) == ["member-reported"]
    await district.office.vault.delete_key(family)
    await district.office.deliver_event("intake", str(family), ApplicantErased(happened_at=district.office.clock.at))
    assert await list_causes(district) == []
    review = await district.office.get_json(HEAD, f"/applications/{family}/benefit-review")
    assert (review["causes"], [one["reasons"] for one in review["closed"]]) == ([], [None])


async def test_pay_list_warns_of_benefits_that_a_review_may_lower(district: District) -> None:
    number = (await load_current_case(district, await grant_family(district))).registered.number
    for line, is_named in (("41000.00", False), ("39000.00", True)):
        await enter_figure(district, line)
        assert await list_causes(district) == ["figure-corrected"]
        await district.office.wait_until_processed()
        offers = await district.office.get_json(EXECUTOR, f"{district.payments_path}/commands")
        [form] = [offer for offer in offers if offer["name"] == "draw-pay-list"]
        assert (number in str(form["says"])) == is_named
