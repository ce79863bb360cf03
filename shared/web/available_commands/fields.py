"""Builders of form fields, for `CandidateCommand.schema`. An argument that is None adds no keyword."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any, Literal, NotRequired, TypedDict, Unpack

from shared.case.case import Case
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT
from shared.refusal import Refused
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES
from shared.web.available_commands.form import JsonSchemaDict, get_request_body_schema

_SCAN_LIMITS = {"max_files": MAX_FILES_PER_DOCUMENT, "max_megabytes": MAX_DOCUMENT_MEGABYTES}


class FieldKeywords(TypedDict, total=False):
    """The arguments that the builders share.

    - `title`, `description`: replace the label and the hint from the command's texts.
    - `is_optional`: the form does not require the field. Inside a group, the group's `required` decides instead.
    - `default`: the field's present value.
    - `suggested`: the default is a proposal, not a stored value.
    - `default_is_now`: a page leaves the field out unless the user has changed it.
    - `copy_from`: the URL from which a page fetches the default's scans, to upload them again.
    - `send_blank`: a page sends the field even if it is empty, so that the route can refuse it.
    - `shown_after`: a page hides the field until the command fails with this error.
    - `part_of`: the name of the field within which this one is shown.
    - `typed`: the act defines the field, so texts, presets and choices of the same name do not apply to it.
    """

    title: str | None
    description: str | None
    is_optional: bool
    default: object
    suggested: bool
    default_is_now: bool
    copy_from: str
    send_blank: bool
    shown_after: type[Refused]
    part_of: str
    typed: bool


class Option(TypedDict):
    """A value to choose. `group` is the heading under which a page lists it."""

    const: object
    title: str
    group: NotRequired[str]


class DocumentOption(TypedDict):
    """A document to provide, with its code in `const`.

    `condition` notes that only some cases need it. `there` says that it is attached already, as these `files`.
    """

    const: str
    title: str
    needed: bool
    description: NotRequired[str]
    condition: NotRequired[str]
    there: NotRequired[bool]
    files: NotRequired[Sequence[object]]


def amend_field(field: Mapping[str, Any], **keywords: Unpack[FieldKeywords]) -> JsonSchemaDict:
    """Return a copy of the field with these keywords."""
    amended = {**field, **_drop_unset(keywords)}
    if amended.pop("is_optional", False):
        amended["required"] = []
    if "shown_after" in keywords:
        amended["shown_after"] = keywords["shown_after"].code()
    return amended


def _drop_unset(keywords: Mapping[str, object]) -> JsonSchemaDict:
    return {name: value for name, value in keywords.items() if value is not None}


def route_field(endpoint: Callable[..., Any], name: str, **keywords: Unpack[FieldKeywords]) -> JsonSchemaDict:
    """Start from the field as the route declares it."""
    return amend_field(get_request_body_schema(endpoint)["properties"][name], **keywords)


def text_field(
    *,
    format: Literal["date", "date-time", "digits", "money"] | None = None,
    min_length: int | None = None,
    max_length: int | None = None,
    **keywords: Unpack[FieldKeywords],
) -> JsonSchemaDict:
    """The field becomes a choice if the command has `choices` for it."""
    field = {"type": "string", "format": format, "minLength": min_length, "maxLength": max_length}
    return amend_field(_drop_unset(field), **keywords)


def today_field(today: date) -> JsonSchemaDict:
    """Ask for a date whose default moves on at midnight."""
    return text_field(format="date", default=today.isoformat()) | {"default_is_today": True}


def integer_field(minimum: int, maximum: int, **keywords: Unpack[FieldKeywords]) -> JsonSchemaDict:
    return amend_field({"type": "integer", "minimum": minimum, "maximum": maximum}, **keywords)


def checkbox_field(**keywords: Unpack[FieldKeywords]) -> JsonSchemaDict:
    return amend_field({"type": "boolean"}, **keywords)


def choice_field(
    options: Iterable[Option],
    *,
    value_type: Literal["string", "integer", "boolean", "object"] = "string",
    more_options_url: str | None = None,
    **keywords: Unpack[FieldKeywords],
) -> JsonSchemaDict:
    return amend_field(
        _drop_unset({"type": value_type, "oneOf": list(options), "options": more_options_url}), **keywords
    )


def list_field(
    items: JsonSchemaDict | None = None, *, min_items: int | None = None, **keywords: Unpack[FieldKeywords]
) -> JsonSchemaDict:
    """Without `items`, the user selects among the command's `choices` for the field."""
    return amend_field(_drop_unset({"type": "array", "items": items, "minItems": min_items}), **keywords)


def group_field(
    fields: Mapping[str, JsonSchemaDict], *, required: list[str] | None = None, **keywords: Unpack[FieldKeywords]
) -> JsonSchemaDict:
    """An empty `required` also makes the group itself optional."""
    return amend_field(_drop_unset({"type": "object", "required": required, "properties": fields}), **keywords)


def documents_field(
    upload_url: str,
    options: Iterable[DocumentOption],
    *,
    paper: bool = True,
    compared: bool | None = None,
    appends: bool | None = None,
    digests: bool | None = None,
    by_code: bool = False,
) -> JsonSchemaDict:
    """Ask for documents, whose scans a page uploads before it sends the command.

    - `paper`: a number of sheets may be given instead of a scan.
    - `compared`: the clerk states whether each document was compared with its original.
    - `appends`: new files are added to those that a document has.
    - `digests`: the route takes only a list of the files' digests.
    - `by_code`: the route takes an object with the documents' codes as keys.
    """
    field = {
        "type": "object" if by_code else "array",
        "format": "documents",
        "items": {"oneOf": list(options)},
        "upload": upload_url,
        "paper": None if paper else False,
        "compared": compared,
        "appends": appends,
        "digests": digests,
    }
    return _drop_unset(field) | _SCAN_LIMITS


def upload_field(case: Case, code: str, title: str, *, is_needed: bool, is_optional: bool = False) -> JsonSchemaDict:
    """Ask for the scans of one document, which the route takes as digests."""
    option = DocumentOption(const=code, title=title, needed=is_needed)
    field = documents_field(build_upload_url(case), [option], paper=False, digests=True)
    return amend_field(field, is_optional=is_optional)


def build_upload_url(case: Case) -> str:
    return f"/api/intake/v1/applications/{case.subject}/documents"


def spreadsheet_field(template_url: str, progress_url: str | None = None) -> JsonSchemaDict:
    field = {"format": "file", "accept": [".xlsx", ".csv", ".txt"], "empty": template_url, "progress": progress_url}
    return _drop_unset(field)


HOUSEHOLD_SCHEMA = list_field({"type": "object"}) | {"format": "people"}
PAPER_SIGNATURE_SCHEMA = {
    "scan": {"format": "file", "more": "more_scans", **_SCAN_LIMITS},
    "more_scans": list_field({"format": "file"}, part_of="scan", is_optional=True),
}
"""The two fields of a multipart route that takes a signed document in one or more files."""
