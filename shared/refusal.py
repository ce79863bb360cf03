"""Exceptions for rejected requests (refusals), with one class per reason.

No web framework is imported, so domain code can use them.
"""

import re
from collections.abc import Collection, Iterable, Mapping
from functools import partial
from typing import Any, ClassVar, Self


class Refused(Exception):
    """The base class of all errors that reject a request because a rule forbids it.

    A subclass's name, in kebab-case, is the error code, and its docstring gives the reason. A renamed class keeps its
    released code with `class NewName(Refused, code="old-name")`.

    - `status`: the HTTP status.
    - `param_names`: the names of the values that the translated error message shows. These values may be logged, so
      they must never be personal data.
    - `paragraph`: the part of the legal act that the rule comes from.
    """

    status: ClassVar[int] = 409
    param_names: ClassVar[tuple[str, ...]] = ()
    default_retry_after: ClassVar[int | None] = None
    """The default Retry-After value, in seconds."""
    is_temporary: ClassVar[bool] = False
    """True if the refused command will become possible later, as time passes or after other people act.

    The web page then shows the reason for the refusal in place of the command.
    """

    headers: ClassVar[Mapping[str, str]] = {}
    """Extra HTTP headers for the problem response."""

    field: str = ""
    """The JSON pointer of the refused field in the request body.

    It is empty if the error concerns no field, or several.
    """
    schema_violations: Collection[tuple[str, str, object]] = ()
    """The fields that violate a JSON Schema, as (pointer, keyword, allowed value)."""
    field_faults: Collection[tuple[str, str, Mapping[str, object]]] = ()
    """The invalid fields, as (pointer, error type in `shared/texts/fields.yaml`, the message's parameters)."""
    other_refusals: Collection[Refused] = ()
    """Further refusals of the same request, which are reported in the same response."""
    text_to_sign: str | None = None
    """The text that the user must sign digitally, if the request was refused for a missing signature."""
    signer_bin: str | None = None
    """The business id (BIN) of the organisation on whose behalf the user must sign, if a signature is missing."""
    login_ticket: str | None = None
    """The ticket for the next step of a login, if the password was right but is not enough."""

    _code: ClassVar[str] = "refused"

    def __init_subclass__(cls, code: str | None = None) -> None:
        cls._code = code or re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "-", cls.__name__).lower()

    def __init__(self, *, paragraph: str | None = None, retry_after: int | None = None, **params: object) -> None:
        if set(params) != set(self.param_names):
            raise TypeError(f"{type(self).__name__} takes {sorted(self.param_names)}, given {sorted(params)}")
        super().__init__(self.code())
        self.paragraph = paragraph
        self.retry_after = self.default_retry_after if retry_after is None else retry_after
        self.params = params

    @classmethod
    def text_key(cls) -> str:
        """Return the key of the refusal's texts under `problems` in `shared/texts`."""
        return cls.code()

    def __reduce__(self) -> tuple[Any, ...]:
        """Support pickling, so that a worker process can raise a refusal."""
        refusal_class: Any = type(self)
        return partial(refusal_class, **self.params), (), vars(self)

    def attach_to_field(self, field: str) -> Self:
        """Set the request body field that this error refers to, replacing the default, and return the error."""
        self.field = field
        return self

    def attach_ticket(self, ticket: str) -> Self:
        """Set the ticket with which the caller can continue the login, and return the error."""
        self.login_ticket = ticket
        return self

    @classmethod
    def code(cls) -> str:
        """Return the error code, such as `not-your-provider`."""
        return cls._code


def raise_combined_request_errors(refusals: Iterable[Refused]) -> None:
    """Raise the first of these errors, with the others attached to it. Do nothing if there are none."""
    reasons = list(refusals)
    if reasons:
        reasons[0].other_refusals = reasons[1:]
        raise reasons[0]


class NotFound(Refused):
    """The resource does not exist, or the caller may not know that it exists."""

    status = 404


class Forbidden(Refused):
    """The base class of refusals for a caller who is authenticated but lacks permission."""

    status = 403


class Unauthenticated(Refused):
    """The request has no valid access token."""

    status = 401
    headers: ClassVar[Mapping[str, str]] = {"WWW-Authenticate": "Bearer"}


class StaleResourceVersion(Refused, code="stale"):
    """The version in If-Match is no longer the current one."""

    status = 412
    param_names = ("current",)


class InvalidIfMatchHeader(Refused, code="bad-version"):
    """The If-Match header is malformed. It must contain quoted whole numbers, as returned in ETag."""

    status = 400


class IdempotencyKeyRequired(Refused, code="key-needed"):
    """The command has no valid Idempotency-Key, so a retry could not be distinguished from a new command."""

    status = 400


class IdempotencyKeyReused(Refused, code="key-reused"):
    """The Idempotency-Key was already used with a different request body."""

    status = 422


class ProcedureStepNotOpenYet(Refused, code="not-open-yet"):
    """The procedure step cannot be performed yet, because events from another service have not arrived."""

    status = 409
    default_retry_after = 1


class RequestBodyTooLarge(Refused, code="too-large"):
    """The request body is larger than this route accepts. `megabytes` is the limit."""

    status = 413
    param_names = ("megabytes",)


class RequestNestedTooDeeply(Refused, code="nested-too-deeply"):
    """The request's lists and objects are nested more than `levels` deep. It is reported as the cause of `malformed`."""

    status = 400
    param_names = ("levels",)


class InvalidInput(Refused):
    """Fields of the request are missing or invalid. The response lists each of them."""

    status = 422


class MalformedRequestBody(Refused, code="malformed"):
    """The request body cannot be parsed as its Content-Type."""

    status = 400


class UnsupportedMediaType(Refused, code="other-media-type"):
    """The request body has a media type that this route does not accept."""

    status = 415
    param_names = ("expected",)


class InvalidPaginationCursor(Refused, code="bad-cursor"):
    """The pagination cursor was not issued by this route."""

    status = 400


class UnknownRoute(Refused):
    """No route matches this URL."""

    status = 404


class MethodNotAllowed(Refused):
    """The URL exists but does not accept this HTTP method."""

    status = 405


class InvalidAfterQueryParameter(Refused, code="bad-after"):
    """The `after` query parameter is invalid. It must be a token returned in the response to an earlier command."""

    status = 400


class TooManyRequests(Refused):
    """The caller has exceeded a rate limit."""

    status = 429
    default_retry_after = 10


class ServiceOverloaded(Refused, code="overloaded"):
    """The service is overloaded and did not start to process this request."""

    status = 503
    default_retry_after = 1


class InternalError(Refused):
    """An unexpected server error. Its correlation id identifies it in the logs."""

    status = 500
    param_names = ("correlation",)


class DatabaseUnavailable(Refused, code="unavailable"):
    """The database is not responding. Retry with the same Idempotency-Key to learn whether the command ran."""

    status = 503
    default_retry_after = 2


class DiskFull(DatabaseUnavailable, code="unavailable"):
    """A disk is full. The error code stays `unavailable`, so that existing clients know that they may retry."""

    @classmethod
    def text_key(cls) -> str:
        return "disk-full"
