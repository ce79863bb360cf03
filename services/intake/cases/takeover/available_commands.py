"""Offers to reverse the import of a case."""

from services.intake.cases.takeover.reversals import reverse_takeover
from shared.case.case import Case
from shared.web.available_commands.offer import CandidateCommand


def list_takeover_commands(case: Case) -> list[CandidateCommand]:
    if case.registered.takeover is None:
        return []
    return [CandidateCommand("reverse-takeover", reverse_takeover, {"application": case.subject})]
