"""What must wait in a case that was imported without its family."""

from shared.case.answers import is_past_last_decision
from shared.case.case import Case
from shared.case.reports import collect_reports, does_outcome_affect_later_steps
from shared.procedure.format import ProcedureStep
from shared.refusal import Refused


class HouseholdUnknown(Refused):
    """The case was imported without its family, which a clerk must enter first."""


class IncomeMissesMembers(Refused):
    """The income was calculated before the family was entered. A vote or a decision waits for its correction."""

    is_temporary = True


def find_outdated_income_step(case: Case) -> ProcedureStep | None:
    """Return the step whose income counts fewer people than the family has now, while it can be corrected."""
    if not (case.imported_at and case.household) or case.progress.ended or is_past_last_decision(case):
        return None
    for code, report in collect_reports(case).items():
        if report.latest.income and report.latest.income.members <= len(case.household):
            step = case.get_current_step("compute-income")
            if step.code == code and not does_outcome_affect_later_steps(case.procedure, step):
                return step
    return None


def require_income_of_whole_family(case: Case) -> None:
    if find_outdated_income_step(case):
        raise IncomeMissesMembers
