"""Titles for the single files of a case, by digest."""

from collections.abc import Container, Iterable, Sequence

from shared.case.case import Case
from shared.case.conversation import list_case_messages
from shared.case.corrections import iter_document_versions
from shared.case.deadlines.timeline import list_filed_application_documents
from shared.contracts.intake import MaterialsSent
from shared.contracts.obligations import ObligationReported
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language
from shared.texts.texts import load_display_names


def name_document_files(case: Case, language: Language, without: Container[str] = ()) -> dict[str, str]:
    """Name the files of the documents whose codes are not in `without`. Current files come before replaced ones."""
    versions = [
        (filed["code"], [filed["digest"], *filed["more_digests"]], "current")
        for filed in list_filed_application_documents(case)
        if filed["digest"]
    ]
    for _, before, after in iter_document_versions(case):
        versions += [(code, [*before[code].digests], "earlier") for code in before if before[code] is not after[code]]
    if sent := case.get_latest_event(MaterialsSent):
        versions += [(code, [*digests], "earlier") for code, digests in (sent.scans or {}).items()]
    names = get_display_names(case.edition).documents
    return _name_files(
        [
            (getattr(names[code].title, language), digests, wording)
            for code, digests, wording in versions
            if code not in without
        ],
        language,
    )


def name_message_files(case: Case, language: Language) -> dict[str, str]:
    groups = [
        (f"{event.at.astimezone(case.calendar.zone):%d.%m.%Y %H:%M}", message.scans, "message")
        for event, message in list_case_messages(case)
    ]
    return _name_files(groups, language)


def name_report_files(case: Case, language: Language) -> dict[str, str]:
    groups = [
        (f"{event.at.astimezone(case.calendar.zone):%d.%m.%Y %H:%M}", event.body.scans, "report")
        for event in case.events.values()
        if isinstance(event.body, ObligationReported)
    ]
    return _name_files(groups, language)


def _name_files(groups: Iterable[tuple[str, Sequence[str], str]], language: Language) -> dict[str, str]:
    """A group has a name, its files and a wording. A file that is in several takes its title from the first."""
    titles: dict[str, str] = {}
    for name, digests, wording in groups:
        text = load_display_names("scan-files")[f"{wording}-file" if len(digests) > 1 else wording]
        for number, digest in enumerate(digests, 1):
            titles.setdefault(digest, text.render(language, {"document": name, "number": str(number)}))
    return titles
