"""Benchmark: a pay list of 300 lines with the treasury's report, from the first month to the eleventh."""

import asyncio
from dataclasses import replace
from functools import partial
from pathlib import Path

from reglament.client.moving_in import import_table
from shared.contracts.payment_orders import build_pay_list_order_path
from tests.benchmarks.benefit_office import (
    COMMISSION_API,
    MCI_TENGE,
    PROCEDURE,
    PROVIDER,
    YEAR,
    BenefitOffice,
    measure_side_by_side,
    run_office,
    write_act,
)
from tests.benchmarks.costs import run_cases
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Metric, Report, RunOptions
from tests.benchmarks.people import HTTP_TIMEOUT_SECONDS, generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.recipients_table import write_recipients_table
from tests.benchmarks.usage import wait_until_idle
from tests.notification.fake_smtp import FakeSmtpServer
from tests.support.agencies import AddedAgency, add_agency

LINE_COUNT = 300
LAST_MONTH = 11
MONTH_BY_NAME = {"first": 1, "third": 3, "eleventh": LAST_MONTH}
MEMORY_METRIC = "the eleventh month, added memory"
MAIL_SUFFIX = ", with a mail server"
CONCURRENT_CLERKS = 16


async def measure(scale: RunOptions) -> Report:
    count = scale.pick_int(LINE_COUNT, 10)
    beside = scale.beside or DEFAULT_BASELINE_NAME
    units = {**{f"the {name} month, CPU": "s" for name in MONTH_BY_NAME}, MEMORY_METRIC: "MB"}
    lines = []
    for suffix in ("", MAIL_SUFFIX):
        own = [Metric(name + suffix, unit, beside=beside) for name, unit in units.items()]
        await measure_side_by_side(own, scale.beside, partial(measure_release, count=count, suffix=suffix))
        lines += own
    return Report(
        "Paying monthly benefits",
        "",
        f"An embedded installation imports {count:,} benefits. Each month, an executor draws a pay list, and the treasury "
        "then reports every line as paid. With a mail server, the benefits are granted at the counter instead, because a "
        "table has no e-mail addresses. Each line then sends two e-mails.",
        lines,
        [
            "The CPU time includes PostgreSQL, and the work that follows in all services. Each figure is from one run.",
            "The installation is started anew before each measured month. Memory is what the peak adds to it, without "
            "PostgreSQL.",
        ],
    )


async def measure_release(release: Path, count: int, suffix: str) -> dict[str, float]:
    values = {}
    with temporary_folder() as folder:
        write_act(release, folder)
        async with FakeSmtpServer().open() as server:
            mail = server if suffix else None
            settings = {"SMTP_HOST": "127.0.0.1", "SMTP_PORT": str(server.port)} if mail else {}
            async with run_office(release, folder, **settings) as office:
                treasury = await add_agency(office.operator, "cases", "money", "pay", procedures=[PROCEDURE])
                await office.open_year(month=1)
                await (_grant_benefits(office, count) if mail else _import_benefits(office, folder, count))
                await office.settle()
            for (name, month), following in zip(MONTH_BY_NAME.items(), (3, LAST_MONTH, 0), strict=True):
                async with run_office(release, folder, **settings) as office:
                    pay = partial(_pay_month, office, replace(treasury, operator=office.operator), mail, count)
                    values[f"the {name} month, CPU{suffix}"], values[MEMORY_METRIC + suffix] = await office.measure(
                        pay(month)
                    )
                    for later in range(month + 1, following):
                        await pay(later)
                        await wait_until_idle(office.pid)
    return values


async def _grant_benefits(office: BenefitOffice, count: int) -> None:
    numbers = generate_iins(count)

    async def grant_and_notify() -> None:
        application = await office.grant_benefit(next(numbers), email="aigul@example.kz")
        await office.clerk.command(f"/api/notification/v1/applications/{application}/notices", {"channel": "paper"})

    await run_cases(grant_and_notify, CONCURRENT_CLERKS, count)


async def _import_benefits(office: BenefitOffice, folder: Path, count: int) -> None:
    file = folder / "recipients.xlsx"
    write_recipients_table(
        file, generate_iins(count), paid_through="none", decided_on=f"10.01.{YEAR}", tenge=MCI_TENGE, village=None
    )
    result = await import_table(office.head, PROVIDER, file, {})
    assert result["problems"] == [], result["problems"][0]


async def _pay_month(
    office: BenefitOffice, treasury: AddedAgency, mail: FakeSmtpServer | None, count: int, month: int
) -> None:
    """A real report comes days after its list, so the services first finish their work on the list."""
    await office.move_clock(month)
    sent = len(mail.accepted) if mail else 0
    drawn = await office.executor.command(f"{COMMISSION_API}/payments/{PROVIDER}/pay-lists", {"most": count})
    await _wait_for_mail(mail, sent + count)
    await wait_until_idle(office.pid)
    lines = [{"line": line, "outcome": "paid", "on": f"{YEAR}-{month:02d}-17"} for line in range(1, count + 1)]
    order = build_pay_list_order_path(PROVIDER, drawn["id"])
    await (await treasury.log_in()).command(f"{order}/outcomes", {"lines": lines})
    await _wait_for_mail(mail, sent + 2 * count)


async def _wait_for_mail(mail: FakeSmtpServer | None, count: int) -> None:
    async with asyncio.timeout(HTTP_TIMEOUT_SECONDS):
        while mail and len(mail.accepted) < count:
            await asyncio.sleep(0.1)
