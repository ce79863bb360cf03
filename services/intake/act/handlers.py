"""What is done with acts: published in an archive, given another call for applications, or a figure."""

import asyncio
from collections.abc import Iterable, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from zoneinfo import ZoneInfo

from services.intake.act.archive import ACT, pack, unpack
from services.intake.act.calls import calls_of, keeping_calls, with_call
from services.intake.act.commands import AnnounceCall, SetFigure, TakeOver
from services.intake.act.domain import Act
from services.intake.act.figures import counted_by
from services.intake.act.reading import ReadAct, read_act
from services.intake.act.refusals import (
    ActOfTheProduct,
    ActThere,
    CallOver,
    ClosesBeforeItOpens,
    LettersTaken,
    OfficeTaken,
    PrefixTaken,
    ProviderThere,
    UnknownCall,
)
from services.intake.act.remark import Remark
from services.intake.act.taking_over import take_over
from services.intake.edition.editions import editions_of, in_force, publish_anew, publish_edition
from services.intake.edition.refusals import NotInForce
from services.intake.numbers import providers_with_numbers
from shared.case.figures import figures_subject
from shared.case.read_case import every_edition
from shared.contracts.intake import ActPapersPublished, FigureSet
from shared.contracts.personal import Personal
from shared.kernel.vault import office_of
from shared.kernel.work import UnitOfWork
from shared.papers.published import ActPapers, about, by_party, papers_of
from shared.papers.templates import folder_of
from shared.procedure.act import Edition
from shared.procedure.calls import Call
from shared.procedure.editions import ACTS, Published, acts_in, code_of, publish
from shared.refusal import NotFound
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import say, told_in
from shared.web.commands import Acting


async def take_over_act(work: UnitOfWork, acting: Acting, act: str, procedure: str, command: TakeOver) -> str:
    """Returns the code of the new act. Raises ActThere, NotFound, LettersTaken, ProviderThere."""
    editions = await every_edition(work.log)
    if command.code in {edition.act.code for edition in editions}:
        raise ActThere
    same = [edition.procedure.provider for edition in editions if edition.procedure.provider.code == command.provider]
    if same and same[-1].number_prefix != command.prefix:
        raise ProviderThere(provider=same[-1].title, prefix=same[-1].number_prefix)
    with TemporaryDirectory(prefix="reglament-act-") as folder:
        source, own = await _source_of(work, act, Path(folder)), Path(folder) / "own"
        await asyncio.to_thread(take_over, source, procedure, command, own)
        archive = pack(own)
    try:
        return await publish_act(work, acting, await read_act(archive), archive)
    except PrefixTaken as refused:
        raise LettersTaken(provider=refused.params["provider"]) from None


async def _source_of(work: UnitOfWork, code: str, into: Path) -> Path:
    """The folder of an act at hand: its own, or one with the files that it was published with. Raises NotFound."""
    if folder := folder_of(code):
        return folder
    if (archive := (await work.load(Act, Act.create_id(code))).as_it_came) is None:
        raise NotFound
    (into / "act.zip").write_bytes(archive)
    unpack(into / "act.zip", into / "act")
    return into / "act"


async def publish_act(work: UnitOfWork, _: Acting, act: ReadAct, archive: bytes) -> str:
    """All of its editions and papers, or nothing. Raises ActOfTheProduct, PrefixTaken, OfficeTaken."""
    found = await work.find(Act, Act.create_id(act.code)) or Act(act.code)
    await _must_be_free(work, act)
    offices = [office_of(placed.published.edition.procedure.provider.code) for placed in act.editions]
    await work.vault.create_all(offices)
    await work.learn_persons(offices)
    for edition in (placed.published.edition for placed in act.editions):
        before = await editions_of(work.log, edition.code)
        published = publish(keeping_calls(edition, [p.edition for p in before], found.calls.get(edition.code, ())))
        if not before or before[-1].digest != published.digest:
            await publish_anew(work, published)
    await _publish_papers(work, act)
    found.publish(offices[0], archive, [*await _left_out(work, act), *act.undecided])
    work.save(found)
    return act.code


async def publish_from_folder(work: UnitOfWork, published: Published) -> str:
    """As at every start; files that were changed take no call away that was announced here. Returns its digest."""
    edition = published.edition
    if await work.facts(published.digest):
        return published.digest
    found = await work.find(Act, Act.create_id(edition.act.code))
    if found and edition.code in found.calls:
        before = [p.edition for p in await editions_of(work.log, edition.code)]
        published = publish(keeping_calls(edition, before, found.calls[edition.code]))
    return await publish_edition(work, published)


async def _left_out(work: UnitOfWork, act: ReadAct) -> list[Remark]:
    """Whoever deletes a procedure's file would take it for ended."""
    before = {e.procedure.code for e in await every_edition(work.log) if e.act.code == act.code}
    lacking = sorted(before - {placed.published.edition.procedure.code for placed in act.editions})
    what = "the procedure {code} isn't in this archive, so its published edition stays in use"
    return [
        Remark(file=ACT, line=None, says={language: told_in(language, say(what, code=code)) for language in LANGUAGES})
        for code in lacking
    ]


async def _must_be_free(work: UnitOfWork, act: ReadAct) -> None:
    """Two providers whose numbers begin alike would give two applications the same one. Who never gave any can be replaced."""
    if act.code in map(code_of, acts_in(ACTS)):
        raise ActOfTheProduct(file=ACT, line=act.line, act=act.code)
    editions, numbered = await every_edition(work.log), await providers_with_numbers(work.log.pool)
    last = {edition.code: edition for edition in editions}
    standing = [e.procedure.provider for e in last.values() if e.act.code != act.code]
    standing += [e.procedure.provider for e in editions if e.procedure.provider.code in numbered]
    taken = {provider.number_prefix: provider for provider in standing}
    for placed in act.editions:
        own = placed.published.edition.procedure.provider
        if (other := taken.get(own.number_prefix, own)).code != own.code:
            raise PrefixTaken(file=placed.file, line=placed.line, prefix=own.number_prefix, provider=other.title)
    _must_have_own_offices(act, editions)


def _must_have_own_offices(act: ReadAct, known: Sequence[Edition]) -> None:
    """Roles are held by an office's code alone. Acts of one provider share theirs, and an act keeps those that it has."""
    own = [placed.published.edition for placed in act.editions]
    providers = {edition.procedure.provider.code for edition in own}
    related = {e.act.code for e in known if e.act.code == act.code or e.procedure.provider.code in providers}
    new = _places(own) - _places(e for e in known if e.act.code in related)
    for other in known:
        if shared := sorted(new & _places([other])):
            raise OfficeTaken(
                file=ACT, line=act.offices_line, office=shared[0], provider=other.procedure.provider.title
            )


def _places(editions: Iterable[Edition]) -> set[str]:
    """For whom roles are held."""
    return {place for e in editions for place in (e.procedure.provider.code, *e.act.all_offices())}


async def _publish_papers(work: UnitOfWork, act: ReadAct) -> None:
    """Where they are others than before."""
    if await papers_of(work, act.code) != ActPapers(act.templates, by_party(act.requisites)):
        requisites = {code: Personal(person=office_of(code), text=said) for code, said in act.requisites.items()}
        fact = ActPapersPublished(happened_at=work.now, templates=act.templates, requisites=requisites)
        work.record(about(act.code), fact)


async def announce_call(work: UnitOfWork, _: Acting, procedure: str, command: AnnounceCall) -> str:
    """In the edition that is in force when it opens, and in the last one, which stays the last.

    Raises NotInForce, ClosesBeforeItOpens, CallOver, UnknownCall, TakesApplicationsAlways, CallsOverlap.
    """
    act = procedure.partition("/")[0]
    found, known = await work.find(Act, Act.create_id(act)) or Act(act), await editions_of(work.log, procedure)
    if not known:
        raise NotFound
    if command.closes <= command.opens:
        raise ClosesBeforeItOpens
    zone = ZoneInfo(known[-1].edition.act.zone)
    if command.closes <= work.now:
        raise CallOver(now=work.now.astimezone(zone))
    try:
        then = await in_force(work.log, procedure, command.opens)
    except NotInForce as refused:
        raise refused.about("/opens") from None
    if command.instead and command.instead not in {call.code for p in known for call in calls_of(p.edition)}:
        raise UnknownCall
    opens, closes = (at.astimezone(zone).replace(tzinfo=None) for at in (command.opens, command.closes))
    call = Call(code=command.instead or str(opens.date()), opens=opens, closes=closes)
    await publish_anew(work, publish(with_call(then.edition, call, command.instead)))
    if then.digest != known[-1].digest:
        last = known[-1].edition
        await publish_anew(work, publish(with_call(last, call, command.instead) if last.procedure.calls else last))
    found.announce(procedure, call.code)
    work.save(found)
    return procedure


async def set_figure(work: UnitOfWork, _: Acting, act: str, command: SetFigure) -> str:
    """Raises NotFound where no such act counts by such a figure."""
    if command.figure not in counted_by(e for e in await every_edition(work.log) if e.act.code == act):
        raise NotFound
    await work.about(figures_subject(act))
    said = command.model_dump() | {"tenge": f"{command.tenge:.2f}"}
    work.record(figures_subject(act), FigureSet(happened_at=work.now, **said))
    return act
