"""A council decides, and the applicant receives a protocol extract with a cover letter, or a reasoned refusal."""

import json
import re
from datetime import date
from typing import Any

import pytest

from shared.case.disputes.complaint_period import find_contestable_decision
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.downloads import download
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation, Json
from tests.journeys.other_procedures import EXTRACT_ACTS, EXTRACT_PROCEDURE, prepare_case
from tests.journeys.result_mail import (
    build_result_mail_path,
    compose_result_email,
    list_attachments,
    mail_server,  # noqa: F401 - a fixture
)
from tests.support import law_today
from tests.support.messages import list_step_messages

COMMISSION = "/api/commission/v1"
ALL_VOTES_AGAINST = {"in_favour": 0, "against": 5}


def get_field_by_document(result: Json, key: str) -> dict[str, Any]:
    return {paper["paper"]: paper[key] for paper in result["papers"]}


@pytest.mark.usefixtures("paper_sittings", "mail_server")
class TestGrantedByCouncil:
    async def test_applicant_gets_the_extract_only_once_it_is_issued(self, installation: Installation) -> None:
        case = await prepare_case(installation, EXTRACT_PROCEDURE, EXTRACT_ACTS)
        await case.play_until("register-result")
        path = f"{COMMISSION}/results/{case.application}"
        answer = await installation.send(await case.get_applicant_client(), path, method="GET")
        assert (answer.status_code, answer.json()["code"]) == (404, "no-result-yet")

        state = await case.play_all_actions()

        assert (state["status"]["code"], state["result"]["event"], state["open"]) == ("extract", "ResultIssued", [])
        assert list_step_messages(state)[-1]["template"] == "result-extract"
        numbers = state["result"]["papers"]
        assert set(numbers) == {"extract", "cover-letter"}
        assert all(re.fullmatch(r"KRG-\d+/2019", number) for number in numbers.values())
        assert len(set(numbers.values())) == 2
        result: Json = await (await case.get_applicant_client()).get(f"{COMMISSION}/results/{case.application}")
        assert get_field_by_document(result, "number") == numbers
        assert all(paper["intact"] for paper in result["papers"])
        times = {a["code"]: (a["due_at"][:16], a["completed_at"][:16]) for a in state["actions"]}
        # 2 working days from the decision, Thursday 28 November: Friday 29, (Monday 2 December off) Tuesday 3
        assert times["protocol"] == ("2019-12-03T18:30", "2019-11-29T16:00")
        # 1 from the head's signature, Friday 29 November: Tuesday 3 December
        assert times["extract"] == ("2019-12-03T18:30", "2019-12-03T11:00")

        applicant = await case.get_applicant_client()
        await installation.send_ok(applicant, build_result_mail_path(case.application), {})
        assert list_attachments(await compose_result_email(installation, case.application)) == {
            kind: await download(applicant, f"{path}/papers/{kind}") for kind in ("extract", "cover-letter")
        }


@pytest.mark.usefixtures("paper_sittings")
class TestRefusedByCouncil:
    @pytest.mark.typesets
    async def test_reasoned_refusal_can_be_complained_of_from_its_issue(self, installation: Installation) -> None:
        """The refusal is prepared on Friday 29 November 2024 and issued on Tuesday 3 December."""
        acts = json.loads(json.dumps(EXTRACT_ACTS).replace("2019", "2024"))
        acts = [act | ALL_VOTES_AGAINST if act["do"] == "decide" else act for act in acts]
        acts.insert([act["do"] for act in acts].index("decide") + 1, {"do": "waive-hearing", "at": "2024-11-28 12:00"})
        case = await law_today.prepare_case(installation, law_today.build_grant("council", "infrastructure"), acts)
        state = await case.play_all_actions()
        assert (state["status"]["code"], list_step_messages(state)[-1]["template"]) == ("refused", "result-refusal")
        assert state["result"]["reasons"] == "Шарттарға сәйкестігі талқыланды."
        assert set(state["result"]["papers"]) == {"refusal", "cover-letter"}
        await installation.wait_until_consistent(case.application)
        applicant = await case.get_applicant_client()
        documents = await applicant.get(f"{COMMISSION}/applications/{case.application}/papers")
        [refusal] = [document["href"] for document in documents if document["kind"] == "refusal"]
        assert "28.02.2025" in extract_pdf_text((await applicant.file(refusal))[1])
        decision = find_contestable_decision(await installation.load_case("intake", case.application))
        assert decision
        assert (decision.explains_complaint, decision.told_at and decision.told_at.date()) == (True, date(2024, 12, 3))


async def test_member_reads_the_answers_of_the_executors_check(installation: Installation) -> None:
    case = await prepare_case(installation, EXTRACT_PROCEDURE, EXTRACT_ACTS)
    await case.play_until("convene")
    member, executor = [await case.stage.get_client(handle) for handle in ("member-1", "executor")]
    [item] = (await member.get(f"{COMMISSION}/sittings/{case.sitting}"))["items"]
    assert item["checklist"] == (await executor.get(f"{INTAKE}/applications/{case.application}"))["checklist"]
    questions = ("conditions", "other-support", "priority-sector", "list-of-projects")
    answers = [(a["code"], a["paragraph"], a["answer"]) for a in item["checklist"]["answers"]]
    assert answers == [(code, "annex 2 §5.2", True) for code in questions]
