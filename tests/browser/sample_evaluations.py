"""Sample evaluations for the page tests: one approved, one with an objection, one that waits for facts and a complete one."""

from reglament.demo.evaluation import SCORING_API_PATH, EvaluationScenario, load_sample_evaluations
from reglament.demo.people import DEMO_PASSWORD, make_valid_iin_or_bin
from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.installation import Installation

EVALUATION_USERS = {
    "evaluator": make_valid_iin_or_bin("70010130299"),
    "evaluated": make_valid_iin_or_bin("70010130399"),
    "reporter": make_valid_iin_or_bin("70010130499"),
}
CLINIC_BIN = "050140000011"


async def create_sample_evaluations(installation: Installation) -> dict[str, str]:
    """Create the sample evaluations and return their ids.

    The clock is moved to April 2023, because the order came into force in 2022 and a year is evaluated after it ends.
    """
    tables = load_sample_evaluations()
    story_result = await EvaluationScenario(
        installation.operator, tables["evaluation-2022/state-institutions"], lambda _: None
    ).run_evaluation()
    body = next(
        b["id"]
        for b in await installation.operator.get(f"{SCORING_API_PATH}/bodies")
        if b["bin"] == story_result["body"]["bin"]
    )
    reporter = {"role": "reporter", "body": body, "provider": CLINIC_BIN}
    roles = {
        "evaluator": {"role": "evaluator"},
        "evaluated": {"role": "evaluated-body", "body": body},
        "reporter": reporter,
    }
    for handle, grant in roles.items():
        account = {
            "number": EVALUATION_USERS[handle],
            "name": "Айгүл Сәрсен",
            "password": DEMO_PASSWORD,
            "grants": [grant],
        }
        await installation.operator.command("/api/intake/v1/accounts", account)
    authority = installation.make_client(None, AccountRoleGrant(role=Role.EVALUATOR))
    evaluated_body = installation.make_client(None, AccountRoleGrant(role=Role.EVALUATED_BODY, body=body))

    async def open_evaluation(part: str) -> str:
        return str(
            (await authority.command(f"{SCORING_API_PATH}/evaluations", {"body": body, "period": 2022, "part": part}))[
                "id"
            ]
        )

    objected, waiting = await open_evaluation("llp-interests"), await open_evaluation("state-enterprises")
    for part in ("joint-stock-companies", "llp-interests"):
        table = tables[f"evaluation-2022/{part}"].table
        evaluation_url = f"{SCORING_API_PATH}/evaluations/{await open_evaluation(part)}"
        await authority.command(f"{evaluation_url}/imports", files={"file": (table.name, table.read_bytes())})
    for step in ("closing", "computation", "sending"):
        await authority.command(f"{evaluation_url}/{step}")
    await evaluated_body.command(
        f"{evaluation_url}/objections", {"ground": "fact-wrong", "words": "Тексеру актісі қайтарып алынды.", "row": "2"}
    )
    for amount in ("1500000.50", "-120000"):
        source = {"kind": "document", "reference": f"Есеп {amount}"}
        fact = {"fact": "net-result", "year": 2022, "amount": amount, "date": "2023-02-01", "source": source}
        report = {"name": "«Емхана» ШЖҚ КМК", "kind": "state-enterprise", "region": "35", "facts": [fact]}
        await authority.command(f"{SCORING_API_PATH}/evaluations/{waiting}/organisations/{CLINIC_BIN}", report)
    return {"objected": objected, "waits": waiting, "evaluated": body}
