"""Types for codes in responses, so that OpenAPI lists their known values."""

from collections.abc import Iterable
from typing import Annotated

from pydantic import WithJsonSchema

from shared.contracts.open_schemas import KNOWN_VALUES_KEY
from shared.identity.roles import Role
from shared.procedure.kinds import (
    CLAIM_PAID_MONTHS_TASK_CODE,
    CODES_OF_DEADLINES_WITHOUT_STEP,
    CORRECT_INCOME_TASK_CODE,
    DECIDE_BREACH_TASK_CODE,
    DECIDE_REVOCATION_TASK_CODE,
    ENTER_HOUSEHOLD_TASK_CODE,
    REVIEW_EARLY_DECISION_TASK_CODE,
    REVIEW_OBLIGATION_TASK_CODE,
    STEP_KINDS,
)
from shared.texts.texts import load_display_names


def build_enum_schema(codes: Iterable[str]) -> WithJsonSchema:
    return WithJsonSchema({"type": "string", "enum": list(dict.fromkeys(codes))})


def build_extensible_enum_schema(codes: Iterable[str]) -> WithJsonSchema:
    """Return a schema that lists the built-in codes but allows any string, also in a request.

    A region's procedures may add codes.
    """
    return WithJsonSchema({"type": "string", KNOWN_VALUES_KEY: list(dict.fromkeys(codes))})


CASE_RUNNING_CODE = "running"
CASE_IN_PROGRESS_CODE = "in-progress"
CASE_ERASED_CODE = "erased"
CASE_ANNULLED_CODE = "annulled"
CASE_FINAL_STATUS_CODES = [
    code
    for code in load_display_names("statuses")
    if code not in (CASE_IN_PROGRESS_CODE, CASE_ERASED_CODE, CASE_ANNULLED_CODE)
]
CaseFinalStatusCode = Annotated[str, build_extensible_enum_schema(CASE_FINAL_STATUS_CODES)]
"""How a case ended."""
CaseRunningOrFinalStatusCode = Annotated[
    str, build_extensible_enum_schema([CASE_RUNNING_CODE, *CASE_FINAL_STATUS_CODES])
]
"""`running` while a case is open, or else the code of how it ended."""
CaseStatusCode = Annotated[str, build_extensible_enum_schema([CASE_IN_PROGRESS_CODE, *CASE_FINAL_STATUS_CODES])]
StepOutcomeCode = Annotated[
    str, build_extensible_enum_schema(outcome for kind in STEP_KINDS.values() for outcome in (*kind.outcomes, "undone"))
]
"""The outcome of a step. If several offices can register an application, it is the code of the office that did."""

StepKindCode = Annotated[str, build_enum_schema(STEP_KINDS)]
TaskKindCode = Annotated[
    str,
    build_enum_schema(
        [
            *STEP_KINDS,
            *CODES_OF_DEADLINES_WITHOUT_STEP,
            REVIEW_OBLIGATION_TASK_CODE,
            DECIDE_BREACH_TASK_CODE,
            DECIDE_REVOCATION_TASK_CODE,
            REVIEW_EARLY_DECISION_TASK_CODE,
            ENTER_HOUSEHOLD_TASK_CODE,
            CORRECT_INCOME_TASK_CODE,
            CLAIM_PAID_MONTHS_TASK_CODE,
        ]
    ),
]
"""The kind of a task's step, or the task's own code if it belongs to no step."""
RoleCode = Annotated[str, build_enum_schema(Role)]
CommissionSittingState = Annotated[str, build_enum_schema(load_display_names("sitting-states"))]
AgendaItemStateCode = Annotated[str, build_enum_schema(load_display_names("item-states"))]
