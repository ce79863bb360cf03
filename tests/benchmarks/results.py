"""The figures as a page of Markdown."""

from collections.abc import Iterator, Mapping, Sequence
from statistics import median

from tests.benchmarks.frame import Line, Report

HEAD = """# Benchmark results

`make bench` generates this page. The [performance page](../../docs/performance.md) explains how to run the benchmarks and
what limits the figures. To plan an installation, use "A whole case over HTTP"; the other sections measure single parts.

Most benchmarks compare Reglament with a baseline: the least work that the same machine must do for the same task. Both sides
have the same durability, payload, number of clients and kind of connection, and all of Reglament's checks are on. A column
named after a commit is an earlier release; `d7efafa` is the first one.

Each benchmark runs in several rounds, alternating between Reglament and the baseline. A figure is the median of its rounds,
with the lowest and highest value in brackets. A ratio is the median of Reglament's figure divided by the baseline's.

The columns "minimum goal" and "target" are goals that we set ourselves for the ratio, or for the figure if there is no
baseline. A missed goal means that there is optimisation left to do. It does not indicate a fault in an installation.
"""
MACHINE = "Machine"


def page(machine: Mapping[str, str], reports: Sequence[Report | str], before: str = "") -> str:
    """The page with these sections, the others as they were `before`. A report that is a text is one that failed."""
    sections = dict(_sections(before)) | {MACHINE: _table(machine)} | dict(map(_section, reports))
    return HEAD + "".join(f"\n## {title}\n\n{text.strip()}\n" for title, text in sections.items())


def _sections(text: str) -> Iterator[tuple[str, str]]:
    for section in text.split("\n## ")[1:]:
        title, _, rest = section.partition("\n")
        yield title, rest


def _table(machine: Mapping[str, str]) -> str:
    return "\n".join(["| | |", "|---|---|", *(f"| {name} | {value} |" for name, value in machine.items())])


def _section(report: Report | str) -> tuple[str, str]:
    if isinstance(report, str):
        return report, "See the run's errors."
    others = dict.fromkeys(line.beside for line in report.lines)
    words = [row for beside in others for row in _compared(beside, report.lines)]
    words += [f"- Baseline: {report.floor}"] if report.floor else []
    words += [f"- Reglament: {report.subject}", *(f"- {note}" for note in (*report.notes, report.when))]
    return report.title, "\n".join(words)


def _compared(beside: str, lines: Sequence[Line]) -> Iterator[str]:
    yield f"| measure | {beside} | Reglament | ratio | minimum goal | target | verdict |"
    yield "|---|---|---|---|---|---|---|"
    yield from (_row(line) for line in lines if line.beside == beside)
    yield ""


def _row(line: Line) -> str:
    floor = _spread(line.floor, line.unit) if line.floor else "–"
    ratio = f"**{line.value:.2f}** ({min(line.ratios):.2f}–{max(line.ratios):.2f})" if line.floor else "–"
    cells = [line.name, floor, _spread(line.subject, line.unit), ratio, *_goals(line)]
    return f"| {' | '.join(cells)} |"


def _goals(line: Line) -> list[str]:
    sign = "≤ " if line.goal.fewer else ""
    shown = [f"{sign}{goal:g}" if goal is not None else "–" for goal in (line.goal.at_least, line.goal.aim)]
    reached = [line.goal.reached(line.value, goal) for goal in (line.goal.at_least, line.goal.aim)]
    verdict = "target met" if reached[1] else "minimum met" if reached[0] else "missed" if reached[0] is False else ""
    return [*shown, verdict]


def _spread(values: list[float], unit: str) -> str:
    if len(values) < 2:
        return f"{_plain(values[0])} {unit}".strip()
    return f"{_plain(median(values))} {unit} ({_plain(min(values))}–{_plain(max(values))})"


def _plain(value: float) -> str:
    if value >= 1000:
        return f"{value:,.0f}"
    return f"{value:.0f}" if value >= 100 else f"{value:.1f}" if value >= 10 else f"{value:.2f}"
