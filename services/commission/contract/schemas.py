"""Response schemas for grant contracts."""

from typing import Literal
from uuid import UUID

from pydantic import BaseModel, Field

from services.commission.contract.domain import GrantContract, GrantContractTerms, ReplacedScan
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language
from shared.web.available_commands.schemas import CommandConfirmationValue, format_confirmation_values


@published_as("services__commission__contract__shown__SignatureShown")
class SignatureShown(BaseModel):
    party: str
    by: UUID
    scan: str | None = Field(description="SHA-256 of the scan of a signature on paper")
    more_scans: tuple[str, ...] = Field((), description="SHA-256 of the scan's further files")


@published_as("ContractShown")
class GrantContractResponse(BaseModel):
    """A grant contract. The parties sign `text`, byte for byte; `terms` holds the same content as structured data."""

    terms: GrantContractTerms
    text: str
    digest: str
    signatures: list[SignatureShown]
    says: list[CommandConfirmationValue] = Field(description="Human-readable summary of the contract")
    missing: list[str] = Field(description="Parties that haven't signed", examples=[["applicant"]])
    state: Literal["open", "in-force", "declined", "closed"]
    version: int
    replaced_scans: list[ReplacedScan] = Field(
        [], description="Earlier scans of the signature on paper, oldest first. Only for the provider and auditors."
    )


def build_contract_response(
    contract: GrantContract, replaced_scans: list[ReplacedScan], language: Language
) -> GrantContractResponse:
    signed = [SignatureShown(party=p, **s.model_dump()) for p, s in contract.signatures.items()]
    return GrantContractResponse(
        terms=contract.terms,
        text=contract.text,
        digest=contract.digest,
        signatures=signed,
        says=format_confirmation_values("sign-contract", contract.terms.summary_for_signer, language),
        missing=[party for party in contract.terms.parties if party not in contract.signatures],
        state=contract.end_state or ("in-force" if contract.in_force else "open"),
        version=contract.version,
        replaced_scans=replaced_scans,
    )
