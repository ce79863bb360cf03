"""Who may download the files that experts attach to their opinions.

A file can name its author, so it is not among the case's scans, which the applicant reads.
"""

from shared.case.case import Case
from shared.case.examination import summarize_examination
from shared.case.people.expert_secrecy import can_know_experts
from shared.case.people.parties import CallerIdentity
from shared.case.people.read_access import CasePart
from shared.contracts.expertise import ExpertAnswered
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork


async def can_read_expert_report(work: UnitOfWork, case: Case, identity: CallerIdentity, digest: str) -> bool:
    """Return whether an expert attached this file, and the caller may read that expert's opinion."""
    answers = (event.body for event in case.events.values() if isinstance(event.body, ExpertAnswered))
    authors = {expert for answer in answers for expert, report in answer.reports.items() if digest in report}
    summary = summarize_examination(case) if authors else None
    if summary is None or not await can_know_experts(work, identity, case, CasePart.CONCLUSION):
        return False
    caller = identity.caller
    return (
        summary.state == "concluded"
        or caller.account in (*authors, summary.lead)
        or caller.has_role(Role.INSTITUTE_HEAD, provider=case.registered.provider)
        or caller.has_role(Role.AUDITOR)
    )
