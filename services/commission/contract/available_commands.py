"""The commands that are available on a grant contract."""

from collections.abc import AsyncIterator, Mapping
from typing import Any

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.contract import api, handlers
from services.commission.contract.domain import GrantContract
from services.commission.contract.requisites import (
    ContractPartyDetails,
    is_company,
    is_missing_account_queued,
    lacks_signatory,
)
from services.commission.contract.standard_terms.joining import find_terms_digest
from services.commission.duties import is_account_barred_from_paying_case
from shared.case.case import Case
from shared.case.people.representation import can_act_for_applicant
from shared.documents.published import load_act_document_settings
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import APPLICANT_PARTY_CODE, SIGNER_ROLE_BY_CONTRACT_PARTY
from shared.texts.commands import get_choice_titles
from shared.texts.languages import Language
from shared.web.available_commands.fields import PAPER_SIGNATURE_SCHEMA
from shared.web.available_commands.offer import CandidateCommand, preset_fields_to_stop_applicant_backdating


async def offer_to_enter_missing_contract_details(
    work: UnitOfWork, case: Case, contract: GrantContract, caller: Caller, language: Language
) -> list[CandidateCommand]:
    """Return the command that enters a contract's missing requisites (party details such as address and bank account).

    The command is shown as the caller's task if the contract lacks details that the caller should enter. An applicant
    who filed online enters their own bank account, so that is not the head's task.
    """
    has_details = contract.incomplete or contract.entered_requisites or is_company(case)
    if contract.signatures or contract.end_state or contract.in_force or not has_details:
        return []
    is_head = caller.has_role(Role.HEAD, provider=case.registered.provider)
    if not (is_head or case.registered.channel == "paper" or can_act_for_applicant(case, caller, work.now)):
        return []
    settings, parties = await load_act_document_settings(work, case.edition.act.code), contract.terms.parties
    requisites = ContractPartyDetails(case, settings, parties, contract.entered_requisites, is_specimen=False)
    own = [party for party in parties if is_head or party == APPLICANT_PARTY_CODE]
    if await is_account_barred_from_paying_case(work, case, caller.account):
        own = [party for party in own if party != APPLICANT_PARTY_CODE]
    schema = requisites.build_missing_details_form_schema(own, [APPLICANT_PARTY_CODE] if is_head else [], language)
    awaited = set(own) - {APPLICANT_PARTY_CODE} if is_head and case.registered.channel != "paper" else set(own)
    if await is_missing_account_queued(work, case, contract.incomplete):
        awaited.discard(APPLICANT_PARTY_CODE)
    is_due = bool(awaited & set(contract.incomplete))
    if APPLICANT_PARTY_CODE in own and not is_head and lacks_signatory(case, contract.entered_requisites):
        is_due = True
    if not (is_due or schema["properties"]):
        return []
    command = CandidateCommand(
        "complete-contract",
        handlers.complete_contract,
        {"application": case.application},
        preset_fields={} if schema["properties"] else {"requisites": {}},
        schema={"requisites": schema},
        example={"requisites": {own[0]: {"account": "–"}}},
        step_kind="sign-contract" if is_due else None,
        summary_values=_describe_wait_for_confirmation(work, case, caller, schema["properties"], language),
    )
    return [command]


def _describe_wait_for_confirmation(
    work: UnitOfWork, case: Case, caller: Caller, parties: Mapping[str, Any], language: Language
) -> dict[str, str]:
    """Say that an account will wait if an official enters it, or may have. The other parties' details take effect at once."""
    asked = parties.get(APPLICANT_PARTY_CODE, {}).get("properties", {})
    if "account" not in asked or (can_act_for_applicant(case, caller, work.now) and not caller.counter_scope):
        return {}
    line = "takes_effect" if len(parties) == 1 else "account_takes_effect"
    return {line: get_choice_titles(["once-confirmed"], language)["once-confirmed"]}


async def offer_contract_commands(
    work: UnitOfWork, case: Case, contract: GrantContract, caller: Caller
) -> AsyncIterator[CandidateCommand]:
    path_params, digest = {"application": contract.terms.application}, {"digest": contract.digest}
    time_fields = preset_fields_to_stop_applicant_backdating(caller)
    if contract.scans:
        yield CandidateCommand(
            "replace-contract-scan", api.replace_contract_scan, path_params, schema=PAPER_SIGNATURE_SCHEMA
        )
    if contract.in_force or contract.end_state:
        return
    terms, document = (
        contract.terms,
        ("contract", f"{COMMISSION_API_PREFIX}/contracts/{contract.terms.application}/paper"),
    )
    is_head = caller.has_role(Role.HEAD, provider=case.registered.provider)
    if is_head and not contract.signatures and contract.standard_terms != await find_terms_digest(work, case.edition):
        yield CandidateCommand("update-contract-terms", handlers.complete_contract, path_params, {"requisites": {}})
    for party in terms.parties:
        if party not in contract.signatures and caller.has_role(SIGNER_ROLE_BY_CONTRACT_PARTY[party]):
            preset_fields = {"party": party, **digest, **time_fields}
            yield CandidateCommand(
                "sign-contract",
                api.sign_contract,
                path_params,
                preset_fields,
                step_kind="sign-contract",
                summary_values=terms.summary_for_signer,
                documents_to_sign=[document],
            )
    if APPLICANT_PARTY_CODE not in contract.signatures:
        yield CandidateCommand(
            "record-signature",
            api.record_paper_signature,
            path_params,
            digest,
            schema=PAPER_SIGNATURE_SCHEMA,
            step_kind="sign-contract",
        )
    yield CandidateCommand("decline-contract", handlers.decline_contract, path_params, time_fields)
    yield CandidateCommand("close-case", handlers.close_case, path_params)
