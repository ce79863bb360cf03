"""Read a list of benefit recipients page by page: everyone, the people of one settlement, or the excluded people."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple
from uuid import UUID

from pydantic_core import from_json

from services.intake.cases.recipient_list.domain import (
    RECIPIENTS_PER_BATCH,
    BenefitRecipientList,
    RecipientListBatch,
    RecipientListEntry,
)
from shared.case.money.payment_status import get_latest_payment_change_per_recipient
from shared.contracts.money import ShareChanged
from shared.contracts.people import PeopleGranted, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound

RECIPIENTS_PER_PAGE = 50


class BenefitExclusionReason(NamedTuple):
    """The reason why a person on a list of recipients gets no benefit.

    `ground` is a legal ground for refusal. `elsewhere` is the number of another application under which the person
    already got the benefit.
    """

    part: int
    ground: str | None = None
    elsewhere: str | None = None


@dataclass(frozen=True)
class RecipientListState:
    """The current state of a list of benefit recipients: who was granted the benefit, who was excluded, and the
    settlements.

    `granted` has an entry for each batch of the list that has been granted so far. `shares` has the latest change
    of each person whose benefit is managed separately.
    """

    people_list: BenefitRecipientList
    granted: dict[int, PeopleGranted]
    exclusions: dict[UUID, BenefitExclusionReason]
    units: list[tuple[str, int]]
    shares: dict[UUID, ShareChanged]

    def select_people_who_get_a_letter(self, people: list[RecipientListEntry]) -> list[RecipientListEntry]:
        """Return the people who get the benefit and whose data was not erased.

        Return an empty list until a decision has been made for all recipients.
        """
        all_decided = len(self.granted) == self.people_list.parts
        return [entry for entry in people if all_decided and entry.person not in self.exclusions and entry.name.text]

    def get_recipient_positions_in_settlement(self, unit: int | None) -> range:
        """Return the range of positions that one settlement's people have in the list of benefit recipients.

        `unit` is the settlement's number, counted from 1, or None for the whole list. Raise NotFound if there is no
        such settlement.
        """
        counts = self.people_list.units
        if unit and unit > len(counts):
            raise NotFound
        return range(sum(counts[: unit - 1]), sum(counts[:unit])) if unit else range(self.people_list.people)


async def load_recipient_list_state(work: UnitOfWork, people_list: BenefitRecipientList) -> RecipientListState:
    parts = {part_of(people_list.application, part): part for part in range(1, people_list.parts + 1)}
    rows = await work.store.read_streams(f"commission:{subject}" for subject in parts)
    grants = [work.parse_event(PeopleGranted, row) for row in rows if row.type == PeopleGranted.name()]
    exclusions = {person: BenefitExclusionReason(*struck) for person, struck in people_list.struck.items()}
    exclusions |= {
        person: BenefitExclusionReason(entry.part, elsewhere=other)
        for entry in grants
        for person, other in entry.doubled.items()
    }
    keys = await work.vault.load_keys(
        UUID(from_json(row.data)["person"]) for row in rows if row.type == ShareChanged.name()
    )
    shares = get_latest_payment_change_per_recipient(rows, keys)
    exclusions |= {
        p: BenefitExclusionReason(s.part, s.standing.ground)
        for p, s in shares.items()
        if s.standing.ground is not None and not s.spared
    }
    return RecipientListState(
        people_list,
        {entry.part: entry for entry in grants},
        exclusions,
        await _load_recipient_counts_by_settlement(work, people_list),
        shares,
    )


async def _load_recipient_counts_by_settlement(
    work: UnitOfWork, people_list: BenefitRecipientList
) -> list[tuple[str, int]]:
    """Return the name and the number of benefit recipients of each town or village in the list.

    The name is part of a person's address, so it is stored only in the recipients' encrypted data. It is read from the
    first recipients of that town or village. If their data was erased, the name is empty.
    """
    settlements, offset = [], 0
    for count in people_list.units:
        part = await work.find_aggregate(
            RecipientListBatch,
            RecipientListBatch.create_id(people_list.application, offset // RECIPIENTS_PER_BATCH + 1),
        )
        people = part.people[offset % RECIPIENTS_PER_BATCH :][:count] if part else ()
        settlements.append((next((entry.unit.text for entry in people if entry.unit and entry.unit.text), ""), count))
        offset += count
    return settlements


async def load_recipient_page(
    work: UnitOfWork, state: RecipientListState, all_positions: Sequence[int], page: int
) -> list[RecipientListEntry]:
    """Return one page of the benefit recipients at these list positions. Raise NotFound if the page is empty."""
    positions = all_positions[(page - 1) * RECIPIENTS_PER_PAGE : page * RECIPIENTS_PER_PAGE]
    if not positions:
        raise NotFound
    return [
        (await _load_recipient_batch(work, state, position // RECIPIENTS_PER_BATCH + 1))[
            position % RECIPIENTS_PER_BATCH
        ]
        for position in positions
    ]


async def load_excluded_recipient_page(
    work: UnitOfWork, state: RecipientListState, page: int
) -> list[RecipientListEntry]:
    chosen = sorted((exclusion.part, person) for person, exclusion in state.exclusions.items())[
        (page - 1) * RECIPIENTS_PER_PAGE : page * RECIPIENTS_PER_PAGE
    ]
    parts, persons = sorted({part for part, _ in chosen}), {person for _, person in chosen}
    return [
        entry for part in parts for entry in await _load_recipient_batch(work, state, part) if entry.person in persons
    ]


async def _load_recipient_batch(
    work: UnitOfWork, state: RecipientListState, part: int
) -> tuple[RecipientListEntry, ...]:
    return (
        await work.load_aggregate(RecipientListBatch, RecipientListBatch.create_id(state.people_list.application, part))
    ).people
