"""Text output of `reglament procedures show`: actions, time limits, portal steps and contradictions."""

from collections.abc import Iterator

from services.intake.regulations.lint.phrases import describe_time_limit, describe_time_limit_start
from shared.procedure.act import RegulationEdition
from shared.procedure.format import DecisionMakingBody, PrescribedAction
from shared.texts.languages import Language


def format_procedure(edition: RegulationEdition, language: Language) -> Iterator[str]:
    act, procedure = edition.act, edition.procedure
    until = act.in_force.until or "…"
    yield f"{edition.code}: {getattr(procedure.title, language)}"
    yield f"  {getattr(procedure.provider.title, language)}"
    registration = f", registered no. {act.registered.number}" if act.registered else ""
    yield f"  act {act.number} of {act.adopted}{registration}"
    yield f"  in force {act.in_force.since} to {until}{' (assumed)' if act.in_force.assumed else ''}"
    if act.unnamed_part != "act":
        yield f"  paragraphs named without a part are those of {act.unnamed_part}"
    for action in procedure.actions:
        yield from _format_action(action, language)
    yield f"  total: {describe_time_limit(procedure.total.term) if procedure.total else 'not stated'}; result: {procedure.result}"
    for step in procedure.portal:
        ways = f" after {', '.join(map(str, step.after))}" if step.after else ""
        yield f"  portal {step.code} ({step.paragraph}) {getattr(step.title, language)}{ways}"
    if procedure.body:
        yield f"  the protocol is signed by {_format_signers(procedure.body)}"
    for c in procedure.contradictions:
        yield f"  contradiction {c.code}: {getattr(c.about, language)}"
        for r in c.readings:
            mark = "in use" if r.value == c.in_use else "      "
            yield f"    {mark} {r.value} ({r.paragraph or 'assumed'}): {getattr(r.says, language)}"
        yield f"    {getattr(c.why, language)}"


def _format_signers(body: DecisionMakingBody) -> str:
    members = "all members" if body.signers.who == "all" else "the members present"
    source = ", ".join(filter(None, (body.signers.paragraph, "assumed" if body.signers.assumed else None)))
    return f"{members}{' and the secretary' if body.secretary_signs else ''} ({source})"


def _format_action(action: PrescribedAction, language: Language) -> Iterator[str]:
    time_limit = (
        f"{describe_time_limit(action.term)} from {describe_time_limit_start(action.runs_from)}"
        if action.term
        else "no term"
    )
    if action.term_for:
        time_limit += f", for {action.term_for} only"
    time_limit += "".join(f"; for {o.outcome} {describe_time_limit(o.term)}" for o in action.other_terms)
    yield f"  {action.paragraph or 'assumed'} {action.code}: {getattr(action.title, language)}; {action.actor}; {time_limit}"
    for step in action.steps:
        after = f" after {', '.join(map(str, step.after))}" if step.after else ""
        yield f"      {step.code} ({step.role}){after}{' (assumed)' if step.assumed else ''}"
