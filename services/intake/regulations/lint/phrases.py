"""Describe time limits and their starting points in words, for lint messages."""

from shared.calendar.term import Term
from shared.procedure.display_names import format_time_limit
from shared.procedure.format import TimeLimitStartPoint
from shared.texts.sentences import TranslatedMessage, translate_message


def describe_time_limit(term: Term | None) -> TranslatedMessage:
    """Return a time limit in words, for example "3 working days" or "1 hour"."""
    return TranslatedMessage(**format_time_limit(term).text_by_language) if term else translate_message("no term")


def describe_time_limit_start(moment: TimeLimitStartPoint | None) -> TranslatedMessage:
    """Return the starting point of a time limit in words, for example "receipt" or "the first check"."""
    if moment is None:
        return translate_message("no moment")
    if moment.moment:
        return {
            "receipt": translate_message("receipt"),
            "call-close": translate_message("the close of the call"),
            "ready": translate_message("the last step that it waits for"),
            "day": translate_message("the benefit's fixed day"),
        }[moment.moment]
    return (
        translate_message("the first {step}", step=moment.first)
        if moment.first
        else translate_message("the latest {step}", step=moment.latest)
    )


def describe_legal_source_of_rule(paragraph: str | None) -> str:
    """Return the paragraph that states a rule, for a lint message. Without a paragraph, return the words "an assumption"."""
    return paragraph or translate_message("an assumption")
