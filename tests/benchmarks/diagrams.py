"""Benchmark: draw every diagram of every bundled procedure, in three languages and in every format."""

import time
from collections.abc import Callable
from datetime import date
from functools import partial

from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.model import Diagram
from shared.diagrams.pdf import render_diagram_as_pdf_annex
from shared.diagrams.sheet import render_svg_with_heading_and_legend
from shared.diagrams.svg import render_svg
from shared.texts.languages import LANGUAGES
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions
from tests.diagrams.samples import build_all_diagrams, get_editions

RENDERERS: dict[str, Callable[[Diagram], object]] = {
    "SVG with its legend": render_svg_with_heading_and_legend,
    "SVG for a phone": partial(render_svg, narrow=True),
    "BPMN": render_bpmn,
    "PDF": partial(render_diagram_as_pdf_annex, day=date(2019, 7, 25)),
}


async def measure(_: RunOptions) -> Report:
    """Measure a single round, because later rounds would find the fonts and the routes in caches."""
    get_editions()
    started_at = time.process_time()
    diagrams = [diagram for language in LANGUAGES for diagram in build_all_diagrams(language).values()]
    metrics = [Metric("CPU to build the diagrams", "s", product_values=[time.process_time() - started_at])]
    for name, render in RENDERERS.items():
        format_started_at = time.process_time()
        for diagram in diagrams:
            render(diagram)
        metrics.append(Metric(f"CPU for {name}", "s", product_values=[time.process_time() - format_started_at]))
    goal = Goal(at_least=5, aim=3, lower_is_better=True)
    metrics.append(Metric("CPU for everything", "s", goal, product_values=[time.process_time() - started_at]))
    description = f"One process draws {len(diagrams)} diagrams: those of all bundled procedures, in three languages."
    return Report("Drawing all diagrams", "", description, metrics)
