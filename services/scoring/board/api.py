"""The route of the board."""

from fastapi import APIRouter, Request

from services.scoring.access import API_PREFIX, CallerWithReadAccess
from services.scoring.board.projections import read_board
from services.scoring.board.schemas import Board
from services.scoring.evaluation.sheet_api import YearQuery
from services.scoring.fresh import WAIT_FOR_PROJECTIONS_IF_REQUESTED
from shared.web.command_execution import get_service_node

router = APIRouter(prefix=API_PREFIX, tags=["evaluations"])


@router.get(
    "/board",
    summary="Get a year's state bodies, each with its sheets' next steps, deadlines and points",
    dependencies=[WAIT_FOR_PROJECTIONS_IF_REQUESTED],
)
async def get_board(request: Request, caller: CallerWithReadAccess, period: YearQuery = None) -> Board:
    """If `period` is absent or has no evaluations, the board shows the latest year that has some."""
    node = get_service_node(request)
    return await read_board(node.store.pool, caller, period, await node.read_clock())
