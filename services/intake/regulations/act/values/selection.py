"""Writes the rules by which applications are selected: both lists of criteria, the pass mark and the quorum."""

from collections.abc import Iterator
from decimal import Decimal

from services.intake.regulations.act.values import refusals
from services.intake.regulations.act.values.commands import QuorumValue, format_plain_number
from services.intake.regulations.act.values.current import Values
from services.intake.regulations.act.values.editing import update_list_entries_by_code, write_changed_fields_into_rule
from shared.refusal import Refused


def update_rules_of_selection(data: Values, current: Values, given: Values) -> None:
    for part, criteria in _get_criteria_by_part(data).items():
        update_list_entries_by_code(criteria, current[part], given.get(part, {}))
        for criterion in criteria:
            criterion.pop("assumed", None)  # Only the whole list cites a paragraph.
    if mark := given.get("pass_mark"):
        _write_paragraph(data["body"]["scores"], current["pass_mark"], mark)
        if mark["value"] != current["pass_mark"]["value"]:
            data["body"]["scores"]["at_least"] = mark["value"]
    if quorum := given.get("quorum"):
        _write_paragraph(data["body"]["rules"], current["quorum"], quorum)
        if _build_quorum(quorum) != _build_quorum(current["quorum"]):
            data["body"]["rules"]["quorum"] = _build_quorum(quorum)


def iter_errors_in_criteria(data: Values) -> Iterator[tuple[str, Refused]]:
    """Yield each error with its JSON pointer in the values."""
    for part, criteria in _get_criteria_by_part(data).items():
        if not criteria:
            yield f"/{part}", refusals.LastCriterionRemoved()
        for criterion in criteria:
            if "title" not in criterion:
                yield f"/{part}/{criterion['code']}/title", refusals.ValueNeedsTitle()
            if "most" not in criterion:
                yield f"/{part}/{criterion['code']}/most", refusals.CriterionNeedsPoints()
        most = sum(criterion.get("most", 0) for criterion in criteria)
        if part == "scores" and 0 < most < Decimal(data["body"]["scores"].get("at_least", 0)):
            yield "/pass_mark", refusals.PassMarkOutOfReach(most=most)


def _get_criteria_by_part(data: Values) -> dict[str, list[Values]]:
    parts = {"expertise": data.get("expertise"), "scores": (data.get("body") or {}).get("scores")}
    return {part: rules["criteria"] for part, rules in parts.items() if rules}


def _write_paragraph(rule: Values, current: Values, given: Values) -> None:
    write_changed_fields_into_rule(rule, current, {"paragraph": given.get("paragraph", current["paragraph"])})


def _build_quorum(value: Values) -> Values:
    share = QuorumValue(comparison=value["comparison"], share=value["share"]).fraction
    if value["comparison"] == "at_least" and share.denominator < 1000:
        return {"at_least": str(share)}
    return {value["comparison"]: format_plain_number(Decimal(share.numerator) / share.denominator)}
