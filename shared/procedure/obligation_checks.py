"""Checks a procedure's obligations, and that no other expression reads what is known only after the grant."""

from collections.abc import Iterator

from shared.procedure.checks import RegulationFault, find_duplicate_codes
from shared.procedure.expression_places import AFTER_GRANT, iter_expression_places
from shared.procedure.format import Procedure
from shared.texts.sentences import translate_message


def check_obligations(procedure: Procedure) -> Iterator[RegulationFault]:
    yield from find_duplicate_codes([obligation.code for obligation in procedure.obligations], "obligations")
    has_contract = any(step.kind == "sign-contract" for _, step in procedure.steps.values())
    if procedure.obligations and (procedure.people or not (procedure.gives or has_contract)):
        message = "only a contract or an applicant's own benefit can have obligations"
        yield RegulationFault(("obligations",), translate_message(message))
    stops = [stop.code for stop in procedure.gives.stops if not stop.for_good] if procedure.gives else []
    for i, obligation in enumerate(procedure.obligations):
        if obligation.code in procedure.steps:
            message = "{name} is already the code of a step; give the obligation its own"
            yield RegulationFault(("obligations", i, "code"), translate_message(message, name=obligation.code))
        if obligation.repay and not obligation.breach:
            message = "repay is calculated only when breach holds, so state that condition too"
            yield RegulationFault(("obligations", i, "repay"), translate_message(message))
        if obligation.stop and obligation.stop not in stops:
            message = "{name} is not a ground in gives.stops without for_good; available: {known}"
            fault = translate_message(message, name=obligation.stop, known=stops)
            yield RegulationFault(("obligations", i, "stop"), fault)


def check_inputs_of_obligations(procedure: Procedure) -> Iterator[RegulationFault]:
    """The expressions must have passed the type checker."""
    rule_set = procedure.rule_set
    grant_names = rule_set.questions.keys() - procedure.form.fields_by_code.keys()
    for place in iter_expression_places(procedure):
        is_after_grant = place.step == AFTER_GRANT or place.step in procedure.obligations_by_code
        for name in sorted(rule_set.find_inputs(place.compile())):
            if name in grant_names and not is_after_grant:
                message = "{name} is known only after the grant, so only an obligation can read it"
                yield RegulationFault(tuple(place.loc), translate_message(message, name=name))
            elif is_after_grant and place.loc[-1] == "until" and rule_set.is_figure(name):
                message = "the date of an obligation cannot depend on the figure {name}"
                yield RegulationFault(tuple(place.loc), translate_message(message, name=name))
