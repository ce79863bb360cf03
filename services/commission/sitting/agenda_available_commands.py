"""The commands available to the official who arranges agendas, with the cases, commissions and sittings to choose
from.
"""

from collections.abc import Iterable, Mapping
from typing import Any
from uuid import UUID

from services.commission.body.access import find_deciding_body_stream_ids
from services.commission.body.domain import DecidingBody
from services.commission.body.rules import get_sitting_rules
from services.commission.projections import (
    CONVENE_SITTING_STEP_KIND,
    build_case_summary,
    make_agenda_compatibility_key,
    query_cases_awaiting_sitting,
)
from services.commission.sitting import convening
from services.commission.sitting.commands import MAX_AGENDA_ITEMS
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.state import AgendaItem
from services.commission.sitting.projections import query_sittings_of_bodies
from shared.calendar.reason import format_day
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.assignees import is_account_allowed_by_case_assignment
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.fields import list_field, route_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse

EXAMPLE_SITTING_START_FOR_DRY_RUN = "2098-01-01T10:00:00+05:00"
MAX_SITTINGS_OFFERED_TO_MOVE_ITEM_TO = 20
"""The maximum number of other sittings that are considered when an application is moved to another agenda."""
ChoiceLabelsByValue = dict[str, str]


async def offer_command_to_convene_sitting(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> list[CandidateCommand]:
    """Return the command that convenes a sitting for this case. Its agenda has all waiting cases by default."""
    provider, body = case.registered.provider, case.procedure.body
    steps = [o.step for o in case.progress.open_steps if o.step.kind == CONVENE_SITTING_STEP_KIND]
    if body is None or not any(caller.has_role(step.role, provider=provider) for step in steps):
        return []
    streams = await find_deciding_body_stream_ids(work, kind=body.kind, provider=provider)
    bodies = {stream.removeprefix("body:"): getattr(body.title, language) for stream in streams}
    rules, summary = get_sitting_rules(case), build_case_summary(case)
    agenda = {case.subject: format_case_label_for_agenda_choice(summary, language)}
    agenda |= await _load_choices_of_cases_awaiting_sitting(
        work, caller, provider, make_agenda_compatibility_key(body.kind, rules), language
    )
    preset_fields, choices = ({"body": next(iter(bodies))}, {}) if len(bodies) == 1 else ({}, {"body": bodies})
    sittings, _ = await query_sittings_of_bodies(work, [UUID(body_id) for body_id in bodies], limit=1)
    last_place = sittings[0].place if sittings else None
    schema = {
        "place": route_field(convening.convene_sitting, "place", default=last_place, suggested=True),
        "agenda": list_field(min_items=1, default=list(agenda)[:MAX_AGENDA_ITEMS], suggested=True),
    }
    offer = CandidateCommand(
        "convene",
        convening.convene_sitting,
        {},
        preset_fields,
        {**choices, "agenda": agenda},
        CONVENE_SITTING_STEP_KIND,
        {"starts_at": EXAMPLE_SITTING_START_FOR_DRY_RUN, "agenda": [case.subject]},
        schema=schema,
        summary_values={"sent_back": reason} if (reason := summary["referral_reason"]) else {},
    )
    return [offer] if bodies else []


def format_case_label_for_agenda_choice(summary: Mapping[str, Any], language: Language) -> str:
    """Return the label of a case in the form where an official selects agenda items.

    The label has the case's title and number. For a benefit, it starts with the applicant's name and settlement.
    """
    person = (summary["applicant"], (summary["settlement"] or {}).get(language)) if summary["gives"] else ()
    return ", ".join(filter(None, (*person, summary["about"], summary["number"])))


def list_applications_in_agenda_form_choices(commands: Iterable[AvailableCommandResponse]) -> set[UUID]:
    """Return the ids of the applications that appear as choices in the forms for setting a sitting's agenda.

    The choices can show personal data, so these ids are needed for the access log.
    """
    fields = [command.form["properties"] for command in commands if command.name in ("convene", "add-item")]
    choices = [field["agenda"]["items"] if "agenda" in field else field["application"] for field in fields]
    return {UUID(option["const"]) for choice in choices for option in choice["oneOf"]}


async def offer_agenda_commands(
    work: UnitOfWork,
    sitting: Sitting,
    body: DecidingBody,
    caller: Caller,
    items: Iterable[AgendaItem],
    language: Language,
) -> list[CandidateCommand]:
    """Return the commands that change a sitting's date or agenda. Commands on single agenda items cover only those in `items`."""
    if not caller.has_role(sitting.terms.convener, provider=body.provider):
        return []
    path_params, offers = {"sitting": sitting.sitting}, []
    if sitting.roll is None:
        offers.append(
            CandidateCommand(
                "postpone-sitting",
                convening.postpone_sitting,
                path_params,
                required_fields=("starts_at",),
                example={"starts_at": EXAMPLE_SITTING_START_FOR_DRY_RUN},
            )
        )
        offers.append(CandidateCommand("cancel-sitting", convening.cancel_sitting, path_params))
    if sitting.roll is None or sitting.accepts_new_agenda_items_after_start:
        terms = make_agenda_compatibility_key(body.kind, sitting.terms)
        if waiting := await _load_choices_of_cases_awaiting_sitting(work, caller, body.provider, terms, language):
            offers.append(
                CandidateCommand("add-item", convening.add_agenda_item, path_params, choices={"application": waiting})
            )
    return offers + await _offer_to_move_or_remove_agenda_items(work, sitting, items, language)


async def _offer_to_move_or_remove_agenda_items(
    work: UnitOfWork, sitting: Sitting, items: Iterable[AgendaItem], language: Language
) -> list[CandidateCommand]:
    """Return the commands that move an undecided item to another sitting or take it off the agenda."""
    offers, undecided = [], [item for item in items if item.vote_count is None]
    others = await _load_choices_of_other_upcoming_sittings(work, sitting, language) if undecided else {}
    for item in undecided:
        item_params, item_id = {"sitting": sitting.sitting, "application": item.application}, str(item.application)
        if others:
            offers.append(
                CandidateCommand(
                    "move-item",
                    convening.move_item_to_another_sitting,
                    item_params,
                    choices={"sitting": others},
                    item=item_id,
                )
            )
        offers.append(CandidateCommand("take-off-item", convening.remove_agenda_item, item_params, item=item_id))
    return offers


async def _load_choices_of_cases_awaiting_sitting(
    work: UnitOfWork, caller: Caller, provider: str, terms: str, language: Language
) -> ChoiceLabelsByValue:
    """Return the cases that wait for a sitting with these rules (`terms`) and that the caller may put on an agenda."""
    cases = await query_cases_awaiting_sitting(work.store, provider, terms)
    allowed_by_executor: dict[UUID | None, bool] = {None: True}
    for entry in cases:
        if entry.executor not in allowed_by_executor:
            case = await load_case(work, entry.application)
            allowed_by_executor[entry.executor] = await is_account_allowed_by_case_assignment(
                work, caller.account, case, Role.EXECUTOR, work.now
            )
    return {
        str(e.application): format_case_label_for_agenda_choice(e.summary, language)
        for e in cases
        if allowed_by_executor[e.executor]
    }


async def _load_choices_of_other_upcoming_sittings(
    work: UnitOfWork, sitting: Sitting, language: Language
) -> ChoiceLabelsByValue:
    """Return, as form choices, the other sittings of the same commission or council that have not begun."""
    sittings, _ = await query_sittings_of_bodies(work, [sitting.body], MAX_SITTINGS_OFFERED_TO_MOVE_ITEM_TO)
    return {
        str(other.sitting): f"{format_day(at.date(), language)}, {at:%H:%M}, {other.place}"
        for other in sittings
        if other.sitting != sitting.sitting and other.state == "scheduled"
        for at in [sitting.terms.to_local_time(other.starts_at)]
    }
