"""Consistency checks of the benefits that a procedure can grant.

An official must decide on them. Every reference amount (such as the MCI) and every date that they use must be known.
"""

from collections.abc import Iterator, Sequence

from shared.procedure.benefits import LIFE_EVENT_DATE_FIELD, Duty
from shared.procedure.checks import RegulationFault, find_duplicate_codes, iter_time_limit_start_points
from shared.procedure.figures import load_reference_amounts
from shared.procedure.format import Procedure
from shared.procedure.path_checks import check_all_procedure_paths
from shared.texts.sentences import translate_message


def check_benefit_definitions(procedure: Procedure) -> Iterator[RegulationFault]:
    kinds = {step.kind for _, step in procedure.steps.values()}
    yield from _check_household_income_test(procedure)
    if bool(procedure.people) != ("pay" in kinds):
        message = translate_message(
            "a step of kind pay and a list of people must be used together: add the step, or leave it out"
        )
        yield RegulationFault(("actions",), message)
    yield from _check_time_limit_start_dates_are_known(procedure)
    if procedure.gives is None:
        if procedure.result == "assistance" or procedure.people:
            yield RegulationFault(("result",), translate_message("the procedure names no benefit; add gives"))
        return
    # Benefits are at stake, so run these checks on loading and not only in the linter.
    yield from check_all_procedure_paths(procedure)
    if "determine" not in kinds:
        yield RegulationFault(
            ("gives",), translate_message("nobody decides on the benefit: add a step of kind determine")
        )
    if procedure.people and any(benefit.day is None for benefit in procedure.gives.what):
        yield RegulationFault(
            ("gives", "what"), translate_message("a benefit for a list is given on a fixed day; state the day of each")
        )
    if procedure.people and any(benefit.every or benefit.up_to for benefit in procedure.gives.what):
        yield RegulationFault(
            ("gives", "what"),
            translate_message("everybody on a list gets one fixed amount, once: leave out every and up_to"),
        )
    if procedure.people and any(benefit.has_schedule or benefit.when for benefit in procedure.gives.what):
        message = translate_message(
            "a list of people has no answers to calculate from: leave out amount, indexed and when"
        )
        yield RegulationFault(("gives", "what"), message)
    yield from find_duplicate_codes([benefit.code for benefit in procedure.gives.what], "gives", "what")
    yield from find_duplicate_codes([stop.code for stop in procedure.gives.stops], "gives", "stops")
    yield from _check_conditions_of_duties(procedure, procedure.gives.duties)


def _check_conditions_of_duties(procedure: Procedure, duties: Sequence[Duty]) -> Iterator[RegulationFault]:
    known = [field.code for field in procedure.form.fields if field.type == "yes-no"]
    for i, duty in enumerate(duties):
        if duty.only_if and duty.only_if not in known:
            message = translate_message(
                "{name} is not a yes-no field; available: {known}", name=duty.only_if, known=known
            )
            yield RegulationFault(("gives", "duties", i, "only_if"), message)


def _check_household_income_test(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that a procedure has both a household income test (`means`) and a `compute-income` step, or neither.

    The test's income limit must also refer to a known reference amount, such as the subsistence minimum.
    """
    kinds = {step.kind for _, step in procedure.steps.values()}
    if procedure.means is None and "compute-income" in kinds:
        yield RegulationFault(
            ("actions",), translate_message("an income is computed, but nothing says how it is judged; add means")
        )
    if procedure.means:
        if "compute-income" not in kinds:
            yield RegulationFault(
                ("means",), translate_message("nobody computes the income; add a step of kind compute-income")
            )
        if procedure.means.at_most.of not in load_reference_amounts():
            message = "there is no figure {figure}; known: {known}; REGLAMENT_FIGURES names a file of your own"
            yield RegulationFault(
                ("means", "at_most", "of"),
                translate_message(message, figure=procedure.means.at_most.of, known=load_reference_amounts()),
            )


def _check_time_limit_start_dates_are_known(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check that the application supplies each date that a time limit is counted from.

    For example, if a benefit must be claimed soon after an event, the form must ask for the date of that event.
    """
    for loc, moment in iter_time_limit_start_points(procedure):
        if moment and moment.moment == "day" and not procedure.people:
            yield RegulationFault(
                loc, translate_message("only a list of people is for a fixed day; name a time limit and its moment")
            )
    for i, benefit in enumerate(procedure.gives.what if procedure.gives else ()):
        if benefit.within and LIFE_EVENT_DATE_FIELD not in procedure.form.project.get("properties", {}):
            message = "within counts from the day of the event: let the form ask for {field}"
            yield RegulationFault(
                ("gives", "what", i, "within"), translate_message(message, field=LIFE_EVENT_DATE_FIELD)
            )
