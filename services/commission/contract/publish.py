"""Translates a contract's domain events into integration events."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from services.commission.contract.domain import GrantContract
from services.commission.steps import build_new_or_repeated_step_completion
from shared.case.loading import get_loaded_case
from shared.contracts.commission import (
    CaseClosed,
    ContractDeclined,
    ContractDrawn,
    ContractPartySigned,
    ContractSigned,
    ProviderAccount,
)
from shared.contracts.common import PublicFact, StepDone
from shared.contracts.personal import known_codes
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY


def contract_event_to_integration_events(
    event: DomainEvent, contract: GrantContract, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    return [(str(contract.terms.application), event) for event in _to_integration_events(event, contract, work)]


def _to_integration_events(event: DomainEvent, contract: GrantContract, work: UnitOfWork) -> Iterable[PublicFact]:
    match event:
        case GrantContract.ContractDrafted(at=at) | GrantContract.ContractRedrafted(at=at) if (
            not contract.is_taken_over
        ):
            yield ContractDrawn(happened_at=at, parties=contract.terms.parties, digest=contract.digest)
        case GrantContract.SignedByParty(party=party, signature=signature, at=at) if not contract.in_force:
            step = _build_signature_step_data(contract, party, at, work)
            yield ContractPartySigned(happened_at=at, step=step, digest=contract.digest, scan=signature.scan)
        case GrantContract.ContractCameIntoForce(at=at):
            yield _build_contract_signed_event(contract, event, work)
        case GrantContract.DeclinedByApplicant(reason=reason, at=at):
            yield ContractDeclined(
                happened_at=at,
                ends="declined",
                rests_on=_get_ids_of_case_handover_events(contract, work),
                reason=reason,
            )
        case GrantContract.UnsignedContractClosed(reason=reason, at=at, complaint=complaint, revocation=revocation):
            rests_on = _get_ids_of_case_handover_events(contract, work)
            yield CaseClosed(
                happened_at=at,
                ends="closed",
                rests_on=rests_on,
                reason=reason,
                complaint=complaint,
                revocation=revocation,
            )


def _get_ids_of_case_handover_events(contract: GrantContract, work: UnitOfWork) -> tuple[UUID, ...]:
    return get_loaded_case(work, contract.terms.application).handover_dependency_ids


def _build_contract_signed_event(
    contract: GrantContract, event: GrantContract.ContractCameIntoForce, work: UnitOfWork
) -> ContractSigned:
    """Build the single integration event that reports both the last signature and the contract's coming into force."""
    party, signature = list(contract.signatures.items())[-1]
    step = _build_signature_step_data(contract, party, event.at, work)
    typed = contract.entered_requisites.get("provider", {})
    return ContractSigned(
        happened_at=event.at,
        step=step,
        parties=contract.terms.parties,
        digest=contract.digest,
        scan=signature.scan,
        codes=known_codes({"contract": contract.code}),
        provider_account=ProviderAccount(account=typed["account"], bin=typed.get("bin"))
        if "account" in typed
        else None,
    )


def _build_signature_step_data(contract: GrantContract, party: str, at: datetime, work: UnitOfWork) -> StepDone:
    """Build the step data for one party's signature, with the role in which that party signs."""
    step = build_new_or_repeated_step_completion(
        get_loaded_case(work, contract.terms.application), "sign-contract", at=at, part=party
    )
    return step.model_copy(update={"role": SIGNER_ROLE_BY_CONTRACT_PARTY.get(party, step.role)})
