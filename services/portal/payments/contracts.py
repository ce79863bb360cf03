"""Gathers the money of a contract in force for the case's page."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext

CONTRACT_MONEY_COMMANDS = frozenset(
    {
        *("set-contract-account", "record-contract-payment", "record-contract-return", "record-contract-repayment"),
        *("reverse-contract-entry", "restore-grant"),
    }
)


async def fetch_contract_money(
    visit: PortalRequestContext, application: UUID, state: Mapping[str, Any], commands: Sequence[Mapping[str, Any]]
) -> dict[str, Any]:
    """Return the contract's money (`found`) if the user may read it, and the `commands` that the page shows beside it."""
    result, found = state.get("result") or {}, None
    if visit.is_official and result.get("event") == "ContractSigned":
        found = await none_if_forbidden_or_not_found(visit.api.get(f"/api/commission/v1/contracts/{application}/money"))
    return {"found": found, "commands": [c for c in commands if found and c["name"] in CONTRACT_MONEY_COMMANDS]}
