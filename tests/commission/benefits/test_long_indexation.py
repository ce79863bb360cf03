"""Four benefits wait for the poverty line of July and of October. Here a chunk is two cases."""

from datetime import date

import pytest

from services.commission.benefits.entitlement.indexation import when_figure_is_entered_then_index_benefits
from shared.contracts.intake import FigureSet
from shared.kernel.commands import chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.prefetch import PrefetchHints
from tests.commission.calculated import FIELDS, MONTHLY, apply
from tests.commission.district import District
from tests.commission.lists import load_memorial_days_edition
from tests.commission.office import CommissionDriver
from tests.commission.successors import grant

BENEFIT = {"code": "indexed", "amount": "poverty_line - rate", "indexed": True, "times": 7, **MONTHLY}


@pytest.fixture(scope="module")
async def shared_district(shared_office: CommissionDriver) -> District:
    """Its subscriptions are stopped."""
    district = await District(shared_office, applicant_kind="citizen").set_up()
    await district.publish_edition(False, what=[BENEFIT], fields=FIELDS, once_a_year=None)
    await enter_figure(district, "poverty-line", 4, "1000.00")
    await shared_office.wait_until_processed()
    for person in range(4):
        assert await grant(district, await apply(district, person, rate="0"), "indexed") is None
    await shared_office.node.stop()
    return district


@pytest.fixture
def district(shared_district: District, monkeypatch: pytest.MonkeyPatch) -> District:
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 2)
    shared_district.office.store.prefetch_hints = PrefetchHints()  # They would load the last grant's case.
    return shared_district


async def enter_figure(district: District, code: str, month: int, tenge: str) -> str:
    """Return the subject of the act's figures."""
    subject = f"figures:{load_memorial_days_edition().edition.act.code}"
    since = date(2016, month, 1)
    figure = FigureSet(happened_at=district.office.clock.at, figure=code, since=since, tenge=tenge, source="-")
    await district.office.deliver_event("intake", subject, figure)
    return subject


async def react_in_one_batch(district: District, subject: str) -> UnitOfWork:
    work = await district.office.node.begin_unit_of_work()
    for row in await work.store.read_integration_events_for_subjects([subject]):
        work.cause = row.id
        await when_figure_is_entered_then_index_benefits(work, row)
    return work


async def test_unrelated_figure_keeps_only_an_event_for_each_chunk(district: District) -> None:
    subject = await enter_figure(district, "mci", 7, "2200.00")
    work = await react_in_one_batch(district, subject)
    assert [row.type for row in work.pending_rows] == ["indexation.figures-counted", *["indexation.kept"] * 2]
    assert not work.key_ring.person_ids
    await work.commit()
    assert not (await react_in_one_batch(district, subject)).pending_rows


async def test_figures_of_one_batch_index_one_chunk(district: District) -> None:
    await enter_figure(district, "mci", 7, "2200.00")
    subject = await enter_figure(district, "poverty-line", 7, "1250.00")
    for expected in (2, 2, 0):
        work = await react_in_one_batch(district, subject)
        assert [row.type for row in work.pending_rows].count("BenefitRecalculated") == expected
        assert not work.loaded_subjects
        await work.commit()
