"""The commands that are available on an application's result documents."""

from collections.abc import AsyncIterator

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.result import handlers
from services.commission.decisions.result.documents import load_contract_party_details
from services.commission.decisions.result.domain import ResultDocuments, result_stream_id
from shared.case.case import Case
from shared.case.people.notice_channels import build_notice_channel_choices
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.texts.languages import Language
from shared.web.available_commands.offer import CandidateCommand


async def offer_result_document_commands(
    work: UnitOfWork, case: Case, language: Language, *, is_specimen: bool
) -> AsyncIterator[CandidateCommand]:
    """Yield a command for each open step on the application's result documents: prepare, sign, register or issue."""
    result = await work.find_aggregate(ResultDocuments, result_stream_id(case.application))
    path_params, open_kinds = {"application": case.application}, {o.step.kind for o in case.progress.open_steps}
    typed = result.entered_account if result and not result.signed_by else None
    to_confirm = {"entered_account": typed.text} if typed else {}
    if "prepare-result" in open_kinds:
        yield await _build_prepare_documents_command(work, case, language, is_specimen=is_specimen)
    if result and "sign-result" in open_kinds:
        documents = [
            (kind, f"{COMMISSION_API_PREFIX}/results/{case.application}/papers/{kind}") for kind in result.digests
        ]
        yield CandidateCommand(
            "sign-result",
            handlers.sign_result_documents,
            path_params,
            {"papers": dict(result.digests)},
            step_kind="sign-result",
            documents_to_sign=documents,
            summary_values=to_confirm,
        )
    if "register-result" in open_kinds:
        yield CandidateCommand(
            "register-result", handlers.register_result_documents, path_params, step_kind="register-result"
        )
    if "issue" in open_kinds:
        choices = {"channel": await build_notice_channel_choices(work, case, language)}
        yield CandidateCommand(
            "issue-result",
            handlers.issue_result_documents,
            path_params,
            choices=choices,
            step_kind="issue",
            summary_values=to_confirm,
        )


async def _build_prepare_documents_command(
    work: UnitOfWork, case: Case, language: Language, *, is_specimen: bool
) -> CandidateCommand:
    """Return the command that prepares a case's result documents.

    If the documents include a contract, the form asks for the parties' missing details, such as a bank account.
    """
    requisites = await load_contract_party_details(work, case, {}, is_specimen=is_specimen)
    incomplete = requisites.list_parties_with_missing_details()
    signed_later = {"signature": None} if case.get_steps_of_kind("sign-result") else {}
    return CandidateCommand(
        "prepare-result",
        handlers.prepare_result_documents,
        {"application": case.application},
        preset_fields={**signed_later, **({} if incomplete else {"requisites": {}})},
        schema={"requisites": requisites.build_missing_details_form_schema(incomplete, (), language)}
        if incomplete
        else {},
        example={"requisites": {party: {"account": "–"} for party in incomplete}},
        step_kind="prepare-result",
    )
