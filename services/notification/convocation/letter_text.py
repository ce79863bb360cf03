"""Renders a letter to a commission member about a sitting.

The message texts come from the procedure of the first application on the sitting's agenda.
"""

from zoneinfo import ZoneInfo

from services.notification.cabinet.messages import build_message_content
from services.notification.cabinet.renderer import LocalisedValueRenderer
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language


async def render_letter_about_sitting(work: UnitOfWork, letter: EventRow, language: Language) -> dict[str, str]:
    """Render a letter to a member about a sitting. Return its `title`, its `text` and the commission's name (`body`).

    The text comes from the procedure of an application on the agenda. Raise UnknownApplication or
    EventDependencyMissing if that application's events have not arrived.
    """
    case = await load_case(work, letter["application"])
    renderer = LocalisedValueRenderer(language, ZoneInfo(case.edition.act.zone))
    body = case.procedure.deciding_body.title.text_by_language
    params = {"body": body, "starts_at": case.format_local_time(letter["starts_at"]), "place": letter["place"]}
    message = renderer.render(
        build_message_content(case, letter["template"], {"at": case.format_local_time(letter["goes_at"]), **params})
    )
    return {"title": message["title"], "text": message["text"], "body": renderer.render(body)}
