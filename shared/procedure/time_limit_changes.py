"""Rules that let a time limit change while a case runs: correction requests, suspension and extension.

Each is possible only if the procedure defines it. None of the built-in acts' texts provides for them.
"""

from pydantic import Field

from shared.calendar.term import Term
from shared.contracts.schema_names import published_as
from shared.identity.roles import Role
from shared.procedure.basics import Code, RuleWithLegalSource


@published_as("Corrections")
class DocumentCorrectionRule(RuleWithLegalSource):
    """Allows `role` to ask the applicant for corrected documents, up to `times` times, while the step `during` is open.

    `term` is the applicant's time limit for answering. All other time limits are paused meanwhile.
    """

    during: Code
    role: Role
    term: Term
    times: int = Field(1, ge=1, le=10)


@published_as("Suspension")
class CaseSuspensionRule(RuleWithLegalSource):
    """Allows `role` to suspend a case until a stated time, and to resume it earlier."""

    role: Role


@published_as("Extension")
class DeadlineExtensionRule(RuleWithLegalSource):
    """Allows `role` to extend the time limits of these actions. `actions` gives the maximum time limit of each."""

    role: Role
    actions: dict[Code, Term] = Field(min_length=1)
