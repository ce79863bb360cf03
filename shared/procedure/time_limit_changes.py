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

    - `role`: the role that may ask.
    - `during`: the step that must be open at that time.
    - `times`: the maximum number of requests.
    - `term`: the applicant's time limit for answering. All other time limits are paused meanwhile.
    """

    during: Code
    role: Role
    term: Term
    times: int = Field(1, ge=1, le=10)


@published_as("Suspension")
class CaseSuspensionRule(RuleWithLegalSource):
    """The rule that lets an official suspend a case until a stated time, and resume it earlier.

    `role` is the role that the official must have.
    """

    role: Role


@published_as("Extension")
class DeadlineExtensionRule(RuleWithLegalSource):
    """The rule that lets an official extend the time limits of some actions.

    - `role`: the role that the official must have.
    - `actions`: the longest allowed time limit, by action code.
    """

    role: Role
    actions: dict[Code, Term] = Field(min_length=1)
