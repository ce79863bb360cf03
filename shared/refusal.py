"""How a rule says no: one exception class per reason, free of any web framework so that domain code may raise it."""

import re
from collections.abc import Collection, Iterable, Mapping
from functools import partial
from typing import Any, ClassVar, Self


class Refused(Exception):
    """A request that a rule doesn't allow; the base of every reason.

    A subclass says what is wrong by its name (the problem's code is that name in kebab-case), why by its docstring,
    which status answers it by `status`, and which values its text in three languages shows by `takes`. Values never
    hold personal data: they may be logged. `paragraph` names the place in the act that the rule comes from.
    """

    status: ClassVar[int] = 409
    param_names: ClassVar[tuple[str, ...]] = ()
    default_retry_after: ClassVar[int | None] = None
    """Seconds after which a repetition makes sense, when nothing better is known."""
    is_temporary: ClassVar[bool] = False
    """It becomes possible by itself, by time or by what others do: a page says so in the command's place."""

    headers: ClassVar[Mapping[str, str]] = {}
    """What HTTP wants said beside the problem."""

    field: str = ""
    """JSON pointer of the field of the body that it is about; empty where it is about none, or several."""
    schema_violations: Collection[tuple[str, str, object]] = ()
    """Fields that don't fit a JSON Schema: pointer, rule, and what that allows."""
    other_refusals: Collection["Refused"] = ()
    """What else is wrong with the same request, told in the same answer."""
    text_to_sign: str | None = None
    """The text whose signature is missing."""
    signer_bin: str | None = None
    """The BIN of the organisation for which it is to be signed."""

    def __init__(self, *, paragraph: str | None = None, retry_after: int | None = None, **params: object) -> None:
        if set(params) != set(self.param_names):
            raise TypeError(f"{type(self).__name__} takes {sorted(self.param_names)}, given {sorted(params)}")
        super().__init__(self.code())
        self.paragraph = paragraph
        self.retry_after = self.default_retry_after if retry_after is None else retry_after
        self.params = params

    def __reduce__(self) -> tuple[Any, ...]:
        """It may come from a process that helps this one."""
        refusal_class: Any = type(self)
        return partial(refusal_class, **self.params), (), vars(self)

    def for_field(self, field: str) -> Self:
        """The same of another field than usual."""
        self.field = field
        return self

    @classmethod
    def code(cls) -> str:
        """The name in kebab-case: `NotYourProvider` is `not-your-provider`."""
        return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "-", cls.__name__).lower()


def raise_together(refusals: Iterable[Refused]) -> None:
    """Raises the first of these, if there are any, with the others beside it."""
    reasons = list(refusals)
    if reasons:
        reasons[0].other_refusals = reasons[1:]
        raise reasons[0]


class NotFound(Refused):
    """There is nothing under this address, or nothing that the caller may know of."""

    status = 404


class Forbidden(Refused):
    """The caller is known but may not do this; the base of the reasons why."""

    status = 403


class Unauthenticated(Refused):
    """The request doesn't say who makes it."""

    status = 401
    headers: ClassVar[Mapping[str, str]] = {"WWW-Authenticate": "Bearer"}


class Stale(Refused):
    """The caller decided on a version (If-Match) that is no longer the current one."""

    status = 412
    param_names = ("current",)


class BadVersion(Refused):
    """If-Match names no version of ours: quoted whole numbers, as ETag gave them."""

    status = 400


class KeyNeeded(Refused):
    """A command came without a usable Idempotency-Key, so a repetition couldn't be told from a second command."""

    status = 400


class KeyReused(Refused):
    """The Idempotency-Key was used before with another body."""

    status = 422


class NotOpenYet(Refused):
    """The step isn't open here yet because facts are still on their way."""

    status = 409
    default_retry_after = 1


class TooLarge(Refused):
    """The body is larger than this address takes; `megabytes` is the limit."""

    status = 413
    param_names = ("megabytes",)


class InvalidInput(Refused):
    """Fields of the request are missing or wrong; the problem lists each of them."""

    status = 422


class Malformed(Refused):
    """The body can't be read at all as what its Content-Type says."""

    status = 400


class OtherMediaType(Refused):
    """The body comes as another type than this address takes."""

    status = 415
    param_names = ("expected",)


class BadCursor(Refused):
    """The cursor of a page isn't one that this address gave."""

    status = 400


class UnknownRoute(Refused):
    """No resource has this address."""

    status = 404


class MethodNotAllowed(Refused):
    """The resource is there but doesn't take this method."""

    status = 405


class BadAfter(Refused):
    """`after` is no token that a command answered with."""

    status = 400


class TooManyRequests(Refused):
    """The caller has to slow down."""

    status = 429
    default_retry_after = 10


class Overloaded(Refused):
    """More is asked at once than the system bears; nothing was begun for this request."""

    status = 503
    default_retry_after = 1


class InternalError(Refused):
    """Our fault: something unforeseen, found in the log by its correlation id."""

    status = 500
    param_names = ("correlation",)


class Unavailable(Refused):
    """The store doesn't answer; whether the command was carried out is unknown until it is repeated with its key."""

    status = 503
    default_retry_after = 2
