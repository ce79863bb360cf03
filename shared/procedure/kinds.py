"""The kinds of steps, each with the service that performs it, the allowed roles and the possible outcomes.

Each kind is implemented once, by one service. Procedures only combine kinds.
"""

from dataclasses import dataclass
from typing import Literal, get_args

from shared.identity.roles import OFFICIAL_ROLES, Role


@dataclass(frozen=True, slots=True)
class StepKind:
    """A kind of step: the service that performs it, the roles allowed to do it, and its possible outcomes."""

    service: str
    roles: tuple[Role, ...]
    outcomes: tuple[str, ...] = ("done",)


NOTIFICATION_SERVICE_NAME = "notification"
DECISION_OUTCOMES = ("granted", "refused")
NOTIFIABLE_STEP_KINDS = ("check", "approve-protocol", "determine")
"""The kinds of steps whose outcome a notice can report to the applicant."""
APPLICANT_PARTY_CODE = "applicant"
SIGNER_ROLE_BY_CONTRACT_PARTY: dict[str, Role] = {
    "provider": Role.HEAD,
    "financial-agency": Role.FINANCIAL_AGENCY,
    "national-institute": Role.INSTITUTE_HEAD,
    APPLICANT_PARTY_CODE: Role.APPLICANT,
}
"""The role that signs a contract for each party."""

SECRETARY_ONLY_ROLES = (Role.SECRETARY,)

STEP_KINDS: dict[str, StepKind] = {
    "register": StepKind("intake", OFFICIAL_ROLES),
    "assign": StepKind("intake", OFFICIAL_ROLES),
    "check": StepKind("intake", OFFICIAL_ROLES, ("admitted", "refused")),
    "send": StepKind("intake", OFFICIAL_ROLES),
    "bring": StepKind("intake", (Role.APPLICANT,), ("done", "missed")),
    "examine": StepKind("expertise", (Role.INSTITUTE_EXPERT,)),
    "pass-on": StepKind("expertise", OFFICIAL_ROLES),
    "inquire": StepKind("expertise", OFFICIAL_ROLES, ("complete", "asked")),
    "report": StepKind("expertise", OFFICIAL_ROLES, ("positive", "negative")),
    "compute-income": StepKind("expertise", OFFICIAL_ROLES, ("positive", "negative")),
    "convene": StepKind("commission", OFFICIAL_ROLES),
    "sit": StepKind("commission", SECRETARY_ONLY_ROLES),
    "decide": StepKind("commission", SECRETARY_ONLY_ROLES, DECISION_OUTCOMES),
    "draw-protocol": StepKind("commission", SECRETARY_ONLY_ROLES, DECISION_OUTCOMES),
    "sign-protocol": StepKind("commission", (Role.MEMBER,), ("done", "signed", "not-signed")),
    "approve-protocol": StepKind("commission", (Role.CHAIR,), DECISION_OUTCOMES),
    "determine": StepKind("commission", OFFICIAL_ROLES, DECISION_OUTCOMES),
    "pay": StepKind("commission", OFFICIAL_ROLES),
    "prepare-result": StepKind("commission", OFFICIAL_ROLES, DECISION_OUTCOMES),
    "sign-result": StepKind("commission", OFFICIAL_ROLES, DECISION_OUTCOMES),
    "register-result": StepKind("commission", OFFICIAL_ROLES, DECISION_OUTCOMES),
    "issue": StepKind("commission", OFFICIAL_ROLES, DECISION_OUTCOMES),
    "sign-contract": StepKind("commission", (Role.HEAD,)),
    "notify": StepKind(NOTIFICATION_SERVICE_NAME, (*OFFICIAL_ROLES, Role.SYSTEM), ("admitted", *DECISION_OUTCOMES)),
}

DeadlineBesideStepsCode = Literal["pass_on_complaint", "answer_complaint", "resume_benefit", "carry_out"]
CODES_OF_DEADLINES_WITHOUT_STEP: tuple[str, ...] = get_args(DeadlineBesideStepsCode)
"""The deadlines that belong to no step. A procedure's own codes have no underscore, so they never collide with these."""
REVIEW_OBLIGATION_TASK_CODE = "review_obligation"
DECIDE_BREACH_TASK_CODE = "decide_breach"
DECIDE_REVOCATION_TASK_CODE = "decide_revocation"
"""The task that belongs to no step and has no deadline: to end the hearing before a revocation."""
REVIEW_EARLY_DECISION_TASK_CODE = "review_early_decision"
"""Another such task: to review a decision that relied on a wrong record of a delivery."""
CLAIM_PAID_MONTHS_TASK_CODE = "claim_paid_months"
"""Another such task: to claim the money that a stop for false data has spared."""
ENTER_HOUSEHOLD_TASK_CODE = "enter_household"
CORRECT_INCOME_TASK_CODE = "correct_income"

PARTICIPANT_ROLES = tuple(
    dict.fromkeys(
        (*(role for kind in STEP_KINDS.values() for role in kind.roles), *SIGNER_ROLE_BY_CONTRACT_PARTY.values())
    )
)
"""Every role that can take part in a procedure."""


def get_service_responsible_for_step_kind(kind: str) -> str | None:
    """Return the service that is responsible for a case while a step of this kind is next.

    Return None for steps that notify the applicant, because the notification service never takes over a case.
    """
    service = STEP_KINDS[kind].service
    return None if service == NOTIFICATION_SERVICE_NAME else service


STEP_KINDS_THAT_CHECK_A_CASE = ("register", "check", "inquire", "report", "compute-income", "examine")
"""The kinds of step that count as checking a case.

Assigning a case and forwarding its documents are not included, so a head who does only that may still decide the case.
"""
