"""The board of one year: every state body with its sheets. It is the home page of all who take part in evaluations."""

import asyncio
from collections import Counter
from collections.abc import Callable, Iterable
from datetime import datetime

from pydantic import BaseModel
from starlette.responses import Response

from services.portal.evaluation.evaluations import fetch_evaluation_sheet_titles, paginate
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.visit import PortalRequestContext
from shared.texts.spelling import split_into_search_words
from shared.texts.texts import load_display_names

STATE_BODIES_PER_PAGE = 20
NOT_BEGUN = "not-begun"
STEPS_BY_BATCH = {
    "compute-points": ("closing", "computation"),
    "send-sheet": ("sending",),
    "record-sheet-delivery": ("delivery",),
    "approve-sheet": ("approval",),
}
"""The commands that run on many sheets at once, each with what its sheets wait for."""


class BoardSheet(BaseModel):
    """The fields of the API's `BoardSheet`. Dates stay text, as the page formatter takes them."""

    id: str
    stage: str
    since: datetime
    version: int
    awaits: str | None = None
    turn: str | None = None
    incomplete: int | None = None
    delivery: dict[str, str] | None = None
    due: str | None = None
    points: int | None = None
    max: int | None = None
    digest: str | None = None

    @property
    def first_day(self) -> str:
        """The day on which the current stage began."""
        return self.since.astimezone(DEFAULT_TIME_ZONE).date().isoformat()


class BoardBody(BaseModel):
    id: str
    bin: str
    name: dict[str, str]
    sheets: dict[str, BoardSheet]

    def list_steps(self, parts: Iterable[str]) -> list[str | None]:
        return [self.sheets[part].awaits if part in self.sheets else NOT_BEGUN for part in parts]

    def keep_sheets(self, is_wanted: Callable[[BoardSheet], bool]) -> BoardBody:
        return self.model_copy(update={"sheets": {part: s for part, s in self.sheets.items() if is_wanted(s)}})


class Board(BaseModel):
    period: int | None
    periods: list[int]
    bodies: list[BoardBody]


async def fetch_board(visit: PortalRequestContext) -> Board:
    """Fetch the year that the URL names, with the bodies that match its search, sorted by name."""
    query = visit.request.query_params
    year = query.get("year", "")
    period = year if len(year) == 4 and year.isascii() and year.isdecimal() and "2000" <= year < "9999" else None
    board = Board.model_validate(await visit.api.read("/api/scoring/v1/board", period=period, fresh=True))
    words = split_into_search_words(query.get("named", "")[:200])
    found = (body for body in board.bodies if _matches_search(body, words))
    board.bodies = sorted(found, key=lambda body: body.name[visit.language].casefold())
    return board


def _matches_search(body: BoardBody, words: Iterable[str]) -> bool:
    text = " ".join([body.bin, *split_into_search_words(" ".join(body.name.values()))])
    return all(word in text for word in words)


async def board_page(visit: PortalRequestContext) -> Response:
    """The tabs and the batches count the sheets of all pages."""
    board = await fetch_board(visit)
    commands, parts = await asyncio.gather(
        visit.api.read("/api/scoring/v1/evaluations/commands"), fetch_evaluation_sheet_titles(visit)
    )
    counts = Counter(step for body in board.bodies for step in body.list_steps(parts))
    awaits = visit.request.query_params.get("awaits", "")
    awaits = awaits if awaits in counts else ""
    bodies = [body for body in board.bodies if not awaits or awaits in body.list_steps(parts)]
    bodies, next_offset = paginate(visit, bodies, STATE_BODIES_PER_PAGE)
    titles = {code: name.render(visit.language, {}) for code, name in load_display_names("awaited").items()}
    titles = {NOT_BEGUN: visit.translate("sheet-not-begun"), **titles}
    batches = {name: sum(counts[step] for step in steps) for name, steps in STEPS_BY_BATCH.items()}
    waiting = {name: count for name, count in batches.items() if count and "evaluator" in visit.roles}
    return visit.render_page(
        "evaluation/board.html",
        board=board,
        named=visit.request.query_params.get("named", ""),
        awaits=awaits,
        has_undelivered="record-sheet-delivery" in waiting,
        tabs=[("", visit.translate("all"), counts.total()), *((c, title, counts[c]) for c, title in titles.items())],
        batches={name: count for name, count in waiting.items() if not awaits or awaits in STEPS_BY_BATCH[name]},
        commands=[c for c in commands if not c["item"]],
        renamings={c["item"]: c for c in commands if c["item"]},
        titles=parts,
        bodies=bodies,
        next=next_offset,
    )
