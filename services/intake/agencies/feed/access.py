"""Decide which events an agency may read from the agencies' event feed, and whether it may see sums of money."""

from collections.abc import Iterable

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.feed.entries import format_feed_channel_name, format_feed_scope_for_question
from shared.contracts.agency_events import (
    EVENT_DATA_CLASSES,
    RIGHTS_THAT_SHOW_SUMS,
    AgencyEventData,
    EvaluationApprovedData,
    PersonErasedData,
    QuestionAskedData,
)
from shared.identity.agencies import AgencyRight


def list_feed_channels_of_agency(agency: Agency) -> list[str]:
    """Return the feed channels that the agency may read, given its permissions, procedures and questions.

    A channel is one type of event within one scope, usually a procedure.
    """
    permitted = (data for data in EVENT_DATA_CLASSES if agency.has_right(*map(AgencyRight, data.rights)))
    channels = {
        format_feed_channel_name(data, scope)
        for data in permitted
        for scope in _list_channel_scopes_for_event_type(agency, data)
    }
    return [*channels, format_feed_channel_name(PersonErasedData, agency.name)]


def can_agency_see_money_amounts(agency: Agency) -> bool:
    return agency.has_right(*map(AgencyRight, RIGHTS_THAT_SHOW_SUMS))


def _list_channel_scopes_for_event_type(agency: Agency, data: type[AgencyEventData]) -> Iterable[str]:
    procedures, questions = agency.settings.procedures, agency.settings.questions
    if data is EvaluationApprovedData:
        return [""]
    if data is QuestionAskedData:
        return [
            format_feed_scope_for_question(procedure, question) for procedure in procedures for question in questions
        ]
    return procedures
