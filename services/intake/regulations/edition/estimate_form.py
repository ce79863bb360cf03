"""The questions of a service's estimate: everybody's fields that its grounds and amounts read."""

from datetime import date
from typing import Any

from shared.procedure.act import RegulationEdition
from shared.procedure.expression_places import iter_expression_places
from shared.procedure.field_conditions import FieldConditions
from shared.procedure.format import Procedure
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import Option, choice_field, group_field
from shared.web.available_commands.typed_fields import TypedForm


def list_fields_of_estimate(procedure: Procedure) -> set[str]:
    """Include the fields that decide whether one of them is asked. The result is empty if there is nothing to estimate."""
    fields = procedure.form.fields_by_code
    places = list(iter_expression_places(procedure)) if fields else []
    condition_by_loc = {place.loc[:-1]: place for place in places if place.loc[0] == "form"}
    unread, codes = [place for place in places if place.loc[0] in ("refusal_grounds", "gives")], set[str]()
    while unread:
        found = (procedure.rule_set.find_inputs(unread.pop().compile()) & fields.keys()) - codes
        unread += filter(None, (condition_by_loc.get(fields[code].loc) for code in found))
        codes |= found
    return codes


def build_estimate_form(edition: RegulationEdition, today: date, language: Language) -> dict[str, Any] | None:
    """Return the form of the estimate's request, in the format of a command's `form`."""
    procedure = edition.procedure
    if not (codes := list_fields_of_estimate(procedure)):
        return None
    conditions = FieldConditions(edition, {None, *procedure.steps})
    typed = TypedForm(conditions, language, only=codes, estimated_on=today)
    properties = {"answers": typed.build_group("heading-of-estimate")}
    if procedure.gives and any(benefit.when is None for benefit in procedure.gives.what[:-1]):
        options = [Option(const=one.code, title=getattr(one.title, language)) for one in procedure.gives.what]
        title = get_display_name_for_code("typed-fields", "benefit-of-estimate", language)
        properties = {"what": choice_field(options, title=title), **properties}
    return group_field(properties, required=list(properties))
