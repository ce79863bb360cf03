"""Baseline: a conventional FastAPI and SQLAlchemy app with one row per case and one journal row per step.

`python -m tests.benchmarks.table` serves it on its own PostgreSQL and prints its port.
"""

import asyncio
from collections.abc import AsyncIterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Annotated, Any, Literal
from uuid import UUID, uuid4

import jwt
import uvloop
from fastapi import Depends, FastAPI, Header, HTTPException, Request
from fastapi.responses import HTMLResponse
from jinja2 import Template
from pydantic import AwareDatetime, BaseModel, Field
from sqlalchemy import DateTime, ForeignKey, func, select
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.ext.asyncio import AsyncSession, async_sessionmaker, create_async_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

from reglament.http_server import bind_socket, serve_app
from tests.benchmarks.postgres import server

SECRET = jwt.Key.load("a secret of the benchmarks, long enough", "HS256")
STEPS = ("registration", "admission", "sitting", "roll-call", "discussion", "vote-1", "vote-2", "vote-3", "decision")
STEP_TIME_LIMIT = timedelta(days=10)
CASE_PAGE = Template(Path(__file__).with_name("table_page.html").read_text(), autoescape=True)


class Base(DeclarativeBase):
    type_annotation_map = {datetime: DateTime(timezone=True), dict[str, Any]: JSONB}


class Case(Base):
    __tablename__ = "cases"
    id: Mapped[UUID] = mapped_column(primary_key=True)
    done: Mapped[int]
    package: Mapped[dict[str, Any]]
    due: Mapped[datetime] = mapped_column(index=True)


class JournalEntry(Base):
    __tablename__ = "journal"
    id: Mapped[int] = mapped_column(primary_key=True)
    case: Mapped[UUID] = mapped_column(ForeignKey("cases.id"), index=True)
    step: Mapped[str]
    official: Mapped[str]
    given: Mapped[dict[str, Any]]
    at: Mapped[datetime]


class Opening(Base):
    __tablename__ = "openings"
    id: Mapped[int] = mapped_column(primary_key=True)
    case: Mapped[UUID] = mapped_column(ForeignKey("cases.id"), index=True)
    official: Mapped[str]
    at: Mapped[datetime]


class Applicant(BaseModel):
    kind: Literal["entrepreneur", "legal-entity"]
    number: str = Field(pattern=r"^\d{12}$")
    name: str = Field(min_length=1, max_length=300)
    phone: str
    email: str
    language: Literal["kk", "ru", "en"]


class Document(BaseModel):
    code: str
    sheets: int = Field(gt=0)


class Package(BaseModel):
    procedure: str
    receipt: AwareDatetime
    applicant: Applicant
    project: dict[str, str]
    documents: list[Document]
    consent: Literal[True]


class Step(BaseModel):
    at: AwareDatetime
    reasons: str


def authenticate_official(authorization: Annotated[str, Header()]) -> str:
    """Return the subject of the bearer token, or respond with 401."""
    try:
        return str(jwt.decode(authorization.removeprefix("Bearer "), SECRET)["sub"])
    except jwt.InvalidTokenError as error:
        raise HTTPException(401) from error


async def open_session(request: Request) -> AsyncIterator[AsyncSession]:
    async with request.app.state.sessions() as opened:
        yield opened


Official = Annotated[str, Depends(authenticate_official)]
Session = Annotated[AsyncSession, Depends(open_session)]
app = FastAPI()


@app.post("/cases", status_code=201)
async def register(given: Package, by: Official, session: Session) -> dict[str, Any]:
    now = datetime.now(UTC)
    case = Case(id=uuid4(), done=1, package=given.model_dump(mode="json"), due=now + STEP_TIME_LIMIT)
    session.add(case)
    await session.flush()
    session.add(JournalEntry(case=case.id, step=STEPS[0], official=by, given={}, at=now))
    await session.commit()
    return {"id": case.id}


@app.post("/cases/{id}/{step}")
async def do(id: UUID, step: str, given: Step, by: Official, session: Session) -> dict[str, Any]:
    """Perform the next step of a case under a row lock, and add it to the journal."""
    case = await session.get(Case, id, with_for_update=True)
    if case is None:
        raise HTTPException(404)
    if STEPS[case.done : case.done + 1] != (step,):
        raise HTTPException(409, "not its turn")
    now = datetime.now(UTC)
    case.done, case.due = case.done + 1, now + STEP_TIME_LIMIT
    session.add(JournalEntry(case=id, step=step, official=by, given=given.model_dump(mode="json"), at=now))
    await session.commit()
    return {"id": id}


@app.get("/cases/{id}")
async def state(id: UUID, by: Official, session: Session) -> dict[str, Any]:
    case = await session.get(Case, id)
    if case is None:
        raise HTTPException(404)
    journal = await session.scalars(select(JournalEntry).where(JournalEntry.case == id).order_by(JournalEntry.id))
    steps = [{"step": entry.step, "official": entry.official, "at": entry.at} for entry in journal]
    return {"id": id, "package": case.package, "due": case.due, "steps": steps}


@app.get("/pages/cases/{id}")
async def show_case(id: UUID, by: Official, session: Session) -> HTMLResponse:
    """Render a case's page from five queries, and log the access."""
    case, now = await session.get(Case, id), datetime.now(UTC)
    if case is None:
        raise HTTPException(404)
    journal = await session.scalars(select(JournalEntry).where(JournalEntry.case == id).order_by(JournalEntry.id))
    openings = await session.scalars(select(Opening).where(Opening.case == id).order_by(Opening.id.desc()).limit(10))
    others = await session.scalars(select(Case).order_by(Case.due).limit(50))
    overdue = await session.scalar(select(func.count()).select_from(Case).where(Case.due < now))
    page = CASE_PAGE.render(case=case, journal=journal, openings=openings, others=others, overdue=overdue, official=by)
    session.add(Opening(case=id, official=by, at=now))
    await session.commit()
    return HTMLResponse(page)


async def main() -> None:
    with server() as postgres:
        engine = create_async_engine(
            postgres.build_database_dsn("postgres").replace("postgresql:", "postgresql+asyncpg:"), pool_size=16
        )
        async with engine.begin() as connection:
            await connection.run_sync(Base.metadata.create_all)
        app.state.sessions = async_sessionmaker(engine, expire_on_commit=False)
        with bind_socket("127.0.0.1", 0) as listener:
            async with serve_app(app, listener) as serving:
                print(listener.getsockname()[1], flush=True)
                await serving


if __name__ == "__main__":
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(main())
