"""What a procedure must hold together in, beyond each word being known: every step can be reached, every outcome leads on,
every moment comes, every party is there. Data that fail here are never loaded.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from shared.identity.roles import Role
from shared.procedure.format import After, Moment, Procedure, Step
from shared.procedure.kinds import APPLICANT, DECISIONS, KINDS, PARTY_ROLES, custodian_of
from shared.procedure.messages import misspoken
from shared.texts.sentences import say

DECIDING = ("decide", "determine")
BY_DECISION = ("sign-protocol", "approve-protocol")
"""Steps of a body's protocol: after its last one an official may decide on what the body concluded."""
SITTING = {"convene", "sit", "decide", "draw-protocol", "sign-protocol", "approve-protocol", "sign-contract"}
"""Kinds of steps that a body does, or that rest on its decision."""


class Fault(NamedTuple):
    """Where in the file, and what is wrong with how to mend it."""

    loc: tuple[str | int, ...]
    what: str


def faults(procedure: Procedure) -> list[Fault]:
    of_steps = (_doubles, _unreachable, _unused, _moments, _parties, _notices, _roles)
    of_papers = (_registered_once, _papers, _custody, _results, _body)
    of_words = (_portal, _messages, _changed_terms)
    return [fault for rule in (*of_steps, *of_papers, *of_words) for fault in rule(procedure)]


def outcomes(procedure: Procedure, step: Step) -> set[str]:
    """With what a step can end here: a notice and a decision's later steps end as what they follow did."""
    known = set(step.outcomes)
    if step.kind in DECIDING:
        return known
    asked = {a.outcome for a in step.after if a.outcome in known}
    if asked:
        return asked
    if step.kind == "notify":
        before = [outcomes(procedure, procedure.steps[a.step][1]) for a in step.after]
        return known & set().union(*before) or known
    return _decided(procedure, step) or known if known == set(DECISIONS) else known


def _decided(procedure: Procedure, step: Step) -> set[str]:
    """Which decision this step, or one that it waits for, comes after; nothing where each of them may."""
    earlier = [step, *(procedure.steps[code][1] for code in _before(procedure, step.code))]
    ends = {code: s.outcomes for code, (_, s) in procedure.steps.items()}
    awaited = [a.outcome for s in earlier for a in s.after if set(DECISIONS) <= set(ends[a.step])]
    return {outcome for outcome in awaited if outcome in DECISIONS}


def _doubles(procedure: Procedure) -> Iterator[Fault]:
    lists = ("documents", "refusal_grounds", "actions", "portal", "contradictions")
    for name in lists:
        yield from doubled([entry.code for entry in getattr(procedure, name)], name)


def doubled(codes: Sequence[str], *loc: str) -> Iterator[Fault]:
    """Each that a list at this place has more than once, at the last of them."""
    for code in (c for c, times in Counter(codes).items() if times > 1):
        last = len(codes) - 1 - codes[::-1].index(code)
        yield Fault((*loc, last, "code"), say("{code} is used twice; give each its own code", code=code))


def _unreachable(procedure: Procedure) -> Iterator[Fault]:
    reached = _reached(procedure)
    for loc, _, step in procedure.placed:
        if step.code not in reached:
            what = "{step} can never begin: it waits for {awaited}; name what really comes before"
            yield Fault(loc, say(what, step=step.code, awaited=[str(a) for a in step.after]))


def _reached(procedure: Procedure) -> set[str]:
    reached: set[str] = set()
    while True:
        steps = procedure.steps.items()
        more = {c for c, (_, s) in steps if all(_comes(procedure, a, reached) for a in (*s.after, *s.only))}
        if more <= reached:
            return reached
        reached |= more


def _comes(procedure: Procedure, after: After, reached: set[str]) -> bool:
    step = procedure.steps[after.step][1]
    return after.step in reached and after.outcome in {None, *outcomes(procedure, step)}


def _unused(procedure: Procedure) -> Iterator[Fault]:
    """An outcome that opens no step and ends nothing leaves the case standing; a notice alone may lead nowhere."""
    awaited = [a for _, s in procedure.steps.values() for a in s.after] + [a for e in procedure.ends for a in e.after]
    for loc, _, step in procedure.placed:
        for outcome in sorted(_leading(procedure, step)):
            if not any(a.step == step.code and a.outcome in (None, outcome) for a in awaited):
                what = "nothing follows {step}: let a step or an end come after it"
                yield Fault(loc, say(what, step=f"{step.code}.{outcome}"))


def _leading(procedure: Procedure, step: Step) -> set[str]:
    found = outcomes(procedure, step)
    if step.kind == "notify":
        return found & {"refused"}
    return {"done"} if step.parts or step.parts_from else found


def _moments(procedure: Procedure) -> Iterator[Fault]:
    if procedure.calls is None:
        for loc, moment in told_moments(procedure):
            if moment and moment.moment == "call-close":
                yield Fault(
                    loc, say("the procedure has no calls, so none can close; add calls, or name another moment")
                )
    for i, action in enumerate(procedure.actions):
        moment, loc = action.runs_from, ("actions", i, "from")
        code = (moment.first or moment.latest) if moment else None
        within = {s.code for s in action.steps}
        if code and procedure.steps[code][1].only:
            yield Fault(loc, say("some cases go without {step}; name another moment, such as ready", step=code))
        if moment and moment.moment == "ready" and all(a.step in within for s in action.steps for a in s.after):
            yield Fault(loc, say("this action waits for no step, so it cannot run from ready; name another moment"))
        if code and not any(code in {c, *_before(procedure, c)} for c in within):
            what = "{step} never comes before this action; name a step that its steps wait for"
            yield Fault(loc, say(what, step=code))


def told_moments(procedure: Procedure) -> Iterator[tuple[tuple[str | int, ...], Moment | None]]:
    """Every moment that a term is said to run from, also at another place of the text."""
    for i, action in enumerate(procedure.actions):
        yield ("actions", i, "from"), action.runs_from
        yield from ((("actions", i, "also", j, "from"), place.runs_from) for j, place in enumerate(action.also))
        yield ("actions", i, "until"), action.until
        yield from ((("actions", i, "other_terms", j, "from"), o.runs_from) for j, o in enumerate(action.other_terms))
    if procedure.total:
        yield ("total", "from"), procedure.total.runs_from


def _before(procedure: Procedure, code: str) -> set[str]:
    """Every step that this one waits for, directly or through others."""
    found: set[str] = set()
    todo = [code]
    while todo:
        below = {a.step for a in procedure.steps[todo.pop()][1].after} - found
        found |= below
        todo += below
    return found


def _parties(procedure: Procedure) -> Iterator[Fault]:
    for loc, _, step in procedure.placed:
        if step.kind == "sign-contract":
            if {"provider", APPLICANT} - set(step.parts):
                what = "a contract is signed by the provider, the applicant and others; add the missing party"
                yield Fault((*loc, "parts"), say(what))
            if unknown := sorted(set(step.parts) - PARTY_ROLES.keys()):
                what = "unknown party {unknown}; known: {known}"
                yield Fault((*loc, "parts"), say(what, unknown=unknown, known=PARTY_ROLES))
        before = _before(procedure, step.code) if step.parts_from or step.only else ()
        if step.parts_from and step.parts_from not in before:
            yield Fault(
                (*loc, "parts_from"), say("{step} does not come earlier; name a step that does", step=step.parts_from)
            )
        for after in step.only:
            if after.step not in before or after.outcome is None:
                what = "{step}: name an earlier step and its required outcome"
                yield Fault((*loc, "only"), say(what, step=str(after)))


def _notices(procedure: Procedure) -> Iterator[Fault]:
    told = ("check", "approve-protocol", "determine")
    for loc, _, step in procedure.placed:
        after = {procedure.steps[a.step][1].kind for a in step.after}
        if step.kind == "notify" and not after & set(told):
            what = "a notice reports a check, an approval or a determination; let it follow one"
            yield Fault((*loc, "after"), say(what))


def _roles(procedure: Procedure) -> Iterator[Fault]:
    """Whom the services let do a step of this kind; what goes out by itself is the system's, and nothing else is."""
    for loc, _, step in procedure.placed:
        able = [r for r in KINDS[step.kind].roles if (r == Role.SYSTEM) == step.automatic]
        if step.role not in able:
            what = "{role} can't do {kind}; name one of: {able}"
            what = what if able else "{kind} is never automatic; leave that out"
            yield Fault((*loc, "role"), say(what, role=step.role, kind=step.kind, able=able))


def _registered_once(procedure: Procedure) -> Iterator[Fault]:
    """A case begins by being registered, which is done once: it gives the number that all else rests on."""
    places = [(loc, step) for loc, _, step in procedure.placed if step.kind == "register"]
    if not places:
        yield Fault(("actions",), say("no step registers the application; let the first be of kind register"))
    for loc, step in places[1:]:
        what = "{step} is a second register step; a procedure has exactly one, and begins with it"
        yield Fault(loc, say(what, step=step.code))


def _papers(procedure: Procedure) -> Iterator[Fault]:
    """What is signed, registered or issued has been prepared, and what is prepared has been decided."""
    for loc, _, step in procedure.placed:
        before = {procedure.steps[code][1].kind for code in _before(procedure, step.code)}
        if step.kind in ("sign-result", "register-result", "issue") and "prepare-result" not in before:
            what = "nothing is prepared before {step}; let a step of kind prepare-result come before it"
            yield Fault((*loc, "after"), say(what, step=step.code))
        if step.kind == "prepare-result" and "decide" not in before:
            what = "no body decides before {step}; add a decide step, or a notify step for an official's decision"
            yield Fault((*loc, "after"), say(what, step=step.code))


def _custody(procedure: Procedure) -> Iterator[Fault]:
    """A case is with one service at a time: what opens side by side is carried by one, notices aside."""
    for loc, _, step in procedure.placed:
        for outcome in sorted(outcomes(procedure, step)):
            opened = [s for _, s in procedure.steps.values() for a in s.after if _is(a, step.code, outcome)]
            if len({custodian_of(s.kind) for s in opened} - {None}) > 1:
                what = "{steps} are open at the same time but belong to different services; let one follow the other"
                yield Fault(loc, say(what, steps=[s.code for s in opened]))
                break


def _is(after: After, step: str, outcome: str) -> bool:
    return after.step == step and after.outcome in (None, outcome)


def _results(procedure: Procedure) -> Iterator[Fault]:
    codes = {a.code for a in procedure.actions}
    for i, action in enumerate(procedure.actions):
        for started in action.result.started if action.result else ():
            if started not in codes:
                what = "there is no action {action}; name one by its code"
                yield Fault(("actions", i, "result", "starts"), say(what, action=started))
    if procedure.result not in {e.outcome for e in procedure.ends}:
        yield Fault(("result",), say("no end gives {result}; add an end with this outcome", result=procedure.result))
    reached = _reached(procedure)
    for i, end in enumerate(procedure.ends):
        if end.outcome not in ("refused", procedure.result):
            what = "a case ends refused or with {result}, not {outcome}"
            yield Fault(("ends", i, "outcome"), say(what, result=procedure.result, outcome=end.outcome))
        if not all(_comes(procedure, a, reached) for a in end.after):
            yield Fault(("ends", i), say("this end can never be reached; name step outcomes that can occur"))
    deciding = [s for _, s in procedure.steps.values() if s.kind in DECIDING]  # others repeat a decision
    if set(DECISIONS) - {o for s in deciding for o in outcomes(procedure, s)}:
        yield Fault(("actions",), say("no step decides; one of them must grant or refuse"))


def _portal(procedure: Procedure) -> Iterator[Fault]:
    kinds = {s.code: s.kind for s in procedure.portal}
    for i, step in enumerate(procedure.portal):
        for way in step.after:
            if way.step not in kinds:
                what = "there is no portal step {step}; name one by its code"
                yield Fault(("portal", i, "after"), say(what, step=way.step))
            elif (kinds[way.step] == "condition") != (way.answer is not None):
                what = "{way}: a condition is followed by .yes or .no, a process by neither"
                yield Fault(("portal", i, "after"), say(what, way=str(way)))


def _body(procedure: Procedure) -> Iterator[Fault]:
    """A body sits where there is one; an official decides alone, or on what its protocol says."""
    kinds = {step.kind: (loc, step) for loc, _, step in procedure.placed}
    if procedure.body is None and (sits := kinds.keys() & SITTING):
        loc, step = kinds[min(sits)]
        what = "nobody can do {step}: the procedure has no body; add it, or let an official determine"
        yield Fault(loc, say(what, step=step.code))
    if procedure.body and "determine" in kinds:
        loc, step = kinds["determine"]
        if not {procedure.steps[code][1].kind for code in _before(procedure, step.code)} & set(BY_DECISION):
            what = "a body decides here: let an official decide on its protocol, or leave the body out"
            yield Fault(loc, say(what))


def _messages(procedure: Procedure) -> Iterator[Fault]:
    for code, said in procedure.messages.items():
        for loc, what in misspoken(code, said):
            yield Fault(("messages", code, *loc), what)


def _changed_terms(procedure: Procedure) -> Iterator[Fault]:
    """Corrections are asked for at the counter; only a term that there is can be given more time, in its own unit."""
    if asked := procedure.corrections:
        step = procedure.steps.get(asked.during)
        if step is None or step[1].kind != "check":
            what = "{step} is not a step of kind check; name the step that is"
            yield Fault(("corrections", "during"), say(what, step=asked.during))
    actions = {a.code: a for a in procedure.actions}
    for code, most in (procedure.extension.actions if procedure.extension else {}).items():
        term = actions[code].term if code in actions else None
        if term is None or term.unit != most.unit or most.count <= term.count:
            what = "there is no timed action {action}; name one that has a time limit"
            what = "{action} has {count} {unit}; name a longer time limit in the same unit" if term else what
            known = {"count": term.count, "unit": term.unit} if term else {}
            yield Fault(("extension", "actions", code), say(what, action=code, **known))
