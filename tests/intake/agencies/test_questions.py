"""Tests of questions to registers, of the fee, and of the demonstration's register."""

import asyncio
from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
from httpx import Response

from reglament.demo.register import add_simulated_state_register, when_question_is_asked_then_answer_as_demo_register
from services.intake.agencies.feed.subscription import get_agency_feed
from services.intake.offices.register.rows import get_case_status_for_register
from services.notification.cabinet.documents import describe_how_to_complain_or_reapply
from services.notification.cabinet.messages import build_messages_with_trigger_events
from services.portal.offices.selection.actions import select_commands_allowed_in_bulk
from shared.case.questions import build_url_path_for_agency_answer
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.procedure.editions import PublishedEdition, load_all_editions
from shared.texts.paragraphs import format_paragraph_reference
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.agencies.registers import PAID_PROCEDURE, add_fee, add_register, read_case
from tests.intake.intake_client import BIN, IDEAS_PROCEDURE, IIN, OTHER_IIN, IntakeClient, applicant_body
from tests.intake.online_applicant import OnlineApplicant
from tests.support.agencies import AGENCIES_API, AddedAgency
from tests.support.examples import run_example
from tests.support.waiting import eventually

PORTAL_ONLY_PROCEDURE = "karaganda-2019/paid-online"
FEE = "5050.00"
"""2 × 2,525 tenge, the MCI of 2019."""


@pytest.fixture
def procedures() -> dict[str, PublishedEdition]:
    return {
        IDEAS_PROCEDURE: load_all_editions()[IDEAS_PROCEDURE],
        PAID_PROCEDURE: add_fee(PAID_PROCEDURE),
        PORTAL_ONLY_PROCEDURE: add_fee(PORTAL_ONLY_PROCEDURE, "portal"),
    }


async def ask(counter: IntakeClient, application: str, question: str) -> Response:
    return await counter.post(f"/applications/{application}/questions", {"question": question}, Role.EXECUTOR)


async def list_questions(counter: IntakeClient, application: str) -> list[dict[str, Any]]:
    return list((await counter.get(f"/applications/{application}/questions")).json()["items"])


async def answer(counter: IntakeClient, agency: AddedAgency, application: str, value: str, **more: str) -> Response:
    """Answer the case's latest question, without an idempotency key."""
    path = build_url_path_for_agency_answer(application, (await list_questions(counter, application))[-1]["id"])
    headers = {"Authorization": f"Bearer {(await agency.log_in()).token}"}
    return await counter.client.post(path, json={"answer": value, **more}, headers=headers)


async def admit(counter: IntakeClient, application: str) -> Response:
    return await counter.post(f"/applications/{application}/admission", {}, Role.EXECUTOR)


async def list_offered_questions(counter: IntakeClient, application: str) -> list[str]:
    commands = (await counter.get(f"/applications/{application}/commands", Role.EXECUTOR)).json()
    fields = [command["form"]["properties"]["question"] for command in commands if command["name"] == "ask-question"]
    return [option["const"] for field in fields for option in field.get("oneOf", [field])]


def describe(response: Response) -> tuple[int, str | None]:
    return response.status_code, response.json().get("code")


async def test_register_answers_once_and_the_answer_refuses_nobody(counter: IntakeClient) -> None:
    application = await counter.register_application(applicant=applicant_body(kind="legal-entity", number=BIN))
    assert await list_offered_questions(counter, application) == []
    assert describe(await ask(counter, application, "tax-arrears")) == (409, "no-agency-answers-question")
    register = await add_register(counter, "alive", "tax-arrears", "fee-paid")
    assert await list_offered_questions(counter, application) == ["tax-arrears"]
    assert describe(await ask(counter, application, "alive")) == (409, "question-does-not-apply")
    deadlines = (await counter.get_application(application))["deadlines"]

    for _ in range(2):
        assert (await ask(counter, application, "tax-arrears")).status_code == 200
    waiting = await counter.get_application(application)
    assert ([q["waiting"] for q in waiting["questions"]], waiting["deadlines"]) == ([True], deadlines)
    for_another_question = await add_register(counter, "resident")
    for_another_procedure = await add_register(counter, "tax-arrears", procedure=PAID_PROCEDURE)
    assert (await answer(counter, for_another_question, application, "no")).status_code == 403
    assert (await answer(counter, for_another_procedure, application, "no")).status_code == 404

    for _ in range(2):
        response = await answer(counter, register, application, "yes", as_of="2019-11-22", reference="KGD-77")
        assert response.status_code == 200
    assert describe(await answer(counter, register, application, "no")) == (409, "question-already-answered")
    ((given,),) = [question["answers"] for question in await list_questions(counter, application)]
    assert [given[name] for name in ("answer", "source", "as_of", "reference")] == [
        "yes",
        "KGD",
        "2019-11-22",
        "KGD-77",
    ]
    stored = (await counter.get_events(application))[-1]["data"]
    assert (stored["answer"], stored["as_of"], stored["reference"]) == (None, None, "")
    await ask(counter, application, "tax-arrears")
    assert [question["waiting"] for question in await list_questions(counter, application)] == [False, True]
    assert (await admit(counter, application)).status_code == 200


async def test_answers_are_gone_after_an_erasure(counter: IntakeClient) -> None:
    register, application = await add_register(counter, "alive", "resident"), await counter.register_application()
    await ask(counter, application, "alive")
    await answer(counter, register, application, "yes", reference="GBD-1")
    await ask(counter, application, "resident")
    await counter.post(f"/applications/{application}/withdrawal")
    assert describe(await answer(counter, register, application, "yes")) == (409, "question-closed")
    account = (await counter.get_application(application))["applicant"]["account"]
    counter.node.clock.at += timedelta(days=5 * 366)  # type: ignore[attr-defined]
    assert (await counter.post(f"/persons/{account}/erasure", {}, Role.OPERATOR, provider=None)).status_code == 200
    assert await list_questions(counter, application) == []
    assert "GBD-1" not in repr([event.body for event in (await read_case(counter, application)).events.values()])


async def test_demo_register_answers_unless_another_agency_does(counter: IntakeClient) -> None:
    await add_simulated_state_register(counter.node)
    assert not await get_agency_feed(counter.node).is_active()
    await add_register(counter, "resident")
    application = await counter.register_application()

    async def react_to_questions(work: UnitOfWork) -> str:
        for row in await work.store.read_integration_events_for_subjects([application]):
            if row.type == "QuestionAsked":
                await when_question_is_asked_then_answer_as_demo_register(work, row)
        return ""

    for question in ("tax-arrears", "resident"):
        await ask(counter, application, question)
        await counter.node.execute_command(react_to_questions, SYSTEM_ACTOR)
    answers = [[(a["agency"], a["answer"]) for a in q["answers"]] for q in await list_questions(counter, application)]
    assert answers == [[("register", "yes")], []]
    assert (await admit(counter, application)).status_code == 200


@pytest.mark.typesets
async def test_application_is_refused_once_every_gateway_reports_it_unpaid(counter: IntakeClient) -> None:
    application = await counter.register_application(procedure=PAID_PROCEDURE)
    first, second = [await add_register(counter, "fee-paid", procedure=PAID_PROCEDURE) for _ in range(2)]
    fee = (await counter.get_application(application))["fee"]
    assert fee == {"amount": FEE, "paragraph": "annex 2 §9.6", "state": "unconfirmed"}
    await answer(counter, first, application, "unknown")
    await answer(counter, second, application, "no")
    assert (await counter.get_application(application))["state"] == "running"
    for _ in range(2):
        assert (await answer(counter, first, application, "no")).status_code == 200

    refused = await counter.get_application(application)
    assert (refused["state"], refused["fee"]["state"]) == ("refused", "unpaid")
    assert format_paragraph_reference("annex 2 §9.8", "en") in refused["remedies"]["basis"]
    assert describe(await admit(counter, application)) == (409, "case-ended")
    case = await read_case(counter, application)
    event, message = build_messages_with_trigger_events(case)[-1]
    assert (message["template"], message["params"]["ground"]["en"]) == ("check-refused", "Not paid")
    assert "5\N{NO-BREAK SPACE}050 теңге" in message["params"]["reasons"]
    assert describe_how_to_complain_or_reapply(case, event.id)
    assert get_case_status_for_register(case) == "refused"
    assert "Не оплачено" in extract_pdf_text((await counter.get(f"/applications/{application}/refusal/paper")).content)


async def test_fee_reported_unpaid_after_admission_is_shown_and_can_be_paid(counter: IntakeClient) -> None:
    gateway = await add_register(counter, "fee-paid", procedure=PAID_PROCEDURE)
    application = await counter.register_application(procedure=PAID_PROCEDURE)
    commands = (await counter.get(f"/applications/{application}/commands", Role.EXECUTOR)).json()
    admission = next(command for command in commands if command["name"] == "admit")
    assert [line["value"] for line in admission["says"]] == ["Not confirmed: check the receipt"]
    assert "admit" not in select_commands_allowed_in_bulk(commands)
    assert (await admit(counter, application)).status_code == 200
    await answer(counter, gateway, application, "no")
    unpaid = await counter.get_application(application)
    assert (unpaid["state"], unpaid["fee"]["state"]) == ("running", "unpaid")
    assert build_messages_with_trigger_events(await read_case(counter, application))[-1][1]["template"] == "fee-unpaid"
    await ask(counter, application, "fee-paid")
    await answer(counter, gateway, application, "yes")
    assert (await counter.get_application(application))["fee"]["state"] == "paid"
    assert await list_offered_questions(counter, application) == []


async def test_admission_and_refusal_never_both_win(counter: IntakeClient) -> None:
    gateway = await add_register(counter, "fee-paid", procedure=PAID_PROCEDURE)
    application = await counter.register_application(procedure=PAID_PROCEDURE)
    path = build_url_path_for_agency_answer(application, (await list_questions(counter, application))[0]["id"])
    client = await gateway.log_in()
    admission, _ = await asyncio.gather(admit(counter, application), client.command(path, {"answer": "no"}))
    after = await counter.get_application(application)
    assert (admission.status_code, after["state"]) in ((200, "running"), (409, "refused"))
    assert after["fee"]["state"] == "unpaid"


async def test_act_can_leave_unpaid_paper_filings_to_the_official(
    counter: IntakeClient, visitor: OnlineApplicant
) -> None:
    gateway = await add_register(counter, "fee-paid", procedure=PORTAL_ONLY_PROCEDURE)
    on_paper = await counter.register_application(
        procedure=PORTAL_ONLY_PROCEDURE, applicant=applicant_body(number=OTHER_IIN)
    )
    await (await visitor.start_draft(PORTAL_ONLY_PROCEDURE)).fill_draft()
    filing = next(c for c in (await visitor.get("commands")).json() if c["name"] == "file-application")
    assert FEE in [line["value"] for line in filing["says"]]
    online = (await visitor.file_draft()).json()["id"]
    for application in (on_paper, online):
        await answer(counter, gateway, application, "no")
    assert [(await counter.get_application(a))["state"] for a in (on_paper, online)] == ["running", "refused"]


async def test_answer_to_an_unknown_case_or_question_is_not_found(counter: IntakeClient) -> None:
    client, application = await (await add_register(counter, "alive")).log_in(), await counter.register_application()
    for case in (application, uuid4()):
        path, headers = (
            f"{AGENCIES_API}/cases/{case}/questions/{uuid4()}/answer",
            {"Authorization": f"Bearer {client.token}"},
        )
        assert describe(await counter.client.post(path, json={"answer": "no"}, headers=headers)) == (
            404,
            "unknown-question",
        )


async def test_example_connectors_answer_their_questions(counter: IntakeClient, tmp_path: Path) -> None:
    agency = await add_register(counter, "fee-paid", "tax-arrears", procedure=PAID_PROCEDURE)
    paid = await counter.register_application(procedure=PAID_PROCEDURE)
    underpaid = await counter.register_application(procedure=PAID_PROCEDURE, applicant=applicant_body(number=OTHER_IIN))
    for application in (paid, underpaid):
        await ask(counter, application, "tax-arrears")
    (tmp_path / "payments.csv").write_text(f"reference,number,amount\nP-1,{IIN},5050\nP-2,{OTHER_IIN},5049.99\n")
    (tmp_path / "records.csv").write_text(f"number,question,answer\n{IIN},tax-arrears,no\n")
    credentials = {"client_id": agency.name, "client_secret": agency.client_secret}

    async def list_answers(application: str) -> list[list[str]]:
        return [[a["answer"] for a in q["answers"]] for q in await list_questions(counter, application)]

    async def run_connectors() -> bool:
        for name in ("payment_gateway.py", "register.py"):
            await run_example(name, f"--cursor-file={name}.cursor", http=counter.client, folder=tmp_path, **credentials)
        return (await list_answers(paid), await list_answers(underpaid)) == ([["yes"], ["no"]], [["no"], []])

    await eventually(run_connectors)
    assert (await counter.get_application(underpaid))["state"] == "refused"
