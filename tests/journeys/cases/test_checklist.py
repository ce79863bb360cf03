"""The executor's check in Karaganda's annex 2 §5.2 keeps its four answers."""

from tests.journeys.filing import COMMISSION, INTAKE, create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import EXTRACT_ACTS, EXTRACT_PROCEDURE, prepare_case

QUESTIONS = ["conditions", "other-support", "priority-sector", "list-of-projects"]


async def test_form_asks_the_questions_and_a_member_reads_the_answers(installation: Installation) -> None:
    case = await prepare_case(installation, EXTRACT_PROCEDURE, EXTRACT_ACTS)
    await case.play_until("register")
    executor, path = await case.stage.get_client("executor"), f"{INTAKE}/applications/{case.application}"
    forms = {command["name"]: command["form"] for command in await executor.get(f"{path}/commands")}
    assert forms["admit"]["properties"]["checklist"]["required"] == QUESTIONS
    assert "checklist" not in forms["refuse"]["required"]
    await case.play_until("convene")
    member = await case.stage.get_client("member-1")
    [item] = (await member.get(f"{COMMISSION}/sittings/{case.sitting}"))["items"]
    assert item["checklist"] == (await executor.get(path))["checklist"]
    answers = [(a["code"], a["paragraph"], a["answer"]) for a in item["checklist"]["answers"]]
    assert answers == [(code, "annex 2 §5.2", True) for code in QUESTIONS]


async def test_refusal_keeps_the_answers_that_were_given(installation: Installation) -> None:
    case = await prepare_case(installation, EXTRACT_PROCEDURE, EXTRACT_ACTS)
    await case.play_until("register")
    executor, path = await case.stage.get_client("executor"), f"{INTAKE}/applications/{case.application}"
    refusal = {"ground": "conditions-not-met", "reasons": "Жоба шарттарға сай емес.", "checklist_note": "Сауда."}
    wrong = {**refusal, "checklist": {"colour": True}}
    await installation.send_refused(executor, f"{path}/refusal", wrong, code="unknown-checklist-question", status=422)
    await installation.send_ok(executor, f"{path}/refusal", {**refusal, "checklist": {"conditions": False}})
    checklist = (await executor.get(path))["checklist"]
    assert ([a["answer"] for a in checklist["answers"]], checklist["note"]) == ([False, None, None, None], "Сауда.")


async def test_procedure_without_questions_takes_no_answers(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    body = {"checklist": {"conditions": True}}
    await installation.send_refused(
        "executor", f"{filing.path}/admission", body, code="unknown-checklist-question", status=422
    )
    assert (await (await filing.admit()).get_details())["checklist"] is None
