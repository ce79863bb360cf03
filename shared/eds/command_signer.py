"""Handle the signature on a command: check who signed, verify it, and store the evidence."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal
from uuid import UUID

from shared.contracts.canonical import digest_of
from shared.contracts.personal import Personal
from shared.eds.certificates import CertificateHolder
from shared.eds.evidence import DigitalSignatureEvidence, build_combined_text_to_sign
from shared.eds.notary import SignatureVerifier
from shared.eds.proofs import SignatureProof, store_signature_proof
from shared.eds.refusals import (
    CertificateBelongsToAnotherPerson,
    CertificateNotForSigning,
    CertificateOrganisationMismatch,
    SignatureNeeded,
)
from shared.eds.verification import VerifiedSignature
from shared.identity.digests import compute_iin_or_bin_digest
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import DatabaseUnavailable

SigningMode = Literal["earnest", "trial", "text"]


@dataclass(frozen=True, slots=True)
class CommandSignatureRecorder:
    """Verifies the digital signature sent with one command and stores the evidence.

    `holder` is the keyed digest of the signer's IIN or BIN. `use` is the mode:

    - "earnest": a real command.
    - "trial": a dry run, which needs no signature.
    - "text": the client only asks which text it would have to sign.

    `is_through_portal` is true if another agency's portal sent the command. A login there never counts as a signature.
    """

    notary: SignatureVerifier
    secret: bytes
    holder: str | None = None
    use: SigningMode = "earnest"
    is_through_portal: bool = False

    def requires_certificate_signature(self, signature: str | None) -> bool:
        """Return whether the command must be signed with a digital certificate, given the signature sent with it (if
        any).
        """
        required = self.use == "text" or self.is_through_portal or self.notary.trust.signatures == "eds"
        return self.use != "trial" and (required or signature is not None)

    async def verify_and_store_signature(
        self,
        work: UnitOfWork,
        signature: str | None,
        owner: UUID,
        *texts: str,
        organisation: str | None = None,
        dissent: str | None = None,
        received_at: datetime | None = None,
    ) -> None:
        """Verify the signature of these texts and store the evidence, encrypted with the key of `owner`.

        Do nothing if no signature was sent and none is required.

        - `organisation`: the BIN of the organisation that the user must sign for, if known.
        - `received_at`: when the signature was received. The default is now.

        Raise SignatureNeeded if a required signature is missing, or another refusal if the signature is invalid.
        SignatureNeeded contains the text to sign, which may be private. So call this method only after all other checks
        have passed.
        """
        if not self.requires_certificate_signature(signature):
            return
        cover, at = build_combined_text_to_sign(texts, dissent), received_at or work.now
        if self.use == "text" or signature is None:
            raise SignatureNeeded().attach_text_to_sign(cover or texts[0], organisation)
        signed = await self.notary.verify_signature(cover or texts[0], signature, at)
        self._require_expected_signer(signed.certificate_holder, organisation)
        evidence = await self._collect_signature_evidence(work, signed, cover)
        await work.load_person_keys([owner])
        if not work.key_ring.has_key(owner):  # intake creates a provider's key at startup
            raise DatabaseUnavailable
        personal_evidence = Personal(person=owner, text=evidence.model_dump_json(exclude_none=True))
        for text in texts:
            await store_signature_proof(
                work,
                digest_of(text),
                SignatureProof(by=work.actor.account, role=work.actor.role, at=at, kept=personal_evidence),
            )

    async def _collect_signature_evidence(
        self, work: UnitOfWork, signed: VerifiedSignature, cover: str | None
    ) -> DigitalSignatureEvidence:
        evidence = await self.notary.collect_signature_evidence(signed, work.now, work.store.pool, archive_lists=True)
        return evidence.model_copy(update={"text": cover})

    def _require_expected_signer(self, holder: CertificateHolder, organisation: str | None) -> None:
        require_certificate_matches_account(holder, self.secret, self.holder)
        if organisation and holder.bin != organisation:
            raise CertificateOrganisationMismatch(bin=organisation)
        if organisation and not holder.signs_for_organisation:
            raise CertificateNotForSigning


def require_certificate_matches_account(holder: CertificateHolder, secret: bytes, account_digest: str | None) -> None:
    """Check that the certificate's holder is the account's person, or may sign for the account's organisation.

    `account_digest` is the keyed digest of the account's IIN or BIN. Raise CertificateBelongsToAnotherPerson or
    CertificateNotForSigning.
    """
    if holder.iin and compute_iin_or_bin_digest(secret, holder.iin) == account_digest:
        return
    if not holder.bin or compute_iin_or_bin_digest(secret, holder.bin) != account_digest:
        raise CertificateBelongsToAnotherPerson
    if not holder.signs_for_organisation:
        raise CertificateNotForSigning
