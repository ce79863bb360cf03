"""Benefits that the previous release has paid for two months are paid on after an upgrade in place."""

from functools import partial

import pytest

from reglament.client.verify import Verification
from tests.benchmarks.benefit_office import COMMISSION_API, MCI_TENGE, PROCEDURE, PROVIDER, run_office, write_act
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.support.agencies import add_agency
from tests.support.earlier_release import EMBEDDED_DEMO, query, run_command
from tests.support.waiting import eventually

pytestmark = [pytest.mark.server, pytest.mark.exhaustive]

OLD_COMMIT = "d9ed6dd4b"
COUNT = 30
"""More than a pay list loads at once."""
COUNT_CONFIRMED_SQL = (
    "select count(*) from views.cabinet where json_array_length(state::json #> '{given,payments}') = $1"
)


async def pay_months(office, treasury, home, months):
    async def is_in_cabinets(month):
        return await query(home, "notification", COUNT_CONFIRMED_SQL, month) == COUNT

    for month in months:
        order = await office.draw_pay_list(month, COUNT)
        await eventually(partial(is_in_cabinets, month))
        await office.report_paid(treasury, order, month, COUNT)


@pytest.mark.parametrize(
    ("command", "is_prepared"),
    [(EMBEDDED_DEMO, False), (EMBEDDED_DEMO, True), (("stack",), True)],
    ids=["plain", "prepared", "stack"],
)
async def test_two_pay_runs_after_an_upgrade_leave_no_difference(command, is_prepared):
    with extract_release(OLD_COMMIT) as old, temporary_folder() as folder:
        home = folder / "home"
        write_act(old, folder)
        async with run_office(old, folder) as office:
            treasury = await add_agency(office.operator, "cases", "money", "pay", procedures=[PROCEDURE])
            await office.open_year()
            await office.import_benefits(folder, COUNT)
            await office.settle()
            await pay_months(office, treasury, home, [1])
            if is_prepared:
                await run_command(CHECKOUT, home, "prepare-upgrade")
            await pay_months(office, treasury, home, [2])
        async with run_office(CHECKOUT, folder, command) as office:
            await pay_months(office, treasury, home, [3, 4])
            assert (await Verification(office.operator, lambda _: None, patience=60).run())["differences"] == []
            assert await query(home, "commission", "select count(*) from snapshots") == 2 * COUNT
            lists = (await office.executor.get(f"{COMMISSION_API}/payments/{PROVIDER}"))["pay_lists"]
            assert [one["sum"] for one in lists] == [f"{COUNT * MCI_TENGE}.00"] * 4
