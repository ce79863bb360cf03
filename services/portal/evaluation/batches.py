"""Compute, send, deliver or approve many sheets on one form.

As with selected cases, each sheet gets its own commands, so one that fails stops no other. The form carries the sheets
as the evaluator saw them, and the API refuses a sheet that has changed since.
"""

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple
from uuid import uuid4

from pydantic import BaseModel
from starlette.responses import Response

from services.portal import session
from services.portal.api_client import ApiError
from services.portal.evaluation.board import STEPS_BY_BATCH, BoardBody, BoardSheet, fetch_board
from services.portal.evaluation.evaluations import SCORING_API_PATH, fetch_evaluation_sheet_titles, paginate
from services.portal.visit import PortalRequestContext
from shared.texts.commands import load_command_texts

STATE_BODIES_PER_BATCH = 50
SIGNED_BATCH_INPUT_NAME = "sheets"
CHANGED_SHEET_ERROR_CODES = ("stale", "figures-changed")
SubmittedTexts = Mapping[str, Sequence[str]]


class Batch(BaseModel):
    """What a batch's form shows. `parts` has the parts' short titles, and `back` is the page that follows."""

    name: str
    period: int | None = None
    parts: dict[str, str]
    bodies: list[BoardBody]
    back: str


class ChosenSheet(NamedTuple):
    """`commands` holds the request bodies by the last segment of their paths, in the order in which they are sent."""

    body: BoardBody
    part: str
    sheet: BoardSheet
    commands: Mapping[str, Mapping[str, object] | None]


async def batch_page(visit: PortalRequestContext) -> Response:
    """Show the year's sheets that wait for a command, or only the one that `sheet` names. Run the batch on POST."""
    name, only = visit.request.path_params["command"], visit.request.query_params.get("sheet")
    if name not in STEPS_BY_BATCH:
        raise ApiError(404, {})
    if visit.request.method == "POST":
        async with visit.request.form() as form:
            return await _run_batch(visit, {field: [str(value) for value in form.getlist(field)] for field in form})
    board, parts = await asyncio.gather(fetch_board(visit), fetch_evaluation_sheet_titles(visit))
    if "evaluator" not in visit.roles:
        return visit.redirect("/evaluations")
    waiting = (b.keep_sheets(lambda s: s.awaits in STEPS_BY_BATCH[name] and only in (None, s.id)) for b in board.bodies)
    bodies, next_offset = paginate(visit, [body for body in waiting if body.sheets], STATE_BODIES_PER_BATCH)
    back = f"/evaluations/{only}" if only and bodies else "/evaluations"
    titles = {code: part["short"] for code, part in parts.items()}
    batch = Batch(name=name, period=board.period, parts=titles, bodies=bodies, back=back)
    ticked = [] if "none" in visit.request.query_params else [s.id for body in bodies for s in body.sheets.values()]
    return _render_form(visit, batch, {"sheet": ticked}, next_offset)


def restore_batch_form(visit: PortalRequestContext, submitted: SubmittedTexts) -> Response:
    """Show the form again as it was sent, after a new login."""
    return _render_form(visit, _read_batch(visit, submitted), submitted)


def _read_batch(visit: PortalRequestContext, submitted: SubmittedTexts) -> Batch:
    return Batch.model_validate(visit.signer.verify(visit.account_id, _get_value(submitted, SIGNED_BATCH_INPUT_NAME)))


def _get_value(submitted: SubmittedTexts, name: str) -> str:
    return next(iter(submitted.get(name, ())), "").strip()


def _render_form(
    visit: PortalRequestContext,
    batch: Batch,
    typed: SubmittedTexts,
    next_offset: str | None = None,
    status: int = 200,
    failed: Sequence[tuple[ChosenSheet, str]] = (),
) -> Response:
    return visit.render_page(
        "evaluation/batch.html",
        status,
        batch=batch,
        effect=load_command_texts().commands[batch.name].effect.render(visit.language, {}),
        sealed=visit.signer.sign(visit.account_id, batch.model_dump(mode="json", exclude_none=True)),
        key=_get_value(typed, "key") or uuid4().hex,
        typed=typed,
        is_empty=status == 422 and not failed,
        failed=failed,
        next=next_offset,
    )


def _list_chosen_sheets(batch: Batch, submitted: SubmittedTexts) -> Iterator[ChosenSheet]:
    """A delivery is chosen by entering its day for a body, and every other command by ticking a sheet."""
    ticked = set(submitted.get("sheet", ()))
    computing = ("closing", "computation", *(["sending"] if "and-send" in submitted else ()))
    for body in batch.bodies:
        day = _get_value(submitted, f"on.{body.id}")
        for part, sheet in body.sheets.items():
            commands: dict[str, Mapping[str, Mapping[str, object] | None]] = {
                "compute-points": dict.fromkeys(computing),
                "send-sheet": {"sending": None},
                "record-sheet-delivery": {"delivery": {"on": day}},
                "approve-sheet": {"approval": {"digest": sheet.digest}},
            }
            if day if batch.name == "record-sheet-delivery" else sheet.id in ticked:
                yield ChosenSheet(body, part, sheet, commands[batch.name])


async def _run_batch(visit: PortalRequestContext, submitted: SubmittedTexts) -> Response:
    """Sending the same form again repeats only the commands that failed."""
    if visit.api.token is None:
        return await session.render_login(visit, 401, to="/evaluations", kept=submitted)
    batch = _read_batch(visit, submitted)
    chosen = list(_list_chosen_sheets(batch, submitted))
    if not chosen:
        return _render_form(visit, batch, submitted, status=422)
    failures = await _send_all_commands(visit, chosen, _get_value(submitted, "key"))
    if any(error.status == 401 for _, error in failures):
        return await session.render_login(visit, 401, to="/evaluations", kept=submitted)
    if not failures:
        done = "send-sheet" if "and-send" in submitted else batch.name
        message = visit.translate(f"batch-{done}-done").format(len(chosen))
        return visit.redirect_with_message(message, batch.back, year=str(batch.period))
    failed = [(one, _describe_failure(visit, error)) for one, error in failures]
    if batch.name == "record-sheet-delivery" and all(error.status == 422 for _, error in failures):
        return _render_form_of_refused_days(visit, batch, submitted, failed)
    is_transient = (e.status == 429 or e.status >= 500 or e.details.get("code") == "view-behind" for _, e in failures)
    return visit.render_page(
        "evaluation/batch_result.html",
        batch=batch,
        done=len(chosen) - len(failures),
        failed=failed,
        retry=submitted if any(is_transient) else None,
    )


def _render_form_of_refused_days(
    visit: PortalRequestContext, batch: Batch, submitted: SubmittedTexts, failed: Sequence[tuple[ChosenSheet, str]]
) -> Response:
    refused = {one.sheet.id for one, _ in failed}
    bodies = (body.keep_sheets(lambda sheet: sheet.id in refused) for body in batch.bodies)
    left = batch.model_copy(update={"bodies": [body for body in bodies if body.sheets]})
    return _render_form(visit, left, {**submitted, "key": ()}, status=422, failed=failed)


async def _send_all_commands(
    visit: PortalRequestContext, chosen: Sequence[ChosenSheet], form_key: str
) -> list[tuple[ChosenSheet, ApiError]]:
    failures: list[tuple[ChosenSheet, ApiError]] = []
    for position, one in enumerate(chosen):
        try:
            await _send_commands_of_sheet(visit, one, form_key)
        except ApiError as error:
            if error.would_repeat:
                return [*failures, *((left, error) for left in chosen[position:])]
            failures.append((one, error))
    return failures


async def _send_commands_of_sheet(visit: PortalRequestContext, one: ChosenSheet, form_key: str) -> None:
    """Only the first command can name the version that the form showed, because it makes a new one."""
    expected = {"If-Match": f'"{one.sheet.version}"'}
    for segment, body in one.commands.items():
        headers = {"Idempotency-Key": f"{form_key}:{one.sheet.id}:{segment}", **expected}
        path = f"{SCORING_API_PATH}/evaluations/{one.sheet.id}/{segment}"
        await visit.api.send_request("POST", path, headers, json=body)
        expected = {}


def _describe_failure(visit: PortalRequestContext, error: ApiError) -> str:
    if error.details.get("code") in CHANGED_SHEET_ERROR_CODES or error.is_idempotency_key_reused:
        return visit.translate("sheet-changed")
    problem = visit.describe_error(error)
    causes: Sequence[str | None] = [field["what"] for field in problem.get("errors") or ()] or [
        problem["title"],
        problem.get("detail"),
    ]
    return " ".join(f"{cause.rstrip('.')}." for cause in causes if cause)
