"""Lists the decisions that lowered a payment of a case's benefit."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.money.payment_status import lowers_a_payment
from shared.case.money.recalculations import (
    find_calculation_of_month,
    get_current_benefit,
    is_recalculation_by_official,
)
from shared.case.successors import find_grant_replaced_event
from shared.contracts.recalculations import BenefitRecalculated
from shared.texts.languages import Language
from shared.texts.texts import format_month, load_display_names


@dataclass(frozen=True, slots=True)
class Reduction:
    """An official's recalculation that lowered a payment. Its id is that of its event, as a revocation's is.

    `before` and `after` are the case as it stood around that event. `undoing` is the recalculation that took it back.
    """

    event: CaseEvent
    since: date
    before: Case
    after: Case
    undoing: CaseEvent | None

    @property
    def id(self) -> UUID:
        return self.event.id

    def describe(self, language: Language) -> str:
        gives = get_current_benefit(self.after)
        assert gives
        values = {
            "day": f"{self.after.calendar.to_local_date(self.event.at):%d.%m.%Y}",
            "month": format_month(self.since, language),
            "total": gives.total,
        }
        return load_display_names("complaints")["reduction"].render(language, values)


def iter_reductions(case: Case) -> Iterator[Reduction]:
    """Yield the reductions, newest first. An erased case has none."""
    changes = (event for event in case.events.values() if isinstance(event.body, BenefitRecalculated))
    later: list[CaseEvent] = []
    after = case
    for event in sorted(changes, key=lambda event: event.version, reverse=True):
        before = case.copy_with_events([other for other in after.events.values() if other.id != event.id])
        change = event.body
        earlier = get_current_benefit(before)
        if (
            is_recalculation_by_official(change)
            and change.since
            and change.gives
            and earlier
            and lowers_a_payment(change.gives, earlier)
        ):
            undoing = next((one for one in later if _undoes(one.body, event.id, change.since, before)), None)
            yield Reduction(event, change.since, before, after, undoing)
        later.insert(0, event)
        after = before


def _undoes(change: object, reduction: UUID, since: date, before: Case) -> bool:
    """An ordinary recalculation undoes a reduction too, if it brings back both the answers and the sums."""
    earlier = get_current_benefit(before)
    if not (is_recalculation_by_official(change) and change.gives and earlier):
        return False
    used = change.calculation
    has_old_answers = used is None or used.answers == find_calculation_of_month(before, since).answers
    is_restored = has_old_answers and not lowers_a_payment(change.gives, earlier)
    return change.since == since and (change.undoes == reduction or is_restored)


def list_standing_reductions(case: Case) -> list[Reduction]:
    """Return the reductions that are not undone, newest first. A successor's grant replaces them all."""
    standing = [reduction for reduction in iter_reductions(case) if not reduction.undoing]
    return [] if standing and find_grant_replaced_event(case) else standing
