"""Benchmark: the cost of checking, calculating and explaining an application with 50 rows and with 500."""

import time
from functools import partial

from shared.procedure.act import RegulationEdition
from shared.procedure.answers import check_answers
from shared.procedure.calculation import calculate_grant
from shared.procedure.explanation import render_explanation
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions
from tests.rules.acts import build_edition, create_calculator

FIELDS = """
- code: animals
  type: rows
  fields:
    - {code: tag, type: text}
    - {code: imported, type: yes-no}
    - {code: bought_on, type: date}
    - {code: price, type: tenge}
    - {code: duty, type: tenge, when: imported}
"""
RULES = """
- {code: rate, for: animals, cases: [{when: imported, value: "525000"}, {value: "260000"}]}
- {code: subsidy, for: animals, value: "min(rate, (price + duty if imported else price) / 2)"}
- {code: in_time, for: animals, value: "received <= working_day_from(add_months(bought_on, 12))"}
"""
ROWS_PER_ROUND = 2000


async def measure(scale: RunOptions) -> Report:
    edition = build_edition(
        fields=FIELDS,
        rules=RULES,
        grounds="[{code: late, when: not all(animals.in_time)}]",
        what="[{code: cows, amount: sum(animals.subsidy), once_for: animals.tag}]",
    )
    _measure_milliseconds(edition, 50)  # Loads the texts and the calendar.
    rounds = [[_measure_milliseconds(edition, rows) for rows in (50, 500)] for _ in range(scale.pick_int(7, 1))]
    small, large = map(list, zip(*rounds, strict=True))
    return Report(
        "Calculating an application with many rows",
        "",
        "One process checks the answers of a subsidy with 500 rows and three rules per row, calculates it and explains it.",
        [Metric("CPU", "ms", Goal(12, 10, lower_is_better=True), small, large, "50 rows")],
        [],
    )


def _measure_milliseconds(edition: RegulationEdition, rows: int) -> float:
    written = {}
    for n in range(1, rows + 1):
        cells = {"tag": f"KZ{n}", "imported": str(n % 2 == 0).lower(), "bought_on": f"{n % 28 + 1}.11.2025"}
        cells |= {"price": str(400_000 + 997 * n), "duty": "" if n % 2 else "15000"}
        written |= {f"animals.{n}.{column}": text for column, text in cells.items()}
    repeats, started = ROWS_PER_ROUND // rows, time.process_time()
    for _ in range(repeats):
        checked = check_answers(edition.procedure, written, partial(create_calculator, edition), steps=[None])
        calculation = calculate_grant(create_calculator(edition, checked.answers))
        assert (checked.faults, calculation.outcome) == ([], "grant")
        render_explanation(edition.procedure, calculation, "kk")
    return (time.process_time() - started) * 1000 / repeats
