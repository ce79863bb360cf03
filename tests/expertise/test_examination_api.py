"""Who may examine a project, and who may learn of its examination."""

from shared.identity.roles import Role
from tests.expertise.driver import COLLEAGUE, EXECUTOR, INSTITUTE_HEAD, LEAD, SENT_AT, ExpertiseDriver, build_findings
from tests.support.service_driver import get_refusal


async def test_institute_grants_a_withdrawal(expertise: ExpertiseDriver) -> None:
    application = await expertise.create_sent_project()
    await expertise.ask_to_withdraw(application)
    await expertise.wait_until_processed()
    ended = (await expertise.load_case(application)).progress.ended
    assert ended
    assert (ended.status, ended.ending_event.source) == ("withdrawn", "expertise")


async def test_other_providers_official_cannot_learn_if_an_examination_exists(expertise: ExpertiseDriver) -> None:
    application = await expertise.create_registered_project()
    response = await expertise.get(expertise.create_official(Role.EXECUTOR, "elsewhere"), f"/expertises/{application}")
    assert get_refusal(response) == (403, "not-your-provider")


async def test_applicant_cannot_be_assigned_as_an_expert(expertise: ExpertiseDriver) -> None:
    applicant = application = await expertise.create_sent_project()
    response = await expertise.post(
        INSTITUTE_HEAD, f"/expertises/{application}/experts", experts=[applicant], lead=applicant
    )
    assert get_refusal(response) == (422, "party-to-the-case")


async def test_opinions_are_visible_only_to_author_lead_and_head_before_filing(expertise: ExpertiseDriver) -> None:
    path = f"/expertises/{await expertise.create_examined_project()}"
    seen = {
        reader: [opinion["expert"] for opinion in (await expertise.get_json(reader, path))["opinions"]]
        for reader in (LEAD, COLLEAGUE, INSTITUTE_HEAD, EXECUTOR)
    }
    both = [str(LEAD), str(COLLEAGUE)]
    assert seen == {LEAD: both, COLLEAGUE: [str(COLLEAGUE)], INSTITUTE_HEAD: both, EXECUTOR: []}


async def test_conclusion_cannot_be_dated_before_the_opinions(expertise: ExpertiseDriver) -> None:
    path = f"/expertises/{await expertise.create_examined_project()}/conclusion"
    response = await expertise.post(LEAD, path, **build_findings(), at=SENT_AT)
    assert get_refusal(response) == (422, "before-its-ground")


async def test_examination_is_listed_for_participants_but_not_other_experts(expertise: ExpertiseDriver) -> None:
    application = await expertise.create_examined_project()
    await expertise.wait_until_processed()
    for reader in (INSTITUTE_HEAD, COLLEAGUE, EXECUTOR):
        lines = (await expertise.get_json(reader, "/expertises?limit=200"))["items"]
        assert [line["state"] for line in lines if line["id"] == str(application)] == ["under-way"]
    stranger = expertise.create_official(Role.INSTITUTE_EXPERT, expertise.provider)
    assert (await expertise.get_json(stranger, "/expertises"))["items"] == []
    assert get_refusal(await expertise.get(stranger, f"/expertises/{application}")) == (403, "not-its-expert")
