"""The executor's check in Karaganda's annex 2 §5.2 keeps its four answers."""

import pytest

from shared.identity.roles import Role
from shared.procedure.editions import PublishedEdition
from tests.intake.intake_client import IntakeClient

PROCEDURE = "karaganda-2019/infrastructure"
QUESTIONS = ["conditions", "other-support", "priority-sector", "list-of-projects"]


@pytest.fixture
async def application(counter: IntakeClient, procedures: dict[str, PublishedEdition]) -> str:
    documents = [{"code": d.code, "sheets": 1} for d in procedures[PROCEDURE].edition.procedure.documents]
    project = {"title": "Наубайхана", "object": "Газ құбыры", "amount": "3000000"}
    return await counter.register_application(procedure=PROCEDURE, project=project, documents=documents)


async def test_only_the_admission_form_requires_the_answers(counter: IntakeClient, application: str) -> None:
    commands = (await counter.get(f"/applications/{application}/commands", Role.EXECUTOR)).json()
    forms = {command["name"]: command["form"] for command in commands}
    assert forms["admit"]["properties"]["checklist"]["required"] == QUESTIONS
    assert "checklist" not in forms["refuse"]["required"]


async def test_refusal_keeps_the_answers_that_were_given(counter: IntakeClient, application: str) -> None:
    path = f"/applications/{application}/refusal"
    refusal = {"ground": "conditions-not-met", "reasons": "Жоба шарттарға сай емес.", "checklist_note": "Сауда."}
    wrong = await counter.post(path, {**refusal, "checklist": {"colour": True}}, Role.EXECUTOR)
    assert (wrong.status_code, wrong.json()["code"]) == (422, "unknown-checklist-question")
    (await counter.post(path, {**refusal, "checklist": {"conditions": False}}, Role.EXECUTOR)).raise_for_status()
    checklist = (await counter.get_application(application))["checklist"]
    assert ([a["answer"] for a in checklist["answers"]], checklist["note"]) == ([False, None, None, None], "Сауда.")


async def test_procedure_without_questions_takes_no_answers(counter: IntakeClient) -> None:
    application = await counter.register_application()
    path = f"/applications/{application}/admission"
    wrong = await counter.post(path, {"checklist": {"conditions": True}}, Role.EXECUTOR)
    assert (wrong.status_code, wrong.json()["code"]) == (422, "unknown-checklist-question")
    (await counter.post(path, role=Role.EXECUTOR)).raise_for_status()
    assert (await counter.get_application(application))["checklist"] is None


async def test_admission_needs_every_answer(counter: IntakeClient, application: str) -> None:
    path = f"/applications/{application}/admission"
    for given in ([], QUESTIONS[1:]):
        refused = await counter.post(path, {"checklist": dict.fromkeys(given, True)}, Role.EXECUTOR)
        assert (refused.status_code, refused.json()["code"]) == (422, "checklist-not-answered")
    (await counter.post(path, {"checklist": dict.fromkeys(QUESTIONS, True)}, Role.EXECUTOR)).raise_for_status()
