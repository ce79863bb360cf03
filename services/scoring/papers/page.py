"""Render an evaluation sheet as an HTML page. Each chart has an equivalent table for screen readers."""

from collections.abc import Iterable, Sequence
from html import escape

from services.scoring.papers.charts import YearlyTotalScore, render_points_chart, render_yearly_scores_chart
from services.scoring.papers.form import PrintableSheet
from shared.documents.fonts import SANS_FONT

MAX_LISTED_ORGANISATIONS = 100
MAX_LISTED_MISSING_FACTS = 1_000
_STYLE = f"""body{{font-family:'{SANS_FONT}',sans-serif;max-width:60rem;margin:auto;padding:1rem;line-height:1.45}}
table{{border-collapse:collapse;width:100%;margin:1rem 0}}caption{{text-align:start;font-weight:bold}}
th,td{{border:1px solid #767676;padding:.3rem .5rem;text-align:start;vertical-align:top;overflow-wrap:anywhere}}
th{{overflow-wrap:normal}}
figure{{margin:1rem 0}}svg{{max-width:100%;height:auto}}"""


def render_sheet_html_page(form: PrintableSheet, periods: Sequence[YearlyTotalScore]) -> str:
    """Render an evaluation sheet as a self-contained HTML page without scripts.

    `periods` are the state body's total scores by year, in order.
    """
    title = escape(f"{form.label('sheet')}: {form.body}, {form.period}")
    return f"""<!doctype html>
<html lang="{form.language}">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>{title}</title>
<style>{_STYLE}</style></head>
<body><main>
<h1>{escape(form.label("sheet"))}</h1>
<p><strong>{escape(form.body)}</strong>, {escape(form.period)}</p>
<h2>{escape(form.part)}</h2>
{_render_sheet_table(form)}
<h2>{escape(form.label("by-criterion"))}</h2>
<figure>{render_points_chart(form)}</figure>
{_render_points_table(form)}
{_render_yearly_scores_section(form, periods) if periods else ""}
{_render_missing_reported_data(form)}
<dl>{"".join(f"<dt>{escape(name)}</dt><dd>{escape(value)}</dd>" for name, value in form.notes)}</dl>
</main></body>
</html>
"""


def _render_yearly_scores_section(form: PrintableSheet, periods: Sequence[YearlyTotalScore]) -> str:
    figure = f"<figure>{render_yearly_scores_chart(periods, form.language)}</figure>"
    return f"<h2>{escape(form.label('by-period'))}</h2>\n{figure}\n{_render_yearly_scores_table(form, periods)}"


def _render_sheet_table(form: PrintableSheet) -> str:
    lines = [(line.number, line.title, line.points) for line in form.lines]
    return _render_table(
        form, form.part, ("number", "criterion", "points"), lines, total=(form.label("total"), form.total)
    )


def _render_points_table(form: PrintableSheet) -> str:
    rows = [
        (
            line.number,
            line.points,
            str(row.max),
            form.format_legal_paragraph_reference(row),
            row.because,
            form.format_organisations(row, MAX_LISTED_ORGANISATIONS),
        )
        for line in form.lines
        if (row := line.scored)
    ]
    heading_codes = ("number", "points", "max", "paragraph", "because", "organisations")
    return _render_table(form, form.label("by-criterion"), heading_codes, rows)


def _render_yearly_scores_table(form: PrintableSheet, periods: Sequence[YearlyTotalScore]) -> str:
    rows = [(str(p.period), form.label("unknown") if p.total is None else str(p.total), str(p.max)) for p in periods]
    return _render_table(form, form.label("by-period"), ("of-period", "sum", "max"), rows)


def _render_missing_reported_data(form: PrintableSheet) -> str:
    if not form.missing:
        return ""
    rows = [(gap.row, gap.organisation or "", gap.what, gap.whom) for gap in form.missing[:MAX_LISTED_MISSING_FACTS]]
    more = len(form.missing) - len(rows)
    table = _render_table(form, form.label("missing"), ("row", "organisation", "what", "whom"), rows)
    return table + (f"<p>{escape(form.label('others', count=more))}</p>" if more else "")


def _render_table(
    form: PrintableSheet,
    caption: str,
    heading_codes: Iterable[str],
    rows: Iterable[Sequence[str]],
    total: tuple[str, str] | None = None,
) -> str:
    """Render an HTML table in which the first cell of each row is the row's header."""
    columns = "".join(f'<th scope="col">{escape(form.label(head))}</th>' for head in heading_codes)
    body = "".join(_render_row(row) for row in rows)
    foot = "" if total is None else _render_footer(*total)
    head = f"<caption>{escape(caption)}</caption><thead><tr>{columns}</tr></thead>"
    return f"<table>{head}<tbody>{body}</tbody>{foot}</table>"


def _render_footer(name: str, total: str) -> str:
    return f'<tfoot><tr><th scope="row" colspan="2">{escape(name)}</th><td>{escape(total)}</td></tr></tfoot>'


def _render_row(cells: Sequence[str]) -> str:
    first, *others = (escape(cell) for cell in cells)
    return f'<tr><th scope="row">{first}</th>{"".join(f"<td>{cell}</td>" for cell in others)}</tr>'
