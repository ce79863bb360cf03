"""The timeline of a case (the act's actions that are done, open or still ahead) and its package of documents."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.deadline import compute_deadline_for_fixed_day
from shared.case.case import Case
from shared.case.corrections import get_current_application_documents, list_digests_of_removed_files
from shared.case.deadlines.limits import TimeLimit, get_time_limit_title
from shared.case.progress import is_step_unreachable
from shared.contracts.intake import Document, MaterialsSent
from shared.contracts.schema_names import published_as
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import format_action_time_limits, get_display_names, get_participant_title
from shared.procedure.format import PrescribedAction
from shared.texts.languages import Language

TimelineActionState = Literal["done", "now", "ahead"]


@published_as("shared__case__way__Stop")
class Stop(BaseModel):
    """One entry on a case's timeline: an action that the legal act prescribes.

    - `at`: when the action was done. It is null if that was before a takeover.
    - `due`: its deadline.
    - `term`: its time limit in the act, such as "2 working days".
    """

    action: str
    title: str = Field(examples=["Checking the documents"])
    who: str = Field(examples=["executor"])
    paragraph: str | None = Field(examples=["§5.2"])
    state: TimelineActionState
    at: AwareDatetime | None
    due: AwareDatetime | None
    term: str | None = Field(examples=["2 working days"])


class CaseDeadline(BaseModel):
    """A time limit that is still running or was missed, whether or not its step is open."""

    action: str = Field(description="The action's code, or `total` for the whole service", examples=["decision"])
    title: str = Field(examples=["Decision to grant or refuse"])
    due: AwareDatetime
    done_at: AwareDatetime | None = Field(description="When the action was completed, if it was")
    running: bool = Field(description="If true, the case is overdue once `due` has passed. If false, it was missed")


@published_as("Paper")
class FiledApplicationDocument(BaseModel):
    """One of the documents currently filed with an application: either a scan or a number of paper sheets."""

    code: str = Field(examples=["business-plan"])
    title: str = Field(examples=["Business plan"])
    digest: str | None = Field(description="Identifies the scan for download; null if it is only on paper, or erased")
    media_type: str | None = Field(examples=["application/pdf"])
    size: int | None = Field(description="Bytes")
    sheets: int | None
    compared: bool = Field(description="Whether the copy was compared with the original, which was returned")
    more_digests: tuple[str, ...] = Field((), description="The scan's further files after `digest`, in order")


DisplayNameResolver = Callable[[str, str], Any]
"""A function that returns a display name, given a kind of thing (such as "action") and its code."""
TITLE_GETTER_BY_KIND_OF_CODE: Mapping[str, Callable[[RegulationEdition, str], Any]] = {
    "action": lambda edition, code: get_time_limit_title(edition.procedure, code).text_by_language,
    "term": lambda edition, code: (
        terms.text_by_language if (terms := format_action_time_limits(_get_procedure_action(edition, code))) else None
    ),
    "who": lambda edition, code: get_participant_title(edition, code).text_by_language,
    "document": lambda edition, code: (
        word.title.text_by_language if (word := get_display_names(edition).documents.get(code)) else code
    ),
}
"""For each kind of thing that a timeline names (such as "action"), a function that returns its title in three
languages.
"""


def build_action_timeline(case: Case, resolve_name: DisplayNameResolver | None = None) -> list[dict[str, Any]]:
    """Return the case's timeline: one `Stop` dict for each action that the legal act prescribes, in the act's order.

    Names are given in the three languages, unless `resolve_name` supplies other values. Actions that earlier outcomes
    have made unreachable are left out.
    """
    action_states = ((action, get_timeline_action_state(case, action)) for action in case.procedure.actions)
    return [
        _build_timeline_entry(case, action, state, resolve_name or _make_code_to_title_function(case))
        for action, state in action_states
        if state
    ]


def list_case_deadlines(
    case: Case, limits: Iterable[TimeLimit], resolve_name: DisplayNameResolver | None = None
) -> list[dict[str, Any]]:
    """Return the case's time limits that are still running or were missed, as `CaseDeadline` dicts."""
    resolve_name = resolve_name or _make_code_to_title_function(case)
    return [
        {
            "action": limit.action,
            "title": resolve_name("action", limit.action),
            "due": case.format_local_time(limit.due),
            "done_at": limit.done_at and case.format_local_time(limit.done_at),
            "running": limit.is_running,
        }
        for limit in limits
        if not limit.is_deadline_met
    ]


def list_filed_application_documents(
    case: Case, resolve_name: DisplayNameResolver | None = None
) -> list[dict[str, Any]]:
    """Return the application's current documents as `FiledApplicationDocument` dicts.

    `resolve_name` supplies their display names. A document filed on paper has no scan at first. Its scan comes from the
    `MaterialsSent` event, when the case's materials are sent to the experts. Documents added after the registration
    come last. An erased applicant's scans were deleted, so none is listed.
    """
    documents, resolve_name = (
        get_current_application_documents(case),
        resolve_name or _make_code_to_title_function(case),
    )
    removed, sent = list_digests_of_removed_files(case), _get_scans_sent_to_experts(case, documents)
    scans = {code: tuple(digest for digest in digests if digest not in removed) for code, digests in sent.items()}
    files = [() if case.is_erased else paper.digests or scans.get(paper.code, ()) for paper in documents]
    return [
        {
            **paper.model_dump(),
            "digest": digests[0] if digests else None,
            "more_digests": digests[1:],
            "title": resolve_name("document", paper.code),
        }
        for paper, digests in zip(documents, files, strict=True)
    ]


def _get_scans_sent_to_experts(case: Case, documents: tuple[Document, ...]) -> dict[str, tuple[str, ...]]:
    """Return the digests of the scans that were sent to the experts, by document code.

    Events of earlier releases list one digest per document, in the order of the documents.
    """
    sent = case.get_latest_event(MaterialsSent)
    if sent is None:
        return {}
    if sent.scans is not None:
        return sent.scans
    return {paper.code: (digest,) for paper, digest in zip(documents, sent.digests, strict=False)}


def _make_code_to_title_function(case: Case) -> DisplayNameResolver:
    return lambda kind, code: TITLE_GETTER_BY_KIND_OF_CODE[kind](case.edition, code)


def _get_procedure_action(edition: RegulationEdition, code: str) -> PrescribedAction:
    return next(a for a in edition.procedure.actions if a.code == code)


def localize_entry_texts(entry: dict[str, Any], language: Language) -> dict[str, Any]:
    """Return a copy of a timeline or document entry with its names in one language."""
    return {name: value[language] if isinstance(value, dict) else value for name, value in entry.items()}


def get_timeline_action_state(case: Case, action: PrescribedAction) -> TimelineActionState | None:
    """Return the action's state on the timeline, judged only by the steps that people do, not by automatic ones."""
    progress, steps = case.progress, [s for s in action.steps if not s.automatic]
    incomplete = [s for s in steps if not progress.get_step_completion(s.code)]
    if any(progress.get_open_step(s.code) for s in incomplete):
        return "now"
    reachable = [s for s in incomplete if not is_step_unreachable(case.procedure, s, progress)]
    if reachable:
        return None if progress.ended else "ahead"
    return "done" if len(incomplete) < len(steps) else None


def _build_timeline_entry(
    case: Case, action: PrescribedAction, state: TimelineActionState, resolve_name: DisplayNameResolver
) -> dict[str, Any]:
    completions = (case.progress.get_step_completion(s.code) for s in action.steps if not s.automatic)
    done = [c.at for c in completions if c and not c.passed_at]
    open_step = next((o for o in case.progress.open_steps if o.action is action), None)
    due = case.calculate_deadline(open_step) if open_step and state == "now" else None
    if action.until and (day := case.registered.moments.get("day")):
        due = compute_deadline_for_fixed_day(case.calendar.to_local_date(day), case.calendar)
    return {
        "action": action.code,
        "title": resolve_name("action", action.code),
        "who": resolve_name("who", action.responsible_actor),
        "paragraph": action.paragraph,
        "state": state,
        "at": case.format_local_time(max(done)) if state == "done" and done else None,
        "due": case.format_local_time(due.at) if due and state != "done" else None,
        "term": resolve_name("term", action.code) if action.term and (done or state != "done") else None,
    }
