"""Describe time limits and their starting moments in words, for lint messages."""

from shared.calendar.term import Term
from shared.procedure.display_names import format_time_limit
from shared.procedure.format import Moment
from shared.texts.sentences import TranslatedMessage, translate


def describe_time_limit(term: Term | None) -> TranslatedMessage:
    """Return a time limit in words, for example "3 working days" or "1 hour"."""
    return TranslatedMessage(**format_time_limit(term).by_language) if term else translate("no term")


def describe_moment(moment: Moment | None) -> TranslatedMessage:
    """Return a starting moment in words, for example "receipt" or "the first check"."""
    if moment is None:
        return translate("no moment")
    if moment.moment:
        return translate({"ready": "the last that it waits for"}.get(moment.moment, moment.moment))
    return (
        translate("the first {step}", step=moment.first)
        if moment.first
        else translate("the latest {step}", step=moment.latest)
    )
