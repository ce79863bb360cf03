"""Papers by the code that stands on them: for whoever holds one, without an account."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from datetime import date
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import BaseModel, Field

from shared.case.case import Case
from shared.case.read_case import case_of
from shared.contracts.schema_names import published_as
from shared.kernel import openings
from shared.kernel.work import UnitOfWork
from shared.papers.codes import IssuedPaper, code_of, digest_of
from shared.papers.drawing import Paper
from shared.refusal import NotFound, Refused
from shared.texts.texts import name_of
from shared.web.access import anyone
from shared.web.language import Spoken
from shared.web.papers import PDF, given
from shared.web.performing import node_of

NOBODY = UUID(int=0)
Finder = Callable[..., Awaitable[Paper]]
"""Gives the paper as it stands now, from the request, a unit of work, which drawing of it is asked for (None: of before papers
were kept, the one that stands), and where it belongs.
Raises NotFound, NotCompleteYet, Replaced."""


class NotCompleteYet(Refused):
    """The paper was drawn, but not everybody has signed it, or it wasn't issued."""


class NeverCompleted(Refused):
    """The contract was declined, or closed unsigned."""


@published_as("shared__web__papers_by_code__SignatureShown")
class SignatureShown(BaseModel):
    name: str = Field(examples=["Гүлнар Омарова"])
    at: str = Field(description="The day and the hour, in words")


@published_as("shared__web__papers_by_code__PaperShown")
class PaperShown(BaseModel):
    """A paper that stands."""

    kind: str = Field(examples=["contract"])
    title: str = Field(examples=["шарт"])
    number: str | None = Field(examples=["KRG/2019/000001"])
    provider: str = Field(description="Who gave it out")
    drawn: date
    signed: list[SignatureShown]


def papers_by_code(prefix: str, finders: Mapping[str, Finder]) -> APIRouter:
    """`finders`: by the kind with which a paper's place begins; each takes the rest of the place."""
    router = APIRouter(prefix=f"{prefix}/papers/codes/{{code}}", tags=["papers"], dependencies=[Depends(anyone)])

    async def found(request: Request, code: str) -> tuple[Paper, IssuedPaper]:
        work = await node_of(request).work()
        issued = await work.find(IssuedPaper, IssuedPaper.create_id(digest_of(request.app.state.secret, code)))
        if issued is None:
            raise NotFound
        place, _, drawing = issued.place.partition("#")
        kind, *of = place.split("/")
        return await finders[kind](request, work, int(drawing or 1) if issued.file else None, *of), issued

    @router.get("", summary="Which paper has this code")
    async def show(request: Request, code: str, language: Spoken) -> PaperShown:
        """Whoever holds the paper may know: nobody guesses 65 bits."""
        paper, _ = await found(request, code)
        told = "kk" if language == "kk" else "ru"  # as papers have it
        return PaperShown(
            kind=paper.kind,
            title=name_of("papers", paper.kind, language),
            number=paper.number,
            provider=getattr(paper.edition.procedure.provider.title, language),
            drawn=paper.drawn,
            signed=[SignatureShown(name=s["name"], at=s["at"][told]) for s in paper.said.get("signed", ())],
        )

    @router.get("/file", summary="The paper with this code, as it stands now", **PDF)
    async def read(request: Request, code: str) -> Response:
        paper, issued = await found(request, code)
        return await given(request, replace(paper, code=code_of(request.app.state.secret, issued.place)), issued)

    return router


async def opened(request: Request, work: UnitOfWork, application: str) -> Case:
    """The case, for a paper of it. That it was opened is recorded, by nobody who is known. Raises NotFound for an applicant who
    was erased, whose papers are gone."""
    case = await case_of(work, UUID(application))
    if case.registered.applicant.name.text is None:
        raise NotFound
    await openings.record(work.log.pool, NOBODY, [case.application], request.scope["route"].path)
    return case
