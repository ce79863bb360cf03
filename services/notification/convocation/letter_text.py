"""Renders a letter to a commission member about a sitting.

The message texts come from the procedure of the first application on the sitting's agenda.
"""

from collections.abc import Sequence
from uuid import UUID
from zoneinfo import ZoneInfo

from services.notification.cabinet.messages import build_message_content
from services.notification.cabinet.renderer import LocalisedValueRenderer
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


async def render_letter_about_sitting(work: UnitOfWork, letter: EventRow, language: Language) -> dict[str, str]:
    """Render a letter to a member about a sitting. Return its `title`, its `text` and the commission's name (`body`).

    The text comes from the procedure of an application on the agenda, and the agenda follows it. Raise
    UnknownApplication or EventDependencyMissing if an application's events have not arrived.
    """
    case = await load_case(work, letter["application"])
    renderer = LocalisedValueRenderer(language, ZoneInfo(case.edition.act.zone))
    body = case.procedure.deciding_body.title.text_by_language
    params = {"body": body, "starts_at": case.format_local_time(letter["starts_at"]), "place": letter["place"]}
    message = renderer.render(
        build_message_content(case, letter["template"], {"at": case.format_local_time(letter["goes_at"]), **params})
    )
    agenda = [] if letter["agenda"] is None else [await _render_agenda(work, letter["agenda"], language)]
    return {"title": message["title"], "text": "\n\n".join([message["text"], *agenda]), "body": renderer.render(body)}


async def _render_agenda(work: UnitOfWork, agenda: Sequence[UUID], language: Language) -> str:
    if not agenda:
        return get_display_name_for_code("agenda", "empty", language)
    await work.prefetch_events(map(str, agenda))
    items = [_describe_agenda_item(await load_case(work, application), language) for application in agenda]
    lines = (f"{place}. {item}" for place, item in enumerate(items, 1))
    return "\n".join([get_display_name_for_code("agenda", "heading", language), *lines])


def _describe_agenda_item(case: Case, language: Language) -> str:
    """Return one line of an e-mailed agenda: the application's number, its service and a business's project title.

    An e-mail cannot be erased later, and reading it leaves no entry in the access log. So the text names no person and
    no sum. It also omits the title of a citizen's application, which may reveal a medical diagnosis.
    """
    parts = [case.registered.number, getattr(get_display_names(case.edition).short, language)]
    if not (case.data_owner.is_private or case.is_erased or is_annulment_pending_or_done(case)):
        title = case.corrected_fields.get("project.title") or case.registered.project.title
        parts.append(" ".join(title.split()))
    return " · ".join(parts)
