"""Request bodies of the commands that grant or refuse an application."""

from pydantic import Field

from services.commission.benefits.entitlement.commands import BenefitQuantity, GrantSum, TengeAmount
from shared.contracts.schema_names import published_as
from shared.web.commands import BackdatableCommand, Command, NonEmptyInputText, Signature
from shared.web.hearing_routes import AnnounceRefusal, ObjectionAnswers
from shared.web.printed_text import PrintedText


@published_as("GrantService")
class GrantApplication(BackdatableCommand):
    """Grants an application.

    - `what`: the code of the benefit, unless a commission has already chosen it.
    - `count`: the quantity of the benefit, unless a commission has already chosen it.
    - `in_kind`: the goods given instead of money.
    - `renews`: for an applicant who holds a renewable non-cash benefit, the number of the application that granted it.
      Send `separate` to grant a new benefit instead.
    - `total`: the sum in tenge that the official was shown. The command fails if the sum has changed since.
    - `difference_confirmed`: whether the official accepts a sum that differs from the one that a commission voted for.
      Without it, such a sum is refused.
    - `departure`: the head's reasons for granting although the calculation advises otherwise, or has no result.
    - `departure_sum`: with `departure`, each payment in tenge, in place of the benefit's formula.
    - `replies`: with a `departure_sum` below the calculation, the answer to each objection, by the objection's id.
    """

    reasons: PrintedText | None = None
    what: str | None = Field(None, max_length=64)
    count: BenefitQuantity | None = None
    in_kind: PrintedText | None = None
    renews: str | None = Field(None, max_length=64)
    total: TengeAmount | None = None
    difference_confirmed: bool | None = None
    departure: PrintedText | None = None
    departure_sum: GrantSum | None = None
    replies: ObjectionAnswers = Field(default_factory=dict)
    signature: Signature | None = None


@published_as("RefuseService")
class RefuseApplication(BackdatableCommand):
    """Refuses an application.

    `ground` is a refusal ground code of the procedure. `reasons` are shown to the applicant. `departure` holds the
    head's reasons for a ground that the calculation rules out.
    """

    ground: str = Field(max_length=64, examples=["unsafe"])
    reasons: PrintedText
    departure: PrintedText | None = None
    answers: ObjectionAnswers = Field(default_factory=dict)
    signature: Signature | None = None


@published_as("AnnounceRefusal")
class AnnounceRefusalOfService(AnnounceRefusal):
    """Tell the applicant that the application is going to be refused. It cannot be dated in the past.

    `departure` holds the head's reasons for a ground that the calculation rules out.
    """

    departure: PrintedText | None = None


@published_as("GrantInstead")
class ReplaceDecisionWithGrant(GrantApplication):
    """Replaces an official's mistaken decision with a decision to grant the application.

    `correction` explains what was wrong.
    """

    correction: NonEmptyInputText


@published_as("RefuseInstead")
class ReplaceDecisionWithRefusal(RefuseApplication):
    """Replaces an official's mistaken decision with a decision to refuse the application.

    `correction` explains what was wrong.
    """

    correction: NonEmptyInputText


class SendApplicationBack(Command):
    """Sends an application back to the commission or council. Its members read `reason`."""

    reason: NonEmptyInputText
