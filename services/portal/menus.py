"""The one table of the portal's sections: who has each, its tabs, and which pages belong to it. It reads only the token."""

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from services.portal.roles import APPLICANT_ROLES, CASE_HANDLER_ROLES, EVALUATION_ROLES, ROLES_WITHOUT_WORK_QUEUE

WORKER = "worker"
"""Stands for any role to which steps can be assigned."""
APPLICANT_WITHOUT_QUEUE = "applicant-without-queue"
NO_OFFICIAL = "no-official"
OFFICE_ROLES = ("district chancellery", "district executor", "district head", "auditor")
"""A role with the prefix `district` is held above the level of a settlement."""
BODY_ROLES = ("member", "chair")
OVERSEERS = ("head", "auditor")


@dataclass(frozen=True)
class Tab:
    """Without `roles`, everybody who has the section has the tab. `feature` is what an act needs to fill it."""

    word: str
    href: str
    roles: Collection[str] = ()
    feature: str = ""


@dataclass(frozen=True)
class Section:
    """`pages` are the first segments of its pages' paths. The `adopted` ones count if no other section of the menu has them."""

    word: str
    href: str
    roles: Collection[str]
    pages: Collection[str]
    tabs: tuple[Tab, ...] = ()
    adopted: Collection[str] = ()
    feature: str = ""


SECTIONS = (
    Section(
        "my-work",
        "{work}",
        (WORKER,),
        ("work", "selection", "visits", "hand-overs"),
        adopted=("cases", "drafts", "sittings"),
    ),
    Section(
        "menu-applications",
        "/",
        (APPLICANT_WITHOUT_QUEUE,),
        ("my-applications", "drafts"),
        adopted=("cases", "incomplete"),
    ),
    Section("menu-counter", "/services", ("chancellery",), ("services",)),
    Section(
        "system",
        "/system",
        ("operator",),
        ("system", "new-year", "calendars"),
        (Tab("menu-state", "/system"), Tab("menu-new-year", "/new-year")),
        adopted=("budgets",),
    ),
    Section("menu-traces", "/traces", ("operator",), ("traces",)),
    Section("staff", "/people", ("operator",), ("people",)),
    Section("bodies", "/bodies", ("operator",), ("bodies",)),
    Section(
        "regulations",
        "/acts",
        ("operator",),
        ("acts",),
        (Tab("menu-acts", "/acts"), Tab("menu-contacts", "/offices")),
        adopted=("offices", "services"),
    ),
    Section("agencies-menu", "/agencies", ("operator",), ("agencies", "new-agency")),
    Section(
        "audit",
        "/audit",
        ("auditor",),
        ("audit",),
        (Tab("audit", "/audit"), Tab("security-log", "/audit/log"), Tab("menu-traces", "/traces")),
        adopted=("people", "bodies", "traces", "agencies", "system"),
    ),
    Section(
        "register",
        "/cases",
        (*CASE_HANDLER_ROLES, "operator", "auditor"),
        ("cases", "incomplete"),
        (
            Tab("menu-applications", "/cases"),
            Tab("menu-complaints", "/cases/complaints"),
            Tab("incomplete-title", "/incomplete", (*CASE_HANDLER_ROLES, "auditor")),
        ),
    ),
    Section(
        "menu-sittings",
        "/sittings",
        (*OFFICE_ROLES, *BODY_ROLES, "secretary"),
        ("sittings", "letters"),
        (Tab("menu-sittings", "/sittings"), Tab("sitting-letters", "/letters", BODY_ROLES)),
        adopted=("calls",),
        feature="sittings",
    ),
    Section(
        "payments",
        "/payments",
        OFFICE_ROLES,
        (
            "payments",
            "entitlements",
            "orders",
            "confirmations",
            "budgets",
            "calls",
            "grants",
            "expiring",
            "benefit-reviews",
        ),
        (
            Tab("menu-recipients", "/payments/{provider}"),
            Tab("menu-pay-lists", "/payments/{provider}?part=pay-lists", feature="benefits"),
            Tab("grants", "/grants", feature="grants"),
            Tab("menu-expiring", "/expiring/{provider}", feature="benefits"),
            Tab("budgets", "/budgets/{provider}"),
            Tab("statement-link", "/payments/{provider}/statement", OVERSEERS),
            Tab("payment-review", "/payments/{provider}/review", OVERSEERS),
        ),
        adopted=("imports",),
        feature="payments",
    ),
    Section(
        "overview",
        "/overview",
        (*OVERSEERS, "district executor"),
        ("overview",),
        (
            Tab("menu-now", "/overview"),
            Tab("menu-delays", "/overview?part=delays"),
            Tab("menu-reports", "/overview?part=reports"),
        ),
    ),
    Section(
        "menu-settings",
        "/offices",
        ("head",),
        ("offices", "imports"),
        (
            Tab("menu-contacts", "/offices"),
            Tab("imports", "/imports/{provider}", ("district head",)),
            Tab("menu-new-year", "/new-year"),
            Tab("services", "/services"),
        ),
        adopted=("services", "new-year", "calendars"),
    ),
    Section("examinations-menu", "/examinations", ("institute-head", "institute-expert"), ("examinations",)),
    Section("evaluations", "/evaluations", (*EVALUATION_ROLES, "auditor"), ("evaluations",)),
    Section("menu-comparison", "/evaluations/comparison", ("evaluator", "evaluated-body", "auditor"), ()),
    Section("services", "/services", (NO_OFFICIAL,), ("services", "statistics")),
)


class Link(NamedTuple):
    word: str
    href: str
    is_current: bool
    number: int = 0


class Menu(NamedTuple):
    """`tabs` is empty unless the page is one of its section's tabs."""

    sections: list[Link]
    tabs: list[Link]


def list_audiences(grants: Iterable[tuple[str, str | None]]) -> set[str]:
    """Return the names by which the table knows a user with these roles, each held at an office or at none."""
    held = list(grants)
    roles = {role for role, _ in held}
    audiences = roles | {f"district {role}" for role, office in held if office and "/" not in office}
    if not roles.issubset(ROLES_WITHOUT_WORK_QUEUE):
        return audiences | {WORKER}
    if not roles.isdisjoint(APPLICANT_ROLES):
        audiences.add(APPLICANT_WITHOUT_QUEUE)
    if roles.issubset(APPLICANT_ROLES):
        audiences.add(NO_OFFICIAL)
    return audiences


def build_menu(
    audiences: set[str], path: str, part: str | None, places: Mapping[str, str], lacks_feature: Callable[[str], bool]
) -> Menu:
    """`places` fills the table's placeholders. A tab that needs a provider is left out if there is none."""

    def is_shown(entry: Section | Tab) -> bool:
        has_role = not entry.roles or not audiences.isdisjoint(entry.roles)
        return has_role and not (entry.feature and lacks_feature(entry.feature))

    own = list(filter(is_shown, SECTIONS))
    page = path.split("/")[1]
    matches = [
        *(section for section in own if section.href == path),
        *(section for section in own if page in section.pages),
        *(section for section in own if page in section.adopted),
    ]
    current = matches[0] if matches else None
    hrefs = {
        tab.href.format_map(places): tab.word
        for tab in (current.tabs if current else ())
        if is_shown(tab) and ("provider" in places or "{" not in tab.href)
    }
    # The head of one office is sent straight to its form.
    here = next(
        (href for href in (f"{path}?part={part}", "/offices" if page == "offices" else path) if href in hrefs), None
    )
    return Menu(
        [Link(section.word, section.href.format_map(places), section is current) for section in own],
        [Link(word, href, href == here) for href, word in hrefs.items()] if here and len(hrefs) > 1 else [],
    )
