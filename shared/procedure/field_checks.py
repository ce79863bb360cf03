"""Checks a procedure's typed fields: their names and defaults, and the steps in which they are entered."""

from collections.abc import Iterator

from shared.procedure.answer_values import InvalidAnswer, parse_answer
from shared.procedure.checks import RegulationFault, find_duplicate_codes
from shared.procedure.compiling import get_figure_name
from shared.procedure.expression_places import AFTER_GRANT
from shared.procedure.figures import load_reference_amounts
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE, FormColumn
from shared.procedure.format import Procedure
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import YamlKeyPath

STEP_KINDS_WITH_ANSWERS = ("check", "report")
TYPE_BY_COMMON_FIELD = {"title": "text", "kind_of_activity": "text", "amount": "tenge", HOUSEHOLD_ROWS_CODE: "rows"}
"""The fields that have a meaning of their own in every application."""


def check_form_fields(procedure: Procedure) -> Iterator[RegulationFault]:
    yield from _check_names_are_unique(procedure)
    for loc, field, rows, step in procedure.form.fields_with_key_paths:
        yield from find_duplicate_codes([option.code for option in field.options], *loc, "options")
        yield from _check_default(loc, field)
        if (
            rows is None
            and (own_type := TYPE_BY_COMMON_FIELD.get(field.code))
            and (field.type, step) != (own_type, None)
        ):
            message = (
                "every application's {name} is of the type {type}, and the applicant gives it; or choose another code"
            )
            yield RegulationFault((*loc, "code"), translate_message(message, name=field.code, type=own_type))
    yield from _check_steps_of_fields(procedure)
    if procedure.people and procedure.form.fields:
        message = "a list of people has no answers for each person: leave out fields"
        yield RegulationFault(("form", "fields"), translate_message(message))


def _check_names_are_unique(procedure: Procedure) -> Iterator[RegulationFault]:
    taken = set(map(get_figure_name, load_reference_amounts()))
    named = [(loc, field.code) for loc, field, _, _ in procedure.form.fields_with_key_paths]
    named += [(("rules", i), rule.code) for i, rule in enumerate(procedure.rules)]
    plain_fields = procedure.form.project.get("properties", {})
    for loc, name in named:
        if name in taken or (name in plain_fields and loc[:-1] == ("form", "fields")):
            message = "{name} is already the name of a field, a rule or a figure; give each its own code"
            yield RegulationFault((*loc, "code"), translate_message(message, name=name))
        taken.add(name)


def _check_default(loc: YamlKeyPath, field: FormColumn) -> Iterator[RegulationFault]:
    try:
        if field.default is not None:
            parse_answer(field, field.default)
    except InvalidAnswer:
        message = "{written} is not a possible answer to {name}"
        yield RegulationFault((*loc, "default"), translate_message(message, written=field.default, name=field.code))


def _check_steps_of_fields(procedure: Procedure) -> Iterator[RegulationFault]:
    known = [code for code, (_, step) in procedure.steps.items() if step.kind in STEP_KINDS_WITH_ANSWERS]
    known += procedure.obligations_by_code
    step_by_code = {code: placed.step for code, placed in procedure.form.fields_by_code.items()}
    for loc, field, rows, step in procedure.form.fields_with_key_paths:
        if field.entered_in and field.entered_in not in known:
            message = "{step} is not a step of kind check or report, or an obligation; available: {known}"
            yield RegulationFault((*loc, "entered_in"), translate_message(message, step=field.entered_in, known=known))
        elif rows and step in known and not is_entered_by(procedure, step_by_code[rows], step):
            message = "{name} is entered in the step {step}, which is too late for {needed_by}"
            fault = translate_message(message, name=rows, step=step_by_code[rows], needed_by=field.code)
            yield RegulationFault((*loc, "entered_in"), fault)


def is_entered_by(procedure: Procedure, entered_in: str | None, step: str | None) -> bool:
    """Return whether an answer of the step `entered_in` is known in `step`. None stands for the filing."""
    if step == AFTER_GRANT or step in procedure.obligations_by_code:
        return entered_in == step or entered_in not in procedure.obligations_by_code
    return entered_in in (None, step) or (step is not None and entered_in in procedure.preceding_steps[step])
