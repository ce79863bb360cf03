"""What a decision gives, in words: the thing, and the sum with how it was worked out, or how long a right holds."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from babel.dates import format_date

from shared.calendar.due import same_day_later
from shared.calendar.reason import TERRITORIES, day
from shared.contracts.commission import Giving, Proposed
from shared.procedure.figures import to_the_tiyn
from shared.procedure.format import Procedure
from shared.procedure.gives import EVERY, What
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import paragraph_text
from shared.texts.sums import money
from shared.texts.texts import names

Told = dict[str, str]


def what_of(procedure: Procedure, said: Proposed) -> What:
    assert procedure.gives, f"{procedure.code} gives nothing"
    return procedure.gives.known(said.what)


def told(procedure: Procedure, said: Giving) -> dict[str, Told]:
    """By language: `what`, `sum`, `limit`, which says why it isn't more, `reckoning` where the act counts by a figure of the
    year, and `months` where it is paid again and again; of a right its `last` day, and
    `renew`, from when on one can apply again."""
    what = what_of(procedure, said)
    title = {"what": what.title.by_language}
    if said.renews:
        title["what"] = {
            language: _said(
                "renews", language, what=title["what"][language], number=said.renews, first=day(said.first, language)
            )
            for language in LANGUAGES
        }
    if said.last:
        days = {"last": said.last, "renew": said.renew}
        return {**title, **{name: _written(on) for name, on in days.items() if on}}
    every = names("giving")[said.every].model_dump() if said.every else {}
    figures = {"count": said.count.replace(".", ","), "figure": money(said.figure or "0")}
    counted: Told = {
        language: f"{_said('counted', language, **figures)}, {_where(what, language)}" for language in LANGUAGES
    }
    values = {"sum": money(said.sum), "payments": said.payments}
    form = "again" if said.every else "once"
    return {
        **title,
        "sum": {language: _said(form, language, every=every.get(language), **values) for language in LANGUAGES},
        **({"reckoning": counted} if said.figure else {}),
        **({"months": _months(said)} if said.every and said.payments else {}),
        "limit": _limit(what, said),
    }


def most_of(what: What, said: Giving) -> str:
    """What the act allows of one payment, in tenge."""
    return f"{to_the_tiyn(what.most * Decimal(said.figure or 1)):.2f}"


def proposal(title: Mapping[str, str], unit: str, count: str) -> dict[Language, str]:
    """What a body votes on; `unit`: mci, tenge or right."""
    return {
        language: _said(unit, language, what=title[language], count=_counted(count, unit)) for language in LANGUAGES
    }


def to_choose(what: What) -> Told:
    """As it is offered: with how much that is, or its limit, in MCI or tenge, and how often."""
    unit = f"up-to-{unit_of(what)}" if what.up_to else unit_of(what)
    said = proposal(what.title.by_language, unit, str(what.most))
    return {one: f"{said[one]}, {_said(what.every, one)}" if what.every else said[one] for one in LANGUAGES}


def unit_of(what: What) -> str:
    return "right" if what.valid else "mci" if what.mci else "tenge"


def _counted(count: str, unit: str) -> str:
    """«21,9» of MCI, «400 000,50» of tenge."""
    return money(count) if unit.endswith("tenge") else count.replace(".", ",")


def _limit(what: What, said: Giving) -> Told:
    most = most_of(what, said)
    why = "printed" if not what.up_to else "decided" if Decimal(said.sum) < Decimal(most) else "the-most"
    return {language: _said(why, language, most=money(most)) for language in LANGUAGES}


def _months(said: Giving) -> Told:
    """From the first that is paid for to the last: a quarter's payment is for three."""
    last = same_day_later(said.first, said.payments * EVERY[said.every or "month"] - 1)
    ends = dict.fromkeys((said.first, last))
    return {
        language: " – ".join(format_date(end, "LLLL y", locale=TERRITORIES[language]) for end in ends)
        for language in LANGUAGES
    }


def _written(on: date) -> Told:
    return {language: day(on, language) for language in LANGUAGES}


def _said(code: str, language: Language, **values: object) -> str:
    text: str = getattr(names("giving")[code], language)
    return text.format(**values)


def _where(what: What, language: Language) -> str:
    return paragraph_text(what.paragraph, language) if what.paragraph else ""
