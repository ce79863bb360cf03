"""Who may download the files of a case's messages and of a recipient's reports: those who may read their text."""

from datetime import datetime

from shared.case.case import Case
from shared.case.conversation import list_case_messages
from shared.case.obligations.reviews import list_report_file_digests
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller


def can_read_messages_with_expert(caller: Caller, scope: CaseAccessScope) -> bool:
    return all(can_read_case_part(caller, part, scope) for part in (CasePart.EXAMINATION, CasePart.FILE))


def list_readable_correspondence_files(case: Case, caller: Caller, now: datetime) -> list[str]:
    """Return the digests of the files of the messages and reports that the caller may read, including removed files."""
    scope = CaseAccessScope.from_case(case)
    reads_all = can_act_for_applicant(case, caller, now) or can_read_case_part(caller, CasePart.CONVERSATION, scope)
    of_messages = [
        digest
        for _, message in list_case_messages(case)
        if reads_all or (message.with_expert and can_read_messages_with_expert(caller, scope))
        for digest in message.scans
    ]
    return [*of_messages, *list_report_file_digests(case)] if reads_all else of_messages
