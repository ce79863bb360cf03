"""Checks a procedure's expressions. Each stage needs the earlier ones to pass, so the first failing stage is reported."""

from collections.abc import Iterator
from contextlib import contextmanager
from graphlib import CycleError, TopologicalSorter

from shared.procedure.checks import DECISION_STEP_KINDS, RegulationFault
from shared.procedure.compiling import get_figure_name
from shared.procedure.expression_places import iter_expression_places, iter_expression_texts
from shared.procedure.field_checks import check_form_fields, is_entered_by
from shared.procedure.figures import load_reference_amounts
from shared.procedure.format import Procedure
from shared.procedure.obligation_checks import check_inputs_of_obligations, check_obligations
from shared.rules.expression import ExpressionFault, iter_names
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula, ValueType
from shared.rules.type_checking import ReadsFaultyRule, TypeChecker
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import YamlKeyPath

STEP_KINDS_THAT_EVERY_CASE_NEEDS = ("register", *DECISION_STEP_KINDS)


def check_fields_and_rules(procedure: Procedure) -> list[RegulationFault]:
    """Check a procedure whose steps are consistent."""
    return (
        [
            *check_form_fields(procedure),
            *check_obligations(procedure),
            *_check_syntax(procedure),
            *_check_conditional_steps(procedure),
        ]
        or [*_check_references_to_rows(procedure), *_check_cycles(procedure)]
        or _check_types(procedure)
        or [*_check_answers_come_in_time(procedure), *check_inputs_of_obligations(procedure)]
    )


@contextmanager
def _collect_fault(faults: list[RegulationFault], loc: YamlKeyPath) -> Iterator[None]:
    try:
        yield
    except ExpressionFault as fault:
        faults.append(RegulationFault(tuple(loc), fault.args[0]))
    except ReadsFaultyRule:
        pass


def _check_syntax(procedure: Procedure) -> list[RegulationFault]:
    faults: list[RegulationFault] = []
    for loc, text in iter_expression_texts(procedure):
        with _collect_fault(faults, loc):
            parse_expression(text)
    return faults


def _check_conditional_steps(procedure: Procedure) -> Iterator[RegulationFault]:
    for loc, _, step in procedure.steps_with_key_paths:
        if step.when is not None and step.kind in STEP_KINDS_THAT_EVERY_CASE_NEEDS:
            message = "no case goes without {step}; leave out when"
            yield RegulationFault((*loc, "when"), translate_message(message, step=step.code))


def _check_references_to_rows(procedure: Procedure) -> Iterator[RegulationFault]:
    known = [field.code for field in procedure.form.fields if field.fields]
    for i, rule in enumerate(procedure.rules):
        if rule.rows is not None and rule.rows not in known:
            message = "there are no rows {rows}; available: {known}"
            yield RegulationFault(("rules", i, "for"), translate_message(message, rows=rule.rows, known=known))
    columns = [f"{f.code}.{c.code}" for f in procedure.form.fields for c in f.fields if c.type in ("text", "iin")]
    for i, benefit in enumerate(procedure.gives.what if procedure.gives else ()):
        if benefit.once_for is not None and benefit.once_for not in columns:
            message = "{column} is not a column of the type text or iin; available: {known}"
            fault = translate_message(message, column=benefit.once_for, known=columns)
            yield RegulationFault(("gives", "what", i, "once_for"), fault)


def _check_cycles(procedure: Procedure) -> Iterator[RegulationFault]:
    """A field depends on its condition too, because nobody could say whether it is asked."""
    reads = {code: rule.names for code, rule in procedure.rule_set.rules.items()}
    loc_by_name: dict[str, YamlKeyPath] = {rule.code: ("rules", i) for i, rule in enumerate(procedure.rules)}
    for loc, field, _, _ in procedure.form.fields_with_key_paths:
        if field.when is not None:
            reads[field.code], loc_by_name[field.code] = tuple(iter_names(parse_expression(field.when))), (*loc, "when")
    try:
        TopologicalSorter(reads).prepare()
    except CycleError as error:
        cycle = error.args[1][::-1]
        message = "this is a cycle, in which each needs the next: {cycle}"
        yield RegulationFault(tuple(loc_by_name[cycle[0]]), translate_message(message, cycle=" → ".join(cycle)))


def _check_types(procedure: Procedure) -> list[RegulationFault]:
    checker = TypeChecker(procedure.rule_set, set(map(get_figure_name, load_reference_amounts())))
    index_by_code = {rule.code: i for i, rule in enumerate(procedure.rules)}
    faults: list[RegulationFault] = []
    for formula in procedure.rule_set.iter_rules_in_order():
        index = index_by_code[formula.code]
        faults += _check_types_of_rule(checker, formula, ("rules", index), has_cases=bool(procedure.rules[index].cases))
    for place in iter_expression_places(procedure):
        with _collect_fault(faults, place.loc):
            checker.require_kind(parse_expression(place.text), place.rows, place.kind)
    return faults


def _check_types_of_rule(
    checker: TypeChecker, rule: Formula, loc: YamlKeyPath, *, has_cases: bool
) -> list[RegulationFault]:
    faults: list[RegulationFault] = []
    types: list[ValueType] = []
    for j, branch in enumerate(rule.branches):
        case_loc = (*loc, "cases", j) if has_cases else loc
        if branch.when:
            with _collect_fault(faults, (*case_loc, "when")):
                checker.require_kind(branch.when, rule.rows, "yes-no")
        with _collect_fault(faults, (*case_loc, "value")):
            found = checker.infer_type(branch.value, rule.rows)
            types.append(checker.require_kind(branch.value, rule.rows, types[0].kind) if types else found)
    if len(types) == len(rule.branches):
        checker.rule_types[rule.code] = ValueType(types[0].kind, frozenset().union(*(t.options for t in types)))
    return faults


def _check_answers_come_in_time(procedure: Procedure) -> Iterator[RegulationFault]:
    step_by_field = {field.code: step for _, field, _, step in procedure.form.fields_with_key_paths}
    for place in iter_expression_places(procedure):
        for name in sorted(procedure.rule_set.find_inputs(place.compile()) & step_by_field.keys()):
            if not is_entered_by(procedure, step_by_field[name], place.step):
                message = "{name} is entered in the step {step}, which is too late for {needed_by}"
                fault = translate_message(message, name=name, step=step_by_field[name], needed_by=place.text)
                yield RegulationFault(tuple(place.loc), fault)
