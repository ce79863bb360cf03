"""Render benchmark reports as the Markdown page RESULTS.md."""

from collections.abc import Iterator, Mapping, Sequence
from statistics import median

from tests.benchmarks.framework import Metric, Report

PAGE_INTRODUCTION = """# Benchmark results

`make bench` generates this page. The [performance page](../../docs/development/performance.md) says what each benchmark answers
and how to run it.

A figure is the median of its rounds, with the lowest and highest value in brackets. Where two sides are compared, they run in
turns or together, and the ratio is the median of Reglament's figure divided by the other side's.
"""
MACHINE_SECTION_TITLE = "Machine"


def render_results_page(machine: Mapping[str, str], reports: Sequence[Report | str], before: str = "") -> str:
    """Render these reports, keeping the other sections of the page `before`. A report given as a string has failed."""
    sections = (
        dict(_split_sections(before))
        | {MACHINE_SECTION_TITLE: _render_machine_table(machine)}
        | dict(map(_render_section, reports))
    )
    return PAGE_INTRODUCTION + "".join(f"\n## {title}\n\n{text.strip()}\n" for title, text in sections.items())


def _split_sections(text: str) -> Iterator[tuple[str, str]]:
    for section in text.split("\n## ")[1:]:
        title, _, rest = section.partition("\n")
        yield title, rest


def _render_machine_table(machine: Mapping[str, str]) -> str:
    return "\n".join(["| | |", "|---|---|", *(f"| {name} | {value} |" for name, value in machine.items())])


def _render_section(report: Report | str) -> tuple[str, str]:
    if isinstance(report, str):
        return report, "See the run's errors."
    others = dict.fromkeys(line.beside for line in report.metrics)
    text_lines = [row for baseline_name in others for row in _render_comparison_table(baseline_name, report.metrics)]
    text_lines += [f"- Baseline: {report.floor}"] if report.floor else []
    text_lines += [f"- Reglament: {report.subject}", *(f"- {note}" for note in (*report.notes, report.when))]
    return report.title, "\n".join(text_lines)


def _render_comparison_table(baseline_name: str, lines: Sequence[Metric]) -> Iterator[str]:
    """Render the metrics that have this baseline, without the columns that are empty in every row."""
    header = ["measure", baseline_name, "Reglament", "ratio"]
    rows = [_render_cells(line) for line in lines if line.beside == baseline_name]
    columns = [column for column in zip(header, *rows, strict=True) if set(column[1:]) != {"–"}]
    titles, *table_rows = (f"| {' | '.join(cells)} |" for cells in zip(*columns, strict=True))
    yield from (titles, "|---" * len(columns) + "|", *table_rows, "")


def _render_cells(line: Metric) -> list[str]:
    product = _format_median_and_range(line.product_values, line.unit)
    if not line.baseline_values:
        return [line.name, "–", product, "–"]
    spread = f" ({min(line.ratios):.2f}–{max(line.ratios):.2f})" if len(line.ratios) > 1 else ""
    ratio = f"**{median(line.ratios):.2f}**{spread}"
    return [line.name, _format_median_and_range(line.baseline_values, line.unit), product, ratio]


def _format_median_and_range(values: list[float], unit: str) -> str:
    if len(values) < 2:
        return f"{_format_number(values[0])} {unit}".strip()
    return f"{_format_number(median(values))} {unit} ({_format_number(min(values))}–{_format_number(max(values))})"


def _format_number(value: float) -> str:
    if value >= 1000:
        return f"{value:,.0f}"
    return f"{value:.0f}" if value >= 100 else f"{value:.1f}" if value >= 10 else f"{value:.2f}"
