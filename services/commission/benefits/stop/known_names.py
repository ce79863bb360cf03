"""Compares the names in an uploaded table of people who died or moved away with the names known for the same IINs.

A wholly different name usually means that the wrong IIN was entered, such as that of the person who reported a death.
The table would then stop the wrong person's benefits.
"""

from collections import defaultdict
from collections.abc import Sequence
from uuid import UUID

from services.commission.benefits.entitlement.payee import get_applicant_name, get_payee
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.stop.handlers import iter_entitlements
from services.commission.benefits.stop.registry import BenefitStopTableEntry
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.people import PeopleListed
from shared.identity.digests import compute_person_pseudonym
from shared.identity.names import can_be_same_person
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.subscriptions.subscription import EventDependencyMissing

APPLICATIONS_BY_PSEUDONYM_SQL = (
    "select subject, data::jsonb #>> '{applicant,mark}' as mark from events"
    " where type = 'ApplicationRegistered' and data::jsonb #>> '{applicant,mark}' = any($1::text[])"
)
UNGRANTED_RECIPIENT_LIST_BATCHES_SQL = """
select subject from events listed where type = 'PeopleListed'
  and not exists(select from events where subject = listed.subject and type = 'PeopleGranted')"""


class KnownRecipientNameLookup:
    """Looks up the known names of a provider's benefit recipients, and of people whose cases still await a decision."""

    def __init__(self, secret: bytes, provider: str) -> None:
        self._secret, self._provider = secret, provider
        self._pending_names_by_mark: dict[str, list[str]] = defaultdict(list)

    async def find_recipient_batches_awaiting_decision(self, work: UnitOfWork) -> list[str]:
        """Find the provider's lists of benefit recipients that await a decision, and return the ids of their batches.

        A list is stored in batches of people. A batch's id is the subject of its events.

        No index finds a person on such a list, so the caller must load every batch with `load_recipient_list_batch`.
        """
        subjects = [row["subject"] for row in await work.store.pool.fetch(UNGRANTED_RECIPIENT_LIST_BATCHES_SQL)]
        lists = {subject.partition(":")[0] for subject in subjects}
        pending = {list_id for list_id in lists if await self._load_pending_case(work, list_id)}
        return [subject for subject in subjects if subject.partition(":")[0] in pending]

    async def load_recipient_list_batch(self, work: UnitOfWork, subject: str) -> None:
        rows = (row for row in await work.load_events(subject) if row.type == PeopleListed.name())
        for person in (person for row in rows for person in work.parse_event(PeopleListed, row).people):
            self._pending_names_by_mark[person.mark].append(person.name.text or "")

    async def find_rows_with_differing_names(
        self, work: UnitOfWork, entries: Sequence[BenefitStopTableEntry]
    ) -> list[BenefitStopTableEntry]:
        """Return the uploaded rows in which the person's name does not match a name on record for the same IIN.

        The names on record come from granted benefits and open cases.
        """
        marks = [compute_person_pseudonym(self._secret, entry.iin) for entry in entries]
        names = {mark: [*self._pending_names_by_mark.get(mark, ())] for mark in marks}
        for row in await work.store.pool.fetch(APPLICATIONS_BY_PSEUDONYM_SQL, marks):
            if case := await self._load_pending_case(work, row["subject"]):
                names[row["mark"]].append(get_applicant_name(case))
        for mark, recipient in (await load_benefit_recipients(work, self._provider, marks)).items():
            names[mark] += [get_payee(*benefit).name async for benefit in iter_entitlements(work, recipient)]
        return [
            entry
            for mark, entry in zip(marks, entries, strict=True)
            if not all(can_be_same_person(entry.name, name) for name in names[mark])
        ]

    async def _load_pending_case(self, work: UnitOfWork, subject: str) -> Case | None:
        """Return the case, or None if it has ended, belongs to another provider, or has not reached this service yet."""
        try:
            case = await load_case(work, UUID(subject))
        except EventDependencyMissing:
            return None
        return case if case.registered.provider == self._provider and case.progress.ended is None else None
