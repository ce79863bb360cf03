"""What may be done about evaluations: a year opened, then what its stage calls for, the usual first."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from services.scoring.access import PREFIX
from services.scoring.body import api as bodies
from services.scoring.body.views import BodyShown
from services.scoring.evaluation import api
from services.scoring.evaluation.collecting import Stage
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.handlers import parts, periods, today_of
from services.scoring.evaluation.objections import objecting
from services.scoring.evaluation.way import way
from services.scoring.importing import api as imports
from services.scoring.reporting.offers import to_enter
from services.scoring.sheet.edition import ScaleEdition
from shared.texts.commands import choice_titles
from shared.texts.languages import Language
from shared.web import tables
from shared.web.offers.offer import Offer
from shared.web.offers.step import StepShown

Opened = tuple[int, UUID, str]
"""Period, body and part of an evaluation."""


def to_begin(
    known: Sequence[BodyShown], opened: Collection[Opened], now: datetime, language: Language
) -> Iterator[Offer]:
    """Years in which somebody isn't evaluated yet; the bodies themselves."""
    every = ((period, body.id, part) for period in periods(now) for body in known for part in parts())
    if lacking := [one for one in every if one not in opened]:
        period, body, _ = lacking[0]
        years = [{"const": year, "title": str(year)} for year in dict.fromkeys(year for year, *_ in lacking)]
        yield Offer(
            "open-evaluations",
            api.open_several,
            {},
            schema={
                "period": {"type": "integer", "default": period, "oneOf": years},
                "bodies": _all_of({str(body.id): getattr(body.name, language) for body in known}),
                "parts": _all_of({code: getattr(title, language) for code, title in parts().items()}),
            },
            example={"period": period, "bodies": [str(body)], "parts": list(parts())},
        )
    yield Offer("register-body", bodies.register, {}, given={"must_be_new": True})
    for each in known:
        named = {code: {"type": "string", "default": name} for code, name in each.name.by_language.items()}
        yield Offer(
            "rename-body",
            bodies.register,
            {},
            given={"bin": each.bin, "kind": each.kind, "must_be_new": False},
            schema={"name": {"type": "object", "required": list(named), "properties": named}},
            item=each.bin,
            says={"bin": each.bin},
        )


def of_evaluation(
    found: Evaluation, edition: ScaleEdition, own: Sequence[str] | None, now: datetime, language: Language
) -> Iterator[Offer]:
    """What its way calls for now, then what else is possible. `own`: the organisations that a reporter has; None: all."""
    about = {"evaluation": found.evaluation}
    steps = [*_of_the_sheet(found, edition, language)]
    if found.stage is not Stage.SENT:  # none of these is possible then, and to try a computation is to count everything
        steps = [*_until_it_is_sent(found, edition, own, now, language), *steps]
    for stop in way(found, now, language):
        if stop.state == "now":
            step = StepShown(title=stop.title, paragraph=None, due=stop.due, because=[], by_outcome=[])
            yield from (replace(offer, step=step) for offer in steps)
    yield Offer("take-up-again", api.take_up_again, about)
    yield Offer("give-up-file", api.abandon, about)


def _until_it_is_sent(
    found: Evaluation, edition: ScaleEdition, own: Sequence[str] | None, now: datetime, language: Language
) -> Iterator[Offer]:
    about, sent = {"evaluation": found.evaluation}, f"{PREFIX}/evaluations/{found.evaluation}/imports"
    table = tables.field(f"{sent}/template.xlsx?lang={language}", sent)
    yield Offer("import-table", imports.import_file, about, schema={"file": table})
    yield to_enter(found, edition, own, today_of(edition, now), language)
    yield Offer("close-reporting", api.close, about)
    yield Offer("compute-points", api.compute, about)
    yield Offer("send-sheet", api.send, about)


def _of_the_sheet(found: Evaluation, edition: ScaleEdition, language: Language) -> Iterator[Offer]:
    """What the body objects, the answers, the approval."""
    about = {"evaluation": found.evaluation}
    for one in found.objections:
        if one.answer is None:
            numbered = about | {"number": one.number}
            said_of = {"ground": one.title, "row": one.row, "organisation": one.organisation, "objection": one.words}
            says = {name: value for name, value in said_of.items() if value}
            yield Offer(
                "answer-objection", api.answer, numbered, item=str(one.number), says=says, schema=_ruling(language)
            )
    if found.stage is not Stage.SENT:
        return
    said, sheet = found.said, f"{PREFIX}/evaluations/{found.evaluation}/sheet.pdf?lang={language}"
    yield Offer(
        "approve-sheet",
        api.approve,
        about,
        given={"digest": said.digest},
        says={"points": f"{said.figures.total} / {said.figures.max}", "organisations": said.figures.organisations},
        papers=[("evaluation-sheet", sheet)],
    )
    yield Offer("agree-to-sheet", api.agree, about)
    rows = {row.number: f"{row.number}. {getattr(row.title, language)}" for row in edition.rows(found.part)}
    grounds = {code: getattr(title, language) for code, title in objecting().grounds.items()}
    yield Offer("object-to-sheet", api.object_to, about, choices={"ground": grounds, "row": rows})


def _ruling(language: Language) -> dict[str, object]:
    """A choice, since a tick that was overlooked would reject an objection for good."""
    titles = choice_titles(("upheld", "not-upheld"), language)
    return {"upheld": {"type": "boolean", "oneOf": [{"const": c == "upheld", "title": t} for c, t in titles.items()]}}


def _all_of(choices: dict[str, str]) -> dict[str, object]:
    """A field where everything is chosen at first."""
    options = [{"const": value, "title": title} for value, title in choices.items()]
    return {"type": "array", "minItems": 1, "default": list(choices), "items": {"oneOf": options}}
