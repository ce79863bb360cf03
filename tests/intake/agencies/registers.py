"""Sets up the state registers and fees about which intake asks questions."""

import json
from functools import cache

from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from tests.intake.intake_client import IDEAS_PROCEDURE, IntakeClient
from tests.support.agencies import AddedAgency, add_agency

PAID_PROCEDURE = "karaganda-2019/paid-ideas"


@cache
def add_fee(procedure: str, *refuses: str) -> PublishedEdition:
    edition = json.loads(load_all_editions()[IDEAS_PROCEDURE].text)
    title = {"kk": "Төленбеген", "ru": "Не оплачено", "en": "Not paid"}
    edition["procedure"]["refusal_grounds"].append({"code": "unpaid", "title": title, "paragraph": "annex 2 §9.8"})
    fee = {"mci": "2", "ground": "unpaid", "paragraph": "annex 2 §9.6"} | ({"refuses": refuses} if refuses else {})
    edition["procedure"] |= {"code": procedure.partition("/")[2], "fee": fee}
    return parse_edition(canonical(edition))


async def add_register(counter: IntakeClient, *questions: str, procedure: str = IDEAS_PROCEDURE) -> AddedAgency:
    return await add_agency(counter.operator, "answers", questions=questions, procedures=[procedure], title="KGD")


async def read_case(counter: IntakeClient, application: str) -> Case:
    return await load_case(await counter.node.begin_unit_of_work(), application)
