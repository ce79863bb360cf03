"""The deciding bodies that the procedures require, with the titles that the procedures give them."""

from collections.abc import Iterable
from typing import NamedTuple

from shared.procedure.act import Edition
from shared.procedure.basics import Names
from shared.procedure.display_names import get_display_names


class DecidingBodyTitles(NamedTuple):
    title: Names
    provider_title: Names


def collect_required_deciding_bodies(editions: Iterable[Edition]) -> dict[tuple[str, str], DecidingBodyTitles]:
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
