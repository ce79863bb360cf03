"""What an official's decision and its money must hold together in: somebody decides, and every figure and day is known."""

from collections.abc import Iterator

from shared.procedure.checks import Fault, doubled, told_moments
from shared.procedure.figures import figures
from shared.procedure.format import Procedure
from shared.procedure.gives import HAPPENED_ON
from shared.procedure.way_checks import of_ways
from shared.texts.sentences import say


def of_gives(procedure: Procedure) -> Iterator[Fault]:
    kinds = {step.kind for _, step in procedure.steps.values()}
    if procedure.means is None and "compute-income" in kinds:
        yield Fault(("actions",), say("an income is computed, but nothing says how it is judged; add means"))
    if procedure.means:
        if "compute-income" not in kinds:
            yield Fault(("means",), say("nobody computes the income; add a step of kind compute-income"))
        if procedure.means.at_most.of not in figures():
            what = "there is no figure {figure}; known: {known}; REGLAMENT_FIGURES names a file of your own"
            yield Fault(("means", "at_most", "of"), say(what, figure=procedure.means.at_most.of, known=figures()))
    if bool(procedure.people) != ("pay" in kinds):
        what = say("a list is paid in a step of kind pay, and nothing else is: add it, or leave it out")
        yield Fault(("actions",), what)
    yield from _days(procedure)
    if procedure.gives is None:
        if procedure.result == "assistance" or procedure.people:
            yield Fault(("result",), say("the procedure names no benefit; add gives"))
        return
    yield from of_ways(procedure)  # what is given is at stake, so these don't wait for lint
    if "determine" not in kinds:
        yield Fault(("gives",), say("nobody decides on the benefit: add a step of kind determine"))
    if procedure.people and any(what.day is None for what in procedure.gives.what):
        yield Fault(("gives", "what"), say("a benefit for a list is given on a fixed day; state the day of each"))
    if procedure.people and any(what.every or what.up_to for what in procedure.gives.what):
        yield Fault(
            ("gives", "what"), say("everybody on a list gets one fixed amount, once: leave out every and up_to")
        )
    yield from doubled([what.code for what in procedure.gives.what], "gives", "what")
    yield from doubled([stop.code for stop in procedure.gives.stops], "gives", "stops")


def _days(procedure: Procedure) -> Iterator[Fault]:
    """Every day that something is counted by is one that the application has."""
    for loc, moment in told_moments(procedure):
        if moment and moment.moment == "day" and not procedure.people:
            yield Fault(loc, say("only a list of people is for a fixed day; name a time limit and its moment"))
    for i, given in enumerate(procedure.gives.what if procedure.gives else ()):
        if given.within and HAPPENED_ON not in procedure.form.project.get("properties", {}):
            what = "within counts from the day of the event: let the form ask for {field}"
            yield Fault(("gives", "what", i, "within"), say(what, field=HAPPENED_ON))
