"""Checks that an act and its procedures are consistent: each refers only to things that the other defines."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from typing import get_args

from shared.calendar.days import UnsupportedCalendarYear
from shared.identity.roles import ACCOUNT_ROLES
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.checks import RegulationFault
from shared.procedure.format import PROVIDER_OFFICE_CODE, REGISTERING_OFFICE_CODE, Procedure
from shared.procedure.text_details import CollectiveActor
from shared.procedure.validation_messages import build_unknown_actor_message
from shared.texts.sentences import TranslatedMessage, translate_message
from shared.texts.strict_yaml import YamlKeyPath

STEP_KINDS_DONE_BY_OFFICES = ("register", "pass-on", "report", "determine", "notify")
"""The kinds of steps that an office other than the provider can perform."""


def check_provider_codes(act: LegalAct, procedures: Sequence[Procedure]) -> Iterator[RegulationFault]:
    """Report working hours given for an unknown service provider, and offices that reuse a service provider's code."""
    providers = sorted({p.provider.code for p in procedures})
    for code in act.working_time.keys() - {*providers, *act.offices}:
        message = "no procedure of the act has this provider; there are: {known}"
        yield RegulationFault(("working_time", code), translate_message(message, known=providers))
    for code in act.offices.keys() & set(providers):
        yield RegulationFault(
            ("offices", code), translate_message("this code belongs to a provider; give the office a code of its own")
        )


def check_actors_are_known(act: LegalAct, procedure: Procedure) -> Iterator[RegulationFault]:
    """Report each actor named in the procedure that is unknown.

    A known actor is a role, a collective actor (such as a commission) or an office listed in the legal act.
    """
    other_actors = (*get_args(CollectiveActor), *act.offices)
    for loc, actor in _iter_procedure_actors(procedure):
        if actor and actor not in {*ACCOUNT_ROLES, *other_actors}:
            yield RegulationFault(tuple(loc), build_unknown_actor_message(actor, other_actors))


def _iter_procedure_actors(procedure: Procedure) -> Iterator[tuple[YamlKeyPath, str | None]]:
    for i, action in enumerate(procedure.actions):
        yield ("actions", i, "actor"), action.actor
        yield from ((("actions", i, "also", j, "actor"), place.actor) for j, place in enumerate(action.also))
    for i, actor in enumerate(procedure.participants.listed if procedure.participants else ()):
        yield ("participants", "listed", i), actor


def check_step_offices(act: LegalAct, procedure: Procedure) -> Iterator[RegulationFault]:
    """Report steps that are assigned to the wrong office.

    Either the office is unknown, or only the service provider itself may perform that kind of step.
    """
    has_several_counters = any(isinstance(step.office, tuple) for _, _, step in procedure.steps_with_key_paths)
    for loc, _, step in procedure.steps_with_key_paths:
        lists_counters = isinstance(step.office, tuple)
        named_offices = step.office if isinstance(step.office, tuple) else filter(None, [step.office])
        valid_offices = {
            *act.offices,
            PROVIDER_OFFICE_CODE if lists_counters else REGISTERING_OFFICE_CODE if has_several_counters else "",
        }
        if step.office and (step.automatic or step.kind not in STEP_KINDS_DONE_BY_OFFICES):
            message = "{kind} is always done by the provider; leave the office out"
            yield RegulationFault((*loc, "office"), translate_message(message, kind=step.kind))
        elif step.kind == "register" and step.office and not lists_counters:
            message = "name the counters that take applications as a list: [{office}]"
            yield RegulationFault((*loc, "office"), translate_message(message, office=step.office))
        elif lists_counters and step.kind != "register":
            message = "only the register step can have several offices: list them there"
            yield RegulationFault((*loc, "office"), translate_message(message))
        elif unknown := [code for code in named_offices if code not in valid_offices]:
            message = "the act has no office {office}; there are: {known}"
            yield RegulationFault((*loc, "office"), translate_message(message, office=unknown[0], known=act.offices))
        elif lists_counters and "portal" in procedure.channels and PROVIDER_OFFICE_CODE not in step.outcomes:
            yield RegulationFault(
                (*loc, "office"), translate_message("online applications are registered at the provider; list it too")
            )


def check_settlements_match_local_offices(act: LegalAct) -> Iterator[RegulationFault]:
    """Check that a legal act lists settlements (towns or villages) exactly when it has an office in each settlement."""
    if act.units and not any(office.per_unit for office in act.offices.values()):
        yield RegulationFault(
            ("units",), translate_message("no office is marked as one per unit; mark one, or leave the units out")
        )
    for code, office in act.offices.items():
        if office.per_unit and not act.units:
            yield RegulationFault(("offices", code, "per_unit"), translate_message("the act has no units; list them"))


def check_document_submission_steps(procedure: Procedure) -> Iterator[RegulationFault]:
    """Check the steps of kind `bring`, in which the applicant submits further documents.

    Each must name known documents. It must also have a time limit, after which the documents count as not submitted.
    """
    document_codes = [d.code for d in procedure.documents]
    for loc, action, step in procedure.steps_with_key_paths:
        if unknown := [code for code in step.documents if code not in document_codes]:
            message = "there is no document {document}; name those of the package: {known}"
            yield RegulationFault(
                (*loc, "documents"), translate_message(message, document=unknown[0], known=document_codes)
            )
        elif (step.kind == "bring") != bool(step.documents):
            message = "the applicant brings documents by a step of kind bring, which names them"
            yield RegulationFault((*loc, "documents"), translate_message(message))
        elif step.kind == "bring" and action.term is None:
            yield RegulationFault(
                loc[:2],
                translate_message("without a time limit nothing can be missed; state by when it must be brought"),
            )


def check_sections_name_known_procedures(act: LegalAct, procedures: Sequence[Procedure]) -> Iterator[RegulationFault]:
    """Report each entry in the act's `sections` (paragraphs that contain a list) that names an unknown procedure.

    These entries do not affect running cases, so only the linter runs this check.
    """
    codes = sorted(p.code for p in procedures)
    for i, section in enumerate(act.sections):
        if section.procedure not in codes:
            message = "the act has no procedure {procedure}; there are: {known}"
            yield RegulationFault(
                ("sections", i, "procedure"), translate_message(message, procedure=section.procedure, known=codes)
            )


def check_demo_start_date(edition: RegulationEdition) -> Iterator[RegulationFault]:
    """Check that the procedure's demo case starts on a day when an application can be filed.

    Only the linter runs this check. A later calendar correction can turn that day into a holiday, and a regulation that
    is already in use must still load then.
    """
    if message := _explain_why_cannot_apply_on_day(edition, edition.procedure.demonstration.starts_on):
        yield RegulationFault(("demonstration", "starts_on"), message)


def _explain_why_cannot_apply_on_day(edition: RegulationEdition, day: date) -> TranslatedMessage | None:
    calls, message_params = edition.procedure.calls, {"day": str(day)}
    if not edition.act.in_force.includes_day(day):
        return translate_message(
            "{day}: the act isn't in force; name a working day when it is in force and any call is open",
            **message_params,
        )
    try:
        if not edition.provider_calendar.is_working_day(day):
            return translate_message(
                "{day} is not a working day; name a working day when the act is in force and any call is open",
                **message_params,
            )
    except UnsupportedCalendarYear:
        return translate_message(
            "{day}: the calendar doesn't know this year; name a working day when the act is in force", **message_params
        )
    midnight = datetime.combine(day, time())
    if calls and calls.announced and not any(c.opens.date() <= day and c.closes > midnight for c in calls.announced):
        return translate_message(
            "{day}: no call is open; name a working day when the act is in force and a call is open", **message_params
        )
    return None
