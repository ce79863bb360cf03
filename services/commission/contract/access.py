"""Decides when a case gets its contract, and from when the contract may be read."""

from services.commission.contract.domain import GrantContract, ReplacedScan
from shared.case.case import Case
from shared.case.people.parties import CallerIdentity, is_caller_party_to_case
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.format import ProcedureStep

SIGN_CONTRACT_STEP = "sign-contract"


def should_case_get_contract(case: Case) -> bool:
    """Return whether the case should get a contract: its procedure has one, and the application was granted.

    If an official decides after the commission, the official's decision counts. If only some cases go to that official,
    the commission's decision counts unless this case has reached the official.
    """
    if not case.get_steps_of_kind(SIGN_CONTRACT_STEP):
        return False
    earlier, progress = case.procedure.preceding_steps[case.get_current_step(SIGN_CONTRACT_STEP).code], case.progress
    for step in (*case.get_steps_of_kind("determine"), *case.get_steps_of_kind("decide")):
        if step.code in earlier and (done := progress.get_step_completion(step.code)):
            return done.outcome == "granted"
        if step.code in earlier and (not step.may_be_skipped or progress.get_open_step(step.code)):
            return False
    return False


def is_contract_visible(case: Case, contract: GrantContract, *, to_applicant: bool) -> bool:
    """Return whether the case has reached the stage at which its grant contract may be read.

    A contract is visible once its signing step has opened. Officials also see it while signing waits only for the
    notice to the applicant. That the contract is stored is not enough, because the decision may still be corrected or
    the case may end.
    """
    if contract.is_taken_over:
        return False
    step = case.get_current_step(SIGN_CONTRACT_STEP)
    if contract.signatures or contract.end_state or case.progress.get_open_step(step.code):
        return True
    return not to_applicant and should_case_get_contract(case) and _does_step_wait_only_for_applicant_notice(case, step)


async def list_readable_replaced_scans(
    work: UnitOfWork, identity: CallerIdentity, case: Case, contract: GrantContract
) -> list[ReplacedScan]:
    """A replaced scan may be another person's paper, so only those who check the payment get it."""
    scope = CaseAccessScope(case.registered.provider)
    if not (contract.replaced_scans and can_read_case_part(identity.caller, CasePart.PAYMENTS, scope)):
        return []
    return [] if await is_caller_party_to_case(work, identity, case) else contract.replaced_scans


def _does_step_wait_only_for_applicant_notice(case: Case, step: ProcedureStep) -> bool:
    notices = {o.step.code for o in case.progress.open_steps if o.step.kind == "notify"}
    awaited = {a.step for a in step.after if not case.progress.get_step_completion_or_skip(a.step)}
    return bool(awaited) and awaited <= notices
