"""Shows a stored calculation in the reader's language. Nothing is evaluated here."""

import re
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import NamedTuple

from shared.contracts.calculation import Calculation, ExplainedSum, ExplanationLine, FigureUsed
from shared.procedure.compiling import get_figure_code
from shared.procedure.figures import get_reference_amount_title, translate_reference_amount_source
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.procedure.format import Procedure
from shared.procedure.obligations import GrantFacts
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_months, load_display_names

_PLACEHOLDER_PATTERN = re.compile(r"\{([^{}]+)\}")
_NUMBER_PATTERN = re.compile(r"(-?[0-9.]+)(~?)")
_SHOWN_DECIMALS_OF_ROUNDED_NUMBER = 2


class ExplainedLine(NamedTuple):
    """One line of an explanation. `source` is its paragraph or a figure's source, if it has one."""

    title: str
    value: str
    working: str
    source: str


def render_explanation(
    procedure: Procedure, calculation: Calculation | ExplainedSum, language: Language
) -> list[ExplainedLine]:
    renderer = _Renderer(procedure, language)
    lines = [*renderer.render_figures(calculation.figures), *map(renderer.render_line, calculation.lines)]
    if calculation.omitted_lines:
        lines.append(ExplainedLine(renderer.say("omitted"), str(calculation.omitted_lines), "", ""))
    return lines


def describe_answer_path(procedure: Procedure, path: str, language: Language) -> str:
    """Return the title of the field at a path such as `household.2.income`, with its row."""
    renderer, (*rows, code) = _Renderer(procedure, language), path.split(".")
    title = renderer.get_title(code)
    return f"{title} ({renderer.describe_rows(rows[0], [int(rows[1])])})" if rows else title


def format_decimal(number: Decimal, language: Language) -> str:
    """Format a number with its thousands apart. A fraction has at least two digits, as sums of money have."""
    whole, _, fraction = f"{number:,f}".partition(".")
    whole, fraction = whole.replace(",", "\N{NO-BREAK SPACE}").replace("-", "−"), fraction.rstrip("0")
    fraction = fraction.ljust(2, "0") if fraction and abs(number) >= 100 else fraction
    return whole + (f"{'.' if language == 'en' else ','}{fraction}" if fraction else "")


class _Renderer:
    def __init__(self, procedure: Procedure, language: Language) -> None:
        self.procedure, self.language = procedure, language
        self.fields = {code: placed.field for code, placed in procedure.form.fields_by_code.items()}
        self.rules = {rule.code: rule for rule in procedure.rules}

    def say(self, code: str, **params: object) -> str:
        return load_display_names("calculation")[code].render(self.language, params)

    def get_title(self, name: str) -> str:
        named = self.fields.get(name) or self.rules.get(name)
        if not named and name in ("received", "month", *GrantFacts._fields):
            return self.say(f"name-{name}")
        return str(getattr(named.title if named else get_reference_amount_title(get_figure_code(name)), self.language))

    def render_figures(self, figures: Sequence[FigureUsed]) -> Iterator[ExplainedLine]:
        by_code = sorted(figures, key=lambda figure: (figure.code, figure.day))
        runs = [list(run) for _, run in groupby(by_code, key=lambda f: (f.code, f.tenge, f.source, f.provisional))]
        for run in runs:
            figure, title = run[0], self.get_title(run[0].code)
            if sum(other[0].code == figure.code for other in runs) > 1:
                title += f" ({format_months([used.day for used in run], self.language)})"
            source = getattr(translate_reference_amount_source(figure.code, figure.source), self.language)
            working = self.say("provisional") if figure.provisional else ""
            yield ExplainedLine(title, format_decimal(Decimal(figure.tenge), self.language), working, source)

    def render_line(self, line: ExplanationLine) -> ExplainedLine:
        scope = [self.describe_rows(self.rules[line.code].rows or "", line.rows)] if line.rows else []
        scope += [format_months(line.months, self.language)] if line.months else []
        title = self._get_title_of_line(line) + (f" ({'; '.join(scope)})" if scope else "")
        value, working = self._fill(line.value), self._fill(line.working)
        if line.kind in ("ground", "benefit"):
            value = self.say("applies" if line.value == "{true}" else "does-not-apply")
        source = format_paragraph_reference(line.paragraph, self.language) if line.paragraph else ""
        return ExplainedLine(title, value, "" if working == value else working, source)

    def describe_rows(self, rows: str, numbers: Sequence[int]) -> str:
        runs = [[n for _, n in run] for _, run in groupby(enumerate(numbers), key=lambda pair: pair[1] - pair[0])]
        listed = ", ".join(f"{run[0]}–{run[-1]}" if len(run) > 2 else ", ".join(map(str, run)) for run in runs)
        noun = "person" if rows == HOUSEHOLD_ROWS_CODE else "row"
        return self.say(f"{noun}s" if len(numbers) > 1 else noun, numbers=listed)

    def _get_title_of_line(self, line: ExplanationLine) -> str:
        if line.kind == "rule":
            return self.get_title(line.code)
        if line.kind == "ground":
            ground = next(ground for ground in self.procedure.refusal_grounds if ground.code == line.code)
            return self.say("ground", title=ground.title)
        if line.kind in ("breach", "repay"):
            return self.say("obligation-breached" if line.kind == "breach" else "obligation-repay")
        assert self.procedure.gives
        return str(getattr(self.procedure.gives.get_benefit(line.code).title, self.language))

    def _fill(self, template: str) -> str:
        return _PLACEHOLDER_PATTERN.sub(lambda match: self._render_placeholder(match[1]), template)

    def _render_placeholder(self, placeholder: str) -> str:
        if placeholder.startswith("@"):
            return self.get_title(placeholder[1:])
        if "=" in placeholder:
            return self._get_option_title(*placeholder.split("=", 1))
        if number := _NUMBER_PATTERN.fullmatch(placeholder):
            return self._format_number(number[1], is_rounded=bool(number[2]))
        if placeholder[0].isdigit():
            return f"{date.fromisoformat(placeholder):%d.%m.%Y}"
        return self.say(placeholder)

    def _format_number(self, text: str, *, is_rounded: bool) -> str:
        """Cut the digits of an endless fraction instead of rounding them, so that the ellipsis is true."""
        whole, _, fraction = text.partition(".")
        if is_rounded and fraction[:_SHOWN_DECIMALS_OF_ROUNDED_NUMBER].strip("0"):
            text = f"{whole}.{fraction[:_SHOWN_DECIMALS_OF_ROUNDED_NUMBER]}"
        return format_decimal(Decimal(text), self.language) + ("…" if is_rounded else "")

    def _get_option_title(self, name: str, code: str) -> str:
        """A rule's value may be the option of any field, or a code of its own."""
        fields = [self.fields[name]] if name in self.fields else self.fields.values()
        titles = (option.title for field in fields for option in field.options if option.code == code)
        return next((str(getattr(title, self.language)) for title in titles), code)
