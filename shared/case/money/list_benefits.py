"""Reads the benefit of a list of recipients, and of one person on it, after the list's recalculations."""

from shared.case.case import Case
from shared.contracts.commission import Giving
from shared.contracts.money import ShareChanged
from shared.contracts.people import ListRecalculated


def list_recalculations_of_list(case: Case) -> list[ListRecalculated]:
    events = sorted(case.events.values(), key=lambda event: event.version)
    return [event.body for event in events if isinstance(event.body, ListRecalculated)]


def get_benefit_of_listed_person(case: Case, granted: Giving, share: ShareChanged | None) -> Giving:
    """Return the version of the `granted` benefit that applies to a person. A stop may have cost them only a raise."""
    changes = list_recalculations_of_list(case)
    if share is None:
        return [granted, *(change.gives for change in changes if not change.follows_payment)][-1]
    by_sum = {gives.sum: gives for gives in (granted, *(change.gives for change in changes))}
    return by_sum.get(share.spared or "") or by_sum.get(share.sum, granted)
