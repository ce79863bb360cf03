"""Access rules for the records of applications that were not accepted because documents were missing.

The applicant, the offices concerned and auditors may read such a record.
"""

from services.intake.cases.incomplete.domain import IncompletePackageRecord
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.identity.tokens import Caller


def can_applicant_read_incomplete_package(caller: Caller, record: IncompletePackageRecord) -> bool:
    """Return whether the caller may read this record of missing documents as its applicant.

    A password that was set with a code from an office's counter opens only the records that this office may read.
    """
    scope = caller.counter_scope
    in_scope = scope is None or scope.covers_application(record.draft or record.id, (record.provider, record.office))
    return caller.account == record.person and in_scope


def can_official_read_incomplete_package(caller: Caller, record: IncompletePackageRecord) -> bool:
    return can_read_case_part(caller, CasePart.SUMMARY, CaseAccessScope(record.provider, offices=[record.office]))
