"""Chooses the section of a guide that explains a portal page to its user."""

from collections.abc import Collection
from fnmatch import fnmatchcase

ANY_ROLE = "anybody"
WORK_QUEUE_GUIDE_SECTIONS = {
    "head": "head#decide",
    "executor": "executor#queue",
    "chancellery": "clerk#forward",
    "secretary": "commission#prepare",
    "chair": "commission#vote",
    "member": "commission#vote",
    "institute-head": "expert#assign",
    "institute-expert": "expert#opinion",
}
GUIDE_SECTIONS_BY_PATH: dict[str, dict[str, str]] = {
    "/my-applications": {ANY_ROLE: "applicant#follow"},
    "/my-work": WORK_QUEUE_GUIDE_SECTIONS,
    "/work": WORK_QUEUE_GUIDE_SECTIONS,
    "/login": {ANY_ROLE: "applicant#log-in"},
    "/cabinet": {ANY_ROLE: "applicant#log-in"},
    "/password": {ANY_ROLE: "applicant#log-in"},
    "/account*": {ANY_ROLE: "applicant#account"},
    "/papers*": {ANY_ROLE: "applicant#account"},
    "/services/*/turn-away": {ANY_ROLE: "clerk#incomplete"},
    "/services/*/give-first-code": {ANY_ROLE: "clerk#codes"},
    "/services*": {"operator": "operator#acts", "chancellery": "clerk#register", ANY_ROLE: "applicant#choose"},
    "/drafts/*": {ANY_ROLE: "applicant#apply"},
    "/incomplete*": {"chancellery": "clerk#incomplete"},
    "/*/set-budget": {ANY_ROLE: "head#budget"},
    "/cases": {ANY_ROLE: "clerk#find"},
    "/cases/print": {ANY_ROLE: "clerk#find"},
    "/cases/complaints": {"head": "head#complaints", ANY_ROLE: "clerk#complaints"},
    "/cases/*/receipt": {"chancellery": "clerk#register"},
    "/cases/*/correct-registration": {ANY_ROLE: "clerk#correct"},
    "/cases/*/annul-registration": {ANY_ROLE: "clerk#correct"},
    "/cases/*/remove-scan": {ANY_ROLE: "clerk#correct"},
    "/cases/*/file-report": {ANY_ROLE: "executor#report"},
    "/cases/*/compute-income": {ANY_ROLE: "executor#report"},
    "/cases/*/record-sent-back": {ANY_ROLE: "executor#payment-problems"},
    "/cases/*/conclude": {ANY_ROLE: "expert#conclusion"},
    "/cases/*/correct-conclusion": {ANY_ROLE: "expert#conclusion"},
    "/cases/*/declare-conflict": {ANY_ROLE: "expert#conflict"},
    "/examinations": {ANY_ROLE: "expert#register"},
    "/cases/*/convene": {ANY_ROLE: "executor#convene"},
    "/cases/*/intend-refusal*": {ANY_ROLE: "head#refuse"},
    "/cases/*/refuse-service": {ANY_ROLE: "head#refuse"},
    "/cases/*/object": {ANY_ROLE: "applicant#object"},
    "/cases/*/waive-hearing": {ANY_ROLE: "applicant#object"},
    "/cases/*/record-objection": {ANY_ROLE: "clerk#objections"},
    "/cases/*/record-waiver": {ANY_ROLE: "clerk#objections"},
    "/cases/*/give-code": {ANY_ROLE: "clerk#codes"},
    "/cases/*/name-executor": {ANY_ROLE: "head#assign"},
    "/cases/*/cancel-refusal": {ANY_ROLE: "head#complaints"},
    "/cases/*/complain": {ANY_ROLE: "applicant#complain"},
    "/cases/*complaint*": {"head": "head#complaints", "chancellery": "clerk#complaints"},
    "/cases/*": {
        **WORK_QUEUE_GUIDE_SECTIONS,
        "executor": "executor#case",
        "applicant": "applicant#follow",
        "representative": "applicant#follow",
    },
    "/selection*": {"head": "head#decide", "chancellery": "clerk#forward"},
    "/sittings": {ANY_ROLE: "commission#past"},
    "/sittings/*/ranking*": {ANY_ROLE: "commission#rank"},
    "/sittings/*/points*": {"secretary": "commission#rank", ANY_ROLE: "commission#score"},
    "/sittings/*/*-protocol": {ANY_ROLE: "commission#sign"},
    "/sittings/*/record-paper-signatures": {ANY_ROLE: "commission#sign"},
    "/sittings/*/add-dissent": {ANY_ROLE: "commission#sign"},
    "/sittings/*": {"secretary": "commission#record", ANY_ROLE: "commission#vote"},
    "/letters*": {ANY_ROLE: "commission#vote"},
    "/payments/*": {"head": "head#payments", ANY_ROLE: "executor#pay"},
    "/orders/*": {ANY_ROLE: "executor#pay"},
    "/entitlements/*": {ANY_ROLE: "executor#payment-problems"},
    "/confirmations/*": {ANY_ROLE: "head#payments"},
    "/overview": {ANY_ROLE: "head#overview"},
    "/budgets*": {ANY_ROLE: "head#budget"},
    "/offices*": {ANY_ROLE: "head#contacts"},
    "/evaluations/batches/record-sheet-delivery": {ANY_ROLE: "evaluator#deliver"},
    "/evaluations/batches/approve-sheet": {ANY_ROLE: "evaluator#approve"},
    "/evaluations/batches/*": {ANY_ROLE: "evaluator#send"},
    "/evaluations/*-sheet-delivery": {ANY_ROLE: "evaluator#deliver"},
    "/evaluations/*/answer-objection": {ANY_ROLE: "evaluator#objections"},
    "/evaluations/*/import-table": {ANY_ROLE: "evaluator#facts"},
    "/evaluations/*/organisations*": {ANY_ROLE: "evaluator#facts"},
    "/evaluations/*-body": {ANY_ROLE: "evaluator#open"},
    "/evaluations/open-evaluations": {ANY_ROLE: "evaluator#open"},
    "/evaluations*": {"evaluated-body": "evaluator#body", "reporter": "evaluator#facts", ANY_ROLE: "evaluator#board"},
    "/operator": {ANY_ROLE: "operator#start"},
    "/system": {ANY_ROLE: "operator#system"},
    "/traces*": {ANY_ROLE: "operator#system"},
    "/acts*": {ANY_ROLE: "operator#acts"},
    "/people*": {"operator": "operator#people"},
    "/bodies*": {ANY_ROLE: "operator#bodies"},
    "/policies": {ANY_ROLE: "operator#policies"},
    "/agencies*": {ANY_ROLE: "operator#agencies"},
    "/new-agency": {ANY_ROLE: "operator#agencies"},
}
"""Maps URL path patterns to the guide section for each role. The first matching pattern and role are used.

Start pages are listed by name, such as `/my-work`, because `/` shows a different page to each kind of user.
"""


def find_help_section(path: str, roles: Collection[str]) -> str | None:
    """Return the guide and anchor, such as `clerk#register`, or None if no guide explains the page to these roles."""
    sections = next((found for pattern, found in GUIDE_SECTIONS_BY_PATH.items() if fnmatchcase(path, pattern)), {})
    return next((section for role, section in sections.items() if role == ANY_ROLE or role in roles), None)
