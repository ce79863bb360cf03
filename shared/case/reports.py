"""The reports filed on a case, with their corrections applied."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from pydantic import BaseModel, Field
from pydantic_core import from_json

from shared.case.case import Case
from shared.case.corrections import list_digests_of_removed_files
from shared.contracts.expertise import ReportAttachment, ReportCorrected, ReportFiled
from shared.contracts.intake import CORRECTED_HOUSEHOLD_FIELD, RegistrationCorrected
from shared.procedure.format import Procedure, ProcedureStep
from shared.texts.texts import load_display_names


class ReportAttachmentResponse(BaseModel):
    """A file of a report. Download it from intake's `GET /applications/{application}/documents/{digest}`."""

    code: str = Field(examples=["act", "photo", "other"])
    title: str = Field(examples=["Photograph 2"])
    digest: str


@dataclass(frozen=True, slots=True)
class ReportHistory:
    """A report's current outcome and all its versions: first as filed, then each correction."""

    outcome: str
    versions: tuple[ReportFiled | ReportCorrected, ...]

    @property
    def latest(self) -> ReportFiled | ReportCorrected:
        return self.versions[-1]

    @property
    def attachments(self) -> tuple[ReportAttachment, ...]:
        return self.latest.attachments


def collect_reports(case: Case) -> dict[str, ReportHistory]:
    """Return the case's reports by step code, in the order in which they were filed."""
    reports: dict[str, ReportHistory] = {}
    report_events = (e for e in case.progress.effective_events if isinstance(e.body, ReportFiled | ReportCorrected))
    for report in (event.body for event in sorted(report_events, key=lambda e: e.version)):
        if isinstance(report, ReportFiled) and report.step:
            reports[report.step.step] = ReportHistory(report.step.outcome, (report,))
        elif isinstance(report, ReportCorrected) and report.report in reports:
            reports[report.report] = ReportHistory(report.outcome, (*reports[report.report].versions, report))
    return reports


def does_income_count_other_family(case: Case, report: ReportHistory) -> bool:
    """Return whether the household has gained, lost or replaced a member since this report calculated its income."""
    income = report.latest.income
    if income is None or case.is_erased:
        return False
    return income.members != len(case.household) + 1 or any(
        isinstance(event.body, RegistrationCorrected) and _does_add_person(event.body)
        for event in case.events.values()
        if event.at > report.latest.happened_at
    )


def _does_add_person(correction: RegistrationCorrected) -> bool:
    """A member who keeps either the IIN or the name was only mistyped."""
    if correction.field != CORRECTED_HOUSEHOLD_FIELD:
        return False
    known = {member[key] for member in from_json(correction.was.text or "[]") for key in ("number", "name")}
    members = from_json(correction.now.text or "[]")
    return any(known.isdisjoint((member["number"], member["name"])) for member in members)


def list_report_attachments(case: Case, report: ReportHistory) -> list[tuple[ReportAttachment, str]]:
    """Return the report's files with their title codes, except those that were removed or erased."""
    if case.is_erased or not report.attachments:
        return []
    removed = list_digests_of_removed_files(case)
    return [
        (file, title)
        for file, title in pair_attachments_with_title_codes(report.attachments)
        if file.digest not in removed
    ]


def pair_attachments_with_title_codes(files: Sequence[ReportAttachment]) -> list[tuple[ReportAttachment, str]]:
    """Pair each file attached to a report with a title code, such as `act`, or `photo 2` if there are several of a kind."""
    totals, seen, numbered = Counter(file.code for file in files), Counter[str](), []
    for file in files:
        seen[file.code] += 1
        numbered.append((file, f"{file.code} {seen[file.code]}" if totals[file.code] > 1 else file.code))
    return numbered


def get_attachment_title(title_code: str) -> dict[str, str]:
    """Return the title of a file attached to a report, in each language."""
    kind, _, number = title_code.partition(" ")
    titles = load_display_names("attachments")[f"{kind}-numbered" if number else kind].model_dump()
    return {language: title.format(number) for language, title in titles.items()}


def does_outcome_affect_later_steps(procedure: Procedure, step: ProcedureStep) -> bool:
    awaited = [after for _, _, other in procedure.steps_with_key_paths for after in (*other.after, *other.only)]
    awaited += [after for end in procedure.ends for after in end.after]
    return any(after.step == step.code and after.outcome for after in awaited)
