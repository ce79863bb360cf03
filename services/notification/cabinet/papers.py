"""What the applicant was told, as a notice on paper: the same words as in the cabinet."""

from uuid import UUID

from services.notification.cabinet.messages import messages_of
from services.notification.cabinet.renderer import Renderer
from shared.case.case import Case
from shared.contracts.notification import ApplicantNotified
from shared.kernel.work import UnitOfWork
from shared.papers.codes import IssuedPaper, code_of, digest_of
from shared.papers.drawing import Paper
from shared.papers.press import place_of
from shared.papers.values import applicant_of, on_day
from shared.refusal import NotFound


def notices_of(case: Case) -> list[str]:
    """By the facts that tell of them, the newest last."""
    given = {str(f.id) for f in case.facts.values() if isinstance(f.body, ApplicantNotified)}
    return [message["id"] for message in messages_of(case) if message["id"] in given]


async def place_of_notice(work: UnitOfWork, secret: bytes, case: Case, fact: UUID) -> str:
    """One that was signed by certificate lies under its own id: that is known before its fact is written. Raises
    NotFound."""
    told = case.facts[fact].body if fact in case.facts else None
    if not isinstance(told, ApplicantNotified):
        raise NotFound
    own = place_of("notice", case.application, told.notice)
    issued = await work.find(IssuedPaper, IssuedPaper.create_id(digest_of(secret, code_of(secret, own))))
    return own if issued else place_of("notice", case.application, fact)


def notice(case: Case, named: str, specimen: bool) -> Paper:
    """`named`: by its fact, or by its own id. Raises NotFound."""
    facts = {str(f.body.notice): str(f.id) for f in case.facts.values() if isinstance(f.body, ApplicantNotified)}
    fact = facts.get(named, named)
    told = next((message for message in messages_of(case) if message["id"] == fact and fact in notices_of(case)), None)
    if told is None:
        raise NotFound
    at = next(known.at for known in case.facts.values() if str(known.id) == fact)
    kk, ru = (Renderer(language, case.calendar.zone).render(told) for language in ("kk", "ru"))
    said = {
        "number": case.registered.number,
        "day": on_day(case, at),
        "applicant": applicant_of(case),
        "title": {"kk": kk["title"], "ru": ru["title"]},
        "text": {"kk": kk["text"], "ru": ru["text"]},
        "given": [told["params"][name] for name in ("sum", "months") if name in told["params"]],
    }
    return Paper("notice", case.edition, at.astimezone(case.calendar.zone).date(), said, specimen)
