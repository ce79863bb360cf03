"""Reads the points that were typed into a form, and finds the inputs that hold no valid points."""

from collections.abc import Mapping, Sequence
from typing import NotRequired, TypedDict

from services.portal.api_types import CriterionResponse
from services.portal.forms import parse_integer
from services.portal.visit import PortalRequestContext

SIGNED_FORM_ID_INPUT = "points-form"
"""The name of the hidden, signed input that identifies a points form, so that the form can be shown again after a login."""


class OwnPointsForm(TypedDict):
    """What the signed input of a member's own form holds. `shown` are the points that it was prefilled with."""

    sitting: str
    item: str
    shown: NotRequired[Mapping[str, str]]


class ScoreSheetForm(TypedDict):
    """What the signed input of the secretary's form for a paper score sheet holds."""

    sitting: str
    member: str


def parse_points_from_form(
    visit: PortalRequestContext, criteria: Sequence[CriterionResponse], typed: Mapping[str, str], application: str
) -> tuple[dict[str, int], dict[str, str]]:
    """Parse one application's points from a form. Return the points by criterion, and the error messages by input name."""
    points, errors = {}, {}
    for criterion in criteria:
        name = f"{application}.{criterion['code']}"
        given = parse_integer(typed.get(name, ""), "points")
        if isinstance(given, int) and 0 <= given <= criterion["most"]:
            points[criterion["code"]] = given
        else:
            errors[name] = visit.translate("points-wrong").format(criterion["title"], criterion["most"])
    return points, errors


def list_typed_points(criteria: Sequence[CriterionResponse], typed: Mapping[str, str], application: str) -> list[str]:
    return [text for criterion in criteria if (text := typed.get(f"{application}.{criterion['code']}", "").strip())]
