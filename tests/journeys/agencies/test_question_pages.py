"""The pages show a fee that awaits confirmation, and what a register answered."""

from services.intake.main import publish_editions
from shared.case.questions import build_url_path_for_agency_answer, list_questions_to_agencies
from shared.identity.roles import AccountRoleGrant, Role
from tests.intake.agencies.registers import PAID_PROCEDURE, add_fee
from tests.journeys.erasure import open_path
from tests.journeys.filing import create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.outside_agencies import connect_agency


async def test_pages_show_an_open_question_and_an_answered_one(installation: Installation) -> None:
    published, questions = add_fee(PAID_PROCEDURE), ["fee-paid", "tax-arrears"]
    await publish_editions(installation.system.nodes["intake"], [published])
    await installation.wait_until_consistent(published.digest)
    _, register = await connect_agency(
        installation, "answers", questions=questions, procedures=[PAID_PROCEDURE], title="Tax office"
    )
    filing = await create_registered_application(installation, procedure=PAID_PROCEDURE)
    await installation.send_ok("executor", f"{filing.path}/questions", {"question": "tax-arrears"})
    *_, asked = list_questions_to_agencies(await installation.load_case("intake", filing.id))
    answer = {"answer": "yes", "as_of": "2019-11-25", "reference": "KGD-1"}
    await register.command(build_url_path_for_agency_answer(filing.id, asked.id), answer)
    await installation.wait_until_consistent(filing.id)

    executor = await installation.stage.get_client("executor")
    auditor = installation.make_client(None, AccountRoleGrant(role=Role.AUDITOR))
    answered = ("The applicant has tax arrears", "Tax office", "as of 25 November", "ref. KGD-1")
    for reader, path, texts in (
        (executor, f"/services/{PAID_PROCEDURE}", ("5\N{NO-BREAK SPACE}050",)),
        (executor, f"/cases/{filing.id}", ("Payment not confirmed", "Waiting for an answer", *answered)),
        (executor, f"/cases/{filing.id}/admit", answered),
        (auditor, f"/cases/{filing.id}/history", ("Does the applicant have tax arrears?", *answered)),
    ):
        page = (await open_path(installation, reader, path)).text
        assert [text for text in texts if text not in page] == [], path
