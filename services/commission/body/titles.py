"""The deciding bodies that the procedures require, with the titles that the procedures give them."""

from collections.abc import Iterable
from typing import NamedTuple

from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.display_names import get_display_names


class DecidingBodyTitles(NamedTuple):
    title: TrilingualName
    provider_title: TrilingualName


def collect_required_deciding_bodies(
    editions: Iterable[RegulationEdition],
) -> dict[tuple[str, str], DecidingBodyTitles]:
    """Return the titles of each commission or council that a procedure requires, by kind and service provider.

    Titles come from the newest edition of the regulation.
    """
    return {
        (e.procedure.body.kind, e.procedure.provider.code): DecidingBodyTitles(
            e.procedure.body.title, get_display_names(e).provider
        )
        for e in editions
        if e.procedure.body
    }
