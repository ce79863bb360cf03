"""Renders a diagram as an HTML figure: a wide and a narrow image, a legend, and a text outline of the steps."""

import asyncio
import re
from collections.abc import Mapping
from functools import lru_cache

from markupsafe import Markup

from services.portal.regulations.diagrams.pictures import LAYOUTS, Picture, build_diagram_image_urls
from services.portal.templating import TEMPLATES
from services.portal.visit import TRANSLATIONS, PortalRequestContext
from shared.diagrams.legend import build_legend_of_step_states, build_symbol_legend
from shared.diagrams.marks import Mark, Marks
from shared.diagrams.model import Diagram
from shared.diagrams.outline import build_text_outline_of_diagram
from shared.diagrams.svg import measure_svg, render_svg

IMAGE_HTML = Markup('<img src="{address}" width="{width}" height="{height}" alt="{title}" loading="lazy">')
MAX_CACHED_IMAGE_SIZES = 1024


async def render_published_diagram_html(visit: PortalRequestContext, diagram: Diagram, picture: Picture) -> Markup:
    """Return the HTML figure of a published diagram. The browser loads the drawing separately, as an image.

    Each image states its size, so that the page does not jump when it arrives. Computing the size is slow, so it is
    cached. The cache key ignores the digits in notes, which all have the same width, so cases that took the same path
    share one entry.
    """
    diagram, images = picture.remove_contradiction_notes_unless_requested(diagram), {}
    marks_without_numbers = tuple(
        (code, Mark(mark.state, tuple(re.sub(r"\d", "0", note) for note in mark.notes)))
        for code, mark in picture.marks.items()
    )
    sizes = await asyncio.to_thread(_measure_diagram_images, diagram, marks_without_numbers)
    for layout, address in build_diagram_image_urls(visit, picture).items():
        width, height = sizes[layout]
        images[layout] = IMAGE_HTML.format(address=address, width=width, height=height, title=diagram.title)
    return _render_figure_html(diagram, picture.marks, images)


def render_diagram_html_with_inline_svg(diagram: Diagram, marks: Marks) -> Markup:
    """Return the HTML figure of an unpublished diagram. It has no URL, so its SVG is embedded in the page."""
    pictures = {layout: render_svg(diagram, marks, narrow=layout == "narrow") for layout in LAYOUTS}
    return _render_figure_html(diagram, marks, pictures)


@lru_cache(MAX_CACHED_IMAGE_SIZES)
def _measure_diagram_images(diagram: Diagram, marks: tuple[tuple[str, Mark], ...]) -> dict[str, tuple[int, int]]:
    """Return the width and the height of a diagram's image in its wide and its narrow layout."""
    return {layout: measure_svg(diagram, dict(marks), narrow=layout == "narrow") for layout in LAYOUTS}


def _render_figure_html(diagram: Diagram, marks: Marks, html_by_layout: Mapping[str, str]) -> Markup:
    html = TEMPLATES.get_template("regulations/diagrams/figure.html").render(
        diagram=diagram,
        legend=[*build_legend_of_step_states(diagram, marks), *build_symbol_legend(diagram)],
        outline=build_text_outline_of_diagram(diagram, marks),
        t=lambda name: TRANSLATIONS[name][diagram.language],
        **html_by_layout,
    )
    return Markup(html)  # noqa: S704 - the template has escaped it
