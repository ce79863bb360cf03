"""Store the digital signatures that were made with certificates, for any kind of signed text.

They are written to their own event stream, in the same commit as the signed step. Business rules therefore never have
to load this large data.
"""

from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from shared.contracts.personal import Personal
from shared.eds.evidence import DigitalSignatureEvidence
from shared.identity.roles import Role
from shared.kernel.commands.aggregate import Aggregate, DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


class SignatureProof(BaseModel):
    """The stored record of one digital signature.

    - `by`: the signer's account, or None if the system received the signature from the applicant.
    - `role`: the role in which the signer acted.
    - `at`: when the signature was received.
    - `kept`: the encrypted evidence needed to verify the signature later.
    """

    model_config = ConfigDict(frozen=True)

    by: UUID | None
    role: Role
    at: datetime
    kept: Personal

    @property
    def signature_evidence(self) -> DigitalSignatureEvidence | None:
        """The signature's evidence, or None if its owner was erased."""
        return DigitalSignatureEvidence.model_validate_json(self.kept.text) if self.kept.text else None


class SignedText(Aggregate):
    """The signatures of one text, which is identified by its digest."""

    class FirstSignatureAdded(Aggregate.Created):
        digest: str
        proof: SignatureProof

    class SignatureAdded(Aggregate.Event):
        proof: SignatureProof

    @staticmethod
    def create_id(digest: str) -> str:
        return f"signed-text:{digest}"

    @event(FirstSignatureAdded)
    def __init__(self, digest: str, proof: SignatureProof) -> None:
        self.digest, self.proofs = digest, [proof]

    @event(SignatureAdded)
    def add_signature(self, proof: SignatureProof) -> None:
        self.proofs.append(proof)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "signed-text.first-signed": SignedText.FirstSignatureAdded,
    "signed-text.signed-too": SignedText.SignatureAdded,
}


async def store_signature_proof(work: UnitOfWork, digest: str, proof: SignatureProof) -> None:
    if signed := await work.find_aggregate(SignedText, SignedText.create_id(digest)):
        signed.add_signature(proof)
    work.save_aggregate(signed or SignedText(digest, proof))


async def load_signature_proofs(work: UnitOfWork, digest: str) -> list[SignatureProof]:
    signed = await work.find_aggregate(SignedText, SignedText.create_id(digest))
    return signed.proofs if signed else []
