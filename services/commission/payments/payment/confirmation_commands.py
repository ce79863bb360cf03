"""Builds the actions with which a second official confirms or rejects a queued command about money.

It also adds a note to each available action that will need such a confirmation.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace

from services.commission.benefits.confirmation.domain import ConfirmationRequest, QueuedRequest
from services.commission.benefits.confirmation.handlers import (
    load_confirmation_queue,
    load_confirmation_request,
)
from services.commission.payments.payment import confirming
from services.commission.payments.payment.confirmables import CONFIRMABLES, describe_queued_command, get_confirmable
from services.commission.payments.payment.confirming import ROLES_THAT_CONFIRM_QUEUED_COMMANDS
from shared.case.loading import load_case
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.web.available_commands.fields import text_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.step import describe_open_step

COMMANDS_THAT_MAY_NEED_CONFIRMATION = {name for confirmable in CONFIRMABLES for name in confirmable.offered_as}
MAX_REQUESTS_OFFERED_FOR_CONFIRMATION = 10


async def add_confirmation_commands(
    work: UnitOfWork,
    caller: Caller,
    provider: str,
    offers: Iterable[CandidateCommand],
    concerns_resource: Callable[[QueuedRequest], bool],
    language: Language,
) -> list[CandidateCommand]:
    """Add "confirm" and "reject" actions to the caller's available actions (`offers`), and return them all.

    One pair is added for each queued command that `concerns_resource` selects, up to a limit. Offers that will need a
    second official's confirmation get a note that says so.
    """
    commands = list(offers)
    if not any(caller.has_role(role, provider=provider) for role in ROLES_THAT_CONFIRM_QUEUED_COMMANDS):
        return commands
    mark = {"takes_effect": get_choice_titles(["once-confirmed"], language)["once-confirmed"]}
    commands = [
        replace(c, summary_values={**c.summary_values, **mark}) if c.name in COMMANDS_THAT_MAY_NEED_CONFIRMATION else c
        for c in commands
    ]
    waiting = list(filter(concerns_resource, (await load_confirmation_queue(work, provider)).waiting.values()))
    for entry in waiting[:MAX_REQUESTS_OFFERED_FOR_CONFIRMATION]:
        commands += await offer_confirm_and_reject_commands(
            work, await load_confirmation_request(work, entry.request), language
        )
    return commands


async def offer_confirm_and_reject_commands(
    work: UnitOfWork, request: ConfirmationRequest, language: Language
) -> list[CandidateCommand]:
    if request.state != "waiting":
        return []
    confirmable = get_confirmable(request)
    step = None
    if confirmable.step_kind:
        step = describe_open_step(confirmable.step_kind, None, [await load_case(work, request.application)], language)
    path_params = {"confirmation": request.request}
    values = await describe_queued_command(work, request, language)
    needs_reference = confirmable.needs_bank_reference
    confirm = CandidateCommand(
        "confirm-request",
        confirming.confirm_request,
        path_params,
        preset_fields={} if needs_reference else {"reference": None},
        schema={"reference": text_field(min_length=1, max_length=200)} if needs_reference else {},
        item=str(request.request),
        summary_values=values,
        step=step,
        explain_any_refusal=True,
    )
    reject = CandidateCommand(
        "reject-request", confirming.reject_request, path_params, item=confirm.item, summary_values=values
    )
    return [confirm, reject]
