"""Run the benchmarks and update RESULTS.md.

Usage: `python -m tests.benchmarks [--only whole,office] [--beside 1.2.0] [--quick]`.
"""

import argparse
import asyncio
import sys
import time
import traceback
from importlib import import_module
from pathlib import Path

import uvloop

from reglament.interpreter import tune_interpreter_after_startup
from shared.telemetry.log import configure_logging
from tests.benchmarks.framework import Report, RunOptions
from tests.benchmarks.machine import describe_machine, read_steal_seconds
from tests.benchmarks.releases import PREVIOUS_VERSION
from tests.benchmarks.results import render_results_page

BENCHMARK_NAMES = (
    "day",
    "disk",
    "whole",
    "pages",
    "office",
    "feed",
    "rebuild",
    "workers",
    "sockets",
    "backup",
    "people",
    "import",
    "payments",
)
RESULTS_FILE = Path(__file__).parent / "RESULTS.md"


def main() -> int:
    arguments = _parse_arguments()
    configure_logging(level=50)
    reports = list[Report | str]()
    is_saved = not arguments.quick and arguments.beside in ("", PREVIOUS_VERSION)
    for name in arguments.only:
        reports.append(_run_benchmark(name, RunOptions(arguments.quick, arguments.beside)))
        machine_info = describe_machine()  # The benchmark may have fetched Kafka.
        if is_saved and isinstance(reports[-1], Report):
            reports[-1].when += f"; {machine_info['processor']}"  # The other sections may be from another machine.
            RESULTS_FILE.write_text(render_results_page(machine_info, reports[-1:], RESULTS_FILE.read_text()))
    print(render_results_page(machine_info, reports))
    return 1 if any(isinstance(report, str) for report in reports) else 0


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m tests.benchmarks")
    parser.add_argument(
        "--only", type=_parse_names, default=BENCHMARK_NAMES, help=f"any of {','.join(BENCHMARK_NAMES)}"
    )
    parser.add_argument(
        "--beside", default="", help=f"{PREVIOUS_VERSION} or a commit to compare with; a commit saves no results"
    )
    parser.add_argument("--quick", action="store_true", help="smoke test of a few minutes; saves no results")
    return parser.parse_args()


def _parse_names(text: str) -> list[str]:
    """Return the benchmarks of a comma-separated list in their usual order, or all of them for an empty list."""
    names = {name.strip() for name in text.split(",")} - {""}
    if unknown := sorted(names - set(BENCHMARK_NAMES)):
        raise argparse.ArgumentTypeError(
            f"there is no benchmark named {', '.join(unknown)}; choose from {', '.join(BENCHMARK_NAMES)}"
        )
    return [name for name in BENCHMARK_NAMES if name in names or not names]


def _run_benchmark(name: str, scale: RunOptions) -> Report | str:
    """Run one benchmark and return its report. On failure return a message instead, so that the others still run."""
    print(f"{time.strftime('%H:%M:%S')} {name} …", file=sys.stderr, flush=True)
    try:
        measure = import_module(f"tests.benchmarks.{name}").measure
        tune_interpreter_after_startup()  # Use the same interpreter settings as the product's processes.
        started_at, before = time.monotonic(), read_steal_seconds()
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            report: Report = runner.run(measure(scale))
        report.when += (
            f"; steal time: {(read_steal_seconds() - before) / (time.monotonic() - started_at):.0%} of the cores"
        )
        return report
    except Exception as error:
        traceback.print_exc()
        return f"{name}: not measured ({type(error).__name__})"


if __name__ == "__main__":
    sys.exit(main())
