"""Build the API request bodies for the demo's sample cases.

The same case always gets the same bodies, so a request can be repeated safely.
"""

from datetime import timedelta
from typing import Any

from reglament.demo import step_requests
from reglament.demo.environment import make_fictional_iban
from reglament.demo.filling.cases import PlannedCase
from reglament.demo.filling.office import DemoOffice, Question
from reglament.demo.step_requests import StepRequest
from shared.procedure.benefits import LIFE_EVENT_DATE_FIELD

SHARE_OF_GRANTS_WITH_A_VOTE_AGAINST = 0.12


def list_attached_document_codes(office: DemoOffice, case: PlannedCase) -> list[str]:
    return [*office.documents, *filter(None, [case.need.proof])]


def build_registration_request(office: DemoOffice, case: PlannedCase, scans: dict[str, str]) -> StepRequest:
    """Return the request that registers the planned case.

    `scans` maps the codes of the uploaded documents to their digests. All other documents are registered as paper only.
    """
    resident, rng, gives = case.resident, case.make_seeded_random("register"), office.edition.procedure.gives
    project = {"title": rng.choice(case.need.subjects)[resident.language]}
    if gives and gives.get_benefit(case.need.what).within:
        project[LIFE_EVENT_DATE_FIELD] = f"{case.received_at - timedelta(days=rng.randint(2, 20)):%d.%m.%Y}"
    person = {"number": resident.person.number, "name": resident.person.name}
    documents = [
        {"code": code, "compared": True} | ({"digest": scans[code]} if code in scans else {"sheets": rng.randint(1, 3)})
        for code in list_attached_document_codes(office, case)
    ]
    return step_requests.register_application(
        office.procedure,
        case.received_at,
        documents,
        applicant={"kind": "citizen", **person, "phone": resident.phone, "language": resident.language},
        unit=resident.unit,
        address=resident.address,
        household=[{"number": relative.number, "name": relative.name} for relative in resident.relatives],
        payment={"cash": True} if resident.is_paid_in_cash else {"iban": make_fictional_iban(person["number"])},
        project=project,
    )


def choose_report_findings(office: DemoOffice, case: PlannedCase, step: str, outcome: str) -> str:
    return case.make_seeded_random(step).choice(office.findings[f"{step}.{outcome}"])[case.resident.language]


def choose_applicant_question(office: DemoOffice, case: PlannedCase) -> Question:
    return case.make_seeded_random("question").choice(office.questions)


def build_report_request(office: DemoOffice, case: PlannedCase, application: str, step: str) -> StepRequest:
    outcome = case.scenario.outcomes.get(step, "positive")
    return step_requests.submit_report(application, step, outcome, choose_report_findings(office, case, step, outcome))


def build_income_request(office: DemoOffice, case: PlannedCase, application: str, step: str) -> StepRequest:
    """Return a report of household incomes that leads to the step's planned outcome. The applicant is the only earner."""
    outcome, means = case.scenario.outcomes.get(step, "positive"), office.edition.procedure.means
    assert means
    members = 1 + len(case.resident.relatives)
    earned = case.make_seeded_random("income").randrange(*office.income_per_head[outcome], 100) * members * means.months
    incomes = {str(member): "0" for member in range(members)} | {"0": str(earned)}
    return step_requests.compute_income(application, incomes, choose_report_findings(office, case, step, outcome))


def build_vote_result_payload(office: DemoOffice, case: PlannedCase, step: str, present: list[str]) -> dict[str, Any]:
    """Return the commission's votes and proposal for the case. `present` lists the attending members' accounts, chair first."""
    if case.scenario.outcomes.get(step) == "refused":
        return {"votes": "against", "reasons": case.scenario.reasons[case.resident.language]}
    rng = case.make_seeded_random("vote")
    proposal = {"what": case.need.what, "count": str(rng.choice(case.need.counts)) if case.need.counts else None}
    if rng.random() >= SHARE_OF_GRANTS_WITH_A_VOTE_AGAINST:
        return {**proposal, "votes": "for"}
    votes = dict.fromkeys(present, "for") | {rng.choice(present[1:]): "against"}
    return {**proposal, "votes": votes, "reasons": choose_report_findings(office, case, step, "granted")}
