"""Upload the files that a user chose for the documents of a form.

Each uploaded file stays in the form as a ticked checkbox named `<field>.<code>.kept`. This lets the user add files one
by one and remove any of them, and no file is lost when the form is shown again with an error.
"""

from collections.abc import Iterator
from io import BytesIO
from uuid import uuid4

from starlette.datastructures import UploadFile

from services.portal.api_client import ApiError, encode_path_segment
from services.portal.api_types import RequestFieldError
from services.portal.form_types import FormValue, FormValues, JsonSchema, SubmittedForm
from services.portal.forms import FILE_DIGEST_AND_NAME_SEPARATOR, FormField, list_all_fields, list_chosen_files
from services.portal.visit import PortalRequestContext

MAX_SHOWN_FILE_NAME_CHARACTERS = 80
FILE_REFUSED_HTTP_STATUSES = (413, 422)
TABLE_UPLOAD_TIMEOUT_SECONDS = 3600.0
"""How long the API may take to validate and import an uploaded table."""


async def upload_chosen_files(
    visit: PortalRequestContext, fields: list[FormField], submitted: dict[str, list[FormValue]]
) -> None:
    """Upload the files chosen in a form, and record each accepted file in `submitted`, so that it need not be chosen again.

    A refused file does not stop the others. Afterwards, raise an ApiError that names every refused file.
    """
    refusals: list[ApiError] = []
    for form_field, option in _iter_documents_listed_in_form(fields):
        name = f"{form_field.name}.{option['const']}"
        chosen = list_chosen_files(submitted.get(f"{name}.scan", []))
        for file in chosen:
            file_name = file.filename[:MAX_SHOWN_FILE_NAME_CHARACTERS]
            try:
                digest = await _upload_file(visit, submitted, file, form_field.schema["upload"])
            except ApiError as problem:
                _reraise_unless_only_this_file_rejected(problem)
                label = f"{option['title']}, {file_name}" if len(chosen) > 1 else option["title"]
                refusals.append(problem.with_errors_moved_to_form_field(f"/{form_field.name}", label))
                continue
            kept = submitted.setdefault(f"{name}.kept", [])
            if not any(str(value).startswith(digest) for value in kept):
                kept.append(f"{digest}{FILE_DIGEST_AND_NAME_SEPARATOR}{file_name}")
        if chosen:
            submitted[f"{name}.uploaded"] = ["yes"]
    if refusals:
        raise _merge_upload_errors(refusals)


async def copy_files_from_other_case(
    visit: PortalRequestContext, fields: list[FormField], submitted: SubmittedForm
) -> None:
    """Download the files that a form reuses from another case (`copy_from`), and upload them for the new applicant."""
    for form_field, option in _iter_documents_listed_in_form(fields):
        source, kept = (
            form_field.schema.get("copy_from"),
            submitted.get(f"{form_field.name}.{option['const']}.kept", ()),
        )
        for digest in (str(value) for value in kept if source and FILE_DIGEST_AND_NAME_SEPARATOR not in str(value)):
            original = await visit.api.send_request("GET", f"{source}/{encode_path_segment(digest)}")
            try:
                await _upload_file(
                    visit,
                    submitted,
                    UploadFile(BytesIO(original.content), filename=digest),
                    form_field.schema["upload"],
                )
            except ApiError as problem:
                _reraise_unless_only_this_file_rejected(problem)
                raise problem.with_errors_moved_to_form_field(f"/{form_field.name}", option["title"]) from problem


def _iter_documents_listed_in_form(fields: list[FormField]) -> Iterator[tuple[FormField, JsonSchema]]:
    for form_field in list_all_fields(fields):
        if form_field.kind == "documents":
            yield from ((form_field, option) for option in form_field.options)


async def _upload_file(visit: PortalRequestContext, submitted: SubmittedForm, file: UploadFile, url: str) -> str:
    """Upload one file for the applicant and return its digest.

    If there is no application yet, the applicant is identified by the identification number typed in the form.

    Each upload gets a new idempotency key, because the same file may be sent again under another name or for another
    person. The API still stores identical content only once.
    """
    number = submitted.get("applicant.number")
    files = {"file": (file.filename, await file.read(), file.content_type)}
    data = {"number": "".join(number[0].split())} if number else {}
    return (await visit.api.send_command("POST", url, uuid4().hex, data=data, files=files))["id"]


def _reraise_unless_only_this_file_rejected(problem: ApiError) -> None:
    """Re-raise an upload's error, unless the API rejected only this file. Any other error would make every upload fail.

    An error about the identification number is moved to the applicant's field of the form.
    """
    if any(error["pointer"] == "/number" for error in problem.field_errors):
        raise problem.with_field_paths_prefixed("/applicant") from problem
    if not problem.details or problem.status not in FILE_REFUSED_HTTP_STATUSES:
        raise problem


def _merge_upload_errors(refusals: list[ApiError]) -> ApiError:
    """Merge the errors of several refused files into one, because a form shows only one message per field.

    Errors with the same advice are listed together, followed by that advice.
    """
    errors = [refusal.field_errors[0] for refusal in refusals]
    causes_by_advice: dict[str, list[str]] = {}
    for error in errors:
        causes_by_advice.setdefault(error["how"], []).append(error["what"])
    *earlier, (how, what) = ((advice, ". ".join(causes)) for advice, causes in causes_by_advice.items())
    combined: RequestFieldError = {
        **errors[0],
        "what": " ".join([*(f"{cause}. {advice}" for advice, cause in earlier), what]),
        "how": how,
    }
    return ApiError(refusals[0].status, {**refusals[0].details, "errors": [combined]})


def encode_command_body(media_type: str, body: FormValues) -> FormValues:
    """Return the arguments of a request that sends the body as JSON, or as a form with its files."""
    if media_type == "application/json":
        return {"json": body}
    parts = [(name, part) for name, value in body.items() for part in (value if isinstance(value, list) else [value])]
    files = [(name, (part.filename, part.file, part.content_type)) for name, part in parts if hasattr(part, "file")]
    return {
        "data": {name: value for name, value in body.items() if name not in dict(files)},
        "files": files,
        "timeout": TABLE_UPLOAD_TIMEOUT_SECONDS,
    }
