"""Reads the benefit of a list of recipients, and of one person on it, after the list's recalculations."""

from collections.abc import Container, Iterable
from uuid import UUID

from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.money import ShareChanged
from shared.contracts.people import ListRecalculated


def list_recalculations_of_list(case: Case, among: Container[UUID] | None = None) -> list[ListRecalculated]:
    events = [event for event in case.events.values() if among is None or event.id in among]
    events.sort(key=lambda event: event.version)
    return [event.body for event in events if isinstance(event.body, ListRecalculated)]


def get_decided_benefit_of_list(case: Case) -> Giving:
    decision = case.get_latest_event(ApplicationDetermined)
    assert decision
    assert decision.gives
    return decision.gives


def select_benefit_of_list_payment(granted: Giving, changes: Iterable[ListRecalculated]) -> Giving:
    """Return the benefit that the list's own payment sends. A recalculation after the payment does not change it."""
    return [granted, *(change.gives for change in changes if not change.follows_payment)][-1]


def get_benefit_of_listed_person(case: Case, granted: Giving, share: ShareChanged | None) -> Giving:
    """Return the version of the `granted` benefit that applies to a person. A stop may have cost them only a raise."""
    changes = list_recalculations_of_list(case)
    if share is None:
        return select_benefit_of_list_payment(granted, changes)
    by_sum = {gives.sum: gives for gives in (granted, *(change.gives for change in changes))}
    return by_sum.get(share.spared or "") or by_sum.get(share.sum, granted)
