"""The page on which anybody can ask "May I get it, and how much?". The answers are posted, so they stay out of URLs."""

import asyncio
from uuid import uuid4

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.command import build_filled_fields
from services.portal.form_types import FormValues, JsonSchema, SubmittedForm
from services.portal.forms import attach_errors_to_fields
from services.portal.session import render_login
from services.portal.typed_fields import ROW_BUTTON_NAMES, apply_row_button, build_body_with_typed_answers
from services.portal.visit import PortalRequestContext

APPLY_INPUT_NAME = "apply-for"
"""It names the service in the form that starts an application from an estimate."""


async def estimate_page(visit: PortalRequestContext) -> Response:
    act, procedure = visit.request.path_params["act"], visit.request.path_params["procedure"]
    service, guide = await asyncio.gather(
        visit.api.read("/api/intake/v1/procedures/{act}/{procedure}", act=act, procedure=procedure),
        visit.api.read("/api/intake/v1/procedures/{act}/{procedure}/guide", act=act, procedure=procedure),
    )
    if not (form := guide["estimate_form"]) or not service["in_force"]:
        raise ApiError(404, {})
    submitted = await _read_input(visit, form)
    if APPLY_INPUT_NAME in submitted:
        return await apply_with_estimate(visit, submitted)
    body: FormValues = {}
    fields, estimate, problem, status = await build_filled_fields(visit, form, submitted), None, None, 200
    if submitted and ROW_BUTTON_NAMES.isdisjoint(submitted) and "unfinished" not in submitted:
        body = build_body_with_typed_answers(form, fields, submitted, None)
        try:
            estimate = await visit.api.post(
                "/api/intake/v1/procedures/{act}/{procedure}/estimates", act=act, procedure=procedure, json=body
            )
        except ApiError as error:
            problem, status = visit.describe_error(error), error.status
    summary = attach_errors_to_fields(fields, problem) if problem else []
    values = {"service": service, "fields": fields, "estimate": estimate, "problem": problem, "summary": summary}
    return visit.render_page(
        "regulations/catalogue/estimate.html", status, guide=guide, answers=body.get("answers"), **values
    )


async def apply_with_estimate(visit: PortalRequestContext, submitted: SubmittedForm) -> Response:
    """Start a draft that suggests the estimate's answers. The login form carries them if the user must log in first."""
    procedure = submitted[APPLY_INPUT_NAME][0]
    if visit.api.token is None:
        return await render_login(visit, to=f"/services/{procedure}", kept=submitted)
    answers = {
        name.removeprefix("answers."): texts[0] for name, texts in submitted.items() if name.startswith("answers.")
    }
    body = {"procedure": procedure, "estimated": answers}
    draft = await visit.api.post("/api/intake/v1/drafts", headers={"Idempotency-Key": uuid4().hex}, json=body)
    return visit.redirect(f"/drafts/{draft['id']}")


async def _read_input(visit: PortalRequestContext, form: JsonSchema) -> SubmittedForm:
    if visit.request.method != "POST":
        return {}
    submitted = {name: [text] for name, text in (await visit.read_form()).items()}
    return apply_row_button(await build_filled_fields(visit, form, submitted), submitted)
