"""A family benefit pays 100 tenge for each person, once or from April to July 2016."""

from uuid import UUID

from shared.case.money.payment_status import get_granted_sum_by_month
from shared.case.money.recalculations import get_current_benefit
from tests.commission.calculated import MONTHLY, NAMED
from tests.commission.district import IINS, District
from tests.commission.office import HEAD
from tests.commission.successors import TITLE, grant, load_current_case

FIELDS = [{"code": "household", "type": "rows", "fields": [{"code": "share", "type": "tenge", **NAMED}], **NAMED}]
BENEFITS = [
    {"code": "monthly", "amount": "sum(household.share)", "family": True, "times": 4, **MONTHLY},
    {"code": "once", "amount": "sum(household.share)", "family": True, **TITLE},
]
CHILD = 9


def build_answers(people: int) -> dict[str, str]:
    return {f"household.{row}.share": "100.00" for row in range(1, people + 1)}


async def grant_family(district: District, *people: int, what: str = "monthly") -> UUID:
    application = await district.create_application(*people, answers=build_answers(len(people)))
    assert await grant(district, application, what) is None
    return application


async def move(district: District, application: UUID, month: int, *members: int, **fields: object) -> str | None:
    """Recalculate for the applicant and these members. Return the error code if that is refused."""
    household = [{"number": IINS[member], "name": "Айгүл Серікқызы Омарова"} for member in members]
    body = {"since": f"2016-{month:02}-01", "answers": build_answers(len(members) + 1), "household": household}
    path = f"/determinations/{application}/recalculations"
    response = await district.office.post(HEAD, path, reasons="-", total_confirmed=True, **body | fields)
    return None if response.is_success else str(response.json()["code"])


async def get_sums(district: District, application: UUID) -> dict[int, int]:
    gives = get_current_benefit(await load_current_case(district, application))
    assert gives
    return {month.month: int(amount) for month, amount in get_granted_sum_by_month(gives).items()}
