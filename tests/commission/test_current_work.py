"""An official's work holds only what they can do now."""

from datetime import datetime
from typing import Any
from uuid import UUID

from shared.contracts.personal import derive_provider_encryption_key_id
from tests.commission.confirmations import set_policy
from tests.commission.contracts import win_grant
from tests.commission.district import District
from tests.commission.office import BOLAT, CLERK, EXECUTOR, HEAD, CommissionDriver


async def list_work(office: CommissionDriver, account: UUID, *fields: str) -> list[tuple[Any, ...]]:
    await office.wait_until_processed()
    groups = (await office.get_json(account, "/current-work"))["groups"]
    return [(group["kind"], *(item[name] for name in fields)) for group in groups for item in group["items"]]


async def test_pay_list_passes_from_the_executor_to_the_second_official(office: CommissionDriver) -> None:
    district = await District(office).set_up()
    await office.vault.create_key(derive_provider_encryption_key_id(district.code))
    await set_policy(district, "four-eyes", on=True)
    for person in (0, 1):
        await district.create_grant(person)
    assert await list_work(office, EXECUTOR, "recipients") == [("pay-list", 2)]
    assert await list_work(office, HEAD) == []
    await office.post_ok(EXECUTOR, f"{district.payments_path}/pay-lists")
    work = [await list_work(office, account) for account in (EXECUTOR, HEAD, CLERK)]
    assert work == [[], [("confirmation",)], []]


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
