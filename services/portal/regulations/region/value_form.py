"""Convert between a procedure's regional values (amounts, time limits, documents) in the API and the form that edits them.

An input is named by its value's path, such as `gives/cattle/amount`. Each row also has a hidden input `…/row`. The
API validates everything, so a text that is not a number is passed on as it is.
"""

from collections.abc import Iterator

from services.portal.api_types import Problem
from services.portal.form_types import FormValues
from services.portal.forms import parse_integer
from shared.texts.languages import LANGUAGES, Language
from shared.texts.paragraphs import format_paragraph_reference

Inputs = dict[str, str]
MULTI_ROW_SECTIONS = (
    "gives",
    "rules",
    "terms",
    "documents",
    "refusal_grounds",
    "requisites",
    "expertise",
    "scores",
    "stops",
)
SINGLE_ROW_SECTIONS = (
    "asks",
    "means",
    "total",
    "eligibility",
    "channels",
    "units",
    "title",
    "pass_mark",
    "quorum",
    "first_call",
)
TIME_LIMIT_FIELDS = ("term", "valid", "within")
TITLE_FIELDS = ("title", "public_title", "name", "to", "text")
NEW_ROW_MARKER = "new"
"""The value of a row's hidden `row` input if the user is adding that row to the procedure."""
COLLAPSED_ROW_MARKER = "folded"
"""The value of a row's hidden `row` input if the row is collapsed. Its details are not sent, so they stay unchanged."""
COLLAPSIBLE_SECTIONS = ("gives", "documents", "refusal_grounds")
COLLAPSED_ROW_INPUTS = ("row", "amount", "unit", "valid.count", "valid.unit", "required")


def convert_regional_values_to_form_inputs(values: FormValues, language: Language) -> Inputs:
    rows = {f"{part}/{code}": row for part in MULTI_ROW_SECTIONS for code, row in values.get(part, {}).items()}
    rows |= {part: values[part] or {} for part in SINGLE_ROW_SECTIONS if part in values}
    return {
        f"{key}/{name}": text
        for key, row in rows.items()
        for name, text in (("row", "old"), *_iter_row_inputs(row, language))
    }


def _iter_row_inputs(row: FormValues, language: Language) -> Iterator[tuple[str, str]]:
    for name, value in row.items():
        if name == "due":  # A list sends its empty choice too.
            yield name, "yes" if value else ""
        elif not value:
            continue
        elif name in ("mci", "tenge"):
            yield from (("amount", value if language == "en" else value.replace(".", ",")), ("unit", name))
        elif name == "value":
            yield name, value if language == "en" else value.replace(".", ",")
        elif name in TIME_LIMIT_FIELDS:
            [(unit, count)] = value.items()
            yield from ((f"{name}.count", str(count)), (f"{name}.unit", unit))
        elif name in TITLE_FIELDS:
            yield from ((f"{name}.{code}", text) for code, text in value.items())
        elif name == "day":
            yield from (("day.month", value[:2]), ("day.day", value[3:].lstrip("0")))
        elif name == "paragraph":
            yield name, format_paragraph_reference(value, language).removeprefix("§")
        else:
            yield name, "yes" if value is True else str(value)


def collapse_rows(inputs: Inputs) -> Inputs:
    """Return the form inputs with each benefit, document and ground collapsed to its main fields.

    The omitted fields include titles in three languages, which would double the size of the page.
    """
    folded = {}
    for name, text in inputs.items():
        if name.partition("/")[0] not in COLLAPSIBLE_SECTIONS:
            folded[name] = text
        elif (field := name.rpartition("/")[2]) in COLLAPSED_ROW_INPUTS:
            folded[name] = COLLAPSED_ROW_MARKER if field == "row" else text
    return folded


def expand_row(typed: Inputs, original: Inputs, key: str) -> Inputs:
    """Return the submitted form inputs, with the hidden fields of the collapsed row `key` restored from `original`."""
    if typed.get(f"{key}/row") != COLLAPSED_ROW_MARKER:
        return typed
    details = select_inputs_by_name_prefix(original, key).items()
    return typed | {
        f"{key}/{name}": text for name, text in details if name == "row" or name not in COLLAPSED_ROW_INPUTS
    }


def list_rows(inputs: Inputs, part: str) -> list[str]:
    """Return the keys of the rows in one section of the form, leaving out a new row that was left empty."""
    keys = (name.removesuffix("/row") for name in inputs if name.startswith(f"{part}/") and name.endswith("/row"))
    return [key for key in keys if not _is_unused_new_row(select_inputs_by_name_prefix(inputs, key))]


def convert_form_inputs_to_regional_values(inputs: Inputs) -> FormValues:
    values: FormValues = {"compared": "compared" in inputs}
    for part in MULTI_ROW_SECTIONS:
        rows = {
            key.removeprefix(f"{part}/"): select_inputs_by_name_prefix(inputs, key) for key in list_rows(inputs, part)
        }
        values[part] = {code: None if "drop" in row else _read_row(part, row) for code, row in rows.items()}
    for part in SINGLE_ROW_SECTIONS:
        if row := select_inputs_by_name_prefix(inputs, part):
            values[part] = _read_single_row(part, row)
    return values


def _read_single_row(part: str, row: Inputs) -> FormValues | None:
    """Return None for a value that was left empty, which removes it."""
    if part == "channels":
        return {"online": "online" in row}
    if part == "units":
        return {"names": "\n".join(row.get("names", "").splitlines())}
    if part == "first_call":
        return {name: row[name] for name in ("opens", "closes", "tenge") if row.get(name)} or None
    fields = _read_row(part, row)
    if part in ("means", "title", "pass_mark", "quorum"):
        return fields
    return fields if row.get("amount") or row.get("term.count") or fields.get("text") else None


def select_inputs_by_name_prefix(inputs: Inputs, key: str) -> Inputs:
    """Return the inputs whose names start with `key/`, such as those of one row, without that prefix."""
    return {name.removeprefix(f"{key}/"): text for name, text in inputs.items() if name.startswith(f"{key}/")}


def _is_unused_new_row(row: Inputs) -> bool:
    is_started = any(
        text for name, text in row.items() if name in ("amount", "most") or name.startswith(("title.", "public_title."))
    )
    return row["row"] == NEW_ROW_MARKER and ("drop" in row or not is_started)


def _read_row(part: str, row: Inputs) -> FormValues:
    """Convert one row's inputs to API fields. A missing checkbox means False, because browsers do not send unticked ones."""
    fields: FormValues = {
        name: row[name] or None
        for name in ("value", "paragraph", "every", "bin", "address", "account", "signatory")
        if name in row
    }
    boxes = {"gives": () if row.get("row") == COLLAPSED_ROW_MARKER else ("up_to", "family"), "documents": ("required",)}
    fields |= {name: name in row for name in boxes.get(part, ())}
    fields |= {name: parse_integer(row[name], name) for name in ("percent", "months") if name in row}
    fields |= {name: row[name] for name in ("comparison", "share") if name in row}
    if "due" in row:
        fields["due"] = bool(row["due"])
    counts = {"times": "items", "most": "points"}
    fields |= {
        name: parse_integer(row[name], unit) if row[name] else None for name, unit in counts.items() if name in row
    }
    if "amount" in row:
        fields["tenge" if row.get("unit") == "tenge" else "mci"] = row["amount"]
    if "day.day" in row:
        fields["day"] = f"{row.get('day.month')}-{row['day.day']:0>2}" if row["day.day"] else None
    for name in TIME_LIMIT_FIELDS:
        if (count := row.get(f"{name}.count")) is not None:
            is_left_out = name == "within" and not count
            unit = row.get(f"{name}.unit", "")
            fields[name] = None if is_left_out else {unit: parse_integer(count, unit)}
    for name in TITLE_FIELDS:
        if f"{name}.kk" in row:
            line_break = "\n" if name == "text" else " "
            texts = {
                language: line_break.join(row.get(f"{name}.{language}", "").splitlines()) for language in LANGUAGES
            }
            first = next(filter(None, texts.values()), None)
            fields[name] = first and {language: text or first for language, text in texts.items()}
    return fields | _choose_benefit_titles(row, fields) if part == "gives" else fields


def _choose_benefit_titles(row: Inputs, fields: FormValues) -> FormValues:
    """Keep a title out of cases unless the operator has given both. The API replaces a null title with a neutral one."""
    if "hide" in row or (row.get("row") == NEW_ROW_MARKER and not fields.get("public_title")):
        return {"title": None, "public_title": fields.get("public_title") or fields.get("title")}
    return {}


def group_errors_by_row(problem: Problem, inputs: Inputs) -> dict[str, str]:
    """Return the API's first error message for each row, by row key. An error about a whole list has the list's name as key."""
    errors: dict[str, str] = {}
    for error in problem.get("errors") or ():
        parts = error["pointer"].removeprefix("/values/").split("/")
        key = next(
            (key for key in ("/".join(parts[:2]), parts[0]) if f"{key}/row" in inputs or key in MULTI_ROW_SECTIONS),
            None,
        )
        if key:
            errors.setdefault(key, f"{error['what']}. {error['how']}")
    return errors
