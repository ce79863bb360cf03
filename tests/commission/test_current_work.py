"""An official's work holds only what they can do now."""

from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from shared.contracts.personal import derive_provider_encryption_key_id
from tests.commission.confirmations import hold_requests
from tests.commission.contracts import win_grant
from tests.commission.debts import pay_april
from tests.commission.district import District
from tests.commission.office import BOLAT, CLERK, EXECUTOR, HEAD, CommissionDriver
from tests.commission.revocations import AT, demand_part, withdraw_demand
from tests.commission.treasury import Treasury, name_pay_list


async def list_work(office: CommissionDriver, account: UUID, *fields: str) -> list[tuple[Any, ...]]:
    await office.wait_until_processed()
    groups = (await office.get_json(account, "/current-work"))["groups"]
    return [(group["kind"], *(item[name] for name in fields)) for group in groups for item in group["items"]]


async def test_pay_list_passes_from_the_executor_to_the_second_official(office: CommissionDriver) -> None:
    district = await District(office).set_up()
    await office.vault.create_key(derive_provider_encryption_key_id(district.code))
    await hold_requests(district)
    for person in (0, 1):
        await district.create_grant(person)
    assert await list_work(office, EXECUTOR, "recipients") == [("pay-list", 2)]
    assert await list_work(office, HEAD) == []
    await office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
    work = [await list_work(office, account) for account in (EXECUTOR, HEAD, CLERK)]
    assert work == [[], [("confirmation",)], []]


async def test_overdue_pay_list_reaches_the_head_and_its_confirmation(office: CommissionDriver) -> None:
    """The grant is made on Wednesday 20 April, so five working days end on the 27th."""
    district = await District(office).set_up()
    await district.publish_edition(False, carry_out={"term": {"working_days": 5}, "assumed": True})
    await office.vault.create_key(derive_provider_encryption_key_id(district.code))
    await hold_requests(district)
    await district.create_grant(0)
    due = "2016-04-27T18:30:00+06:00"
    assert [await list_work(office, account, "due") for account in (EXECUTOR, HEAD)] == [[("pay-list", due)], []]
    district.set_date(4, 28)
    [group] = (await office.get_json(HEAD, "/current-work"))["groups"]
    assert (group["kind"], group["late"], group["is_escalated"]) == ("pay-list", 1, True)
    await office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
    assert await list_work(office, HEAD, "due") == [("confirmation", due)]


async def test_pay_list_is_work_until_it_is_downloaded_or_a_treasury_fetches_lists(office: CommissionDriver) -> None:
    district = await District(office).set_up()
    await district.create_grant(0)

    async def draw(month: int) -> list[tuple[Any, ...]]:
        district.set_date(month, 20)
        await office.wait_until_processed()
        await office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
        return await list_work(office, EXECUTOR, "pay_list")

    assert await draw(4) == [("pay-list-to-send", 1)]
    await office.get_ok(EXECUTOR, f"{district.payments_path}/pay-lists/1")
    assert await draw(5) == [("pay-list-to-send", 2)]
    await office.get_ok(EXECUTOR, f"{district.payments_path}/pay-lists/1")
    assert await list_work(office, EXECUTOR, "pay_list") == [("pay-list-to-send", 2)]
    await Treasury(office, (f"{district.code}-{district.act}/help",)).read(name_pay_list(district, 2))
    assert await draw(6) == []


async def test_demand_is_work_once_its_day_has_passed(office: CommissionDriver) -> None:
    district = await District(office).set_up()
    application = await pay_april(district)
    await demand_part(office, application, repay_by=(repay_by := AT + timedelta(days=30)))

    async def list_debts(account: UUID, now: datetime) -> list[str]:
        office.clock.at = now
        return [owed for kind, owed in await list_work(office, account, "sum") if kind == "debt"]

    assert await list_debts(EXECUTOR, repay_by) == []
    later = repay_by + timedelta(seconds=1)
    assert [await list_debts(account, later) for account in (EXECUTOR, HEAD)] == [["100.00"], ["100.00"]]
    await withdraw_demand(office, application)
    assert await list_debts(EXECUTOR, later) == []


async def test_contract_is_work_unless_a_treasury_has_its_order(office: CommissionDriver) -> None:
    grant = await win_grant(office)
    await grant.sign()
    assert await list_work(office, EXECUTOR, "sum", "contract_task") == [("contract", "600000.00", None)]
    await grant.read_order()
    assert await list_work(office, EXECUTOR) == []
    await grant.report("returned", reason="closed")
    assert await list_work(office, EXECUTOR, "sum", "contract_task") == [("contract", "600000.00", "due")]


async def test_counts_alone_name_nobody(office: CommissionDriver) -> None:
    await (await win_grant(office)).sign()
    await office.wait_until_processed()
    [group] = (await office.get_json(EXECUTOR, "/current-work?counts_only=true"))["groups"]
    assert (group["count"], group["items"]) == (1, [])


async def test_sitting_is_work_from_the_start_of_its_day(office: CommissionDriver) -> None:
    """It is convened for 4 December at 10:00."""
    sitting = str(await office.convene_sitting(await office.create_admitted_application()))
    await office.wait_until_processed()
    for now, is_listed in (("2019-12-03T23:59+06:00", False), ("2019-12-04T00:00+06:00", True)):
        office.clock.at = datetime.fromisoformat(now)
        tasks = (await office.get_json(BOLAT, "/current-work"))["sitting_tasks"]
        assert (sitting in [task["sitting"] for task in tasks]) == is_listed
