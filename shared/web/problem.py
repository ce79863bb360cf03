"""Error responses in the RFC 9457 format (problem+json).

They explain in the caller's language why a request was refused.
"""

import json
from collections.abc import Mapping, Sequence
from typing import Literal

from fastapi import Response
from opentelemetry.trace import get_current_span
from pydantic import BaseModel, ConfigDict, Field
from pydantic.config import JsonDict
from starlette.datastructures import Headers
from starlette.types import Scope

from shared.contracts.schema_names import published_as
from shared.refusal import Refused
from shared.telemetry.attributes import REFUSAL_CODE
from shared.telemetry.correlation import get_current_correlation_id
from shared.texts.languages import choose_locale
from shared.texts.texts import render_problem_text

PROBLEM_MEDIA_TYPE = "application/problem+json"
MAX_REPORTED_FIELD_ERRORS = 100
"""A response lists at most this many of a request's invalid fields."""

_EXAMPLE_PROBLEM_RESPONSE: JsonDict = {
    "type": "urn:reglament:problem:not-your-provider",
    "title": "The case belongs to another provider",
    "status": 403,
    "detail": "You don't hold this role for that provider: karaganda, executor.",
    "code": "not-your-provider",
    "fix": "Ask an official of that provider.",
}


@published_as("FieldProblem")
class RequestFieldError(BaseModel):
    """An error in one field of a request."""

    place: Literal["body", "query", "path", "header", "cookie"] = Field(serialization_alias="in")
    pointer: str = Field(description="JSON pointer to the value within that place", examples=["/applicant/iin"])
    what: str = Field(description="What is wrong")
    how: str = Field(description="How to fix it")
    code: str | None = Field(default=None, description="The error code, if the error has its own")
    title: str | None = Field(default=None, description="For a table cell, the heading of its column")


class Problem(BaseModel):
    """Why a request failed (RFC 9457), in the language of Accept-Language: kk, ru or en."""

    model_config = ConfigDict(json_schema_extra={"examples": [_EXAMPLE_PROBLEM_RESPONSE]})

    type: str = Field(description="`urn:reglament:problem:` and the code")
    title: str
    status: int
    detail: str | None = None
    code: str = Field(description="A stable error code for programs")
    fix: str = Field(description="What to do about it")
    errors: list[RequestFieldError] | None = Field(
        default=None, description="The invalid fields, each with its location"
    )
    paragraph: str | None = Field(default=None, description="Act and paragraph that the rule comes from")
    correlation: str | None = Field(default=None, description="Identifies this request in the logs")
    text: str | None = Field(default=None, description="The text to sign, byte for byte in UTF-8")
    bin: str | None = Field(default=None, description="The organisation for which it is to be signed")
    ticket: str | None = Field(default=None, description="Continues a login that needs a second factor; keep it secret")


def build_problem_response(
    scope: Scope,
    refused: Refused,
    *,
    errors: Sequence[RequestFieldError] | None = None,
    headers: Mapping[str, str] | None = None,
) -> Response:
    """Build the problem+json response for a refusal, in the language of the request in `scope`."""
    language = choose_locale(Headers(scope=scope).get("accept-language"))
    texts = render_problem_text(refused.text_key(), language, refused.params)
    correlation = get_current_correlation_id()
    get_current_span().set_attribute(REFUSAL_CODE, refused.code())
    problem = Problem(
        type=f"urn:reglament:problem:{refused.code()}",
        title=texts.title,
        status=refused.status,
        detail=texts.detail,
        code=refused.code(),
        fix=texts.fix,
        errors=None if errors is None else list(errors),
        paragraph=refused.paragraph,
        correlation=None if correlation is None else str(correlation),
        text=refused.text_to_sign,
        bin=refused.signer_bin,
        ticket=refused.login_ticket,
    )
    body = json.dumps(problem.model_dump(exclude_none=True, by_alias=True), ensure_ascii=False, separators=(",", ":"))
    return Response(
        body.encode(errors="replace"),  # it may echo a lone surrogate from the request
        problem.status,
        {"Content-Language": language, "Vary": "Accept-Language", **_get_refusal_headers(refused), **(headers or {})},
        PROBLEM_MEDIA_TYPE,
    )


def _get_refusal_headers(refused: Refused) -> dict[str, str]:
    retry_header = {} if refused.retry_after is None else {"Retry-After": str(refused.retry_after)}
    return {**refused.headers, **retry_header}
