"""SVG charts of an evaluation, rendered with the `leather` library. The HTML page shows the same numbers in tables.

The bar of awarded points is drawn over the bar of the maximum. A row with missing facts has no bar.
"""

from collections.abc import Iterator, Sequence
from html import escape
from typing import Any, NamedTuple

import leather

from services.scoring.papers.form import PrintableSheet, translate_label
from shared.documents.fonts import SANS_FONT
from shared.texts.languages import Language

_POINTS_COLOR = "#0b4a8f"
_MAX_POINTS_BAR_COLOR = "#949494"
_TEXT_COLOR = "#333333"
_WIDTH_PX = 800
_ROW_HEIGHT_PX = 28
_CHART_HEIGHT_WITHOUT_BARS_PX = 130
_COLUMN_CHART_HEIGHT_PX = 400
_THEME = {
    "background_color": "#ffffff", "legend_color": _TEXT_COLOR, "label_color": _TEXT_COLOR,
    "title_font_family": f"{SANS_FONT}, sans-serif", "legend_font_family": f"{SANS_FONT}, sans-serif",
    "tick_font_family": f"{SANS_FONT}, sans-serif",
}  # fmt: skip
for _name, _value in _THEME.items():
    setattr(leather.theme, _name, _value)


class YearlyTotalScore(NamedTuple):
    """A state body's total score for one year in one part of the evaluation sheet.

    `total` is None while facts are missing.
    """

    period: int
    total: int | None
    max: int


def render_points_chart(form: PrintableSheet) -> str:
    """Render a bar chart of each scored row's points against its maximum."""
    rows = [row for line in form.lines if (row := line.scored)]
    chart, maximum = leather.Chart(form.label("by-criterion")), max(row.max for row in rows)
    names = form.label("max"), form.label("points")
    for name, color, values in _build_series(names, [(row.points, row.max) for row in rows]):
        numbers = [row.number for row in rows]
        chart.add_bars(list(zip(values, numbers, strict=True)), name=name, fill_color=color)
    chart.add_x_scale(0, maximum)
    chart.add_x_axis(ticks=list(range(maximum + 1)))
    return _to_accessible_svg(
        chart, form.language, "by-criterion", _CHART_HEIGHT_WITHOUT_BARS_PX + _ROW_HEIGHT_PX * len(rows)
    )


def render_yearly_scores_chart(periods: Sequence[YearlyTotalScore], language: Language) -> str:
    """Render a column chart of each year's total score against the maximum. `periods` must be ordered and not empty."""
    chart = leather.Chart(translate_label("by-period", language))
    names = translate_label("max", language), translate_label("sum", language)
    for name, color, values in _build_series(names, [(period.total, period.max) for period in periods]):
        years = [str(period.period) for period in periods]
        chart.add_columns(list(zip(years, values, strict=True)), name=name, fill_color=color)
    chart.add_y_scale(0, max(period.max for period in periods))
    return _to_accessible_svg(chart, language, "by-period", _COLUMN_CHART_HEIGHT_PX)


def _build_series(
    names: tuple[str, str], scores: Sequence[tuple[int | None, int]]
) -> Iterator[tuple[str, str, list[int | None]]]:
    """Yield the two data series of a score chart: the maximum points, then the awarded points.

    An entry that has no score yet gets no bar in either series. If no entry has a score, only the maximum points are
    yielded, for all entries, because the `leather` chart library cannot draw an empty series.
    """
    has_points = any(points is not None for points, _ in scores)
    yield (
        names[0],
        _MAX_POINTS_BAR_COLOR,
        [maximum if points is not None or not has_points else None for points, maximum in scores],
    )
    if has_points:
        yield names[1], _POINTS_COLOR, [points for points, _ in scores]


def _to_accessible_svg(chart: Any, language: Language, name: str, height: int) -> str:
    """Render the chart as a scalable SVG with a title and description for screen readers."""
    svg: str = chart.to_svg(width=_WIDTH_PX, height=height)
    start, _, rest = svg.partition(">")
    attributes = (
        f'role="img" lang="{language}" viewBox="0 0 {_WIDTH_PX} {height}" aria-labelledby="{name}-title {name}-desc"'
    )
    title, description = escape(translate_label(name, language)), escape(translate_label(f"{name}-drawn", language))
    return f'{start} {attributes}><title id="{name}-title">{title}</title><desc id="{name}-desc">{description}</desc>{rest}'
