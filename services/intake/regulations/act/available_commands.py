"""List the commands that the operator (system administrator) can currently run on a public-service procedure."""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from services.intake.regulations.act import api, handlers
from services.intake.regulations.act.calls import list_calls_for_applications
from services.intake.regulations.act.examples import list_example_editions
from services.intake.regulations.act.figures import (
    find_missing_reference_amount_date,
    find_previous_value,
    list_reference_amount_codes,
)
from services.intake.regulations.act.refusals import LargeChangeOfFigure
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.procedure.figures import OperatorEnteredReferenceAmounts, get_reference_amount_title
from shared.texts.languages import Language
from shared.web.available_commands.fields import (
    amend_field,
    checkbox_field,
    group_field,
    route_field,
    text_field,
)
from shared.web.available_commands.offer import CandidateCommand

ACT_COPY_FORM_FIELD_DEFAULTS: dict[str, Any] = {
    "also": [],
    "units": None,
    "offices": {},
    "values": None,
    "also_values": {},
}


def list_available_commands(
    edition: RegulationEdition,
    sibling_editions: Iterable[RegulationEdition],
    entered: OperatorEnteredReferenceAmounts,
    now: datetime,
    language: Language,
) -> Iterator[CandidateCommand]:
    """Yield the operator's available commands for a procedure.

    `edition` is the procedure's latest edition. `sibling_editions` are the other procedures of its act.
    """
    act = edition.act.code
    local_now = now.astimezone(ZoneInfo(edition.act.zone)).replace(tzinfo=None)
    if edition.procedure.calls:
        yield _build_announce_application_period_command(edition, now, local_now)
    for code in list_reference_amount_codes([edition]):
        since = find_missing_reference_amount_date(edition.act, code, local_now.date(), entered) or local_now.date()
        previous = find_previous_value(code, since, entered)
        yield CandidateCommand(
            "set-figure",
            handlers.set_reference_amount,
            {"act": act},
            {"figure": code},
            item=code,
            schema={
                "since": text_field(format="date", default=since.isoformat()),
                "change_confirmed": checkbox_field(is_optional=True, shown_after=LargeChangeOfFigure),
            },
            summary_values={
                "figure": get_reference_amount_title(code),
                **({"previous": f"{previous:.2f}"} if previous else {}),
            },
        )
    yield _build_copy_act_for_region_command(edition, sibling_editions, language)


def build_copy_example_procedure_command(code: str, language: Language) -> CandidateCommand | None:
    """Return the command that copies an unpublished example procedure for a region, or None if `code` is not an example."""
    examples = {published.edition.code: published.edition for published in list_example_editions()}
    if (edition := examples.pop(code, None)) is None:
        return None
    siblings = [other for other in examples.values() if other.act.code == edition.act.code]
    return _build_copy_act_for_region_command(edition, siblings, language)


def _build_announce_application_period_command(
    edition: RegulationEdition, now: datetime, local_now: datetime
) -> CandidateCommand:
    """Build the command that announces a call for applications.

    The form has a field for the call's budget only if the procedure awards money. The field is required if the
    procedure needs a budget and has no open or future call, because only a rescheduled call can keep its earlier
    budget.
    """
    procedure, calls = edition.procedure, list_calls_for_applications(edition)
    upcoming = {c.code: f"{c.opens:%d.%m.%Y} – {c.closes:%d.%m.%Y}" for c in calls if c.closes > local_now}
    period = {"opens": now.isoformat(), "closes": (now + timedelta(days=1)).isoformat()}
    return CandidateCommand(
        "announce-call",
        api.announce_call_for_applications,
        {"act": edition.act.code, "procedure": procedure.code},
        preset_fields={"code": None}
        | ({} if upcoming else {"instead": None})
        | ({} if procedure.awards_sum else {"tenge": None}),
        choices={"instead": upcoming},
        example=period | ({"tenge": "1"} if procedure.requires_budget_per_call else {}),
        schema={"tenge": text_field()} if procedure.requires_budget_per_call and not upcoming else {},
    )


def _build_copy_act_for_region_command(
    edition: RegulationEdition, sibling_editions: Iterable[RegulationEdition], language: Language
) -> CandidateCommand:
    act, _, procedure = edition.code.partition("/")
    others = {other.procedure.code: getattr(get_display_names(other).short, language) for other in sibling_editions}
    schemas = _build_optional_fields_of_act_copy_form(edition.act, bool(others), language)
    presets = {name: default for name, default in ACT_COPY_FORM_FIELD_DEFAULTS.items() if name not in schemas}
    needs_no_units = "units" in schemas and not edition.act.has_office_per_settlement(edition.procedure)
    presets["only_own_units"] = needs_no_units
    if needs_no_units:
        schemas["units"] = amend_field(schemas["units"], is_optional=True)
    if edition.act.template:  # The copy remains the same law.
        presets |= {"number": edition.act.number, "adopted": edition.act.adopted.isoformat()}
        presets |= {"registered": None, "registered_as": None}
    return CandidateCommand(
        "take-over-act",
        handlers.adapt_act_for_region,
        {"act": act, "procedure": procedure},
        preset_fields=presets,
        choices={"also": others},
        # This act already exists, so a dry run writes nothing.
        example={"code": act} | ({"since": edition.act.in_force.since.isoformat()} if edition.act.template else {}),
        schema=schemas,
    )


def _build_optional_fields_of_act_copy_form(act: LegalAct, has_others: bool, language: Language) -> dict[str, Any]:
    """Return the JSON Schemas of the optional fields that the form for copying this legal act to another region needs.

    These are the fields of the `CopyLegalActForRegion` request that apply only to some acts.
    """
    offices = {
        code: route_field(handlers.adapt_act_for_region, "name", title=getattr(office.title, language))
        for code, office in act.offices.items()
        if not office.per_unit
    }
    schemas = {
        "also": has_others and route_field(handlers.adapt_act_for_region, "also"),
        "units": act.units and route_field(handlers.adapt_act_for_region, "units"),
        "offices": offices and group_field(offices, required=[*offices]),
    }
    return {name: schema for name, schema in schemas.items() if schema}
