"""What the portal says about a service's calls and ceiling, with the intake service behind it."""

import json
from typing import Any

from services.intake.main import publish_editions
from shared.contracts.canonical import canonical
from shared.procedure.editions import load_all_editions, parse_edition
from tests.intake.intake_client import IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.intake.regulations.publishing import GRANTS_PROCEDURE
from tests.portal.stubs import portal_browser


def load_grants() -> Any:
    return json.loads(load_all_editions()[GRANTS_PROCEDURE].text)


async def publish_and_read_page(counter: IntakeClient, edition: object) -> str:
    await publish_editions(counter.node, [parse_edition(canonical(edition))])
    return (await portal_browser(counter.client).get(f"/services/{GRANTS_PROCEDURE}?lang=en")).raise_for_status().text


async def test_nobody_is_invited_to_apply_after_the_last_call(visitor: OnlineApplicant) -> None:
    edition = load_grants()
    del edition["procedure"]["calls"]["announced"][1:]
    page = await publish_and_read_page(visitor.counter, edition)
    assert "The call for applications closed on 15 November" in page
    assert 'class="button" href="/login' not in page
    await visitor.start_draft(GRANTS_PROCEDURE)
    assert (await visitor.get_draft())["outside_call"]


async def test_ceiling_that_depends_on_the_answers_is_not_denied(counter: IntakeClient) -> None:
    edition = load_grants()
    edition["procedure"]["asks"] = {"amount": "min(5000000, cost)", "paragraph": "§5"}
    title = dict.fromkeys(("kk", "ru", "en"), "Cost")
    edition["procedure"]["form"]["fields"] = [{"code": "cost", "type": "tenge", "title": title, "assumed": True}]
    assert "The regulation sets a ceiling" in await publish_and_read_page(counter, edition)
