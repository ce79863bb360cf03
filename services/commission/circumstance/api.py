"""What became of people whom a provider pays, over HTTP."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, File, Form, Request, Response, UploadFile

from services.commission.access import OF_PROVIDER, PREFIX, must_serve
from services.commission.circumstance import by_hand, handlers, registry, upload
from services.commission.circumstance.commands import LiftCircumstance, TellCircumstance
from services.commission.circumstance.refusals import WrongRegistry
from services.commission.entitlement.api import ByExecutor, Key, Reader
from services.commission.entitlement.commands import ResumePayments, StopPayments
from shared.tables.check import WrongTable
from shared.tables.xlsx import XLSX
from shared.web.language import Spoken
from shared.web.openapi import file
from shared.web.overload import Turns
from shared.web.performing import Accepted
from shared.web.tables import wrong_cells

LARGER_BODIES = {f"{PREFIX}/payments/[^/]+/circumstances/tables": 60}
TURNS = Turns(2, wait=10)

router = APIRouter(prefix=PREFIX + "/payments/{provider}/circumstances", tags=["payments"])
of_one = APIRouter(prefix=PREFIX + "/entitlements/{entitlement}", tags=["entitlements"])


@router.post("", status_code=201, summary="Tell that somebody died, or left: all that they are given stops")
async def tell(provider: str, request: Request, by: ByExecutor, command: TellCircumstance) -> Accepted:
    entry = registry.Entry(iin=command.number, since=command.since)
    return await by.perform(handlers.tell, request.app.state.secret, provider, command.ground, [entry])


@router.post("/tables", status_code=201, summary="The same of all in a registry's table", dependencies=[Depends(TURNS)])
async def tell_all(
    provider: str,
    request: Request,
    by: ByExecutor,
    ground: Annotated[str, Form(max_length=64)],
    table: Annotated[UploadFile, File()],
) -> Accepted:
    try:
        return await upload.take(by, provider, ground, table)
    except WrongTable as wrong:
        return wrong_cells(request, WrongRegistry(problems=len(wrong.checked.problems)), wrong)  # type: ignore[return-value]


@router.post("/lifted", status_code=201, summary="Tell that it was a mistake, or is so no longer")
async def lift(provider: str, request: Request, by: ByExecutor, command: LiftCircumstance) -> Accepted:
    return await by.perform(handlers.lift, request.app.state.secret, provider, command)


@router.get("/template.xlsx", summary="An empty table to fill in", response_class=Response, responses=file(XLSX))
async def empty_table(provider: str, caller: Reader, language: Spoken) -> Response:
    must_serve(caller, provider, *OF_PROVIDER)
    made = await asyncio.to_thread(registry.empty, language)
    return Response(made, media_type=XLSX, headers={"Content-Disposition": "attachment; filename=registry.xlsx"})


@of_one.post("/stop", status_code=201, summary="Stop the payments from the month in which the ground arose")
async def stop(entitlement: Key, by: ByExecutor, command: StopPayments) -> Accepted:
    return await by.perform(by_hand.stop, entitlement, command)


@of_one.post("/resumption", status_code=201, summary="Take back a stop that was a mistake")
async def resume(entitlement: Key, by: ByExecutor, command: ResumePayments) -> Accepted:
    return await by.perform(by_hand.resume, entitlement, command)
