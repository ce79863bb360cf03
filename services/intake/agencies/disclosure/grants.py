"""Work out what a case grants to each person, and for which period, to answer outside agencies' requests."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, timedelta
from uuid import UUID

from services.intake.offices.register.rows import get_case_status_for_register
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.disputes.revocation import is_grant_revoked
from shared.case.money.list_benefits import get_benefit_of_listed_person
from shared.case.money.payment_status import (
    calculate_payment_status,
    find_last_covered_day,
    get_granted_benefit,
    get_latest_payment_change_per_recipient,
)
from shared.case.successors import find_grant_replaced_event
from shared.contracts.commission import Giving
from shared.contracts.money import Standing
from shared.contracts.people import PeopleGranted, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork

ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Grant:
    """The benefit or business grant that one person was awarded, for the period from `since` to `until`.

    `gives` describes the benefit, and is None for a business grant. `status` is the state of the benefit's payments.
    """

    since: date
    until: date
    gives: Giving | None = None
    status: Standing | None = None

    @classmethod
    def from_benefit(cls, gives: Giving, status: Standing | None) -> Grant:
        """Build a grant that lasts until the last day that its payments cover.

        Each payment covers the months until the next one would be due, and a single payment covers its own month.
        """
        return cls(gives.first, find_last_covered_day(gives), gives, status)

    @property
    def last_day_in_force(self) -> date:
        """The last day on which the benefit applies: `until`, or the day before the benefit was stopped.

        If the benefit was stopped from its very beginning, this day is before `since`.
        """
        return min(self.until, self.status.since - ONE_DAY) if self.status and self.status.since else self.until

    def is_in_force_in_year(self, year: int) -> bool:
        return max(self.since, date(year, 1, 1)) <= min(self.last_day_in_force, date(year, 12, 31))


def get_benefit_granted_to_applicant(case: Case) -> Grant | None:
    """Return what the applicant was granted, or None if the case has not ended with a grant.

    The period of a business grant is the single day on which the case ended, and a revoked one does not count. If the
    decision was made again in a new case that replaced the benefit, return None, because the new case covers the same
    months.
    """
    ended = case.progress.ended
    if (
        ended is None
        or get_case_status_for_register(case) != "granted"
        or case.is_erased
        or is_annulment_pending_or_done(case)
    ):
        return None
    if find_grant_replaced_event(case):
        return None
    if case.procedure.gives:
        gives = get_granted_benefit(case)
        return Grant.from_benefit(gives, calculate_payment_status(case, gives)) if gives else None
    day = case.calendar.to_local_date(ended.at)
    return None if is_grant_revoked(case) else Grant(day, day)


async def load_benefits_granted_to_recipient_batch(
    work: UnitOfWork, case: Case, part: int, people: Collection[UUID]
) -> dict[UUID, Grant] | None:
    """Return the benefit granted to each of `people`, by person id, from one batch of a case's list of recipients.

    `part` is the batch's number. People who received nothing are left out. Return None if the batch has not been
    granted yet. The caller must have loaded the people's encryption keys.
    """
    if get_case_status_for_register(case) in ("refused", "withdrawn") or is_annulment_pending_or_done(case):
        return {}
    rows = await work.store.read_streams([f"commission:{part_of(case.application, part)}"])
    batch = next((work.parse_event(PeopleGranted, row) for row in rows if row.type == PeopleGranted.name()), None)
    if batch is None:
        return None
    changes = get_latest_payment_change_per_recipient(rows, work.key_ring)
    grants = {}
    for person in (person for person in batch.granted if person in people):
        share = changes.get(person)
        status = share.standing if share and not share.spared else None
        grants[person] = Grant.from_benefit(get_benefit_of_listed_person(case, batch.gives, share), status)
    return grants
