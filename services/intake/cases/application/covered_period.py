"""Says that an earlier grant still covers a person, so that a new application for the same benefit comes too early."""

from datetime import date, datetime

from pydantic import BaseModel, Field

from shared.case.benefit_end import find_end_of_standing_benefit
from shared.case.case import Case
from shared.case.successors import find_decision_cancelled_event
from shared.texts.languages import Language


class CoveredPeriodResponse(BaseModel):
    """A recurring benefit or a right that the person already has, and for which it is too early to apply again."""

    number: str = Field(description="The application that granted it", examples=["SZK/2015/000001"])
    benefit: str = Field(description="Its title")
    last_day: date
    apply_from: date = Field(description="The first day on which a new application can continue it")


def describe_covered_period(case: Case, now: datetime, language: Language) -> CoveredPeriodResponse | None:
    end, rules = find_end_of_standing_benefit(case), case.procedure.gives
    if not (end and rules) or end.apply_from <= case.calendar.to_local_date(now) or find_decision_cancelled_event(case):
        return None
    return CoveredPeriodResponse(
        number=case.registered.number,
        benefit=rules.get_benefit(end.benefit).title.text_by_language[language],
        last_day=end.last_day,
        apply_from=end.apply_from,
    )
