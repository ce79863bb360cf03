"""Fetches a procedure's diagrams, and renders one as a figure: both pictures, the legend and the list."""

import asyncio
import re
from collections.abc import Mapping
from dataclasses import replace

from markupsafe import Markup
from pydantic import TypeAdapter

from services.portal.api_client import INTAKE_API_PATH, none_if_forbidden_or_not_found
from services.portal.outages import none_if_service_down
from services.portal.visit import TEMPLATES, TRANSLATIONS, PortalRequestContext
from shared.diagrams.legend import build_mark_legend, build_symbol_legend
from shared.diagrams.marks import Mark
from shared.diagrams.model import Diagram
from shared.diagrams.outline import build_outline
from shared.diagrams.svg import render_svg

DIAGRAMS_ADAPTER = TypeAdapter(tuple[Diagram, ...])
MAX_CACHED_EDITIONS = 256
MAX_CACHED_FIGURES = 256
DATE_PATTERN = re.compile(r"\d\d\.\d\d\.\d{4}")
DATE_PLACEHOLDER_PATTERN = re.compile(r"00\.00\.\d{4}")

_html_by_figure: dict[tuple[Diagram, tuple[tuple[str, Mark], ...], bool], str] = {}
"""The figures that were shown last, from the least recently used one."""


async def fetch_diagrams(visit: PortalRequestContext, procedure: str, edition: str) -> tuple[Diagram, ...]:
    """Return an edition's diagrams, the directory first. They are public and never change, so they are fetched once.

    There are none while intake is down, so that the page opens without them.
    """
    cache: dict[tuple[str, str], tuple[Diagram, ...]] = visit.request.app.state.diagrams
    if (key := (edition, visit.language)) not in cache:
        call = visit.api.get(f"{INTAKE_API_PATH}/procedures/{procedure}/diagrams", edition=edition)
        if (found := await none_if_service_down(none_if_forbidden_or_not_found(call))) is None:
            return ()
        if len(cache) >= MAX_CACHED_EDITIONS:
            del cache[next(iter(cache))]
        cache[key] = DIAGRAMS_ADAPTER.validate_python(found["diagrams"])
    return cache[key]


async def render_figure(diagram: Diagram, marks: Mapping[str, Mark], *, with_contradictions: bool) -> Markup:
    """Return the figure as HTML.

    Laying it out takes longer than the rest of a page. All digits have the same width, so the figure is cached with
    placeholders for the dates in its marks, and all cases that took the same path share it.
    """
    dates: dict[str, str] = {}

    def replace_date(date: re.Match[str]) -> str:
        dates[placeholder := f"00.00.{len(dates):04}"] = date[0]
        return placeholder

    undated = {
        code: Mark(mark.state, tuple(DATE_PATTERN.sub(replace_date, note) for note in mark.notes))
        for code, mark in marks.items()
    }
    key = diagram, tuple(undated.items()), with_contradictions
    if (html := _html_by_figure.pop(key, None)) is None:
        html = await asyncio.to_thread(_render_html, diagram, undated, with_contradictions=with_contradictions)
    _html_by_figure[key] = html
    if len(_html_by_figure) > MAX_CACHED_FIGURES:
        del _html_by_figure[next(iter(_html_by_figure))]
    html = DATE_PLACEHOLDER_PATTERN.sub(lambda found: dates.get(found[0], found[0]), html)
    return Markup(html)  # noqa: S704 - the template has escaped it, and a date has only digits and full stops


def _render_html(diagram: Diagram, marks: Mapping[str, Mark], *, with_contradictions: bool) -> str:
    if not with_contradictions:
        nodes = tuple(replace(node, contradictions=()) for node in diagram.nodes)
        diagram = replace(diagram, nodes=nodes, contradictions=())
    return TEMPLATES.get_template("diagrams/figure.html").render(
        diagram=diagram,
        wide=render_svg(diagram, marks),
        narrow=render_svg(diagram, marks, narrow=True),
        legend=[*build_mark_legend(diagram, marks), *build_symbol_legend(diagram)],
        outline=build_outline(diagram, marks),
        t=lambda name: TRANSLATIONS[name][diagram.language],
    )
