"""What is done with a draft until it is filed: begun, filled in part by part, discarded."""

from datetime import datetime
from typing import Any, NamedTuple
from uuid import UUID

from services.intake.account import accounts, drafts
from services.intake.account.domain import Account
from services.intake.application import counter, household, submission
from services.intake.application.commands import RegisterApplication
from services.intake.application.project import against_the_form
from services.intake.application.refusals import ApplicantNotEligible, ChannelNotOffered
from services.intake.application.representing import must_run
from services.intake.application.uploads import kept_for
from services.intake.draft.commands import (
    BeginApplication,
    DiscardDraft,
    GiveDocuments,
    GiveOwnData,
    GiveProject,
    GiveRepresentative,
)
from services.intake.draft.content import Content
from services.intake.draft.refusals import DraftChanged, DraftHandedIn
from services.intake.edition.editions import current, editions_of, in_force
from shared.kernel import documents
from shared.kernel.work import UnitOfWork
from shared.procedure.act import Edition
from shared.procedure.editions import Published
from shared.refusal import NotFound, Refused, raise_together
from shared.web.commands import Acting


class Draft(NamedTuple):
    """`published`: in force now, or when it was handed in. `saved`: system time of the last change."""

    id: UUID
    account: Account
    published: Published
    content: Content
    saved: datetime

    @property
    def edition(self) -> Edition:
        return self.published.edition

    def as_command(self, at: datetime) -> RegisterApplication:
        """What would be registered, received at this instant. Raises DraftIncomplete."""
        return self.content.as_command(self.edition.procedure, self.edition.code, self.account.number.text or "", at)


async def begin(work: UnitOfWork, acting: Acting, command: BeginApplication) -> str:
    """Its id becomes the application's. Raises UnknownProcedure, NotInForce, ChannelNotOffered."""
    account = await accounts.by_id(work, acting.account)
    procedure = (await in_force(work.log, command.procedure, work.now)).edition.procedure
    if submission.FROM_HOME not in procedure.channels:
        raise ChannelNotOffered(channel=submission.FROM_HOME, offered=procedure.channels)
    await work.learn_persons([account.account])
    empty = Content().model_dump_json().encode()
    return str(await drafts.begin(work.log.pool, work.keys, account.account, command.procedure, empty))


async def theirs(work: UnitOfWork, account: UUID, draft: UUID) -> Draft:
    """Raises NotFound, also once it was filed."""
    holder = await accounts.by_id(work, account)
    await work.learn_persons([account])
    kept = await drafts.find(work.log.pool, work.keys, draft)
    if kept is None or kept.account != account or kept.content is None:
        raise NotFound
    return await _opened(work, holder, kept, kept.content)


async def all_of(work: UnitOfWork, account: UUID) -> list[Draft]:
    """The last changed first."""
    await work.learn_persons([account])
    found = await drafts.of_account(work.log.pool, work.keys, account)
    return [await _opened(work, await accounts.by_id(work, account), k, k.content) for k in found if k.content]


async def _opened(work: UnitOfWork, holder: Account, kept: drafts.KeptDraft, content: bytes) -> Draft:
    """A draft can be read and discarded after its act has ended, too."""
    editions, said = await editions_of(work.log, kept.procedure), Content.model_validate_json(content)
    signed = [one for one in editions if said.handed_in and one.digest == said.handed_in.edition]
    published, _ = current(signed or editions, work.now)
    return Draft(kept.id, holder, published, said.as_asked_by(published.edition.procedure), kept.saved)


async def give_own_data(work: UnitOfWork, acting: Acting, draft: UUID, command: GiveOwnData) -> str:
    found = await to_be_changed(work, acting, draft, "applicant", command.digest)
    procedure, wrong = found.edition.procedure, list[Refused]()
    if command.kind not in procedure.applicants:
        wrong.append(ApplicantNotEligible(kind=command.kind, allowed=procedure.applicants).about("/kind"))
    wrong += counter.against(command.unit, found.edition)
    wrong += household.against(command.household, found.account.number.text or "", procedure)
    raise_together(wrong)
    return await saved(work, found, applicant=command.model_dump(mode="json", exclude={"digest"}))


async def give_project(work: UnitOfWork, acting: Acting, draft: UUID, command: GiveProject) -> str:
    """Raises FormNotMet."""
    found = await to_be_changed(work, acting, draft, "project", command.digest)
    raise_together(against_the_form(found.edition.procedure, command.project))
    return await saved(work, found, project=command.project)


async def give_documents(work: UnitOfWork, acting: Acting, draft: UUID, command: GiveDocuments) -> str:
    """Raises UnknownDocuments, DocumentsNotUploaded."""
    found = await to_be_changed(work, acting, draft)
    given = {document.code: document.digest for document in command.documents}
    raise_together(submission.unknown([*given, *command.removed], found.edition))
    there = await documents.kept(work.log.pool, acting.account, [*given.values()])
    raise_together(submission.not_uploaded(given, there, found.edition))
    stay = {code: digest for code, digest in found.content.documents.items() if code not in command.removed}
    return await saved(work, found, documents=stay | given)


async def give_representative(work: UnitOfWork, acting: Acting, draft: UUID, command: GiveRepresentative) -> str:
    """Raises RepresentsThemselves, PowerOfAttorneyEnded."""
    found = await to_be_changed(work, acting, draft, "representative", command.digest)
    must_run(command.representative, found.account.number.text, found.edition.days.day_of(work.now))
    given = command.representative
    return await saved(work, found, representative=given and given.model_dump(mode="json"))


async def keep_scan(work: UnitOfWork, acting: Acting, draft: UUID, content: bytes) -> str:
    """Returns its digest."""
    await to_be_changed(work, acting, draft)
    digest = await kept_for(work, acting.account, content)
    await drafts.note_scan(work.log.pool, acting.account, digest)
    return digest


async def discard(work: UnitOfWork, acting: Acting, draft: UUID, _: DiscardDraft) -> str:
    await to_be_changed(work, acting, draft)
    await drafts.discard(work.log.pool, draft, acting.account)
    return str(draft)


async def to_be_changed(
    work: UnitOfWork, acting: Acting, draft: UUID, part: str | None = None, seen: str | None = None
) -> Draft:
    """`seen`: the digest of this part, or of all, that the caller decided on. Raises DraftHandedIn, DraftChanged."""
    found = await theirs(work, acting.account, draft)
    if found.content.handed_in:
        raise DraftHandedIn
    if seen and seen != found.content.digest(part):
        raise DraftChanged
    return found


async def saved(work: UnitOfWork, draft: Draft, **parts: Any) -> str:
    """With these parts changed. Whatever it came back for is over with that."""
    content = draft.content.model_copy(update={"refused": None, **parts})
    text, waits = content.model_dump_json().encode(), content.handed_in is not None
    await drafts.save(
        work.log.pool, work.keys, draft.id, draft.account.account, text, read=draft.saved, handed_in=waits
    )
    return str(draft.id)
