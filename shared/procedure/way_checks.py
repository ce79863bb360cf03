"""Every way that a case can take, walked outcome by outcome: each has to end, and to end as it was decided.

That each outcome leads on says too little: a step may wait for one that this case went without, or for two outcomes of which
only one came. Lint and publishing refuse this; an act that gives nothing and lies in an installation's folder still starts.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import islice

from shared.procedure.checks import DECIDING, Fault
from shared.procedure.format import After, End, Procedure, Step
from shared.procedure.kinds import DECISIONS
from shared.texts.sentences import say

Way = Mapping[str, str | None]
"""How each step has ended so far, in their order; None: it was passed over."""
MOST = 4096
"""Ways that are walked, which twelve bodies that concur side by side make: each doubles them."""


def of_ways(procedure: Procedure) -> list[Fault]:
    """For a procedure whose steps hold together. Each place is told once, by the first way that is wrong there."""
    found: dict[object, Fault] = {}
    for way, end in islice(_walked(procedure, {}), MOST):
        for fault in _wrong(procedure, way, end):
            found.setdefault(fault.loc, fault)
    return [*_determined(procedure), *_brought(procedure), *found.values()]


def _determined(procedure: Procedure) -> Iterator[Fault]:
    """An official decides once and after something, has a ground to refuse on, and what comes of it is no body's paper."""
    if not any(step.kind == "determine" for _, _, step in procedure.placed):
        return
    for loc in [loc for loc, _, step in procedure.placed if step.kind == "determine"][1:]:
        yield Fault(loc, say("an application is determined only once; anybody consulted before that files a report"))
    if not procedure.refusal_grounds:
        yield Fault(("refusal_grounds",), say("nobody could be refused: name a ground, even an assumed one"))
    if procedure.body is None and procedure.result not in ("decision", "assistance"):
        yield Fault(("result",), say("write one of: {expected}", expected="decision, assistance"))
    for loc, _, step in procedure.placed:
        if step.kind != "register" and not step.after:
            yield Fault(loc, say("{step} waits for nothing; state after which step it comes", step=step.code))


def _brought(procedure: Procedure) -> Iterator[Fault]:
    for loc, _, step in procedure.placed:
        if early := [d.code for d in procedure.documents if d.required and d.code in step.documents]:
            what = "{document} is brought later, yet no application is taken without it; mark it required: false"
            yield Fault((*loc, "documents"), say(what, document=early[0]))


def _walked(procedure: Procedure, way: Way) -> Iterator[tuple[Way, End | None]]:
    """Each way on from here with its end; None where the case stands still."""
    end = next((end for end in procedure.ends if _came(way, end.after)), None)
    step = next((s for _, _, s in procedure.placed if s.code not in way and _came(way, s.after)), None)
    if end or step is None:
        yield way, end
        return
    for outcome in _possible(procedure, way, step) if _came(way, step.only) else [None]:
        yield from _walked(procedure, {**way, step.code: outcome})


def _came(way: Way, awaited: Iterable[After]) -> bool:
    return all(a.step in way and a.outcome in (None, way[a.step]) for a in awaited)


def _possible(procedure: Procedure, way: Way, step: Step) -> Iterable[str | None]:
    """A notice ends as what it tells of, a decision's later steps as the decision did."""
    if step.parts or step.parts_from:
        return ["done"]
    if step.kind == "notify":
        return [way[a.step] for a in step.after if way[a.step] in step.outcomes][:1] or step.outcomes
    if step.outcomes == DECISIONS and step.kind not in DECIDING:
        return _ended(procedure, way, "decide")[-1:] or DECISIONS
    return step.outcomes


def _ended(procedure: Procedure, way: Way, *kinds: str) -> list[str]:
    """How the steps of these kinds did."""
    return [outcome for code, outcome in way.items() if outcome and procedure.steps[code][1].kind in kinds]


def _wrong(procedure: Procedure, way: Way, end: End | None) -> Iterator[Fault]:
    forks = [f"{code}.{outcome}" for code, outcome in way.items() if outcome not in (None, "done")] or list(way)
    if end is None:
        yield Fault(("ends",), say("after {way} the case cannot continue: let a step or an end follow that", way=forks))
    elif any(step.kind == "determine" for _, _, step in procedure.placed):
        yield from _as_determined(procedure, way, end, forks)


def _as_determined(procedure: Procedure, way: Way, end: End, forks: list[str]) -> Iterator[Fault]:
    """What an official grants is due from the end of the case on, so no end may say otherwise."""
    loc, decided = ("ends", procedure.ends.index(end)), set(_ended(procedure, way, "check", "determine"))
    needed = "refused" if end.outcome == "refused" else "granted"
    if decided & set(DECISIONS) != {needed}:
        what = "after {way} the case ends as {outcome}, which isn't what a check or a determination decided"
        yield Fault(loc, say(what, way=forks, outcome=end.outcome))
    elif needed not in _ended(procedure, way, "notify") and not _ended(procedure, way, "pay"):
        what = "after {way} the case ends and the applicant isn't told: let the end follow a step of kind notify"
        yield Fault(loc, say(what, way=forks))
    if not _ended(procedure, way, "determine"):
        return
    done = {code: outcome for code, outcome in way.items() if outcome}
    kinds = [procedure.steps[code][1].kind for code in done]
    until_then = dict(islice(done.items(), kinds.index("determine") + 1))
    if not any(_came(until_then, [shuts]) for shuts in procedure.withdrawal.until):
        what = "the application could be withdrawn after the decision: name the step of kind determine here"
        yield Fault(("withdrawal", "until"), say(what))
