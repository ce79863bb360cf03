"""Filing from home: what was filled in is signed by the applicant, and registered by the system at that very instant.

While the authority that vouches for the certificate is silent the application counts as handed in: it is tried on, and its
receipt stays the instant at which it was signed.
"""

import asyncio
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from functools import partial
from uuid import UUID

from services.intake.account import drafts
from services.intake.application import papers
from services.intake.application.domain import Application, SignedApplication
from services.intake.application.registering import considered, registered
from services.intake.draft.commands import FileApplication
from services.intake.draft.content import HandedIn
from services.intake.draft.handlers import Draft, saved, theirs, to_be_changed
from services.intake.draft.scans import forget_scans
from shared.contracts.canonical import canonical
from shared.eds.evidence import AWAITED
from shared.eds.notary import Notary
from shared.eds.pen import Pen
from shared.kernel.demonstration_clock import DemonstrationClock
from shared.kernel.node import Node
from shared.kernel.work import SYSTEM, UnitOfWork
from shared.papers.codes import code_of
from shared.papers.drawing import Paper
from shared.papers.press import Press, place_of
from shared.refusal import NotFound, Refused
from shared.texts.languages import LANGUAGES
from shared.texts.texts import problem_text
from shared.web.commands import Acting

PAUSE = 20
SILENT = 500
"""From this status on a refusal says nothing about the application."""


async def file_application(
    work: UnitOfWork, acting: Acting, draft: UUID, command: FileApplication, at: datetime, press: Press
) -> str:
    """`at`: when it came, however long deciding takes. Raises DraftHandedIn, DraftChanged, DraftIncomplete, whatever a
    registration at the counter is refused with, and what is wrong with the signature."""
    filed = await work.find(Application, Application.create_id(draft))
    if filed and filed.person == acting.account:
        return str(draft)
    found = await to_be_changed(work, acting, draft, seen=command.digest)
    return await _register(work, found, command.consent, command.signature, at, press)


async def hand_in(
    work: UnitOfWork, acting: Acting, draft: UUID, command: FileApplication, at: datetime, press: Press
) -> str:
    """What the authority was silent about: signed at this legal instant. Sent twice, the first one counts. Raises
    DraftChanged."""
    if (await theirs(work, acting.account, draft)).content.handed_in:
        return str(draft)
    found = await to_be_changed(work, acting, draft, seen=command.digest)
    case, _ = await considered(work, press.pen.secret, found.as_command(at), None, draft)
    paper = await press.drawn(work, papers.application(case, press.specimens), place_of("application", draft))
    waits = HandedIn(at=at, signature=command.signature or "", edition=case.digest, paper=paper)
    return await saved(work, found, handed_in=waits)


async def keep_filing(node: Node, secret: bytes, notary: Notary) -> None:
    """A loop of the service, which registers what was handed in once the authority answers, and forgets old drafts
    with their scans."""
    press = Press(Pen(notary, secret), isinstance(node.clock, DemonstrationClock))
    while True:
        await file_what_waits(node, press)
        await drafts.forget_old(node.log.pool)
        await forget_scans(node)
        await asyncio.sleep(PAUSE)


async def file_what_waits(node: Node, press: Press) -> None:
    """Every application that is handed in, once more; what is refused now comes back to the applicant, with the reason."""
    for draft, account in await drafts.handed_in(node.log.pool):
        try:
            await node.perform(partial(_once_more, draft=draft, account=account, press=press), SYSTEM)
        except Refused as refused:
            with suppress(NotFound):  # another worker filed it, or its holder was erased
                await node.perform(partial(_give_back, draft=draft, account=account, refused=refused), SYSTEM)


async def _once_more(work: UnitOfWork, draft: UUID, account: UUID, press: Press) -> str:
    found = await theirs(work, account, draft)
    if (waits := found.content.handed_in) is None:
        return ""
    applicants = replace(press, pen=replace(press.pen, holder=found.account.holder))
    return await _register(work, found, True, waits.signature, waits.at, applicants)


async def _give_back(work: UnitOfWork, draft: UUID, account: UUID, refused: Refused) -> str:
    """Unless it may still be answered otherwise."""
    found = await theirs(work, account, draft)
    waits = found.content.handed_in
    if waits and (refused.status < SILENT or work.now > waits.at + AWAITED):
        told = {language: problem_text(refused.code(), language, refused.params) for language in LANGUAGES}
        await saved(work, found, handed_in=None, refused=told)
    return ""


async def paper_of(work: UnitOfWork, secret: bytes, draft: Draft, specimen: bool) -> Paper:
    """As it would be signed now. Raises DraftIncomplete, and what a registration is refused with."""
    command = draft.as_command(work.now)
    case, _ = await considered(work, secret, command, None, draft.id)
    return replace(papers.application(case, specimen), code=code_of(secret, place_of("application", draft.id)))


async def _register(
    work: UnitOfWork, draft: Draft, consent: bool, signature: str | None, at: datetime, press: Press
) -> str:
    command, waits = draft.as_command(at).model_copy(update={"consent": consent}), draft.content.handed_in
    under = draft.published if waits and waits.edition else None
    case, registration = await considered(work, press.pen.secret, command, None, draft.id, under)
    paper = waits.paper if waits and waits.paper else papers.application(case, press.specimens)
    kept = await press.keep(work, case.person, paper, place_of("application", draft.id))
    text = canonical(
        {
            "application": case.subject,
            "procedure": draft.edition.code,
            "edition": case.digest,
            "file": kept.digest,
            "documents": draft.content.documents,
        }
    )
    await press.pen.sign(work, signature, case.person, text, came=at)
    signed = SignedApplication(text=text, file=kept.digest)
    return await registered(work, press.pen.secret, command, case, registration, signed)
