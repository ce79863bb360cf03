"""Lists the commands that a user can run on evaluations, with the most common first.

It covers opening an evaluation and the commands of each later stage.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from uuid import UUID

from services.scoring.access import API_PREFIX
from services.scoring.body.handlers import register_state_body
from services.scoring.body.projections import StateBodyResponse
from services.scoring.evaluation.domain import Evaluation, Stage
from services.scoring.evaluation.handlers import (
    abandon_import,
    agree_to_evaluation_sheet,
    answer_objection,
    approve_evaluation_sheet,
    close_data_reporting,
    compute_evaluation_scores,
    confirm_sheet_receipt,
    file_objection,
    get_sheet_part_titles,
    list_evaluable_years,
    open_evaluations,
    record_sheet_delivery,
    reopen_evaluation,
    send_sheet_for_objections,
)
from services.scoring.evaluation.objections import load_objection_rules
from services.scoring.evaluation.scans_api import remove_objection_scan
from services.scoring.evaluation.stages import build_stage_progress
from services.scoring.importing import api as imports
from services.scoring.reporting.available_commands import build_add_organisation_command
from services.scoring.sheet.edition import ScoringRulesEdition
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import (
    DocumentOption,
    Option,
    amend_field,
    choice_field,
    documents_field,
    group_field,
    list_field,
    spreadsheet_field,
    text_field,
)
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.step import StepShown

EvaluationKey = tuple[int, UUID, str]
"""The key of an evaluation: year, id of the evaluated state body, and code of the evaluation sheet's part."""


def list_commands_to_open_evaluations(
    state_bodies: Sequence[StateBodyResponse], opened: Collection[EvaluationKey], now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    """Yield the commands to open evaluations that do not exist yet, and to register or rename state bodies."""
    all_keys = (
        (period, body.id, part)
        for period in list_evaluable_years(now)
        for body in state_bodies
        for part in get_sheet_part_titles()
    )
    if unopened := [item for item in all_keys if item not in opened]:
        period, body, _ = unopened[0]
        years = [Option(const=year, title=str(year)) for year in dict.fromkeys(year for year, *_ in unopened)]
        bodies = {str(body.id): getattr(body.name, language) for body in state_bodies}
        parts = {code: getattr(title, language) for code, title in get_sheet_part_titles().items()}
        yield CandidateCommand(
            "open-evaluations",
            open_evaluations,
            {},
            choices={"bodies": bodies, "parts": parts},
            schema={
                "period": choice_field(years, value_type="integer", default=period, suggested=True),
                "bodies": list_field(min_items=1, default=list(bodies), suggested=True),
                "parts": list_field(min_items=1, default=list(parts), suggested=True),
            },
            example={"period": period, "bodies": [str(body)], "parts": list(parts)},
        )
    yield from _list_state_body_commands(state_bodies)


def _list_state_body_commands(state_bodies: Sequence[StateBodyResponse]) -> Iterator[CandidateCommand]:
    """Yield the command to register a state body, then a command to rename each existing one."""
    yield CandidateCommand("register-body", register_state_body, {}, preset_fields={"must_be_new": True})
    for state_body in state_bodies:
        name = state_body.name
        typed = {"kk": name.kk, "ru": name.ru, "en": "" if name.en == name.ru else name.en}
        name_fields = {code: text_field(default=text) for code, text in typed.items()}
        yield CandidateCommand(
            "rename-body",
            register_state_body,
            {},
            preset_fields={"bin": state_body.bin, "kind": state_body.kind, "must_be_new": False},
            schema={"name": group_field(name_fields, required=["kk", "ru"])},
            item=state_body.bin,
            summary_values={"bin": state_body.bin},
            shares_dry_run=True,
        )


def list_evaluation_commands(
    evaluation: Evaluation,
    edition: ScoringRulesEdition,
    own_bins: Sequence[str] | None,
    now: datetime,
    language: Language,
) -> Iterator[CandidateCommand]:
    """Yield the available commands of an evaluation, starting with those of its current stage.

    `own_bins` are the business ids (BINs) of the organisations that the caller reports for, or None for all.
    """
    path_params = {"evaluation": evaluation.evaluation}
    stage_commands = [*_list_evaluation_review_commands(evaluation, edition, language)]
    today = edition.evaluation.act.get_local_date(now)
    if evaluation.awaits_delivery:
        stage_commands = [
            CandidateCommand("record-sheet-delivery", record_sheet_delivery, path_params, example={"on": str(today)}),
            *stage_commands,
            CandidateCommand("confirm-sheet-receipt", confirm_sheet_receipt, path_params),
        ]
    # Skip these once the sheet is sent: none is possible, and a dry run of the computation counts everything.
    if evaluation.stage is not Stage.SENT:
        stage_commands = [
            *_list_commands_before_scores_are_sent(evaluation, edition, own_bins, now, language),
            *stage_commands,
        ]
    for stage in build_stage_progress(evaluation, now, language):
        if stage.state == "now":
            step = StepShown(
                title=stage.title, step_title=stage.title, paragraph=None, due=stage.due, because=[], by_outcome=[]
            )
            yield from (replace(offer, step=step) for offer in stage_commands)
    if evaluation.stage is Stage.SENT and evaluation.delivery and evaluation.delivery.way == "paper":
        yield CandidateCommand(
            "correct-sheet-delivery",
            record_sheet_delivery,
            path_params,
            present_values={"on": str(evaluation.delivery.on)},
            example={"on": str(today + timedelta(days=1))},  # The recorded day would change nothing, and so hide it.
        )
    yield CandidateCommand("take-up-again", reopen_evaluation, path_params)
    yield CandidateCommand("give-up-file", abandon_import, path_params)


def _list_commands_before_scores_are_sent(
    evaluation: Evaluation,
    edition: ScoringRulesEdition,
    own_bins: Sequence[str] | None,
    now: datetime,
    language: Language,
) -> Iterator[CandidateCommand]:
    path_params, imports_path = (
        {"evaluation": evaluation.evaluation},
        f"{API_PREFIX}/evaluations/{evaluation.evaluation}/imports",
    )
    table = spreadsheet_field(f"{imports_path}/template.xlsx?lang={language}", imports_path)
    yield CandidateCommand("import-table", imports.import_file, path_params, schema={"file": table})
    yield build_add_organisation_command(
        evaluation, edition, own_bins, edition.evaluation.act.get_local_date(now), language
    )
    yield CandidateCommand("close-reporting", close_data_reporting, path_params)
    yield CandidateCommand("compute-points", compute_evaluation_scores, path_params)
    yield CandidateCommand("send-sheet", send_sheet_for_objections, path_params)


def _list_answer_objection_commands(evaluation: Evaluation) -> Iterator[CandidateCommand]:
    """Yield a command for each objection that has no answer yet."""
    path_params = {"evaluation": evaluation.evaluation}
    for objection in evaluation.objections:
        if objection.answer is None:
            objection_params = path_params | {"number": objection.number}
            details = {
                "ground": objection.title,
                "row": objection.row,
                "organisation": objection.organisation,
                "objection": objection.words,
            }
            labels = {name: value for name, value in details.items() if value}
            yield CandidateCommand(
                "answer-objection",
                answer_objection,
                objection_params,
                item=str(objection.number),
                summary_values=labels,
                documents_to_sign=[("objection-scan", f"{_build_scans_url(evaluation)}/{d}") for d in objection.scans],
            )


def _list_scan_removal_commands(evaluation: Evaluation) -> Iterator[CandidateCommand]:
    for digest in dict.fromkeys(digest for objection in evaluation.objections for digest in objection.scans):
        yield CandidateCommand(
            "remove-objection-scan",
            remove_objection_scan,
            {"evaluation": evaluation.evaluation, "digest": digest},
            item=digest,
            documents_to_sign=[("wrong-scan", f"{_build_scans_url(evaluation)}/{digest}")],
            shares_dry_run=True,
        )


def _build_scans_url(evaluation: Evaluation) -> str:
    return f"{API_PREFIX}/evaluations/{evaluation.evaluation}/documents"


def _list_evaluation_review_commands(
    evaluation: Evaluation, edition: ScoringRulesEdition, language: Language
) -> Iterator[CandidateCommand]:
    """Yield the commands on an evaluation sheet that was sent for review: object, agree, answer objections and approve."""
    yield from _list_answer_objection_commands(evaluation)
    yield from _list_scan_removal_commands(evaluation)
    if evaluation.stage is not Stage.SENT:
        return
    path_params = {"evaluation": evaluation.evaluation}
    sheet_to_sign = evaluation.signed_sheet
    sheet_url = f"{API_PREFIX}/evaluations/{evaluation.evaluation}/sheet.pdf?lang={language}"
    yield CandidateCommand(
        "approve-sheet",
        approve_evaluation_sheet,
        path_params,
        preset_fields={"digest": sheet_to_sign.digest},
        summary_values={
            "points": f"{sheet_to_sign.figures.total} / {sheet_to_sign.figures.max}",
            "organisations": sheet_to_sign.figures.organisations,
        },
        documents_to_sign=[("evaluation-sheet", sheet_url)],
    )
    yield CandidateCommand("agree-to-sheet", agree_to_evaluation_sheet, path_params)
    rows = {
        row.number: f"{row.number}. {getattr(row.title, language)}" for row in edition.get_scored_rows(evaluation.part)
    }
    grounds = {code: getattr(title, language) for code, title in load_objection_rules().grounds.items()}
    option = DocumentOption(
        const="files", title=get_display_name_for_code("attachments", "other", language), needed=False
    )
    scans = documents_field(_build_scans_url(evaluation), [option], paper=False, digests=True)
    yield CandidateCommand(
        "object-to-sheet",
        file_objection,
        path_params,
        choices={"ground": grounds, "row": rows},
        schema={"scans": amend_field(scans, is_optional=True)},
    )
