"""Benchmark: how long officials wait while the protocol of a sitting with 50 granted items is drawn up and approved."""

from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

from tests.benchmarks.framework import (
    DEFAULT_BASELINE_NAME,
    Metric,
    Report,
    RoundRunner,
    RunOptions,
    record_values,
)
from tests.benchmarks.processes import CpuMeter
from tests.benchmarks.releases import CHECKOUT, build_release_goal, extract_release
from tests.benchmarks.sample_case import VOTER_HANDLES
from tests.benchmarks.usage import measure_cost
from tests.benchmarks.whole import (
    COMMISSION_API,
    INTAKE_API,
    Installation,
    build_registration_json,
    minutes_ago,
    start_installation,
)

ITEM_COUNT = 50
WAIT_METRIC = "waiting time, drawing up and approving"
DRAW_METRIC = "waiting time, drawing up"
APPROVE_METRIC = "waiting time, approving"
CPU_METRIC = "CPU of all processes, drawing up and approving"


async def measure(scale: RunOptions) -> Report:
    count, beside = scale.pick_int(ITEM_COUNT, 5), scale.beside or DEFAULT_BASELINE_NAME
    lines = [Metric(WAIT_METRIC, "s", build_release_goal(beside, 0.5, 0.2), beside=beside)]
    lines += [Metric(name, "s", beside=beside) for name in (DRAW_METRIC, APPROVE_METRIC, CPU_METRIC)]
    async with AsyncExitStack() as stack:
        releases = [CHECKOUT, stack.enter_context(extract_release(scale.beside))] if scale.beside else [CHECKOUT]
        sides = [(release, await _start_release(stack, release, count)) for release in releases]
        for _ in range(scale.rounds):
            for release, measure_round in sides:
                record_values(lines, await measure_round(), is_baseline=release != CHECKOUT)
            sides.reverse()
    return Report(
        "Drawing up and approving a protocol",
        "",
        f"`reglament run` receives the two commands for a sitting that granted {count} applications. Drawing up renders "
        "the protocol and an annex for each item. Approving renders a contract for each item.",
        lines,
        ["The CPU time includes PostgreSQL, and the work that follows the commands in all services."],
    )


async def _start_release(stack: AsyncExitStack, release: Path, count: int) -> RoundRunner:
    """Start a release, warm it up with a short sitting, and return the function that measures one sitting."""
    pid, installation = await start_installation(stack, 1, release)
    meter = await CpuMeter.calibrate(pid)
    await _measure_protocol(meter, installation, 2)
    return partial(_measure_protocol, meter, installation, count)


async def _measure_protocol(meter: CpuMeter, installation: Installation, count: int) -> dict[str, float]:
    path, secretary = f"{await _hold_sitting(installation, count)}/protocol", installation.secretary
    drawing = await measure_cost(meter, secretary.command(path, {}))
    protocol = await secretary.get(path)
    signed, handles = {"digest": protocol["digest"]}, {id_: handle for handle, id_ in installation.accounts.items()}
    members = dict(zip(VOTER_HANDLES, installation.members, strict=True))
    for signer in protocol["signers"]:
        handle = handles[signer["member"]]
        official = secretary if handle == "secretary" else members[handle]
        await official.command(f"{path}/signatures", signed)
    approval = await measure_cost(meter, members["chair"].command(f"{path}/approval", signed))
    return {
        WAIT_METRIC: drawing.wait_seconds + approval.wait_seconds,
        DRAW_METRIC: drawing.wait_seconds,
        APPROVE_METRIC: approval.wait_seconds,
        CPU_METRIC: drawing.cpu_seconds + approval.cpu_seconds,
    }


async def _hold_sitting(installation: Installation, count: int) -> str:
    """Hold a sitting that grants `count` new applications, and return its path."""
    agenda = [await _admit_application(installation, number) for number in range(count)]
    details = {"starts_at": minutes_ago(5), "place": "3-кабинет", "agenda": agenda, "at": minutes_ago(8)}
    sitting = await installation.executor.command(
        f"{COMMISSION_API}/sittings", {"body": next(installation.bodies), **details}
    )
    path, secretary = f"{COMMISSION_API}/sittings/{sitting['id']}", installation.secretary
    present = [installation.accounts[handle] for handle in VOTER_HANDLES]
    await secretary.command(f"{path}/roll-call", {"present": present, "at": minutes_ago(4)})
    for number, case in enumerate(agenda):
        await secretary.command(f"{path}/items/{case}/note", {"note": f"{number}-жоба таныстырылды."})
        for member in installation.members:
            await member.command(f"{path}/items/{case}/votes", {"choice": "for"})
        await secretary.command(f"{path}/items/{case}/decision", {"reasons": f"{number}-жоба шарттарға сәйкес."})
    return path


async def _admit_application(installation: Installation, number: int) -> str:
    """Admit an application with its own names and sum, because Typst reuses the layout of equal paragraphs."""
    registration = build_registration_json()
    registration["applicant"]["name"] = (
        f"Алия Серікқызы {'АБВГДЕЖЗИК'[number % 10]}{'лмнпрстфхц'[number // 10 % 10]}ова"
    )
    registration["project"] |= {"title": f"№ {number} наубайхана", "amount": f"{2_000_000 + 1000 * number}.00"}
    case = (await installation.clerk.command(f"{INTAKE_API}/applications", registration))["id"]
    await installation.executor.command(f"{INTAKE_API}/applications/{case}/admission", {"at": minutes_ago(10)})
    return str(case)
