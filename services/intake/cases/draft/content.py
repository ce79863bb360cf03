"""The content of a draft application, and its conversion to a registration command."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from pydantic import BaseModel, ConfigDict

from services.intake.cases.application.commands import RegisterApplication
from services.intake.cases.application.registration import APPLICATION_FORM_DOCUMENT_CODE
from services.intake.cases.application.scan_files import (
    OneOrSeveralDigests,
    ScanDigestsByDocumentCode,
    wrap_single_digests_in_tuples,
)
from services.intake.cases.draft.refusals import DraftIncomplete
from shared.contracts.canonical import canonical, digest_of
from shared.procedure.format import Document, Procedure
from shared.texts.languages import Language
from shared.texts.texts import RenderedProblem
from shared.web.commands import STORED_INPUT_VALIDATION_CONTEXT


def list_documents_to_upload(asked: Sequence[Document]) -> list[Document]:
    return [document for document in asked if document.code != APPLICATION_FORM_DOCUMENT_CODE]


class PendingSubmission(BaseModel):
    """A signed application that waits for the certification authority to confirm the applicant's certificate.

    - `at`: the legally effective time of signing. It becomes the application's time of receipt.
    - `edition`: the digest of the regulation's edition at the time of signing.
    - `paper`: the PDF of the application form that was signed.
    - `via`: the name of another agency's portal through which it was submitted, if any.

    `edition` and `paper` preserve what was signed, even if a newer edition is published during the wait. They are None in
    older drafts.
    """

    model_config = ConfigDict(ser_json_bytes="base64", val_json_bytes="base64")

    at: datetime
    signature: str
    edition: str | None = None
    paper: bytes | None = None
    via: str | None = None


class DraftContent(BaseModel):
    """The sections of a draft, as the applicant entered them.

    `documents` maps document codes to the digests of their files, in the same format as in the text that the applicant
    signs. `refused` is the reason why a submitted draft was returned. `suggested` holds values from an earlier
    application, by section. They only prefill the forms, so none is filed until the applicant has saved its section.
    `early_household` holds the members that came with the answers, until the applicant's details are saved.
    `is_sum_typed` tells a requested sum that the applicant typed from its default, which follows the other answers.
    """

    model_config = ConfigDict(frozen=True)

    applicant: dict[str, Any] | None = None
    project: dict[str, str] | None = None
    is_sum_typed: bool = False
    documents: dict[str, OneOrSeveralDigests] = {}
    representative: dict[str, Any] | None = None
    suggested: dict[str, dict[str, Any]] = {}
    early_household: list[dict[str, str]] = []
    handed_in: PendingSubmission | None = None
    refused: dict[Language, RenderedProblem] | None = None

    @property
    def files(self) -> ScanDigestsByDocumentCode:
        return wrap_single_digests_in_tuples(self.documents)

    @property
    def household(self) -> list[dict[str, str]]:
        return list(self.applicant.get("household") or ()) if self.applicant else self.early_household

    def compute_content_digest(self, part: str | None = None) -> str:
        """Return the digest of one section, or of all the content that will be filed."""
        not_filed = {"is_sum_typed", "suggested", "early_household", "handed_in", "refused"}
        data = self.model_dump(mode="json", exclude=not_filed)
        return digest_of(canonical({"said": data[part] if part else data}))

    def without_obsolete_documents(self, procedure: Procedure) -> DraftContent:
        """Return the content without documents that this edition of the procedure no longer asks for.

        A signed draft is returned unchanged.
        """
        if self.handed_in:
            return self
        accepted_codes = {document.code for document in list_documents_to_upload(procedure.documents)}
        documents = {code: digest for code, digest in self.documents.items() if code in accepted_codes}
        return self.model_copy(update={"documents": documents})

    def list_missing_documents(self, asked: Sequence[Document]) -> list[str]:
        """Return the codes of the required documents that are not attached."""
        required = [document.code for document in list_documents_to_upload(asked) if document.required]
        if self.representative:
            required.append(self.representative["power_of_attorney"])
        return [code for code in required if code not in self.documents]

    def find_incomplete_sections(self, asked: Sequence[Document]) -> dict[str, list[str]]:
        """Return the incomplete sections. The entry for `documents` lists the codes of the missing documents."""
        absent = self.list_missing_documents(asked)
        if not (absent or self.documents) and len(list_documents_to_upload(asked)) == len(asked):
            absent = [document.code for document in asked]  # any one will do: a package cannot be empty
        empty: dict[str, list[str]] = {name: [] for name in ("applicant", "project") if getattr(self, name) is None}
        return empty | ({"documents": absent} if absent else {})

    def to_registration_command(
        self, asked: Sequence[Document], code: str, number: str, at: datetime
    ) -> RegisterApplication:
        """Convert the content to a registration command. Raise DraftIncomplete if a required section is missing."""
        if self.applicant is None or self.project is None or self.find_incomplete_sections(asked):
            raise DraftIncomplete
        documents = [
            {"code": code, "digest": first, "more_digests": more} for code, (first, *more) in self.files.items()
        ]
        rendered_form = [{"code": d.code, "sheets": 1} for d in asked if d.code == APPLICATION_FORM_DOCUMENT_CODE]
        top_level = {name: self.applicant.get(name) for name in ("unit", "household", "payment", "address")}
        applicant_fields = {name: value for name, value in self.applicant.items() if name not in top_level}
        return RegisterApplication.model_validate(
            {
                "procedure": code,
                "receipt": at,
                "at": at,
                "applicant": {**applicant_fields, "number": number},
                "representative": self.representative,
                "project": self.project,
                "consent": True,
                "documents": [*rendered_form, *documents],
                **top_level,
            },
            context=STORED_INPUT_VALIDATION_CONTEXT,
        )
