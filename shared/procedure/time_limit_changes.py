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
    """The rule that lets an official ask the applicant for corrected documents.

    - `during`: the step that must be open at that time.
    - `role`: the role that may ask.
    - `term`: the applicant's time limit. All other time limits pause until the applicant answers or this one ends.
    - `times`: the maximum number of requests.
    """

    during: Code
    role: Role
    term: Term
    times: int = Field(1, ge=1, le=10)


@published_as("Suspension")
class CaseSuspensionRule(RuleWithLegalSource):
    """The rule that lets an official with `role` suspend a case until a stated time, and resume it earlier.

    All time limits pause meanwhile.
    """

    role: Role


@published_as("Extension")
class DeadlineExtensionRule(RuleWithLegalSource):
    """The rule that lets an official extend the time limit of an action while it is open.

    - `role`: the role that the official must have.
    - `actions`: the longest allowed time limit, by action code.
    """

    role: Role
    actions: dict[Code, Term] = Field(min_length=1)
