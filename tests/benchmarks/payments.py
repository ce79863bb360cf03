"""Benchmark: a monthly pay list with the treasury's report, from the first month to the eleventh."""

import asyncio
from functools import partial
from pathlib import Path

from tests.benchmarks.benefit_office import PROCEDURE, BenefitOffice, measure_side_by_side, run_office, write_act
from tests.benchmarks.costs import run_cases
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Metric, Report, RunOptions
from tests.benchmarks.people import HTTP_TIMEOUT_SECONDS, generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.usage import wait_until_idle
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.agencies import AddedAgency, add_agency

CPU_METRIC_BY_MONTH = {1: "the first month, CPU", 3: "the third month, CPU", 11: "the eleventh month, CPU"}
MEMORY_MONTH, MEMORY_METRIC = 10, "the tenth month, added memory"
MAIL_SUFFIX = ", with a mail server"
LINES_BY_SUFFIX = {"": 300, MAIL_SUFFIX: 100}
CONCURRENT_CLERKS = 16


async def measure(scale: RunOptions) -> Report:
    counts = {suffix: scale.pick_int(count, 10) for suffix, count in LINES_BY_SUFFIX.items()}
    beside = scale.beside or DEFAULT_BASELINE_NAME
    units = {**dict.fromkeys(CPU_METRIC_BY_MONTH.values(), "s"), MEMORY_METRIC: "MB"}
    lines = []
    for suffix, count in counts.items():
        own = [Metric(name + suffix, unit, beside=beside) for name, unit in units.items()]
        await measure_side_by_side(own, scale.beside, partial(measure_release, count=count, suffix=suffix))
        lines += own
    return Report(
        "Paying monthly benefits",
        "",
        f"An embedded installation imports {counts['']} benefits. Each month, an executor draws a pay list, and the treasury "
        f"then reports every line as paid. With a mail server, {counts[MAIL_SUFFIX]} are granted at the counter instead, "
        "because a table has no e-mail addresses. Each line then sends two e-mails.",
        lines,
        [
            "The CPU time includes PostgreSQL, and the work that follows in all services. Each figure is from one run.",
            "Memory is what the peak adds to a newly started installation, without PostgreSQL.",
        ],
    )


async def measure_release(release: Path, count: int, suffix: str) -> dict[str, float]:
    values: dict[str, float] = {}
    with temporary_folder() as folder:
        write_act(release, folder)
        async with FakeSmtpServer().open() as server:
            mail = server if suffix else None
            settings = {"SMTP_HOST": "127.0.0.1", "SMTP_PORT": str(server.port)} if mail else {}
            async with run_office(release, folder, **settings) as office:
                treasury = await add_agency(office.operator, "cases", "money", "pay", procedures=[PROCEDURE])
                await office.open_year()
                await (_grant_benefits(office, count) if mail else office.import_benefits(folder, count))
                values |= await _pay_months(office, treasury, mail, count, range(1, MEMORY_MONTH))
            async with run_office(release, folder, **settings) as office:
                values |= await _pay_months(office, treasury, mail, count, range(MEMORY_MONTH, 12))
    return {name + suffix: value for name, value in values.items()}


async def _grant_benefits(office: BenefitOffice, count: int) -> None:
    numbers = generate_iins(count)

    async def grant_and_notify() -> None:
        application = await office.grant_benefit(next(numbers), email="aigul@example.kz")
        await office.clerk.command(f"/api/notification/v1/applications/{application}/notices", {"channel": "paper"})

    await run_cases(grant_and_notify, CONCURRENT_CLERKS, count)


async def _pay_months(
    office: BenefitOffice, treasury: AddedAgency, mail: FakeSmtpServer | None, count: int, months: range
) -> dict[str, float]:
    values = {}
    for month in months:
        paying = _pay_month(office, treasury, mail, count, month)
        if month in CPU_METRIC_BY_MONTH:
            values[CPU_METRIC_BY_MONTH[month]], _ = await office.measure(paying)
        elif month == MEMORY_MONTH:
            _, values[MEMORY_METRIC] = await office.measure(paying)
        else:
            await paying
            await wait_until_idle(office.pid)
    return values


async def _pay_month(
    office: BenefitOffice, treasury: AddedAgency, mail: FakeSmtpServer | None, count: int, month: int
) -> None:
    """A real report comes days after its list, so the services first finish their work on the list."""
    sent = len(mail.accepted) if mail else 0
    order = await office.draw_pay_list(month, count)
    await _wait_for_mail(mail, sent + count)
    await wait_until_idle(office.pid)
    await office.report_paid(treasury, order, month, count)
    await _wait_for_mail(mail, sent + 2 * count)


async def _wait_for_mail(mail: FakeSmtpServer | None, count: int) -> None:
    async with asyncio.timeout(HTTP_TIMEOUT_SECONDS):
        while mail and len(mail.accepted) < count:
            await asyncio.sleep(0.1)
