import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from uuid import uuid4

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.calendar.clock import SystemClock
from shared.kernel.runtime.demonstration_clock import CURRENT_ACCOUNT, DemonstrationClock

START_TIME = datetime(2019, 11, 25, 3, tzinfo=UTC)
MARCH_2019 = datetime(2019, 3, 20, 4, tzinfo=UTC)
DAY = timedelta(days=1)
type Pool = asyncpg.Pool[asyncpg.Record]


@pytest.fixture
async def pool(postgres: EmbeddedPostgres) -> AsyncIterator[Pool]:
    """A connection pool for a new database that holds only the clock."""
    name = f"reglament_clock_{uuid4().hex}"
    admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    await admin.execute(f"create database {name}")
    await admin.close()
    async with asyncpg.create_pool(postgres.build_database_dsn(name), min_size=0, max_size=4) as pool:
        yield pool


@pytest.fixture
async def clock(pool: Pool) -> DemonstrationClock:
    clock = DemonstrationClock(pool)
    await clock.initialize(START_TIME)
    return clock


class TestSystemClock:
    async def test_system_clock_returns_the_machine_time_in_utc(self) -> None:
        before, now, after = datetime.now(UTC), await SystemClock().now(), datetime.now(UTC)
        assert before <= now <= after
        assert now.tzinfo == UTC


class TestDemonstrationClock:
    async def test_demo_clock_runs_from_its_start_time(self, clock: DemonstrationClock) -> None:
        first, second = await clock.now(), await clock.now()
        assert START_TIME <= first < second < START_TIME + DAY

    async def test_demo_clock_keeps_running_after_it_is_set(self, clock: DemonstrationClock) -> None:
        await clock.set_time(MARCH_2019)
        first, second = await clock.now(), await clock.now()
        assert MARCH_2019 <= first < second < MARCH_2019 + DAY

    async def test_demo_clock_can_be_set_forwards_and_back(self, clock: DemonstrationClock) -> None:
        await clock.set_time(MARCH_2019 + 20_000 * DAY)
        assert await clock.now() >= MARCH_2019 + 20_000 * DAY
        await clock.set_time(MARCH_2019)
        assert MARCH_2019 <= await clock.now() < MARCH_2019 + DAY

    async def test_setting_the_demo_clock_affects_all_readers_at_once(
        self, clock: DemonstrationClock, pool: Pool
    ) -> None:
        reader = DemonstrationClock(pool)
        await reader.now()
        await clock.set_time(MARCH_2019)
        assert MARCH_2019 <= await reader.now() < MARCH_2019 + DAY

    async def test_demo_clock_keeps_its_time_across_a_restart(self, clock: DemonstrationClock, pool: Pool) -> None:
        await clock.set_time(MARCH_2019)
        again = DemonstrationClock(pool)
        await again.initialize(START_TIME)
        assert MARCH_2019 <= await again.now() < MARCH_2019 + DAY

    async def test_demo_clock_pauses_while_the_installation_is_off(self, clock: DemonstrationClock, pool: Pool) -> None:
        await clock.now()
        await pool.execute("update clock set last_read = last_read - interval '14 days'")
        again = DemonstrationClock(pool)
        await again.initialize(START_TIME)
        assert START_TIME - 14 * DAY < await again.now() < START_TIME - 13 * DAY

    async def test_period_keeps_the_latest_time_for_its_own_people(self, clock: DemonstrationClock, pool: Pool) -> None:
        account, later = uuid4(), START_TIME + 1000 * DAY
        await clock.save_period(MARCH_2019 - DAY, START_TIME, [account])
        await clock.set_period_time(MARCH_2019)
        for moment in (MARCH_2019 + 3 * DAY, MARCH_2019 + DAY, later):
            await clock.set_time(moment)
        reader = DemonstrationClock(pool)
        assert later <= await reader.now() < later + DAY
        assert (reader.find_end_of_past_periods(later), reader.find_end_of_past_periods(MARCH_2019)) == (
            START_TIME,
            None,
        )
        token = CURRENT_ACCOUNT.set(account)
        try:
            assert MARCH_2019 + 3 * DAY <= await reader.now() < MARCH_2019 + 4 * DAY
            await pool.execute("update clock set last_read = last_read - interval '14 days'")
            await reader.initialize(START_TIME)
            assert MARCH_2019 - 11 * DAY < await reader.now() < MARCH_2019 - 10 * DAY
        finally:
            CURRENT_ACCOUNT.reset(token)

    async def test_concurrent_starts_create_one_demo_clock(self, pool: Pool) -> None:
        await asyncio.gather(*(DemonstrationClock(pool).initialize(START_TIME) for _ in range(4)))
        assert await pool.fetchval("select count(*) from clock") == 1

    async def test_demo_clock_rejects_a_naive_datetime(self, clock: DemonstrationClock) -> None:
        with pytest.raises(ValueError, match="has no offset"):
            await clock.set_time(datetime(2019, 3, 20))  # noqa: DTZ001
