"""The request body of the command that recalculates a benefit."""

from pydantic import Field

from shared.case.entered_answers import AnswersByPath
from shared.web.commands import Command, PlausibleDate, Signature
from shared.web.hearing_routes import ObjectionAnswers
from shared.web.household import HouseholdInput
from shared.web.printed_text import PrintedText


class RecalculateBenefit(Command):
    """Recalculates a calculated benefit from the month of `since`. Earlier months keep their sums.

    It replaces an earlier recalculation from the same month, and applies only until the month of the next one.
    A plain number of MCI can be recalculated too, from its first month, once that MCI has been corrected.

    - `answers`: all answers that apply from that month, the applicant's and the officials', by path. Leave it out to keep
      those of that month, for example after a figure was corrected.
    - `household`: all members from that month, without the applicant, in the order of the household's rows. Leave it out
      to keep those of that month.
    - `replace_stated`: the head lets the formula replace the sums that a departure had stated for these months.
    - `announce`: if a payment falls, announce that to the applicant and change nothing yet. Send the command again
      without it after the hearing.
    - `replies`: the answer to each objection of that hearing, by the objection's id.
    - `total_confirmed`: the official has seen the new total. Without it, the command only answers with that total.
    """

    since: PlausibleDate = Field(examples=["2026-03-01"])
    answers: AnswersByPath | None = None
    household: HouseholdInput | None = None
    reasons: PrintedText
    replies: ObjectionAnswers = Field(default_factory=dict)
    replace_stated: bool = False
    announce: bool = False
    total_confirmed: bool | None = None
    signature: Signature | None = None
