"""Adjusts an official's available commands to the applicant's right to be heard before a refusal.

It adds the commands that announce a refusal and record its delivery, and gives a refusal's form a field per objection.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Any, NamedTuple

from shared.case.case import Case
from shared.case.disputes.hearing import AnyHearing, Objection, find_latest_hearing
from shared.case.disputes.hearing_guard import find_hearing_of_refusal, is_hearing_required
from shared.case.disputes.reduction import find_open_hearing_on_grant
from shared.contracts.hearing import RefusalIntended
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web import hearing_routes
from shared.web.available_commands.fields import group_field, text_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.schemas import AvailableCommandResponse

DEPARTING_REFUSAL_COMMAND = "refuse-departing"
COMMANDS_THAT_REFUSE_APPLICATION = ("refuse", "refuse-service", "refuse-instead", DEPARTING_REFUSAL_COMMAND)
MAX_OBJECTION_ANSWER_CHARACTERS = 8000


class RefusalAnnouncementCommands(NamedTuple):
    """The commands with which an official tells an applicant that the application is going to be refused.

    `first` makes the first announcement, and `again` replaces it. `step_kind` is the kind of step that refuses.
    """

    step_kind: str
    first: CandidateCommand
    again: CandidateCommand
    departing: CandidateCommand | None = None

    def select_for(self, refusal: CandidateCommand) -> RefusalAnnouncementCommands:
        """A refusal that departs from the calculation is announced with the head's reasons, also when it is repeated."""
        is_departing = refusal.name == DEPARTING_REFUSAL_COMMAND
        return self._replace(first=self.departing, again=self.departing) if self.departing and is_departing else self


async def adapt_commands_to_hearing(
    work: UnitOfWork,
    case: Case,
    caller: Caller,
    offers: Iterable[CandidateCommand],
    announcing: RefusalAnnouncementCommands,
    language: Language,
) -> list[CandidateCommand]:
    """Adjust the commands offered on a case to its hearing, in which the applicant can object to an intended refusal.

    Each command that refuses is adapted, and the hearing's own commands are added.
    """
    result = []
    for offer in offers:
        if offer.name in COMMANDS_THAT_REFUSE_APPLICATION:
            result += await _adapt_refusal_command_to_hearing(
                work, case, caller, offer, announcing.select_for(offer), language
            )
        else:
            result.append(offer)
    on_grant, hearing = find_open_hearing_on_grant(case), find_latest_hearing(case)
    is_refusal_heard = hearing and hearing.is_open and case.is_this_service_responsible
    is_heard_here = case.service == "intake" if on_grant else is_refusal_heard
    if is_heard_here and case.registered.channel != "portal":
        example = {"told_at": work.now.isoformat()}
        path_params = {"application": case.application}
        result.append(CandidateCommand("record-delivery", hearing_routes.record_delivery, path_params, example=example))
    return result


async def _adapt_refusal_command_to_hearing(
    work: UnitOfWork,
    case: Case,
    caller: Caller,
    refusal: CandidateCommand,
    announcing: RefusalAnnouncementCommands,
    language: Language,
) -> list[CandidateCommand]:
    """Return the commands to offer in place of "refuse": announce the refusal, answer objections and refuse, or both.

    The later dry run hides a refusal that was not announced. It shows one that has to wait as blocked, with the date.
    """
    plain = replace(refusal, omitted_fields=(*refusal.omitted_fields, "answers"))
    if not case.get_steps_of_kind(announcing.step_kind):
        return [plain]
    step = case.get_current_step(announcing.step_kind)
    may_refuse = caller.has_role(step.role, provider=case.get_step_office(step)) and case.is_this_service_responsible
    is_required = may_refuse and is_hearing_required(case, work.now)
    presets = {"told_at": None} if case.registered.channel == "portal" else {}
    announcement = replace(
        announcing.first, preset_fields=presets, choices=refusal.choices, step_kind=refusal.step_kind
    )
    if (hearing := find_hearing_of_refusal(case, step.code)) is None:
        return [announcement if is_required else plain]
    answering = replace(
        refusal if hearing.objections else plain,
        schema={
            **refusal.schema,
            **build_schema_for_answering_objections(case, hearing, language, is_required=is_required),
        },
        present_values=_get_announced_values(hearing.intent),
    )
    if not is_required:
        return [answering]
    grounds = refusal.choices["ground"]
    announced = {
        code: grounds[code] for code in [hearing.intent.ground] if code in grounds and isinstance(grounds, dict)
    }
    again = replace(announcing.again, preset_fields=presets, choices=refusal.choices)
    return [replace(answering, choices={"ground": announced}), again] if announced else [announcement]


def _get_announced_values(intent: RefusalIntended) -> dict[str, str | None]:
    departure = {"departure": intent.departure.reasons.text} if intent.departure else {}
    return {"ground": intent.ground, "reasons": intent.reasons.text, **departure}


def build_schema_for_answering_objections(
    case: Case, hearing: AnyHearing, language: Language, *, is_required: bool
) -> dict[str, Any]:
    if not hearing.objections:
        return {}
    fields = {str(o.id): _build_objection_answer_field_schema(case, o, language) for o in hearing.objections}
    return {"answers": group_field(fields, required=[*fields], is_optional=not is_required)}


def _build_objection_answer_field_schema(case: Case, objection: Objection, language: Language) -> dict[str, Any]:
    """Return the schema of the field for answering one objection.

    Its hint quotes the objection, for the official to read.
    """
    texts, body = load_display_names("hearing"), objection.body
    hints = [f"«{body.text.text}»"] if body.text and body.text.text else []
    hints += [texts["has-scans"].render(language, {"count": len(body.scans)})] if body.scans else []
    received = case.format_local_time(body.happened_at.replace(second=0))
    return text_field(
        max_length=MAX_OBJECTION_ANSWER_CHARACTERS,
        title=texts["answer-to"].render(language, {"received": received}),
        description=" ".join(hints),
        default=objection.answer_text or None,
    )


def has_prefilled_refusal_reasons(commands: Iterable[AvailableCommandResponse]) -> bool:
    """Return whether any command's form shows the reasons for an intended refusal or the applicant's objection.

    Such a read must be logged.
    """
    return any(
        c.name in COMMANDS_THAT_REFUSE_APPLICATION and "default" in c.form["properties"]["reasons"] for c in commands
    )
