"""Lines of a pay list that became wrong before the treasury paid them. Line 1 has 60,000 each for April and May."""

from uuid import UUID

import pytest

from tests.commission.calculated import FIELDS, MONTHLY, apply, recalculate
from tests.commission.district import District
from tests.commission.office import EXECUTOR, CommissionDriver
from tests.commission.successors import grant, load_current_case
from tests.commission.treasury import IBAN, PAID_BY_TREASURY, Treasury, name_pay_list


@pytest.fixture
async def district(shared_office: CommissionDriver) -> District:
    shared_office.grants.clear()
    district = await District(shared_office, applicant_kind="citizen").set_up()
    benefit = {"code": "help", "amount": "rate", "times": 2, **MONTHLY}
    await district.publish_edition(False, what=[benefit], fields=FIELDS, once_a_year=None)
    await district.set_budget("120000.00", 2016)
    return district


@pytest.fixture
async def listed(district: District) -> UUID:
    application = await apply(district, rate="60000")
    assert await grant(district, application, "help") is None
    district.set_date(5, 20)
    await district.issue_pay_list()
    return application


@pytest.fixture
async def treasury(district: District, listed: UUID) -> Treasury:
    return Treasury(district.office, ((await load_current_case(district, listed)).registered.procedure,))


async def read_marks(district: District, treasury: Treasury) -> tuple[bool, bool]:
    """Return whether the line is marked for the treasury, and has a mark of its own in the table for the bank."""
    [line] = await treasury.read(name_pay_list(district))
    [row] = await district.read_table_rows(f"{district.payments_path}/pay-lists/1")
    return "sent_back" in line, row[8] != PAID_BY_TREASURY


async def test_table_of_a_copy_pays_nobody(district: District, listed: UUID, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(district.office.node.vault.restoration, "is_copy", True)
    path = f"{district.payments_path}/pay-lists/1"
    [row] = await district.read_table_rows(path)
    assert (row[4] or None, row[8]) == (None, "ТӨЛЕМЕҢІЗ: жүйенің сынақ көшірмесі")
    assert "filename=COPY-pay-list-1" in (await district.office.get(EXECUTOR, path)).headers["Content-Disposition"]


@pytest.mark.parametrize(("outcomes", "sent"), [(["returned"], [(0, "119000.00")]), (["paid", "returned"], [])])
async def test_return_of_a_reduced_line_blocks_the_account_only_if_it_was_paid(
    district: District, listed: UUID, treasury: Treasury, outcomes: list[str], sent: list[tuple[int, str]]
) -> None:
    assert await recalculate(district, listed, "2016-05-01", rate="59000") is None
    for outcome in outcomes:
        assert await treasury.report(name_pay_list(district), (1, outcome)) == []
    assert await district.issue_pay_list() == sent


async def test_executor_returns_a_stopped_line_month_by_month(district: District, listed: UUID) -> None:
    await district.record_circumstance(0, "2016-05-10", "moved-away")
    for month in ("2016-05-01", "2016-04-01"):
        await district.office.post_ok(EXECUTOR, f"/entitlements/{listed}/sent-back", month=month, reason="-")
    assert await district.issue_pay_list() == [(0, "60000.00")]


async def test_line_with_a_replaced_account_is_marked_until_it_is_reported(
    district: District, listed: UUID, treasury: Treasury
) -> None:
    assert await read_marks(district, treasury) == (False, False)
    await district.office.put(EXECUTOR, f"/entitlements/{listed}/account", iban=IBAN)
    assert await read_marks(district, treasury) == (True, True)
    assert await treasury.report(name_pay_list(district), (1, "paid")) == []
    assert await read_marks(district, treasury) == (False, False)


async def list_replaced_lines(district: District) -> list[tuple[str, str]]:
    overview = await district.office.get_json(EXECUTOR, district.payments_path)
    return [(line["sent_on"], line["sum"]) for line in overview["replaced_lines"]]


@pytest.mark.parametrize("outcome", ["paid", "returned"])
async def test_line_with_a_replaced_account_is_listed_until_it_is_reported(
    district: District, listed: UUID, treasury: Treasury, outcome: str
) -> None:
    assert await list_replaced_lines(district) == []
    await district.office.put(EXECUTOR, f"/entitlements/{listed}/account", iban=IBAN)
    assert await list_replaced_lines(district) == [("2016-05-20", "120000.00")]
    assert await treasury.report(name_pay_list(district), (1, outcome)) == []
    assert await list_replaced_lines(district) == []


async def test_executor_settles_a_line_with_a_replaced_account(
    district: District, listed: UUID, treasury: Treasury
) -> None:
    office, path = district.office, f"/entitlements/{listed}"
    assert await office.post_refused(EXECUTOR, f"{path}/arrival") == "no-line-to-check"
    await office.put(EXECUTOR, f"{path}/account", iban=IBAN)
    await office.post_ok(EXECUTOR, f"{path}/sent-back", month="2016-05-01", reason="-")
    assert await list_replaced_lines(district) == [("2016-05-20", "60000.00")]
    assert "confirm-arrival" in {one["name"] for one in await office.get_json(EXECUTOR, f"{path}/commands")}
    await office.post_ok(EXECUTOR, f"{path}/arrival")
    await office.put(EXECUTOR, f"{path}/account", iban=IBAN)
    assert (await list_replaced_lines(district), await read_marks(district, treasury)) == ([], (True, True))
