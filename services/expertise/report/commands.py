"""Request bodies of the commands that file or correct reports."""

import re
from collections import Counter
from collections.abc import Iterable
from decimal import Decimal
from typing import Annotated, Literal

from pydantic import BeforeValidator, Field
from pydantic_core import PydanticKnownError

from services.expertise.commands import FilesSeen
from services.expertise.report.domain import ReportVerdict
from shared.case.entered_answers import AnswersByPath
from shared.contracts.common import Digest
from shared.contracts.expertise import ReportAttachment
from shared.contracts.schema_names import published_as
from shared.kernel.store.documents import MAX_FILES_PER_DOCUMENT, require_allowed_file_count
from shared.web.commands import PARSE_TENGE, BackdatableCommand, Command, NonEmptyInputText, Signature
from shared.web.printed_text import PrintedText

ScanDigest = Annotated[Digest, Field(examples=["9f86d081884c7d659a2feaa0c55ad015" * 2])]


class ReportAttachmentInput(Command):
    """Files of one kind that are attached to a report: the signed report (`act`), photographs, or anything else."""

    code: Literal["act", "photo", "other"] = "other"
    digest: ScanDigest
    more_digests: tuple[ScanDigest, ...] = Field((), max_length=MAX_FILES_PER_DOCUMENT - 1)


AttachmentOrDigest = Annotated[
    ReportAttachmentInput,
    BeforeValidator(
        lambda value: {"digest": value} if isinstance(value, str) else value,
        json_schema_input_type=ScanDigest | ReportAttachmentInput,
    ),
]

MAX_MEMBERS_PER_REPORT = 30
LIST_MARKER_PATTERN = re.compile(r"^\s*(?:\d{1,2}[.)]|[-–—•*])\s*")


def _split_names_into_list(value: object) -> object:
    """Split a text into one name per line. Remove typed numbers and bullets, because the printed report numbers the names."""
    if not isinstance(value, str):
        return value
    lines = (LIST_MARKER_PATTERN.sub("", line) for line in value.splitlines())
    if names := [line for line in lines if line.strip()]:
        return names
    raise PydanticKnownError("missing")


MemberLines = Annotated[
    tuple[Annotated[PrintedText, Field(max_length=300)], ...],
    Field(max_length=MAX_MEMBERS_PER_REPORT),
    BeforeValidator(_split_names_into_list, json_schema_input_type=list[str] | str),
]


@published_as("FileReport")
class SubmitOfficialReport(BackdatableCommand):
    """Files an official's report. The applicant and the deciding official or commission can read the `findings`."""

    step: str = Field(max_length=64, description="Which of the steps that ask for a report", examples=["inspection"])
    outcome: ReportVerdict
    findings: PrintedText
    attachments: tuple[AttachmentOrDigest, ...] = Field(
        (),
        max_length=MAX_FILES_PER_DOCUMENT,
        description="Digests that intake's `POST /applications/{application}/documents` returned, alone or with a `code`."
        " In a correction they are added to the report's files",
    )
    members: MemberLines = Field(
        (),
        description="Who took part, each with their post: a list, or a text with one person per line."
        " A correction without any keeps the earlier ones",
        examples=[["Серік Ахметов, төраға", "Гүлнар Әбенова, фельдшер"]],
    )
    answers: AnswersByPath | None = Field(
        None,
        description="Answers to the typed fields that are entered in this step, by path. A negative report may leave"
        " them out. In a correction they replace all earlier ones, which are kept if this field is absent",
    )
    signature: Signature | None = None

    def merge_attachments(self, earlier: Iterable[ReportAttachment] = ()) -> tuple[ReportAttachment, ...]:
        """Return the report's `earlier` attachments followed by this request's, without duplicates. Raise TooManyFiles."""
        files = {file.digest: file for file in earlier}
        for given in self.attachments:
            for digest in (given.digest, *given.more_digests):
                files.setdefault(digest, ReportAttachment(code=given.code, digest=digest))
        require_allowed_file_count(
            max(Counter(file.code for file in files.values()).values(), default=0), "/attachments"
        )
        return tuple(files.values())


@published_as("PassOn")
class RecordDocumentsForwarded(BackdatableCommand):
    """Records that the documents were passed on to the next office."""

    step: str = Field(max_length=64, description="Which of the steps that pass papers on", examples=["send"])


@published_as("Inquire")
class RecordMissingDocumentInquiry(BackdatableCommand):
    """Records whether a missing document was requested from another authority.

    `asked` names that authority and the requested document.
    """

    asked: NonEmptyInputText | None = None


class WriteInquiryLetter(BackdatableCommand):
    """Writes a letter that asks another body for information about the applicant."""

    to: Annotated[PrintedText, Field(max_length=1200)] = Field(
        description="The body that is asked, perhaps with its address", examples=["Төтенше жағдайлар бөлімі"]
    )
    asked: PrintedText = Field(description="The information that is requested", examples=["Өрт туралы акті"])


Money = Annotated[Decimal, Field(ge=0, max_digits=14, decimal_places=2, examples=["57000.00"]), PARSE_TENGE]


@published_as("ComputeIncome")
class ComputeHouseholdIncome(BackdatableCommand):
    """Request to calculate a household's income per person.

    `incomes` holds each member's total income over the months that the procedure considers. The key is the member's
    position in the household; "0" is the applicant.
    """

    incomes: dict[str, Money] = Field(max_length=31, examples=[{"0": "171000.00", "1": "0"}])
    lives_alone: bool | None = Field(
        None, description="Asked if a case was imported without a family. False is refused"
    )
    findings: PrintedText
    signature: Signature | None = None


@published_as("CorrectReport")
class CorrectOfficialReport(SubmitOfficialReport):
    """Request to replace an official's report with a corrected one.

    `reason` explains the correction and is visible to the applicant.
    """

    reason: NonEmptyInputText
    files_seen: FilesSeen = Field(
        None, description="The files of all the case's reports, as the signer saw them. Refused if they have changed"
    )


@published_as("CorrectIncome")
class CorrectHouseholdIncome(ComputeHouseholdIncome):
    """Request to correct a household's income calculation by replacing the incomes of all members.

    `reason` explains the correction and is visible to the applicant.
    """

    reason: NonEmptyInputText
