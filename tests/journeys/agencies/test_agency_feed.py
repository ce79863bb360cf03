"""An agency reads whole cases from its feed. `tests/intake/agencies/feed` checks the same on recorded cases, which is quicker."""

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from tests.intake.agencies.feed.reading import SOZAK, list_names, read_to_the_end
from tests.journeys.filing import SIGNER_BY_PARTY, convene_sitting, create_registered_application
from tests.journeys.installation import Installation, Json
from tests.support.agencies import AGENCIES_API, add_agency


async def read_case_events(
    installation: Installation, application: str, *rights: str, **settings: object
) -> list[Json]:
    await installation.wait_until_consistent(application)
    events, _ = await read_to_the_end(
        await (await add_agency(installation.operator, *rights, **settings)).log_in(), limit=1000
    )
    return [event for event in events if event["subject"] == application]


@pytest.mark.exhaustive
async def test_ministry_sees_each_action_of_a_hardship_case_and_no_sum(installation: Installation) -> None:
    published, example_case = load_example_case(SOZAK, "papers-asked")
    stage = await installation.get_stage(SOZAK, parse_local_time(example_case.acts[0].at, published.edition.act.zone))
    driver = ExampleCaseDriver(stage, example_case)
    await driver.play_all_actions()
    events = await read_case_events(installation, driver.application, "cases", "terms", procedures=[SOZAK])
    actions = ["send", "household", "income", "conclusion", "decision", "notice"]
    assert list_names(events) == ["case.registered", *actions, "case.ended"]
    assert [event["data"]["late"] for event in events[1:-1]] == [False] * len(actions)
    assert not any("sum" in event["data"] for event in events)


@pytest.mark.exhaustive
async def test_treasury_gets_the_corrected_sum_of_a_grant(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await installation.send_ok(
        "clerk", f"{filing.path}/corrections", {"reason": "A typo", "project": {"amount": "2500000.00"}}
    )
    sitting = await (await convene_sitting(installation, await filing.admit())).call_roll()
    await sitting.discuss()
    await sitting.vote(dict.fromkeys(("chair", "member-1", "member-2"), "for"))
    await sitting.decide()
    await sitting.draft_protocol()
    await sitting.sign("member-1", "member-2")
    await sitting.approve()
    await filing.notify_applicant()
    for party in (*SIGNER_BY_PARTY, "applicant"):
        await filing.sign_contract(party)
    _, ended, ordered = await read_case_events(installation, filing.id, "cases", "pay")
    assert (ended["data"]["outcome"], ended["data"]["sum"]) == ("contract", "2500000.00")
    assert (ordered["data"]["lines"], ordered["data"]["sum"]) == (1, "2500000.00")


async def test_installation_serves_the_description_of_the_events(installation: Installation) -> None:
    response = await installation.http.get(f"{AGENCIES_API}/asyncapi.yaml")
    assert response.headers["content-type"].startswith("application/yaml")
    assert "reglament.case.ended.v1" in response.text
