"""An in-process cache of applications' registration numbers by id, so that tracing spans can be searched by number.

A number is cached whenever the process reads or writes the registration event for another reason. Tracing therefore
adds no query to a command. Nothing is cached unless spans are being recorded.
"""

from collections import OrderedDict

from pydantic_core import from_json

from shared.contracts.intake import AnyRegistered

REGISTRATION_EVENT_TYPE = AnyRegistered.name()
MAX_CACHED_APPLICATION_NUMBERS = 50_000

_numbers_by_application = OrderedDict[str, str]()


def get_application_number(subject: str | None) -> str | None:
    """Return the number of the application with this id, or None if it is unknown or the subject is no application."""
    return _numbers_by_application.get(subject or "")


def remember_application_number(application: str, registration_json: str) -> None:
    """Cache the application number from a registration event's body, so that tracing spans can show it.

    The oldest number is forgotten if there are too many.
    """
    if application not in _numbers_by_application and (number := from_json(registration_json).get("number")):
        _numbers_by_application[application] = number
        if len(_numbers_by_application) > MAX_CACHED_APPLICATION_NUMBERS:
            _numbers_by_application.popitem(last=False)


def forget_application_numbers() -> None:
    """Clear the cache of application numbers."""
    _numbers_by_application.clear()
