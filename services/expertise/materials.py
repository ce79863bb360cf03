"""The files that an expert is shown, and that the findings then cover."""

from collections.abc import Sequence

from pydantic import BaseModel, Field

from services.expertise.domain import ExpertExamination
from services.expertise.refusals import MaterialsChanged
from shared.case.case import Case
from shared.case.conversation import list_case_messages
from shared.case.corrections import get_current_application_documents, list_digests_of_removed_files
from shared.case.file_titles import name_document_files, name_message_files
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


class ExaminedFileResponse(BaseModel):
    title: str
    is_later: bool = Field(description="It came after the examination had begun")


def list_examined_files(case: Case, examination: ExpertExamination) -> tuple[str, ...]:
    """Return the digests of the first files, and then of later documents and of the messages with the experts.

    A replaced file stays if somebody has examined it. A removed one cannot be shown, and is left out.
    """
    findings = (*examination.opinions.values(), *(conclusion.findings for conclusion in examination.conclusions))
    later = {digest for one in findings for digest in one.materials or ()}
    later.update(*(document.digests for document in get_current_application_documents(case)))
    later.update(_list_files_of_questions(case))
    removed = list_digests_of_removed_files(case)
    files = (*examination.materials, *sorted(later.difference(examination.materials)))
    return tuple(digest for digest in files if digest not in removed)


def accept_files_seen(case: Case, examination: ExpertExamination, seen: Sequence[str] | None) -> tuple[str, ...] | None:
    """Return the `materials` of new findings. Raises MaterialsChanged."""
    files = examination.covered_materials if seen is None else list_examined_files(case, examination)
    if seen is not None and set(seen) != set(files):
        raise MaterialsChanged
    return None if files == examination.materials else files


def describe_examined_files(
    case: Case, examination: ExpertExamination, language: Language
) -> dict[str, ExaminedFileResponse]:
    titles = name_message_files(case, language) | name_document_files(case, language)
    other = get_display_name_for_code("papers", "other-scan", language)
    return {
        digest: ExaminedFileResponse(title=titles.get(digest, other), is_later=digest not in examination.materials)
        for digest in (() if case.is_erased else list_examined_files(case, examination))
    }


def _list_files_of_questions(case: Case) -> list[str]:
    return [digest for _, message in list_case_messages(case) if message.with_expert for digest in message.scans]
