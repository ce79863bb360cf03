"""Lint rules that compare the paragraphs of a legal text that describe the same action.

They compare time limits, actors and the starting points of time limits. They also check that each list of actions is
complete.
"""

from collections.abc import Iterator

from services.intake.regulations.lint.durations import format_time_limit_for_finding_key, time_limits_differ
from services.intake.regulations.lint.finding import LintFinding, ProcedureLintInput
from services.intake.regulations.lint.phrases import (
    describe_legal_source_of_rule,
    describe_time_limit,
    describe_time_limit_start,
)
from shared.calendar.term import Term
from shared.procedure.basics import StepPrecondition
from shared.procedure.format import PrescribedAction
from shared.procedure.text_details import ActionRestatedInAct
from shared.texts.sentences import translate_message


def find_conflicting_time_limits(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action whose time limit differs between paragraphs of the legal text.

    It is also a finding if the action's main paragraph states no time limit but another paragraph does. A separate time
    limit for one outcome of the action, such as a refusal, is compared in the same way.
    """
    for action in text.procedure.actions:
        stated_limits = [(action.term, action.paragraph), *((p.term, p.paragraph) for p in action.also if p.term)]
        yield from _iter_finding_if_time_limits_differ(text, action.code, stated_limits)
        for outcome in dict.fromkeys(o.outcome for mention in action.legal_descriptions for o in mention.other_terms):
            places = [
                (_find_time_limit_for_outcome(outcome, mention), mention.paragraph)
                for mention in action.legal_descriptions
            ]
            stated_limits = [places[0], *(place for place in places[1:] if place[0])]
            yield from _iter_finding_if_time_limits_differ(text, f"{action.code}:{outcome}", stated_limits)


def _iter_finding_if_time_limits_differ(
    text: ProcedureLintInput, subject: str, stated_limits: list[tuple[Term | None, str | None]]
) -> Iterator[LintFinding]:
    if any(time_limits_differ(term, stated_limits[0][0]) for term, _ in stated_limits):
        terms = [
            translate_message(
                "{term} in {paragraph}",
                term=describe_time_limit(term),
                paragraph=describe_legal_source_of_rule(place),
            )
            for term, place in stated_limits
        ]
        message = translate_message("{subject} has several time limits: {terms}", subject=subject, terms=terms)
        numbers = "/".join(format_time_limit_for_finding_key(term) for term, _ in stated_limits)
        yield text.make_finding("two-terms", subject, message, *(p for _, p in stated_limits), numbers=numbers)


def _find_time_limit_for_outcome(
    outcome: StepPrecondition, mention: PrescribedAction | ActionRestatedInAct
) -> Term | None:
    if isinstance(mention, PrescribedAction) and mention.term_for == outcome:
        return mention.term
    return next((o.term for o in mention.other_terms if o.outcome == outcome), None)


def find_actions_with_conflicting_actors(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action that the legal text assigns to two different actors."""
    for action in text.procedure.actions:
        for place in action.also:
            if place.actor and place.actor != action.actor:
                template = "{action} is of {actor} in {paragraph} but of {other} in {place}"
                params = {
                    "actor": action.actor,
                    "paragraph": describe_legal_source_of_rule(action.paragraph),
                    "place": place.paragraph,
                }
                message = translate_message(template, action=action.code, other=place.actor, **params)
                yield text.make_finding("two-actors", action.code, message, action.paragraph, place.paragraph)


def find_conflicting_time_limit_starts(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each action whose time limit has two different starting points in the legal text."""
    for action in text.procedure.actions:
        for place in action.also:
            if place.runs_from and place.runs_from != action.runs_from:
                template = "{action} runs from {moment} in {paragraph} but from {other} in {place}"
                params = {
                    "moment": describe_time_limit_start(action.runs_from),
                    "other": describe_time_limit_start(place.runs_from),
                }
                message = translate_message(
                    template,
                    action=action.code,
                    paragraph=describe_legal_source_of_rule(action.paragraph),
                    place=place.paragraph,
                    **params,
                )
                yield text.make_finding("two-moments", action.code, message, action.paragraph, place.paragraph)


def find_act_sections_that_omit_actions(text: ProcedureLintInput) -> Iterator[LintFinding]:
    """Yield a lint finding for each section of the legal text that lists fewer of the procedure's actions than another section.

    A legal text often lists a procedure's actions, or their results, in several sections. A section's length is its
    number of subparagraphs or the number of actions that cite it, whichever is greater. Sections with no action in
    common are treated as parts of one list and are not reported.
    """
    described, main_sections = (
        _group_actions_by_section_of_act(text),
        {_get_section_of_paragraph(a.paragraph) for a in text.procedure.actions if a.paragraph},
    )
    parts = (
        {s for s in main_sections if all(described[s].isdisjoint(described[o]) for o in main_sections - {s})}
        if len(main_sections) > 1
        else set()
    )
    lists = [s for s in text.act.sections if s.procedure == text.procedure.code and s.about in ("actions", "results")]
    numbers = {section: len(actions) for section, actions in described.items()}
    numbers |= {s.paragraph: max(s.items, numbers.get(s.paragraph, 0)) for s in lists}
    max_count = max([len([a for a in text.procedure.actions if a.paragraph]), *numbers.values()])
    for section, number in numbers.items():
        if number < max_count and section not in parts:
            fullest = sorted(s for s, n in numbers.items() if n == max_count) or sorted(main_sections)
            template = "{section} has {number} actions, {fullest} has {most}"
            message = translate_message(template, section=section, number=number, fullest=fullest, most=max_count)
            yield text.make_finding(
                "fewer-actions", section, message, section, *sorted(main_sections), numbers=f"{number}/{max_count}"
            )


def _group_actions_by_section_of_act(text: ProcedureLintInput) -> dict[str, set[str]]:
    """Map each section of the legal text to the codes of the actions that it describes.

    A section that only states an action's result also counts as describing that action.
    """
    by_section: dict[str, set[str]] = {}
    for action in text.procedure.actions:
        places = [mention.paragraph for mention in action.legal_descriptions] + (
            [action.result.paragraph] if action.result else []
        )
        for paragraph in filter(None, places):
            by_section.setdefault(_get_section_of_paragraph(paragraph), set()).add(action.code)
    return by_section


def _get_section_of_paragraph(paragraph: str) -> str:
    return paragraph.partition(".")[0]
