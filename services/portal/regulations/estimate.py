"""The page on which anybody can ask "May I get it, and how much?". The answers are posted, so they stay out of URLs."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.command import build_filled_fields
from services.portal.form_types import JsonSchema, SubmittedForm
from services.portal.forms import attach_errors_to_fields
from services.portal.typed_fields import ROW_BUTTON_NAMES, apply_row_button, build_body_with_typed_answers
from services.portal.visit import PortalRequestContext


async def estimate_page(visit: PortalRequestContext) -> Response:
    act, procedure = visit.request.path_params["act"], visit.request.path_params["procedure"]
    service, guide = await asyncio.gather(
        visit.api.read("/api/intake/v1/procedures/{act}/{procedure}", act=act, procedure=procedure),
        visit.api.read("/api/intake/v1/procedures/{act}/{procedure}/guide", act=act, procedure=procedure),
    )
    if not (form := guide["estimate_form"]) or not service["in_force"]:
        raise ApiError(404, {})
    submitted = await _read_input(visit, form)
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
    return visit.render_page("regulations/catalogue/estimate.html", status, **values)


async def _read_input(visit: PortalRequestContext, form: JsonSchema) -> SubmittedForm:
    if visit.request.method != "POST":
        return {}
    submitted = {name: [text] for name, text in (await visit.read_form()).items()}
    return apply_row_button(await build_filled_fields(visit, form, submitted), submitted)
