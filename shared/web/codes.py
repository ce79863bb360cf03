"""Types for codes in responses, so that OpenAPI lists their possible values."""

from collections.abc import Iterable
from typing import Annotated

from pydantic import WithJsonSchema

from shared.identity.roles import Role
from shared.procedure.kinds import STEP_KINDS
from shared.texts.texts import load_display_names


def build_enum_schema(codes: Iterable[str]) -> WithJsonSchema:
    return WithJsonSchema({"type": "string", "enum": list(dict.fromkeys(codes))})


def build_open_enum_schema(codes: Iterable[str]) -> WithJsonSchema:
    """Return a schema that lists the built-in codes but allows any string, because a region's procedures may add
    codes.
    """
    return WithJsonSchema({"anyOf": [{"type": "string", "enum": list(dict.fromkeys(codes))}, {"type": "string"}]})


RUNNING = "running"
IN_PROGRESS = "in-progress"
ERASED = "erased"
END_CODES = [code for code in load_display_names("statuses") if code not in (IN_PROGRESS, ERASED)]
EndCode = Annotated[str, build_open_enum_schema(END_CODES)]
"""How a case ended."""
RunningOrEndCode = Annotated[str, build_open_enum_schema([RUNNING, *END_CODES])]
"""`running` while a case is open, or else the code of how it ended."""
CaseStatusCode = Annotated[str, build_open_enum_schema([IN_PROGRESS, *END_CODES])]
StepOutcomeCode = Annotated[
    str, build_enum_schema(outcome for kind in STEP_KINDS.values() for outcome in (*kind.outcomes, "undone"))
]

StepKindCode = Annotated[str, build_enum_schema(STEP_KINDS)]
RoleCode = Annotated[str, build_enum_schema(Role)]
SittingState = Annotated[str, build_enum_schema(load_display_names("sitting-states"))]
ItemState = Annotated[str, build_enum_schema(load_display_names("item-states"))]
