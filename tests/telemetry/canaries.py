"""Canary data of fictional persons. Each value is distinctive, so a test can find any place that it leaks to."""

from typing import Any

from tests.journeys.filing import build_registration_request

NAME = "Таңбалы Белгібайұлы"
PHONE = "+77019998877"
EMAIL = "belgi.tanba@example.kz"
TITLE = "Белгілі наубайхана"


def build_canary_application(number: str) -> dict[str, Any]:
    """Build a clerk's application input for an applicant with canary data."""
    application = build_registration_request(number)
    applicant = {**application["applicant"], "name": NAME, "phone": PHONE, "email": EMAIL}
    return {**application, "applicant": applicant, "project": {**application["project"], "title": TITLE}}


def list_canaries(*numbers: str) -> tuple[str, ...]:
    """Return the values that must not leak, both as typed and as JSON or a URL might escape them."""
    plain_values = (*numbers, NAME, NAME.split()[0], PHONE, PHONE[1:], EMAIL)
    escaped = [canary.encode("ascii", "backslashreplace").decode() for canary in plain_values]
    return tuple(dict.fromkeys((*plain_values, *escaped)))


def find_canaries(text: str, canaries: tuple[str, ...]) -> set[str]:
    return {canary for canary in canaries if canary in text}
