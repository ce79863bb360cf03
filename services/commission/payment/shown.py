"""What a provider pays, as its officials see it."""

from datetime import date
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.entitlement.budget import Budget
from services.commission.entitlement.domain import Entitlement
from services.commission.entitlement.payee import payee_of
from services.commission.entitlement.payer import Payer
from services.commission.entitlement.shown import BudgetShown, budget_shown
from services.commission.payment import views
from services.commission.payment.handlers import book_of
from shared.case.case import Case
from shared.case.giving import told
from shared.case.standing import debt, in_kind, stop_titles
from shared.kernel.work import UnitOfWork
from shared.texts.languages import Language


class PayerShown(BaseModel):
    """`due`: by today, in tenge; `owed`: overpaid and not back yet; `counts`: how many entitlements each part has."""

    provider: str
    title: str
    due: str = Field(examples=["636300.00"])
    owed: str
    counts: dict[views.Part, int]


class PayListShown(BaseModel):
    number: int
    people: int
    sum: str
    at: AwareDatetime


class PaymentsShown(PayerShown):
    """`budgets`: of this year and the next, as far as they are set; `pay_lists`: the newest first."""

    budgets: dict[int, BudgetShown]
    pay_lists: list[PayListShown]


class EntitlementShown(BaseModel):
    """Personal texts are empty once somebody was erased. `gives`: what and how much, in words; `goods`: it is given
    in kind; `due`: by today, for these `months`; `next`: the first month that is still to be paid; `stopped`: why."""

    id: UUID
    provider: str
    application: UUID
    number: str = Field(description="Of the case")
    name: str
    iin: str
    account: str
    gives: dict[str, str]
    goods: bool
    due: str
    months: list[date]
    next: date | None
    paid: list[date]
    stopped: str | None
    since: date | None
    overpaid: str
    returned: str
    owed: str


async def payer_shown(work: UnitOfWork, payer: Payer, language: Language) -> PayerShown:
    totals = await views.totals(work.log, payer.code, payer.today)
    return PayerShown(
        provider=payer.code,
        title=getattr(payer.title, language),
        due=f"{totals['sum']:.2f}",
        owed=f"{totals['owed']:.2f}",
        counts={part: totals[part] for part in views.PARTS},
    )


async def payments_shown(work: UnitOfWork, payer: Payer, language: Language) -> PaymentsShown:
    budgets = [await work.find(Budget, Budget.create_id(payer.code, year)) for year in payer.years]
    booked = reversed((await book_of(work, payer.code)).lists)
    return PaymentsShown(
        **dict(await payer_shown(work, payer, language)),
        budgets={budget.year: budget_shown(budget) for budget in budgets if budget},
        pay_lists=[
            PayListShown(number=b.number, people=b.people, sum=b.sum, at=b.at.astimezone(payer.zone)) for b in booked
        ],
    )


def entitlement_shown(case: Case, found: Entitlement, today: date, language: Language) -> EntitlementShown:
    payee, now, months = payee_of(case, found), found.standing, found.due(today)
    return EntitlementShown(
        id=found.key,
        provider=case.registered.provider,
        application=case.application,
        number=case.registered.number,
        name=payee.name,
        iin=payee.number,
        account=payee.account,
        gives={name: said[language] for name, said in told(case.procedure, found.gives).items()},
        goods=in_kind(case),
        due=f"{found.sum_of(months):.2f}",
        months=list(months),
        paid=sorted(found.paid),
        stopped=now.ground and stop_titles(case, language)[now.ground],
        since=now.since,
        next=min(now.due, default=None),
        **debt(found.gives, now, found.paid),
    )
