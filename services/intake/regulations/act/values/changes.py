"""Write a region's own amounts, time limits and required documents into a procedure's YAML data. No I/O.

Only changed values are written, so submitting the current values again does not change the edition's digest.
"""

from collections.abc import Iterator
from functools import reduce
from operator import getitem

from pydantic import ValidationError

from services.intake.regulations.act.values import refusals
from services.intake.regulations.act.values.benefit_titles import give_neutral_titles
from services.intake.regulations.act.values.commands import ProcedureValues
from services.intake.regulations.act.values.current import Values, dump_editable_settings, list_time_limits
from services.intake.regulations.act.values.editing import (
    AMOUNT_FIELDS,
    update_list_entries_by_code,
    write_changed_fields_into_rule,
)
from services.intake.regulations.act.values.selection import iter_errors_in_criteria, update_rules_of_selection
from shared.calendar.term import Term
from shared.procedure.amounts import UnitDoesNotFit
from shared.procedure.basics import StepPrecondition
from shared.procedure.benefit_checks import check_benefit_definitions
from shared.procedure.checks import check_procedure_consistency
from shared.procedure.display_names import format_time_limit
from shared.procedure.format import Procedure
from shared.procedure.validation_messages import describe_regulation_error
from shared.refusal import Refused, raise_combined_request_errors
from shared.texts.amounts import find_unit_in_titles, fits_unit
from shared.texts.strict_yaml import YamlKeyPath
from shared.validation_messages import describe_validation_errors


def drop_keys_specific_to_original_act(data: Values) -> None:
    """Remove from a copied procedure the keys that describe only the legal text of the original act.

    These keys list the original's contradictions, and the other places in its text that describe the same actions.
    """
    for key in ("contradictions", "participants"):
        data.pop(key, None)
    for action in data["actions"]:
        for key in ("also", "result"):
            action.pop(key, None)


def apply_requested_values_to_procedure(data: Values, values: ProcedureValues, pointer: str = "/values") -> Procedure:
    """Write the requested settings, such as amounts, into a procedure's YAML data. Return the changed procedure.

    `data` is changed in place. Requisites, public texts and settlements are not written, because they are in other files.
    All errors are raised together, each attached to its request field under the JSON pointer `pointer`.
    """
    procedure = Procedure.model_validate(data)
    given = values.model_dump(mode="json", exclude_unset=True, exclude={"gives": {"__all__": {"public_title"}}})
    current = dump_editable_settings(procedure, {})
    _raise_field_errors_with_path_prefix(pointer, _iter_errors_for_unknown_settings(current, given))
    _raise_field_errors_with_path_prefix(pointer, _iter_errors_for_wrong_units(procedure, values))
    if values.title:
        data["title"] = given["title"]["name"]
    update_rules_of_selection(data, current, given)
    if "gives" in current:
        update_list_entries_by_code(data["gives"]["what"], current["gives"], given.get("gives", {}))
        give_neutral_titles(data["gives"]["what"], current["gives"], values)
    if "stops" in current:
        _update_own_months(data["gives"]["stops"], current["stops"], given.get("stops", {}))
    for part in ("rules", "documents", "refusal_grounds"):
        update_list_entries_by_code(data.get(part, []), current.get(part, {}), given.get(part, {}))
    if values.channels and given["channels"] != current["channels"]:
        data["channels"] = ["paper", "portal"] if values.channels.online else ["paper"]
    for key, start in (("asks", {}), ("total", {"from": {"moment": "receipt"}})):
        if given.get(key) is not None:
            data[key] = data.get(key) or start
            write_changed_fields_into_rule(data[key], current[key], given[key])
        elif key in given and current.get(key):
            del data[key]
    if means := {name: value for name, value in (given.get("means") or {}).items() if value or name == "paragraph"}:
        data["means"]["at_most"]["percent"] = means.pop("percent", current["means"]["percent"])
        write_changed_fields_into_rule(data["means"], current["means"], means)
    _update_time_limits(data, procedure, current["terms"], given.get("terms", {}))
    _raise_field_errors_with_path_prefix(
        pointer, _iter_errors_for_missing_or_conflicting_settings(data, procedure, given)
    )
    return _validate_procedure(data, pointer)


def merge_organisation_details(current: Values, values: ProcedureValues) -> dict[str, Values]:
    """Merge the requested changes into the organisations' official details, such as address and bank account.

    `current` has the present details by organisation. Return the full details of only those organisations that change.
    """
    given = {party: value.model_dump(exclude_unset=True) for party, value in values.requisites.items()}
    return {
        party: {name: value for name, value in (current[party] | fields).items() if value is not None}
        for party, fields in given.items()
        if current[party] | fields != current[party]
    }


def _raise_field_errors_with_path_prefix(pointer: str, errors: Iterator[tuple[str, Refused]]) -> None:
    raise_combined_request_errors(error.attach_to_field(pointer + field) for field, error in errors)


def _iter_errors_for_wrong_units(procedure: Procedure, values: ProcedureValues) -> Iterator[tuple[str, Refused]]:
    for rule in (rule for rule in procedure.rules if rule.code in values.rules):
        if not fits_unit(values.rules[rule.code].value, find_unit_in_titles(*rule.title.text_by_language.values())):
            yield f"/rules/{rule.code}/value", UnitDoesNotFit()


def _iter_errors_for_unknown_settings(current: Values, given: Values) -> Iterator[tuple[str, Refused]]:
    for part in ("gives", "asks", "means", "channels", "expertise", "scores", "pass_mark", "quorum"):
        if given.get(part) and part not in current:
            yield f"/{part}", refusals.ValueNotInProcedure()
    # A mistyped code must not pass for a removal.
    for part in ("gives", "documents", "refusal_grounds", "expertise", "scores"):
        removed = {code for code, fields in given.get(part, {}).items() if fields is None}
        for code in sorted(removed - current.get(part, {}).keys()):
            yield f"/{part}/{code}", refusals.ValueNotInProcedure()
    for part in ("rules", "terms", "requisites", "stops"):
        for key in sorted(given.get(part, {}).keys() - current.get(part, {}).keys()):
            yield f"/{part}/{key.replace('~', '~0').replace('/', '~1')}", refusals.ValueNotInProcedure()
    for party, details in given.get("requisites", {}).items():
        for name in details:
            if details[name] and name not in current["requisites"].get(party, details):
                yield f"/requisites/{party}/{name}", refusals.ValueNotInProcedure()
    for key, limit in given.get("terms", {}).items():
        if limit.get("paragraph") and "paragraph" not in current["terms"].get(key, limit):
            yield f"/terms/{key}/paragraph", refusals.ValueNotInProcedure()


def _update_own_months(stops: list[Values], current: Values, given: Values) -> None:
    """A ground that has no `own_month` gets one only if its choice or its paragraph changes."""
    for stop in stops:
        old, new = current[stop["code"]], given.get(stop["code"], {})
        if old | new != old:
            stop["own_month"] = stop.get("own_month") or {"due": False, "assumed": True}
            write_changed_fields_into_rule(stop["own_month"], old, new)


def _update_time_limits(data: Values, procedure: Procedure, current: Values, given: Values) -> None:
    """Write changed time limits into a procedure's YAML data.

    If the data repeats the old limit for another paragraph of the act, that copy changes too, so the two still agree.
    """
    limits = list_time_limits(procedure)
    for key, fields in given.items():
        limit = limits[key]
        old, new = (
            {limit.key if name == "term" else name: one[name] for name in one} for one in (current[key], fields)
        )
        write_changed_fields_into_rule(reduce(getitem, limit.path, data), old, new)  # type: ignore[arg-type]
        places = data["actions"][limit.path[1]].get("also", ()) if limit.action else ()
        if limit.rule is None:
            others = (other for place in places for other in place.get("other_terms", ()))
            places = [other for other in others if StepPrecondition.model_validate(other["for"]) == limit.outcome]
        for place in places:
            if place.get("term") == current[key]["term"]:
                place["term"] = dict(fields["term"])


def _iter_errors_for_missing_or_conflicting_settings(
    data: Values, before: Procedure, given: Values
) -> Iterator[tuple[str, Refused]]:
    """Yield the JSON pointer and the error for each value that is missing or conflicts with the rest of the procedure.

    These errors replace the YAML loader's messages, because a person who fills in the form never sees the files.
    """
    yield from iter_errors_in_criteria(data)
    benefits = data["gives"]["what"] if before.gives else []
    if before.gives and not benefits:
        yield "/gives", refusals.LastBenefitRemoved()
    if not data["refusal_grounds"]:
        yield "/refusal_grounds", refusals.LastGroundRemoved()
    lists = {"gives": benefits, "documents": data["documents"], "refusal_grounds": data["refusal_grounds"]}
    for part, entries in lists.items():
        yield from ((f"/{part}/{e['code']}/title", refusals.ValueNeedsTitle()) for e in entries if "title" not in e)
    amounts = {f"/gives/{entry['code']}": entry for entry in benefits} | {"/asks": data.get("asks")}
    for field, entry in amounts.items():
        if entry and sum(entry.get(name) is not None for name in AMOUNT_FIELDS) != 1:
            yield field, refusals.ValueNeedsOneAmount()
    if before.people:
        yield from ((f"/gives/{e['code']}/day", refusals.BenefitNeedsDay()) for e in benefits if not e.get("day"))
    for code in {code: None for _, step in before.steps.values() for code in step.documents}:
        if given.get("documents", {}).get(code, True) is None:
            yield f"/documents/{code}", refusals.DocumentNeededByStep()
    for code, longest in (before.extension.actions if before.extension else {}).items():
        term = Term(**limit["term"]) if (limit := given.get("terms", {}).get(code)) else None
        if term and (term.unit != longest.unit or term.count >= longest.count):
            yield f"/terms/{code}", refusals.TimeLimitLeavesNoRoomForExtension(longest=format_time_limit(longest))


def _validate_procedure(data: Values, pointer: str) -> Procedure:
    faults: list[tuple[YamlKeyPath, str]]
    try:
        procedure = Procedure.model_validate(data)
    except ValidationError as error:
        faults = list(describe_validation_errors(error, describe_regulation_error))
    else:
        found = (*check_procedure_consistency(procedure), *check_benefit_definitions(procedure))
        faults = [(fault.loc, fault.message) for fault in found]
    errors = (
        (_yaml_path_to_request_json_pointer(data, loc), refusals.ValueContradictsProcedure(what=message))
        for loc, message in faults
    )
    _raise_field_errors_with_path_prefix(pointer, errors)
    return procedure


def _yaml_path_to_request_json_pointer(data: Values, loc: YamlKeyPath) -> str:
    """Return the JSON pointer of the request field that matches a place in the procedure's YAML data, or "" if none does."""
    match tuple(loc):
        case ("gives", "what", int(index), *_):
            return f"/gives/{data['gives']['what'][index]['code']}"
        case ("documents" | "refusal_grounds" | "rules" | "actions" as part, int(index), *_):
            return f"/{'terms' if part == 'actions' else part}/{data[part][index]['code']}"
        case ("body", "scores", *_):
            return "/scores"
        case ("body", "rules", *_):
            return "/quorum"
        case ("fee", "ground"):
            return f"/refusal_grounds/{data['fee']['ground']}"
        case ("gives" | "asks" | "means" | "total" | "documents" | "refusal_grounds" | "channels" as part, *_):
            return f"/{part}"
    return ""
