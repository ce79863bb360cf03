"""A draft as its holder reads it: what each part says, and what is still asked for."""

from collections.abc import Iterable
from typing import Any, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.application.offers import POWER_OF_ATTORNEY, settlements
from services.intake.draft.content import asked_from_home
from services.intake.draft.handlers import Draft
from shared.kernel.documents import Kept
from shared.procedure.act import Edition
from shared.procedure.calls import Call, instant
from shared.procedure.words import field_of, words_of
from shared.texts.commands import choice_titles, command_text, field_texts
from shared.texts.languages import Language
from shared.web.offers.shown import Blocked, Said

State = Literal["done", "asked", "if-any"]
OWN = ("kind", "name", "phone", "email", "language", "unit", "household")
PARTS = {
    "applicant": "give-own-data",
    "project": "give-project",
    "documents": "give-documents",
    "representative": "give-draft-representative",
}
"""Each with what fills it in."""


class DraftLine(BaseModel):
    """One of somebody's drafts. `handed_in`: signed at this legal instant, it waits for the authority."""

    id: UUID
    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    service: str = Field(description="What people call the procedure", examples=["Grant for a new business idea"])
    saved: AwareDatetime = Field(description="System time of the last change")
    handed_in: AwareDatetime | None
    refused: Blocked | None = Field(description="Why it came back after it was handed in")


class ScanShown(BaseModel):
    """A document of the package; `digest`: of its scan, once there is one."""

    code: str
    title: str
    needed: bool
    digest: str | None
    size: int | None = Field(description="Bytes")


class PartShown(BaseModel):
    """`command`: fills it in. `if-any`: it may stay empty."""

    command: str = Field(examples=["give-project"])
    title: str = Field(examples=["Project"])
    state: State
    says: list[Said]


class DraftShown(DraftLine):
    """`digest`: of all that would be filed."""

    digest: str
    parts: list[PartShown]
    documents: list[ScanShown]
    complete: bool
    opens: AwareDatetime | None = Field(
        description="Of the next call, where applications are taken in calls and none is open"
    )
    closes: AwareDatetime | None = Field(description="Of the call that is open")


def line(draft: Draft, language: Language) -> DraftLine:
    content, edition = draft.content, draft.edition
    return DraftLine(
        id=draft.id,
        procedure=edition.code,
        service=getattr(words_of(edition).short, language),
        saved=draft.saved,
        handed_in=content.handed_in and content.handed_in.at.astimezone(edition.days.zone),
        refused=Blocked(**content.refused[language]._asdict()) if content.refused else None,
    )


def draft_shown(
    draft: Draft, scans: dict[str, Kept], call: tuple[Call | None, Call | None], language: Language
) -> DraftShown:
    """`scans`: those that are there, by digest; `call`: the one that is open, and the next."""
    content, edition = draft.content, draft.edition
    lacks, zone = content.lacks(edition.procedure), edition.act.zone
    now, following = call
    return DraftShown(
        **line(draft, language).model_dump(),
        digest=content.digest(),
        parts=_parts(draft, lacks, language),
        documents=_documents(draft, lacks.get("documents", ()), scans, language),
        complete=not lacks,
        opens=instant(following.opens, zone) if following and not now else None,
        closes=instant(now.closes, zone) if now else None,
    )


def _parts(draft: Draft, lacks: dict[str, list[str]], language: Language) -> list[PartShown]:
    content, state = draft.content, {part: "asked" if part in lacks else "done" for part in PARTS}
    said = {
        "applicant": _own(draft.edition, content.applicant, language),
        "project": _project(draft.edition, content.project, language),
        "documents": [],
        "representative": _representative(content.representative, language),
    }
    if not content.representative:
        state["representative"] = "if-any"
    return [
        PartShown(command=command, title=command_text(command, language).title, state=state[part], says=said[part])
        for part, command in PARTS.items()
        if part != "representative" or any(one.code == POWER_OF_ATTORNEY for one in draft.edition.procedure.documents)
    ]


def _own(edition: Edition, said: dict[str, Any] | None, language: Language) -> list[Said]:
    if said is None:
        return []
    told = said | {name: choice_titles([said[name]], language)[said[name]] for name in ("kind", "language")}
    told["unit"] = settlements(edition, language).get(said["unit"])
    told["household"] = ", ".join(one["name"] for one in said["household"])
    return [
        Said(title=_title("give-own-data", name, language), value=told[name], format=None) for name in OWN if told[name]
    ]


def _project(edition: Edition, said: dict[str, str] | None, language: Language) -> list[Said]:
    return [
        Said(title=getattr(field_of(edition, name), language), value=text, format="money" if name == "amount" else None)
        for name, text in (said or {}).items()
        if text
    ]


def _representative(said: dict[str, Any] | None, language: Language) -> list[Said]:
    told = {"representative": said["name"], "number": said["number"], "until": said["until"]} if said else {}
    return [
        Said(title=_title("give-draft-representative", name, language), value=text, format=None)
        for name, text in told.items()
        if text
    ]


def _title(command: str, field: str, language: Language) -> str:
    return str(field_texts(command, field, language)["title"])


def _documents(draft: Draft, lacking: Iterable[str], scans: dict[str, Kept], language: Language) -> list[ScanShown]:
    titles, given = words_of(draft.edition).documents, draft.content.documents
    asked = asked_from_home(draft.edition.procedure)
    needed = {document.code for document in asked if document.required} | set(lacking)
    found = [(document.code, given.get(document.code)) for document in asked]
    return [
        ScanShown(
            code=code,
            title=getattr(titles[code].title, language),
            needed=code in needed,
            digest=digest,
            size=scans[digest].size if digest in scans else None,
        )
        for code, digest in found
    ]
