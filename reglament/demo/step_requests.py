"""The URL and body of each step that both example cases and the filling of an office send.

The caller decides who sends a request, and whether it is signed. `fields` are optional fields of the body, such as `at`.
"""

from datetime import date, datetime
from typing import Any, NamedTuple

from reglament.client.client import Client
from shared.documents.sample_scan import make_sample_scan_pdf

INTAKE_PATH = "/api/intake/v1"
COMMISSION_PATH = "/api/commission/v1"
EXPERTISE_PATH = "/api/expertise/v1"


class StepRequest(NamedTuple):
    path: str
    body: dict[str, Any]


def get_application_path(application: str) -> str:
    return f"{INTAKE_PATH}/applications/{application}"


def get_complaints_path(application: str) -> str:
    return f"{get_application_path(application)}/complaints"


def get_expertise_path(application: str) -> str:
    return f"{EXPERTISE_PATH}/expertises/{application}"


def get_sitting_path(sitting: str) -> str:
    return f"{COMMISSION_PATH}/sittings/{sitting}"


def get_protocol_path(sitting: str) -> str:
    return f"{get_sitting_path(sitting)}/protocol"


def get_contract_path(application: str) -> str:
    return f"{COMMISSION_PATH}/contracts/{application}"


async def upload_applicant_scan(client: Client, number: str, content: bytes) -> str:
    """Upload a document of the person with this IIN or BIN, and return its digest."""
    file = {"file": ("scan.pdf", content, "application/pdf")}
    return str((await client.command(f"{INTAKE_PATH}/documents", data={"number": number}, files=file))["id"])


async def upload_case_scan(client: Client, application: str, text: str) -> str:
    """Upload an invented scan to a case, and return its digest."""
    file = {"file": ("scan.pdf", make_sample_scan_pdf(text), "application/pdf")}
    return str((await client.command(f"{get_application_path(application)}/documents", files=file))["id"])


# -- intake


def register_application(
    procedure: str, receipt: datetime, documents: list[dict[str, Any]], **fields: Any
) -> StepRequest:
    return StepRequest(
        f"{INTAKE_PATH}/applications",
        {
            "procedure": procedure,
            "receipt": receipt.isoformat(),
            "same_person": True,
            **fields,
            "consent": True,
            "documents": documents,
        },
    )


def admit_application(application: str, **fields: Any) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/admission", fields)


def assign_executor(application: str, executor: str) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/executor", {"executor": executor})


def send_materials(application: str) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/materials", {})


def withdraw_application(application: str) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/withdrawal", {})


# -- expertise


def name_experts(application: str, experts: list[str]) -> StepRequest:
    """The first expert leads."""
    return StepRequest(f"{get_expertise_path(application)}/experts", {"experts": experts, "lead": experts[0]})


def forward_documents(application: str, step: str) -> StepRequest:
    return StepRequest(f"{EXPERTISE_PATH}/applications/{application}/passed-papers", {"step": step})


def submit_report(application: str, step: str, outcome: str | None, findings: str) -> StepRequest:
    return StepRequest(
        f"{EXPERTISE_PATH}/applications/{application}/reports", {"step": step, "outcome": outcome, "findings": findings}
    )


def record_inquiry(application: str, asked: str | None) -> StepRequest:
    return StepRequest(f"{EXPERTISE_PATH}/applications/{application}/inquiries", {"asked": asked} if asked else {})


def compute_income(application: str, incomes: dict[str, str], findings: str) -> StepRequest:
    return StepRequest(
        f"{EXPERTISE_PATH}/applications/{application}/income", {"incomes": incomes, "findings": findings}
    )


# -- sittings


def convene_sitting(body: str, starts_at: datetime, place: str, agenda: list[str]) -> StepRequest:
    return StepRequest(
        f"{COMMISSION_PATH}/sittings",
        {"body": body, "starts_at": starts_at.isoformat(), "place": place, "agenda": agenda},
    )


def record_attendance(sitting: str, present: list[str]) -> StepRequest:
    return StepRequest(f"{get_sitting_path(sitting)}/roll-call", {"present": present})


def close_ranking(sitting: str) -> StepRequest:
    return StepRequest(f"{get_sitting_path(sitting)}/ranking", {})


def draw_protocol(sitting: str, **fields: str) -> StepRequest:
    return StepRequest(get_protocol_path(sitting), fields)


def sign_protocol(sitting: str, digest: str, **fields: str) -> StepRequest:
    return StepRequest(f"{get_protocol_path(sitting)}/signatures", {"digest": digest, **fields})


def approve_protocol(sitting: str, digest: str, **fields: str) -> StepRequest:
    return StepRequest(f"{get_protocol_path(sitting)}/approval", {"digest": digest, **fields})


# -- decisions


def grant_application(application: str, **fields: Any) -> StepRequest:
    return StepRequest(f"{COMMISSION_PATH}/determinations/{application}/grant", fields)


def refuse_application(application: str, ground: str, reasons: str, **fields: Any) -> StepRequest:
    return StepRequest(
        f"{COMMISSION_PATH}/determinations/{application}/refusal", {"ground": ground, "reasons": reasons, **fields}
    )


def notify_applicant(application: str, channel: str) -> StepRequest:
    return StepRequest(f"/api/notification/v1/applications/{application}/notices", {"channel": channel})


def record_hand_over(application: str, notice: str, on: date) -> StepRequest:
    path = f"/api/notification/v1/applications/{application}/notices/{notice}/hand-over"
    return StepRequest(path, {"way": "in-person", "on": on.isoformat()})


def sign_contract(application: str, party: str | None, digest: str) -> StepRequest:
    return StepRequest(f"{get_contract_path(application)}/signatures", {"party": party, "digest": digest})


def sign_contract_on_paper(application: str, digest: str) -> dict[str, Any]:
    """Return keyword arguments for `Client.command`, because this request is a form with a file."""
    file = {"scan": ("contract.pdf", make_sample_scan_pdf(digest), "application/pdf")}
    return {"path": f"{get_contract_path(application)}/paper-signature", "data": {"digest": digest}, "files": file}


def record_contract_payment(application: str, on: date) -> StepRequest:
    body = {"order": 1, "on": on.isoformat(), "reference": f"PP-{on:%m%d}-{application[:4].upper()}"}
    return StepRequest(f"{get_contract_path(application)}/payments", body)


async def confirm_waiting_requests(official: Client, provider: str, application: str | None) -> list[dict[str, Any]]:
    """Confirm what waits for a second official in this case, and return the responses. None stands for a pay list."""
    queue = await official.get(f"{COMMISSION_PATH}/payments/{provider}/confirmations")
    return [
        await official.command(f"{COMMISSION_PATH}/confirmations/{request['id']}/approval", {})
        for request in queue["waiting"]
        if request["application"] == application
    ]


# -- disputes


def announce_refusal(application: str, ground: str | None, reasons: str) -> StepRequest:
    return StepRequest(
        f"{COMMISSION_PATH}/determinations/{application}/announcements", {"ground": ground, "reasons": reasons}
    )


def submit_objection(application: str, text: str) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/hearing/objections", {"text": text})


def waive_hearing(application: str) -> StepRequest:
    return StepRequest(f"{get_application_path(application)}/hearing/waiver", {})


def file_complaint(application: str, text: str) -> StepRequest:
    return StepRequest(get_complaints_path(application), {"text": text})


def forward_complaint(application: str, complaint: str) -> StepRequest:
    return StepRequest(f"{get_complaints_path(application)}/{complaint}/passing-on", {})


def uphold_complaint(application: str, complaint: str, reasons: str) -> StepRequest:
    return StepRequest(f"{get_complaints_path(application)}/{complaint}/satisfaction", {"reasons": reasons})


def decide_complaint(application: str, complaint: str, outcome: str, reasons: str, **fields: Any) -> StepRequest:
    return StepRequest(
        f"{get_complaints_path(application)}/{complaint}/decisions", {"outcome": outcome, "reasons": reasons, **fields}
    )
