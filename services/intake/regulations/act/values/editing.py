"""Changes one rule or list of a procedure's YAML data, and leaves equal values as they are written."""

from collections.abc import Mapping
from typing import Any

from services.intake.regulations.act.values.current import Values

AMOUNT_FIELDS = ("mci", "tenge", "amount", "valid")
DEFAULT_VALUE_BY_YAML_FIELD = {"up_to": False, "family": False, "required": True}
"""The default of each YAML field whose default is not null. A field that has its default is left out of the file."""


def update_list_entries_by_code(entries: list[Values], current: Values, given: Values) -> None:
    """Change, add and remove entries of a list, such as benefits, by their codes."""
    entries[:] = [entry for entry in entries if given.get(entry["code"], entry) is not None]
    entries += [{"code": code} for code, fields in given.items() if fields is not None and code not in current]
    for entry in entries:
        if entry["code"] in given:
            write_changed_fields_into_rule(entry, current.get(entry["code"]), given[entry["code"]])


def write_changed_fields_into_rule(rule: Values, current: Mapping[str, Any] | None, given: Values) -> None:
    """Write the changed fields into one rule of a procedure's YAML data, such as a benefit or a time limit.

    `current` has the rule's present values, or is None for a new rule. A rule that cites no paragraph of the act is
    marked as `assumed`.
    """
    if any(map(given.get, AMOUNT_FIELDS)):
        rule.pop("amount", None)
        given = dict.fromkeys(AMOUNT_FIELDS) | given
    for name, value in given.items():
        if value == (current or DEFAULT_VALUE_BY_YAML_FIELD).get(name):
            continue
        if value == DEFAULT_VALUE_BY_YAML_FIELD.get(name):
            rule.pop(name, None)
        else:
            rule[name] = value
    if current is None or given.get("paragraph", current.get("paragraph")) != current.get("paragraph"):
        rule.pop("assumed", None)
        rule.update({} if rule.get("paragraph") else {"assumed": True})
