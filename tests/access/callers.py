"""The callers of the access matrix. A caller's name is a role, and after `@` its relation to the object."""

from shared.identity.roles import Role

ANONYMOUS, STRANGER = "anonymous", "stranger"
"""A caller without a token, and one whose token has no role."""
OFFICE_ROLES = {
    "clerk": Role.CHANCELLERY,
    "executor": Role.EXECUTOR,
    "head": Role.HEAD,
    "secretary": Role.SECRETARY,
    "member": Role.MEMBER,
    "chair": Role.CHAIR,
    "institute-head": Role.INSTITUTE_HEAD,
    "expert": Role.INSTITUTE_EXPERT,
    "agency": Role.FINANCIAL_AGENCY,
}
"""The roles that are held at a provider."""
SETTLEMENT_ROLES = ("clerk", "executor", "head")
UNRELATED_ROLES = ("member", "expert")
"""These roles at the case's provider open nothing without a seat or an assignment."""
OPERATOR_AND_CLERK = "operator+clerk@other-provider"
"""One account with two roles. Together they must open no more than each opens alone."""
LIKE_BY_PORTAL_CALLER = {
    "portal": "applicant",
    "portal@secretary": "applicant@other",
    "portal@chair": "applicant@other",
}
"""Another agency's portal with the token of the applicant, or of a user who has a seat in the case's commission.

It may do what the caller named here may, except in the routes of the user's own account.
"""
OUTSIDE_AGENCY, OTHER_OUTSIDE_AGENCY = "outside-agency", "outside-agency@other"
"""Another agency's program with the rights to read, answer and pay: for the case's procedure, and for another procedure."""
CALLER_NAMES = (
    *(OUTSIDE_AGENCY, OTHER_OUTSIDE_AGENCY),
    *LIKE_BY_PORTAL_CALLER,
    *(ANONYMOUS, STRANGER, "applicant", "applicant@other", "operator", "auditor", OPERATOR_AND_CLERK),
    *OFFICE_ROLES,
    *(f"{role}@other-provider" for role in OFFICE_ROLES),
    *(f"{role}@{place}" for place in ("settlement", "other-settlement") for role in SETTLEMENT_ROLES),
    *(f"{role}@unrelated" for role in UNRELATED_ROLES),
    *("evaluator", "evaluated-body", "evaluated-body@other", "reporter", "reporter@other"),
)
CASE_INSIDERS = frozenset(
    {
        "applicant",
        "portal",
        OUTSIDE_AGENCY,
        "auditor",
        *OFFICE_ROLES,
        *(f"{role}@settlement" for role in SETTLEMENT_ROLES),
    }
)
"""The callers to whom some route shows the people of a case. No route may show them to another caller."""
BANK_ACCOUNT_INSIDERS = frozenset({"applicant", "portal", OUTSIDE_AGENCY, "executor", "head", "auditor"})
