"""Chooses the section of a guide that explains a portal page to its user."""

from collections.abc import Collection
from fnmatch import fnmatchcase

ANYBODY = "anybody"
WORK_QUEUE_GUIDE_SECTIONS = {
    "head": "head#decide",
    "executor": "executor#queue",
    "chancellery": "clerk#forward",
    "secretary": "commission#prepare",
    "chair": "commission#vote",
    "member": "commission#vote",
}
GUIDE_SECTIONS_BY_PATH: dict[str, dict[str, str]] = {
    "/my-applications": {ANYBODY: "applicant#follow"},
    "/my-work": WORK_QUEUE_GUIDE_SECTIONS,
    "/work": WORK_QUEUE_GUIDE_SECTIONS,
    "/login": {ANYBODY: "applicant#log-in"},
    "/cabinet": {ANYBODY: "applicant#log-in"},
    "/password": {ANYBODY: "applicant#log-in"},
    "/account*": {ANYBODY: "applicant#account"},
    "/papers*": {ANYBODY: "applicant#account"},
    "/services/*/turn-away": {ANYBODY: "clerk#incomplete"},
    "/services/*/give-first-code": {ANYBODY: "clerk#codes"},
    "/services*": {"operator": "operator#acts", "chancellery": "clerk#register", ANYBODY: "applicant#choose"},
    "/drafts/*": {ANYBODY: "applicant#apply"},
    "/incomplete*": {"chancellery": "clerk#incomplete"},
    "/*/set-budget": {ANYBODY: "head#budget"},
    "/cases": {ANYBODY: "clerk#find"},
    "/cases/complaints": {"head": "head#complaints", ANYBODY: "clerk#complaints"},
    "/cases/*/receipt": {"chancellery": "clerk#register"},
    "/cases/*/correct-registration": {ANYBODY: "clerk#correct"},
    "/cases/*/annul-registration": {ANYBODY: "clerk#correct"},
    "/cases/*/remove-scan": {ANYBODY: "clerk#correct"},
    "/cases/*/file-report": {ANYBODY: "executor#report"},
    "/cases/*/compute-income": {ANYBODY: "executor#report"},
    "/cases/*/convene": {ANYBODY: "executor#convene"},
    "/cases/*/intend-refusal*": {ANYBODY: "head#refuse"},
    "/cases/*/refuse-service": {ANYBODY: "head#refuse"},
    "/cases/*/object": {ANYBODY: "applicant#object"},
    "/cases/*/waive-hearing": {ANYBODY: "applicant#object"},
    "/cases/*/record-objection": {ANYBODY: "clerk#objections"},
    "/cases/*/record-waiver": {ANYBODY: "clerk#objections"},
    "/cases/*/give-code": {ANYBODY: "clerk#codes"},
    "/cases/*/name-executor": {ANYBODY: "head#assign"},
    "/cases/*/cancel-refusal": {ANYBODY: "head#complaints"},
    "/cases/*/complain": {ANYBODY: "applicant#complain"},
    "/cases/*complaint*": {"head": "head#complaints", "chancellery": "clerk#complaints"},
    "/cases/*": {
        **WORK_QUEUE_GUIDE_SECTIONS,
        "executor": "executor#case",
        "applicant": "applicant#follow",
        "representative": "applicant#follow",
    },
    "/sittings/*/ranking*": {ANYBODY: "commission#rank"},
    "/sittings/*/points*": {"secretary": "commission#rank", ANYBODY: "commission#score"},
    "/sittings/*/*-protocol": {ANYBODY: "commission#sign"},
    "/sittings/*": {"secretary": "commission#record", ANYBODY: "commission#vote"},
    "/letters*": {ANYBODY: "commission#vote"},
    "/payments/*": {"head": "head#payments", ANYBODY: "executor#pay"},
    "/entitlements/*": {ANYBODY: "executor#payment-problems"},
    "/confirmations/*": {ANYBODY: "head#payments"},
    "/overview": {ANYBODY: "head#overview"},
    "/budgets*": {ANYBODY: "head#budget"},
    "/offices*": {ANYBODY: "head#contacts"},
    "/operator": {ANYBODY: "operator#start"},
    "/system": {ANYBODY: "operator#system"},
    "/acts*": {ANYBODY: "operator#acts"},
    "/people*": {"operator": "operator#people"},
    "/bodies*": {ANYBODY: "operator#bodies"},
    "/policies": {ANYBODY: "operator#policies"},
    "/agencies*": {ANYBODY: "operator#agencies"},
    "/new-agency": {ANYBODY: "operator#agencies"},
}
"""Maps URL path patterns to the guide section for each role. The first matching pattern and role are used.

Start pages are listed by name, such as `/my-work`, because `/` shows a different page to each kind of user.
"""


def find_help_section(path: str, roles: Collection[str]) -> str | None:
    """Return the guide and anchor, such as `clerk#register`, or None if no guide explains the page to these roles."""
    sections = next((found for pattern, found in GUIDE_SECTIONS_BY_PATH.items() if fnmatchcase(path, pattern)), {})
    return next((section for role, section in sections.items() if role == ANYBODY or role in roles), None)
