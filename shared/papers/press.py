"""Papers that are kept as they were drawn to be signed, each with the code by which it is found."""

import asyncio
import hashlib
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple
from uuid import UUID

from shared.case.case import Case
from shared.contracts.canonical import canonical
from shared.contracts.canonical import digest_of as digest_of_text
from shared.contracts.personal import Personal
from shared.eds.pen import Pen
from shared.eds.proofs import proofs_of
from shared.kernel.vault import office_of
from shared.kernel.work import UnitOfWork
from shared.papers.codes import IssuedPaper, code_of, digest_of
from shared.papers.drawing import Paper, draw
from shared.papers.joined import joined
from shared.papers.published import papers_of
from shared.papers.requisites import requisites_of
from shared.papers.values import proven
from shared.procedure.kinds import APPLICANT, PARTY_ROLES
from shared.refusal import Refused, Unavailable
from shared.texts.texts import name_of


class Replaced(Refused):
    """The paper was drawn anew after a correction, and that one stands."""

    status = 410
    takes = ("day",)


def place_of(*of: object, drawing: int = 1) -> str:
    """Where a code leads. A paper that is drawn anew is another one, with a code of its own."""
    return "/".join(map(str, of)) + (f"#{drawing}" if drawing > 1 else "")


def must_stand(drawing: int | None, days: Sequence[date]) -> None:
    """`days`: on which the paper was drawn. Raises Replaced."""
    if drawing and drawing < len(days):
        raise Replaced(day=days[drawing])


class Kept(NamedTuple):
    """The paper's digest, and the code by which it is found: its owner's to know."""

    digest: str
    code: Personal


@dataclass(frozen=True, slots=True)
class Press:
    """Draws what a command has people sign, before the command writes anything. `pen`: takes the command's signature;
    `specimens`: whether it is a demonstration."""

    pen: Pen
    specimens: bool = False

    async def drawn(self, work: UnitOfWork, paper: Paper, place: str) -> bytes:
        """As it would be kept now."""
        own, code = await papers_of(work, paper.edition.act.code), code_of(self.pen.secret, place)
        return await asyncio.to_thread(draw, replace(paper, code=code, templates=own.templates))

    async def keep(self, work: UnitOfWork, owner: UUID, paper: Paper | bytes, place: str) -> Kept:
        """`owner`: under whose key it is kept. `paper`: its bytes, where it was drawn before."""
        code = code_of(self.pen.secret, place)
        if self.pen.use == "trial":
            return Kept("0" * 64, Personal(person=owner, text=code))
        await work.learn_persons([owner])
        if not work.keys.of(owner):  # intake makes a provider's when it starts
            raise Unavailable
        content = paper if isinstance(paper, bytes) else await self.drawn(work, paper, place)
        file = hashlib.sha256(content).hexdigest()
        work.keep(owner, content)
        work.save(IssuedPaper(digest_of(self.pen.secret, code), place, file, owner))
        return Kept(file, Personal(person=owner, text=code))

    async def keep_signed(self, work: UnitOfWork, case: Case, paper: Paper, place: str, signature: str | None) -> Kept:
        """The applicant's paper that one official draws and signs at once. By certificate it is kept without the hour of signing,
        so that it is the same file when its text is asked for and when the signature comes."""
        if self.pen.by_certificate(signature):
            paper = replace(paper, said={**paper.said, "signed": ()})
        kept = await self.keep(work, case.person, paper, place)
        await self.sign(work, case, signature, _text_of(place, kept.digest))
        return kept

    async def sign(self, work: UnitOfWork, case: Case, signature: str | None, *texts: str) -> None:
        """As whoever acts in this unit of work: the applicant, or an official, whose signature outlasts their own erasure. The
        head and the financial agency sign for the organisation that the requisites name. Raises what `Pen.sign` does."""
        if not self.pen.by_certificate(signature):
            return
        provider, organisation = case.registered.provider, None
        party = next((party for party, role in PARTY_ROLES.items() if role == work.who.role), None)
        if party and party != APPLICANT and work.who.provider == provider:
            own = await papers_of(work, case.edition.act.code)
            organisation = requisites_of(case.edition, party, own.requisites).bin
        owner = case.person if party == APPLICANT else office_of(provider)
        await self.pen.sign(work, signature, owner, *texts, organisation=organisation)


def _text_of(place: str, file: str) -> str:
    """What is signed of a paper that has no text of its own."""
    return canonical({"paper": place, "file": file})


async def with_proofs(work: UnitOfWork, paper: Paper, issued: IssuedPaper | None) -> Paper:
    """With the signatures by certificate that it has."""
    text = paper.signed_text or (_text_of(issued.place, issued.file) if issued and issued.file else None)
    if text and (proofs := await proofs_of(work, digest_of_text(text))):
        signed = proven(paper.edition, paper.said.get("signed", ()), proofs)
        return replace(paper, said={**paper.said, "signed": signed}, signed_text=text)
    return paper


def unsigned(paper: Paper) -> Paper:
    """As it is to be signed, where people sign a text that tells the same."""
    return replace(paper, said={**paper.said, "signed": ()}) if paper.signed_text else paper


def with_signatures(file: bytes, paper: Paper) -> bytes:
    """Once anybody has signed, behind the paper a sheet that tells who, and encloses the signed text. Older texts don't name
    the paper's file."""
    if not (paper.signed_text and paper.said["signed"]):
        return file
    said = {
        "number": paper.number,
        "about": {language: name_of("papers", paper.kind, language) for language in ("kk", "ru")},
        "text": list(paper.signed_text.encode()),
        "digest": digest_of_text(paper.signed_text),
        "names_file": hashlib.sha256(file).hexdigest() in paper.signed_text,
        "signed": paper.said["signed"],
    }
    return joined(file, draw(replace(paper, kind="signatures", said=said)))
