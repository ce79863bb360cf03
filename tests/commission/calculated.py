"""Applications with typed answers, for benefits that have a formula."""

from uuid import UUID

from services.commission.payments.journal.subscription import get_journal
from shared.contracts.commission import ApplicationDetermined
from tests.commission.district import District
from tests.commission.office import HEAD
from tests.commission.successors import TITLE, load_current_case

NAMED = {"title": TITLE["title"]}
COLUMNS = [{"code": "tag", "type": "text", **NAMED}]
FIELDS = [
    {"code": "rate", "type": "tenge", "title": {"kk": "Мөлшерлеме", "ru": "Ставка", "en": "Rate"}},
    {"code": "animals", "type": "rows", "fields": COLUMNS, **NAMED},
]
MONTHLY = {"every": "month", **TITLE}


async def apply(district: District, person: int = 0, *tags: str, rate: str = "1000") -> UUID:
    rows = {f"animals.{row}.tag": tag for row, tag in enumerate(tags, 1)}
    return await district.create_application(person, answers={"rate": rate, "animals": str(len(tags)), **rows})


async def get_decision(district: District, application: UUID) -> ApplicationDetermined:
    decision = (await load_current_case(district, application)).get_latest_event(ApplicationDetermined)
    assert decision
    return decision


async def list_payments(district: District, application: UUID) -> list[tuple[int, str]]:
    gives = (await get_decision(district, application)).gives
    assert gives
    return [(payment.month.month, payment.sum) for payment in gives.schedule or ()]


async def require_journal_to_agree(district: District) -> None:
    await district.office.wait_until_processed()
    after: str | None = ""
    while after is not None:
        problems, after = await get_journal(district.office.node).check(after, 100)
        assert problems == [], problems


async def recalculate(
    district: District, application: UUID, since: str, *tags: str, rate: str, **fields: bool
) -> str | None:
    """Return the error code if it is refused. In 2016 the law asked for no hearing."""
    answers = {"rate": rate, **{f"animals.{row}.tag": tag for row, tag in enumerate(tags, 1)}}
    path = f"/determinations/{application}/recalculations"
    response = await district.office.post(
        HEAD, path, since=since, answers=answers, reasons="-", total_confirmed=True, **fields
    )
    return None if response.is_success else str(response.json()["code"])
