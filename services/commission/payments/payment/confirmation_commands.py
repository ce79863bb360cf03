"""Builds the actions with which a second official confirms or rejects a queued command about money.

It also adds a note to each available action that will need such a confirmation.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace

from services.commission.benefits.confirmation.domain import ConfirmationRequest, QueuedRequest
from services.commission.benefits.confirmation.handlers import (
    is_confirmation_required,
    load_confirmation_queue,
    load_confirmation_request,
)
from services.commission.benefits.recipient_list.handlers import PAYMENT_STEP_KIND
from services.commission.payments.contract.available_commands import CONTRACT_MONEY_COMMANDS
from services.commission.payments.payment import confirming
from services.commission.payments.payment.confirmation_values import describe_queued_command
from services.commission.payments.payment.confirming import ROLES_THAT_CONFIRM_QUEUED_COMMANDS
from shared.case.loading import load_case
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.step import describe_open_step

COMMANDS_THAT_MAY_NEED_CONFIRMATION = frozenset(
    {
        "name-account",
        "choose-cash",
        "record-sent-back",
        "record-share-sent-back",
        "record-payment",
        "hand-over",
        "undo-sent-back",
        "confirm-sent-back",
        "record-return",
        "take-return-back",
        "take-stop-back",
        "lift-circumstance",
        "draw-pay-list",
        "pay-list",
        *CONTRACT_MONEY_COMMANDS,
    }
)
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
    second official's confirmation get a note that says so. Queued commands are offered even after the policy
    `four-eyes` is switched off, so that none is lost unnoticed.
    """
    commands = list(offers)
    if not any(caller.has_role(role, provider=provider) for role in ROLES_THAT_CONFIRM_QUEUED_COMMANDS):
        return commands
    if any(c.name in COMMANDS_THAT_MAY_NEED_CONFIRMATION for c in commands) and await is_confirmation_required(
        work, provider
    ):
        mark = {"takes_effect": get_choice_titles(["once-confirmed"], language)["once-confirmed"]}
        commands = [
            replace(c, summary_values={**c.summary_values, **mark})
            if c.name in COMMANDS_THAT_MAY_NEED_CONFIRMATION
            else c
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
    proposal, step = request.proposal, None
    if proposal.kind == "list-payment" and proposal.application:
        step = describe_open_step(PAYMENT_STEP_KIND, None, [await load_case(work, proposal.application)], language)
    path_params, values = {"confirmation": request.request}, await describe_queued_command(work, request, language)
    needs_reference = proposal.kind == "sent-back"
    confirm = CandidateCommand(
        "confirm-request",
        confirming.confirm_request,
        path_params,
        preset_fields={} if needs_reference else {"reference": None},
        schema={"reference": {"type": "string", "minLength": 1, "maxLength": 200}} if needs_reference else {},
        item=str(request.request),
        summary_values=values,
        step=step,
        explain_any_refusal=True,
    )
    reject = CandidateCommand(
        "reject-request", confirming.reject_request, path_params, item=confirm.item, summary_values=values
    )
    return [confirm, reject]
