"""The route that erases a person. It spans two areas, because the report first keeps what the person was granted."""

from functools import partial
from uuid import UUID

from fastapi import APIRouter, Request

from services.intake.access import INTAKE_API_PREFIX, OperatorRequestWithoutDryRun
from services.intake.identity.account import erasure
from services.intake.offices.kept_sums.keeping import keep_granted_sums
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.web.command_execution import CommandAcceptedResponse, get_service_node

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.post("/persons/{account}/erasure", name="erase", summary="Permanently erase a person's data")
async def erase_account(request: Request, account: UUID, by: OperatorRequestWithoutDryRun) -> CommandAcceptedResponse:
    """Close the account and delete the person's encryption key.

    If the erasure is interrupted, repeat the request to finish it.
    """
    node = get_service_node(request)
    await node.execute_command(partial(erasure.close_account, account=account), by.event_actor)
    await node.execute_command(partial(keep_granted_sums, account=account), SYSTEM_ACTOR)
    await erasure.delete_personal_data(await by.begin_unit_of_work(), account)
    accepted = await by.execute(erasure.publish_applicant_erased, account)
    await node.vault.purge_deleted_keys()
    return accepted
