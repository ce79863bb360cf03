"""The register of applications over REST."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import PREFIX
from services.intake.account import accounts
from services.intake.account.login import secret_of
from services.intake.finding import views
from services.intake.finding.access import providers_of
from services.intake.finding.commands import Filter, Listing, Search
from services.intake.finding.shown import Counted, Line, counted_shown, page_shown
from services.intake.finding.words import number_in, person_in
from shared.calendar.today import end_of_day
from shared.identity.roles import OFFICIALS, Role
from shared.identity.tokens import Caller
from shared.kernel.work import UnitOfWork
from shared.pagination import Page
from shared.web.access import allow
from shared.web.after import Awaits
from shared.web.idempotency import no_key_needed
from shared.web.language import Spoken
from shared.web.sent import note_opening, reading

Registrar = Annotated[Caller, Depends(allow(*OFFICIALS, Role.AUDITOR, Role.OPERATOR))]

router = APIRouter(
    prefix=f"{PREFIX}/applications", tags=["applications"], dependencies=[Depends(Awaits("applications"))]
)


@router.get("", summary="Applications of the caller's providers, newest first")
async def list_applications(
    request: Request, caller: Registrar, language: Spoken, asked: Annotated[Listing, Query()]
) -> Page[Line]:
    work = await reading(request, caller)
    wanted = asked.wanted(await _open_to(work, caller), work.now)
    if asked.number:
        rows = await views.numbered(work.log, number_in(asked.number) or asked.number, wanted, asked.limit + 1)
    else:
        rows = await views.listed(work.log, wanted, asked.limit + 1)
    return await page_shown(work, rows, asked.limit, wanted.order, language)


@router.get("/counts", summary="How many of these applications there are, how many are overdue, how many due today")
async def count_applications(request: Request, caller: Registrar, asked: Annotated[Filter, Query()]) -> Counted:
    work = await reading(request, caller)
    wanted = asked.wanted(await _open_to(work, caller), work.now)
    return counted_shown(await views.counted(work.log, wanted, work.now, end_of_day(work.now)))


@router.post(
    "/searches",
    summary="Applications by a number, a name or words of their titles",
    dependencies=[Depends(no_key_needed)],
)
async def search(
    request: Request,
    caller: Annotated[Caller, Depends(allow(*OFFICIALS, Role.AUDITOR))],
    language: Spoken,
    asked: Search,
) -> Page[Line]:
    """Whose names are shown is recorded, as if each application had been opened."""
    work = await reading(request, caller)
    wanted = asked.wanted(await _open_to(work, caller), work.now)
    if number := number_in(asked.sought):
        rows = await views.numbered(work.log, number, wanted, asked.limit + 1)
    elif person := person_in(asked.sought):
        account = await accounts.by_number(work, secret_of(request), person)
        filed = (*account.applications, *account.represented, *account.lists) if account and not account.erased else ()
        rows = await views.filed(work.log, filed, wanted, asked.limit + 1)
    else:
        rows = await views.worded(work.log, asked.sought, wanted, asked.limit + 1)
    page = await page_shown(work, rows, asked.limit, wanted.order, language, with_names=True)
    await note_opening(request, caller, [line.id for line in page.items])
    return page


async def _open_to(work: UnitOfWork, caller: Caller) -> list[str]:
    """The offices whose applications the caller may list."""
    own = providers_of(caller)
    return await views.providers(work.log) if own is None else own
