"""Backs a history's installation up, restores it on a new server, and checks the copy."""

from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from reglament.storage.backup import create_backup
from reglament.storage.home import InstallationHome
from reglament.storage.restore import restore_full_backup
from reglament.storage.stores import prepare_databases
from shared.kernel.commands.cache import clear_cache
from shared.kernel.projections.rebuild import ensure_read_model_built
from tests.simulation.inspection import verify_installation
from tests.simulation.office import BUDGET_YEARS, Json
from tests.simulation.system import SimulatedSystem
from tests.simulation.undoing import read_balances
from tests.simulation.violations import require
from tests.simulation.world import PAYMENTS, World
from tests.support.stores import run_postgres_without_fsync


async def check_restored_copy(world: World) -> None:
    """A backup holds no read models, so the copy builds them all from the events."""
    system = world.office.system
    before = await _read_money(world)
    with TemporaryDirectory() as temporary:
        backup = Path(temporary, "backup")
        home = Path(temporary, "home")
        home.parent.chmod(0o755)  # PostgreSQL does not run as root, and must reach its folder.
        await create_backup(system.postgres.home, backup)
        await restore_full_backup(home, backup)
        with run_postgres_without_fsync(home) as postgres:
            copy = SimulatedSystem(InstallationHome.open(home, demonstration=True), postgres, clock=system.clock)
            try:
                await _start_copy(copy)
                restored = World(replace(world.office, system=copy), world.cases)
                await verify_installation(restored)
                after = await _read_money(restored)
            finally:
                await copy.stop()
    changes = {name: (value, after[name]) for name, value in before.items() if value != after[name]}
    require(not changes, "restore", f"it changed {changes}")


async def _start_copy(copy: SimulatedSystem) -> None:
    clear_cache()
    await prepare_databases(copy.postgres, demonstration=True)
    await copy.start()
    for node in copy.nodes.values():
        await ensure_read_model_built(*node.read_model_projectors)
    copy.start_feed()
    await copy.settle()


async def _read_money(world: World) -> Json:
    money = await read_balances(world)
    for year in BUDGET_YEARS:
        money[f"statement {year}"] = (await world.office.find("official", f"{PAYMENTS}/statement", year=year))["total"]
    return money
