"""A family of three gets its 60,000 a month from April to June, although a ground refuses households of that size."""

from collections.abc import Iterator
from typing import Any
from uuid import UUID

import pytest

from services.commission.benefits.entitlement import eligibility, indexation
from services.commission.decisions.recalculation import calculation
from tests.commission.debts import undo_reduction
from tests.commission.district import IINS, District
from tests.commission.office import HEAD, CommissionDriver
from tests.commission.reviews import (
    BENEFITS,
    CHILD,
    FIELDS,
    NEWBORN,
    SPOUSE,
    build_answers,
    enter_figure,
    follow_review,
    get_thousands,
    keep,
    list_causes,
    read_review_summary,
    recalculate,
    set_up_district,
)
from tests.commission.successors import TITLE, create_successor, grant, load_current_case

LARGE_FAMILY = {"code": "large", "when": "count(household.home) > 2", **TITLE}


@pytest.fixture
async def district(own_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    """The shared service would keep a later quarter's line for the next test."""
    district = await set_up_district(own_office, monkeypatch)
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, grounds=[LARGE_FAMILY], once_a_year=None)
    return district


async def grant_departing(district: District, **stated: str) -> UUID:
    family = await district.create_application(0, SPOUSE, CHILD, answers=build_answers(2))
    await district.office.post_ok(HEAD, f"/determinations/{family}/grant", what="help", departure="-", **stated)
    return family


@pytest.fixture(params=["1.2.0", "today"])
def release(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def departures(release: str) -> Iterator[pytest.MonkeyPatch]:
    """Departures are stored as that release stores them, until the test undoes this patch."""
    with pytest.MonkeyPatch.context() as patch:
        for module in (eligibility, indexation, calculation) if release == "1.2.0" else ():
            patch.setattr(module, "add_departing_payments", lambda advice, *_: advice)
        yield patch


@pytest.mark.parametrize("later", ["nothing", "recalculation", "indexation"])
async def test_departure_from_a_refusal_is_reviewed_for_the_figures_of_its_sums(
    district: District, departures: pytest.MonkeyPatch, later: str
) -> None:
    """The ground uses no figure. Six months reach into the third quarter, whose line comes later."""
    benefit = BENEFITS[0] | {"times": 6}
    await district.publish_edition(False, what=[benefit], fields=FIELDS, grounds=[LARGE_FAMILY], once_a_year=None)
    family = await grant_departing(district)
    if later == "recalculation":
        await recalculate(district, family, 4, SPOUSE, CHILD, income=150_000)
    quarter = 7 if later == "indexation" else 4
    await enter_figure(district, "40000.00", month=7)
    assert await list_causes(district) == []
    departures.undo()
    await enter_figure(district, "43000.00", month=quarter)
    assert await list_causes(district) == ["figure-corrected"]
    await district.office.post_ok(HEAD, f"{district.payments_path}/figure-corrections")
    sums = {"nothing": (69, 60), "recalculation": (79, 70), "indexation": (60, 69)}[later]
    assert await get_thousands(district, family) == [sums[0]] * 3 + [sums[1]] * 3
    assert await list_causes(district) == []


@pytest.mark.parametrize(
    ("release", "stated", "raised"),
    [("today", {}, 69), ("1.2.0", {}, 60), *((one, {"departure_sum": "50000"}, 50) for one in ("today", "1.2.0"))],
)
async def test_month_that_a_departure_left_out_is_reviewed_and_not_raised(
    district: District, departures: pytest.MonkeyPatch, release: str, stated: dict[str, str], raised: int
) -> None:
    """The child is in another household in June, until that household is corrected.

    In the data of 1.2.0, June may have been zero. Its new sum goes to an official, so nothing is raised meanwhile.
    """
    other = await district.create_application(NEWBORN, answers=build_answers(0, income=0))
    assert await grant(district, other, "help") is None
    await recalculate(district, other, 6, CHILD, income=0)
    family = await grant_departing(district, **stated)
    departures.undo()
    await recalculate(district, other, 6, income=0)
    assert await list_causes(district) == ["month-freed"]
    assert await keep(district, family) is None
    await enter_figure(district, "43000.00")
    assert ("month-freed" in await list_causes(district)) == (release == "1.2.0")
    await district.office.post_ok(HEAD, f"{district.payments_path}/figure-corrections")
    assert await get_thousands(district, family) == [raised] * 2


async def test_recalculation_pays_a_freed_month_whose_review_was_closed(district: District) -> None:
    other = await district.create_application(NEWBORN, answers=build_answers(0, income=0))
    assert await grant(district, other, "help") is None
    await recalculate(district, other, 6, CHILD, income=0)
    family = await grant_departing(district)
    await recalculate(district, other, 6, income=0)
    assert await list_causes(district) == ["month-freed"]
    assert await keep(district, family) is None
    assert await get_thousands(district, family) == [60] * 2
    await enter_figure(district, "43000.00")
    assert await list_causes(district) == ["figure-corrected"] * 2
    assert await keep(district, other) is None  # The corrected figure concerns that household too.
    assert (await read_review_summary(district, family))["unlisted_months"] == "Маусым 2016"
    assert await follow_review(district, family) == [69] * 3


@pytest.mark.parametrize(
    ("ground", "second_line"),
    [
        (LARGE_FAMILY, "38000.00"),
        (LARGE_FAMILY, "19000.00"),
        (LARGE_FAMILY | {"when": "1 / (mci - mci) > 0"}, "38000.00"),
    ],
    ids=["lower", "formula fails", "ground fails"],
)
async def test_kept_departure_is_reviewed_again_for_another_correction(
    district: District, departures: pytest.MonkeyPatch, ground: dict[str, Any], second_line: str
) -> None:
    await district.publish_edition(False, what=BENEFITS, fields=FIELDS, grounds=[ground], once_a_year=None)
    family = await grant_departing(district)
    departures.undo()
    assert await list_causes(district) == []
    for line in ("39000.00", second_line):
        await enter_figure(district, line)
        assert await list_causes(district) == ["figure-corrected"]
        [cause] = (await district.office.get_json(HEAD, f"/applications/{family}/benefit-review"))["causes"]
        assert cause["since"] == "2016-04-01"
        assert await keep(district, family) is None
        assert await list_causes(district) == []
    assert await get_thousands(district, family) == [60] * 3


async def test_kept_correction_does_not_hide_the_same_correction_of_another_quarter(
    district: District, departures: pytest.MonkeyPatch, release: str
) -> None:
    half_year = [BENEFITS[0] | {"times": 6}]
    await district.publish_edition(False, what=half_year, fields=FIELDS, grounds=[LARGE_FAMILY], once_a_year=None)
    await enter_figure(district, "40000.00", month=7)
    family = await grant_departing(district)
    departures.undo()
    await enter_figure(district, "43000.00")
    assert await keep(district, family) is None
    assert await list_causes(district) == []
    await enter_figure(district, "43000.00", month=7)
    [cause] = (await district.office.get_json(HEAD, f"/applications/{family}/benefit-review"))["causes"]
    assert (cause["kind"], cause["since"]) == ("figure-corrected", "2016-07-01")
    raise_path = f"{district.payments_path}/figure-corrections"
    assert await district.office.post_refused(HEAD, raise_path) == "no-benefit-to-raise"
    assert await follow_review(district, family) == [60] * 3 + [69] * 3


async def test_review_tells_its_open_months_from_a_closed_quarter_between_them(district: District) -> None:
    await district.publish_edition(False, what=[BENEFITS[0] | {"times": 9}], fields=FIELDS, once_a_year=None)
    for month in (7, 10):
        await enter_figure(district, "40000.00", month=month)
    family = await district.create_application(0, SPOUSE, CHILD, answers=build_answers(2))
    assert await grant(district, family, "help") is None
    await enter_figure(district, "43000.00", month=7)
    assert await keep(district, family) is None
    for month in (4, 10):
        await enter_figure(district, "43000.00", month=month)
    shown = await read_review_summary(district, family)
    assert shown["review_causes"].endswith(": Сәуір 2016 – Маусым 2016, Қазан 2016 – Желтоқсан 2016.")
    assert shown["unlisted_months"] == "Шілде 2016 – Қыркүйек 2016"
    assert await follow_review(district, family) == [69] * 9


async def test_departure_is_reviewed_again_when_its_reduction_is_quashed(
    district: District, departures: pytest.MonkeyPatch
) -> None:
    family = await grant_departing(district)
    departures.undo()
    await enter_figure(district, "39000.00")
    assert await follow_review(district, family) == [57, 57, 57]
    await undo_reduction(district, family)
    assert await get_thousands(district, family) == [60, 60, 60]
    assert await list_causes(district) == ["figure-corrected"]


async def test_month_of_zero_is_reviewed_for_each_correction(
    district: District, departures: pytest.MonkeyPatch, release: str
) -> None:
    family = await grant_departing(district)
    await recalculate(district, family, 6, SPOUSE, CHILD, income=360_000)
    departures.undo()
    assert await list_causes(district) == []
    await enter_figure(district, "43000.00")
    assert await keep(district, family) is None
    await enter_figure(district, "50000.00")
    assert await list_causes(district) == ["figure-corrected", *(["month-freed"] if release == "1.2.0" else [])]
    assert await follow_review(district, family) == [90, 90, 30]


async def test_month_of_zero_is_not_blamed_on_another_grant(district: District, departures: pytest.MonkeyPatch) -> None:
    """In June, a fourth member earns 300,000. That member then gets a grant of their own."""
    family = await grant_departing(district)
    await district.office.post_ok(
        HEAD,
        f"/determinations/{family}/recalculations",
        since="2016-06-01",
        answers=build_answers(3) | {"household.4.income": "300000.00"},
        household=[{"number": IINS[member], "name": "Айгүл Серікқызы Омарова"} for member in (SPOUSE, CHILD, NEWBORN)],
        reasons="-",
        total_confirmed=True,
    )
    departures.undo()
    other = await district.create_application(NEWBORN, answers=build_answers(0, income=0))
    assert await grant(district, other, "help") is None
    assert await list_causes(district) == []


async def test_sum_that_a_complaint_protects_is_not_reviewed(
    district: District, departures: pytest.MonkeyPatch
) -> None:
    """The family had 180,000 when it complained, so the last month makes up for the lower line."""
    family = await grant_departing(district)
    complained_of = await load_current_case(district, family)
    await enter_figure(district, "39000.00")
    assert await follow_review(district, family) == [57, 57, 57]
    successor = await create_successor(district, family, complained_of)
    await district.office.post_ok(HEAD, f"/determinations/{successor}/grant", what="help", departure="-")
    departures.undo()
    assert await get_thousands(district, successor) == [57, 57, 66]
    assert await list_causes(district) == []
