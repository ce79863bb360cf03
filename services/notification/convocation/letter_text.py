"""Renders a letter to a commission member about a sitting.

The message texts come from the procedure of the first application on the sitting's agenda.
"""

from collections.abc import Mapping, Sequence
from uuid import UUID
from zoneinfo import ZoneInfo

from services.notification.cabinet.messages import build_message_content
from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.convocation.projections import AgendaLine
from shared.case.refusals import UnknownApplication
from shared.kernel.store.event_store import EventRow
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


def render_letter_about_sitting(
    letter: EventRow, lines: Mapping[UUID, AgendaLine], language: Language
) -> dict[str, str]:
    """Render a letter to a member about a sitting. Return its `title`, its `text` and the commission's name (`body`).

    The text comes from the procedure of an application on the agenda, and the agenda follows it. Raise
    UnknownApplication if `lines` lacks an application.
    """
    try:
        edition, items = lines[letter["application"]].edition, [lines[one] for one in letter["agenda"] or ()]
    except KeyError:
        raise UnknownApplication from None
    renderer = LocalisedValueRenderer(language, ZoneInfo(edition.act.zone))
    at, starts_at = (
        letter[name].astimezone(edition.provider_calendar.zone).isoformat() for name in ("goes_at", "starts_at")
    )
    body = edition.procedure.deciding_body.title.text_by_language
    params = {"at": at, "body": body, "starts_at": starts_at, "place": letter["place"]}
    message = renderer.render(build_message_content(edition.procedure, letter["template"], params))
    agenda = [] if letter["agenda"] is None else [_render_agenda(items, language)]
    return {"title": message["title"], "text": "\n\n".join([message["text"], *agenda]), "body": renderer.render(body)}


def _render_agenda(items: Sequence[AgendaLine], language: Language) -> str:
    if not items:
        return get_display_name_for_code("agenda", "empty", language)
    lines = (f"{place}. {_describe_agenda_item(item, language)}" for place, item in enumerate(items, 1))
    return "\n".join([get_display_name_for_code("agenda", "heading", language), *lines])


def _describe_agenda_item(item: AgendaLine, language: Language) -> str:
    service = getattr(get_display_names(item.edition).short, language)
    return " · ".join((item.number, service) if item.title is None else (item.number, service, item.title))
