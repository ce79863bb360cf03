"""The portal skips a read only for the roles that the API would refuse."""

from services.commission.access import SITTING_PARTICIPANT_ROLES, SITTING_VIEWER_ROLES
from services.portal import role_reads
from shared.case.people.read_access import READER_ROLES_BY_CASE_PART, CasePart


def test_portal_names_the_same_roles_as_the_services() -> None:
    assert set(role_reads.SITTING_PARTICIPANT_ROLES) == set(SITTING_PARTICIPANT_ROLES)
    assert set(role_reads.SITTING_READER_ROLES) == set(SITTING_VIEWER_ROLES)
    assert set(role_reads.PAYMENT_READER_ROLES) == set(READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS])
