"""Builds a report that shows, for each action of a procedure, the number of waiting cases and the median duration."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from typing import Any

from services.intake.offices.register.filters import (
    FILTER_VALUE_FOR_EMPTY_FIELD,
    RegisterFilters,
    build_case_register_sql_condition,
)
from services.intake.offices.report.projections import count_waiting_cases, query_median_durations
from services.intake.offices.report.schemas import ActionReportLine, ActionReportResponse, WaitingCasesLine
from services.intake.regulations.edition.editions import load_regulation_editions, select_current_edition
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_step_title
from shared.procedure.format import Procedure
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

DAYS_COVERED_BY_MEDIAN_DURATIONS = 90
"""The number of recent days over which median durations are calculated. Older cases are skipped to keep the query fast."""


async def build_action_backlog_and_duration_report(
    work: UnitOfWork, caller: Caller, code: str, provider: str | None, sample_size: int | None, language: Language
) -> ActionReportResponse:
    """Return how many cases wait at each action of a procedure, and each action's median duration.

    `code` has the form `act/procedure`. Raise NotFound if the procedure is unknown.
    """
    editions = await load_regulation_editions(work.store, code)
    if not editions:
        raise NotFound
    current, today = select_current_edition(editions, work.now)
    procedures = {published.digest: published.edition.procedure for published in editions}
    predicate = await build_case_register_sql_condition(
        work, caller, RegisterFilters.model_validate({"procedure": code, "provider": provider})
    )
    providers = sorted({procedure.provider.code for procedure in procedures.values()})
    predicate.conditions.append(f"provider = any({predicate.bind(providers)}::text[])")  # The indexes begin with it.
    first_day = today - timedelta(days=DAYS_COVERED_BY_MEDIAN_DURATIONS - 1)
    waiting = await count_waiting_cases(work, predicate)
    medians = await query_median_durations(work.store, predicate, first_day, today, sample_size)
    actions = _list_report_line_for_each_action(current.edition.procedure, waiting, medians, language)
    listed_steps = {step for line in actions for step in line.step.split(",")}
    return ActionReportResponse(
        procedure=current.edition.code,
        edition=current.digest,
        first_day=first_day,
        last_day=today,
        sample=sample_size if medians and medians[0]["case_count"] == sample_size else None,
        working_day_minutes=_count_minutes_in_working_day(current.edition),
        actions=actions,
        elsewhere=_list_report_lines_for_steps_outside_current_actions(
            [row for row in waiting if row["step"] not in listed_steps], procedures, language
        ),
    )


def _list_report_line_for_each_action(
    procedure: Procedure, waiting: Sequence[EventRow], medians: Sequence[EventRow], language: Language
) -> list[ActionReportLine]:
    median_by_action, lines = {row["action"]: row for row in medians}, []
    for action in procedure.actions:
        if steps := [step.code for step in action.steps if step.after and not step.automatic]:
            median = median_by_action.get(action.code)
            line = ActionReportLine(
                action=action.code,
                title=getattr(action.title, language),
                step=",".join(steps),
                completed=median["completed"] if median else 0,
                median_minutes=median["minutes"] if median else None,
                **_count_waiting_and_overdue_cases(waiting, steps),
            )
            lines.append(line)
    return lines


def _list_report_lines_for_steps_outside_current_actions(
    waiting: Sequence[EventRow], procedures: Mapping[str, Procedure], language: Language
) -> list[WaitingCasesLine]:
    titles = {
        row["step"]: getattr(get_step_title(procedures[row["edition"]], row["step"]), language)
        if row["step"]
        else get_display_name_for_code("report", "no-step", language)
        for row in waiting
    }
    lines = (
        WaitingCasesLine(
            title=t, step=step or FILTER_VALUE_FOR_EMPTY_FIELD, **_count_waiting_and_overdue_cases(waiting, [step])
        )
        for step, t in titles.items()
    )
    return sorted(lines, key=lambda line: (line.step == FILTER_VALUE_FOR_EMPTY_FIELD, line.step))


def _count_waiting_and_overdue_cases(waiting: Sequence[EventRow], steps: Sequence[str | None]) -> dict[str, Any]:
    return {name: sum(row[name] for row in waiting if row["step"] in steps) for name in ("waiting", "overdue")}


def _count_minutes_in_working_day(edition: RegulationEdition) -> int:
    spans = edition.provider_calendar.rules.working_time.working_intervals
    lengths = (datetime.combine(date.min, end) - datetime.combine(date.min, begin) for begin, end in spans)
    return sum(lengths, timedelta()) // timedelta(minutes=1)
