"""Other agencies read names, applications and benefits. The person sees each reading, and an erasure is passed on."""

import json
from functools import partial
from pathlib import Path
from uuid import UUID, uuid4

import pytest

from services.intake.agencies.disclosure import grants
from services.intake.agencies.disclosure.reactions import SELECT_EVENTS_DISCLOSING_PERSON_SQL
from services.intake.cases.recipient_list.domain import RECIPIENTS_PER_BATCH
from shared.case.questions import build_url_path_for_agency_answer, list_questions_to_agencies
from shared.contracts.disclosures import DisclosedPerson
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.web.agency_readings import record_names_disclosed_to_agency
from tests.intake.agencies.readings import CASES, get_status, look_up
from tests.journeys.agencies.connectors import add_connector, run_connector
from tests.journeys.erasure import erase_applicant, open_path
from tests.journeys.filing import (
    INTAKE,
    POWER_OF_ATTORNEY_DOCUMENTS,
    create_registered_application,
)
from tests.journeys.installation import Installation, Json
from tests.journeys.outside_agencies import DISCLOSURES_SQL, SOZAK, connect_agency, find_account, read_feed
from tests.journeys.social_assistance import (
    PAYMENTS,
    approve_list,
    pay_list,
    prepare_hardship_case,
    propose_list,
)
from tests.support.agencies import AddedAgency
from tests.support.identity_provider import add_portal


async def list_agency_readings(installation: Installation, account: str) -> list[Json]:
    page = await installation.make_applicant_client(account).get(f"{INTAKE}/accounts/me/disclosures")
    return [item for item in page["items"] if item["agency"]]


async def list_told_erasures(installation: Installation, *agencies: AddedAgency) -> list[list[str]]:
    """Return, for each agency, the subjects of `person.erased` in its feed."""
    feeds = [(await read_feed(installation, agency))[0] for agency in agencies]
    return [[event["subject"] for event in feed if event["type"] == "reglament.person.erased.v1"] for feed in feeds]


async def test_applicant_and_auditor_see_who_read_the_name_and_on_what_ground(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await installation.send_ok("clerk", f"{filing.path}/corrections", {"reason": "A typo", "name": "Әлия Бекова"})
    agency, tax_office = await connect_agency(installation, "people", title="Tax office", ground="Tax Code, 24")

    page = await tax_office.get(f"{CASES}/{filing.id}/people")
    await agency.change(title="Revenue committee", ground="Another law")

    assert page == {"items": [{"number": filing.number, "name": "Әлия Бекова"}], "next": None}
    [reading] = await list_agency_readings(installation, filing.account)
    assert (reading["agency"], reading["ground"], reading["application"]) == ("Tax office", "Tax Code, 24", filing.id)
    assert reading["what"] == "the name and the IIN (BIN)"
    auditor = installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))
    [entry] = [e for e in (await auditor.get(f"{INTAKE}/openings", subject=filing.id))["items"] if e["agency"]]
    assert entry["agency"] == {"name": agency.name, "title": "Tax office", "ground": "Tax Code, 24"}
    for reader, path in (
        (installation.make_applicant_client(filing.account), "/account/disclosures"),
        (auditor, f"/people/{filing.account}/openings?by={entry['account']}"),
    ):
        text = (await open_path(installation, reader, path)).text
        assert [part in text for part in ("Tax office", "Legal ground: Tax Code, 24", reading["number"])] == [True] * 3


async def test_list_is_read_by_pages_and_one_persons_erasure_is_passed_on(
    installation: Installation, tmp_path: Path
) -> None:
    """Each person gets 5 MCI of 2016 for 9 May: 5 × 2 121 = 10 605. A move on 17 April stops it from 1 April.

    The example connector of E-sobes follows the same list.
    """

    async def read_e_sobes_record() -> list[tuple[str, str, str | None]]:
        await run_connector(installation, "e_sobes.py", e_sobes, tmp_path)
        record = json.loads((tmp_path / "benefits" / f"{case.application}.json").read_text(encoding="utf-8"))
        return [(b["person"]["name"], b["sum"], b["stop"] and b["stop"]["since"]) for b in record["benefits"]]

    aigul, bekzat, dana = [(installation.new_iin(), name) for name in ("Айгүл", "Бекзат", "Дана")]
    case = await propose_list(installation, aigul, bekzat, dana)
    executor, path = await case.stage.get_client("executor"), f"{CASES}/{case.application}"
    await executor.command(
        f"{INTAKE}/applications/{case.application}/people/struck", {"number": dana[0], "ground": "death"}
    )
    e_sobes = await add_connector(installation, tmp_path, "benefits")
    await approve_list(case)
    await pay_list(installation, case)
    partial_reader, client = await connect_agency(installation, "people", procedures=SOZAK)
    await client.get(f"{path}/people", limit=1)
    assert await list_agency_readings(installation, await find_account(installation, bekzat[0])) == []
    [reading] = await list_agency_readings(installation, await find_account(installation, aigul[0]))
    assert reading["application"] == case.application
    assert await read_e_sobes_record() == [("Айгүл", "10605.00", None), ("Бекзат", "10605.00", None)]

    await executor.command(
        f"{PAYMENTS}/circumstances", {"number": aigul[0], "ground": "moved-away", "since": "2016-04-17"}
    )
    await installation.wait_until_consistent(f"{case.application}:1")

    assert await read_e_sobes_record() == [("Айгүл", "10605.00", "2016-04-01"), ("Бекзат", "10605.00", None)]
    whole_reader, client = await connect_agency(installation, "people", "benefits", "lookup", procedures=SOZAK)
    pages = [[p["name"] for p in page["items"]] async for page in client.pages(f"{path}/people", limit=2)]
    assert pages == [["Айгүл", "Бекзат"], ["Дана"]]
    given = [(b["person"]["name"], b["sum"], b["stop"]) for b in (await client.get(f"{path}/benefits"))["items"]]
    assert given == [
        ("Айгүл", "10605.00", {"since": "2016-04-01", "ground": "moved-away"}),
        ("Бекзат", "10605.00", None),
    ]
    found = [await look_up(client, number, 2016) for number, _ in (aigul, bekzat, dana)]
    assert found == [[], [("2016-05-01", "2016-05-31", False)], []]

    await erase_applicant(installation, case, await find_account(installation, bekzat[0]))

    assert [p["name"] for p in (await client.get(f"{path}/people"))["items"]] == ["Айгүл", "Дана"]
    assert await list_told_erasures(installation, partial_reader, whole_reader) == [[], [case.application]]
    assert await read_e_sobes_record() == [("Айгүл", "10605.00", "2016-04-01")]

    # The commission service gave the name just before the erasure, and its event reaches intake only now.
    late = [
        DisclosedPerson(application=UUID(case.application), person=UUID(await find_account(installation, bekzat[0])))
    ]
    publish = partial(record_names_disclosed_to_agency, agency=partial_reader.name, people=late)
    recorded = await installation.system.nodes["commission"].execute_command(publish, SYSTEM_ACTOR)
    await installation.wait_until_consistent(recorded.result)
    assert await list_told_erasures(installation, partial_reader, whole_reader) == [[case.application]] * 2


async def test_household_members_own_erasure_is_passed_on(installation: Installation) -> None:
    case = await prepare_hardship_case(installation)
    await case.perform_action(case.example_case.acts[0])
    agency, workplace = await connect_agency(installation, "applications", procedures=SOZAK)
    path = f"{CASES}/{case.application}/application"
    assert [member["number"] for member in (await workplace.get(path))["household"]] == [case.applicant.relative]
    published = await installation.system.nodes["intake"].store.pool.fetch(DISCLOSURES_SQL, agency.name)
    assert [len(json.loads(row["data"])["people"]) for row in published] == [1]  # the household is on no topic
    opened = {"number": case.applicant.relative, "name": "Марат Серікқызы", "grants": []}
    relative = (await installation.operator.command(f"{INTAKE}/accounts", opened | {"same_person": True}))["id"]
    assert [(r["what"], r["number"]) for r in await list_agency_readings(installation, relative)] == [
        ("the filed application", None)
    ]

    await installation.send_ok(installation.operator, f"{INTAKE}/persons/{relative}/erasure")
    await installation.wait_until_consistent(relative)

    assert await list_told_erasures(installation, agency) == [[case.application]]
    after = await workplace.get(path)
    assert (after["household"], after["applicant"]["number"]) == ([], case.applicant.number)


async def test_pages_of_a_long_list_cross_its_batches(installation: Installation) -> None:
    people = [(installation.new_iin(), "Айгүл") for _ in range(RECIPIENTS_PER_BATCH + 1)]
    case = await propose_list(installation, *people)
    _, client = await connect_agency(installation, "people", procedures=SOZAK)
    pages = [page["items"] async for page in client.pages(f"{CASES}/{case.application}/people", limit=70)]
    assert [person["number"] for page in pages for person in page] == [number for number, _ in people]
    assert await get_status(client, f"{CASES}/{case.application}/people?cursor=nonsense") == 400


async def test_register_reads_the_name_only_while_its_question_is_open(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    agency, register = await connect_agency(installation, "answers", questions=["alive"])
    path = f"{CASES}/{filing.id}/people"
    try:
        assert await get_status(register, path) == 403
        await installation.send_ok("executor", f"{filing.path}/questions", {"question": "alive"})
        assert [person["number"] for person in (await register.get(path))["items"]] == [filing.number]
        [question] = list_questions_to_agencies(await installation.load_case("intake", filing.id))
        await register.command(build_url_path_for_agency_answer(filing.id, question.id), {"answer": "yes"})
        assert await get_status(register, path) == 403
    finally:
        await agency.end()
    assert len(await list_agency_readings(installation, filing.account)) == 1


async def test_applicant_sees_a_portal_through_which_their_representative_logs_in(installation: Installation) -> None:
    filing, number = await create_registered_application(installation), installation.new_iin()
    named = {"number": number, "name": "Марат", "until": "2020-06-01"}
    naming = {"representative": named, "documents": POWER_OF_ATTORNEY_DOCUMENTS}
    await installation.send_ok("clerk", f"{filing.path}/representative", naming)
    portal, later_portal = await add_portal(installation.operator), await add_portal(installation.operator)
    for _ in range(2):
        await portal.log_in(number)
    await installation.send_ok("clerk", f"{filing.path}/representative", {})
    await later_portal.log_in(number)
    [reading] = await list_agency_readings(installation, filing.account)
    assert (reading["agency"], reading["application"]) == ("Citizens' portal", filing.id)
    pool = installation.system.nodes["intake"].store.pool
    [published] = await pool.fetch(DISCLOSURES_SQL, portal.agency.name)
    assert filing.account in published["data"]
    assert await pool.fetch(DISCLOSURES_SQL, later_portal.agency.name) == []


async def test_resumption_on_a_list_is_read_and_a_listed_persons_portal_is_told_of_erasure(
    installation: Installation,
) -> None:
    number, portal_user = installation.new_iin(), installation.new_iin()
    case = await propose_list(installation, (number, "Айгүл"), (portal_user, "Бекзат"))
    await approve_list(case)
    executor, path = await case.stage.get_client("executor"), f"{CASES}/{case.application}/benefits"
    _, client = await connect_agency(installation, "benefits", "lookup", procedures=SOZAK)
    stop = {"number": number, "ground": "moved-away"}
    await installation.wait_until_consistent(f"{case.application}:1")
    await executor.command(f"{PAYMENTS}/circumstances", stop | {"since": "2016-04-17"})
    await installation.wait_until_consistent(f"{case.application}:1")
    assert await look_up(client, number, 2016) == []
    await executor.command(f"{PAYMENTS}/circumstances/lifted", stop | {"why": "mistaken", "reason": "-"})
    await pay_list(installation, case)
    assert [given["stop"] for given in (await client.get(path))["items"]] == [None, None]
    assert await look_up(client, number, 2016) == [("2016-05-01", "2016-05-31", False)]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(grants, "part_of", lambda application, _: f"{application}:2")  # a batch that has not arrived
        response = await installation.send(client, path, method="GET")
    assert (response.status_code, response.json()["code"]) == (409, "list-still-being-granted")
    assert response.headers["Retry-After"] == "2"

    portal = await add_portal(installation.operator)
    await portal.log_in(portal_user)
    await erase_applicant(installation, case, await find_account(installation, portal_user))
    assert await list_told_erasures(installation, portal.agency) == [[case.application]]


async def test_erasure_finds_the_readings_of_a_person_by_an_index(installation: Installation) -> None:
    pool = installation.system.nodes["intake"].store.pool
    plan = await pool.fetch(f"explain {SELECT_EVENTS_DISCLOSING_PERSON_SQL}", f'["{uuid4()}"]')
    assert "events_disclosed_people" in str([row[0] for row in plan])
