"""A pay list that is longer than a chunk. Here a chunk is one case."""

from uuid import UUID

import pytest

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.payments.payment import queued_pay_list
from services.commission.payments.payment.projections import query_payment_totals
from shared.kernel.commands import chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from tests.commission.calculated import apply, require_journal_to_agree
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.debts import pay_april, set_rate
from tests.commission.district import District
from tests.commission.office import EXECUTOR, HEAD, CommissionDriver
from tests.commission.successors import grant
from tests.commission.treasury import Treasury, name_pay_list


@pytest.fixture
async def district(shared_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch) -> District:
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 1)
    monkeypatch.setattr("shared.kernel.store.prefetch.MAX_ENTRIES_PER_PREFETCH_HINT", 0)  # A long list leaves no hint.
    shared_office.grants.clear()
    return await District(shared_office).set_up()


async def queue_pay_list(district: District) -> str:
    """Return the path of the request."""
    await hold_requests(district)
    await district.office.wait_until_processed()
    await district.office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
    [path] = await get_waiting_paths(district)
    return path


async def test_no_step_holds_more_than_a_chunk(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    held = set()
    load_events = UnitOfWork.load_events_to_observe

    async def count_cases(work: UnitOfWork, subject: str) -> list[EventRow]:
        held.add(len(work.loaded_subjects) + 1)
        return await load_events(work, subject)

    for person in range(3):
        await district.create_grant(person)
    await district.office.wait_until_processed()
    monkeypatch.setattr(UnitOfWork, "load_events_to_observe", count_cases)
    request = await queue_pay_list(district)
    await district.office.get_ok(HEAD, request)
    await district.office.post_ok(HEAD, f"{request}/approval")
    assert await district.read_paid_sums(f"{district.payments_path}/pay-lists/1") == [(n, "1000.00") for n in range(3)]
    treasury = Treasury(district.office, (f"{district.code}-first/help",))
    assert await treasury.report(name_pay_list(district), (1, "paid"), (2, "returned"), (3, "paid")) == []
    assert [line["outcome"] for line in await treasury.read(name_pay_list(district))] == ["paid", "returned", "paid"]
    await district.office.wait_until_processed()
    assert held == {1}


async def test_page_of_a_waiting_list_loads_each_case_once(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    loaded = []
    load_events = UnitOfWork.load_events_to_observe

    async def note_case(work: UnitOfWork, subject: str) -> list[EventRow]:
        if work.actor.account or work.read_scope:
            loaded.append(UUID(subject))
        return await load_events(work, subject)

    applications = [await district.create_grant(person) for person in range(2)]
    request = COMMISSION_API_PREFIX + await queue_pay_list(district)
    monkeypatch.setattr(UnitOfWork, "load_events_to_observe", note_case)
    parts = await district.office.get_json(EXECUTOR, f"/reads?path={request}&path={request}/commands")
    assert [part["status"] for part in parts] == [200, 200]
    assert sorted(loaded) == sorted(applications)


async def test_lagging_read_model_pays_everybody_once(district: District) -> None:
    for person in range(3):
        await district.create_grant(person)
    office = district.office
    path = f"{district.payments_path}/pay-lists"
    await office.wait_until_processed()
    await office.node.stop()
    try:
        for _ in range(2):
            await office.post_ok(EXECUTOR, path, most=2)
        assert await office.post_refused(EXECUTOR, path) == "nothing-due"
        assert (await query_payment_totals(office.store, district.code, office.clock.at.date()))["payable"] == 3
    finally:
        await office.node.start()
    lines = [line for number in (1, 2) for line in await district.read_paid_sums(f"{path}/{number}")]
    assert sorted(lines) == [(person, "1000.00") for person in range(3)]


async def test_debt_is_withheld_once_across_chunks(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    """April was overpaid by 50. May and June are due in the first case, and July in the second."""
    await set_rate(district, await pay_april(district, withheld=True), 550)
    assert await grant(district, await apply(district, rate="700"), "quarter") is None
    district.set_date(7, 1)
    request = await queue_pay_list(district)
    monkeypatch.setattr(queued_pay_list, "PAYEES_PER_PAGE", 1)
    pages = [await district.office.get_json(HEAD, f"{request}?page={page}") for page in (1, 2)]
    await district.office.post_ok(HEAD, f"{request}/approval")
    lines = await district.read_paid_sums(f"{district.payments_path}/pay-lists/2")
    assert sum(float(amount) for _, amount in lines) == 2 * 550 + 700 - 50
    assert sorted(page["lines"][0]["sum"] for page in pages) == [amount for _, amount in lines]
    await require_journal_to_agree(district)


async def test_party_to_a_released_case_cannot_confirm(district: District, monkeypatch: pytest.MonkeyPatch) -> None:
    own = await district.create_grant(0)
    await district.create_grant(1)
    request = await queue_pay_list(district)
    monkeypatch.setattr(
        "shared.case.people.parties.get_applicant_and_representative_accounts",
        lambda case: {HEAD} if case.application == own else set(),
    )
    assert (await district.office.post(HEAD, f"{request}/approval")).json()["code"] == "own-case"


async def test_payment_leaves_earlier_journal_rows_untouched(district: District) -> None:
    async def pay_and_read_row_versions(application: UUID, month: int) -> set[int]:
        district.set_date(month, 25)
        await district.issue_pay_list()
        await require_journal_to_agree(district)
        query = "select xmin from views.journal where subject = $1 and kind = 'sent'"
        return {row["xmin"] for row in await district.office.store.pool.fetch(query, str(application))}

    application = await district.create_grant(0)
    april = await pay_and_read_row_versions(application, 4)
    assert april
    assert april < await pay_and_read_row_versions(application, 5)
