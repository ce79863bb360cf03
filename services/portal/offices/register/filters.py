"""Parses and describes the filters of the register (the list of all applications).

The filters have the same names as in the API, so that a number in a report can link to the cases that it counts.
"""

from collections.abc import Mapping
from datetime import date
from typing import Final, NamedTuple

from services.portal.api_types import RegisterChoices
from services.portal.formatting import PageFormatter

DROP_DOWN_FILTER_NAMES: Final = ("provider", "procedure", "unit", "step", "executor")
TAB_FILTER_NAMES = ("outcome", "late", "unanswered", "hearing")
FILTER_NAMES = (
    "from",
    "to",
    "by",
    *DROP_DOWN_FILTER_NAMES,
    "holder",
    *TAB_FILTER_NAMES,
    "channel",
    "anew",
    "revoked",
    "sort",
)
FILTER_BY_TAB: Mapping[str, Mapping[str, str]] = {
    "all": {},
    "running": {"outcome": "running"},
    "overdue": {"late": "now"},
    "unanswered": {"unanswered": "true"},
    "in_hearing": {"hearing": "now"},
    "granted": {"outcome": "granted"},
    "refused": {"outcome": "refused"},
    "withdrawn": {"outcome": "withdrawn"},
    "late": {"late": "ever"},
}
"""The filter that each tab of the register applies. A tab has the same name as its count in the API's response."""
FILTERS_WITHOUT_TAB = (
    ("channel", "paper"),
    ("channel", "portal"),
    ("hearing", "ever"),
    ("anew", "true"),
    ("revoked", "true"),
)
"""The register's filters, as (name, value), that have no tab. Only links on the overview page set them."""


class AppliedFilter(NamedTuple):
    """An active filter: its description for the user, and the names of the query parameters that set it."""

    text: str
    names: tuple[str, ...]


def read_filters(query: Mapping[str, str]) -> dict[str, str]:
    return {name: query[name] for name in FILTER_NAMES if query.get(name)}


def read_first_position(query: Mapping[str, str]) -> int:
    """Return the place of the page's first row among all matching cases."""
    start = query.get("start", "")
    return int(start) if query.get("cursor") and start.isdecimal() and len(start) < 10 else 1


def is_period_valid(filters: Mapping[str, str]) -> bool:
    try:
        days = [date.fromisoformat(filters[name]) for name in ("from", "to") if name in filters]
    except ValueError:
        return False
    return days == sorted(days) and all(day.isoformat() in filters.values() for day in days)


def find_current_tab(filters: Mapping[str, str]) -> str | None:
    """Return the tab that shows exactly these filters, or None if they combine several tabs."""
    chosen = {name: filters[name] for name in TAB_FILTER_NAMES if name in filters}
    return next((tab for tab, tab_filter in FILTER_BY_TAB.items() if tab_filter == chosen), None)


def describe_filters(
    say: PageFormatter, filters: Mapping[str, str], choices: RegisterChoices, *, with_tabs: bool
) -> list[AppliedFilter]:
    """Return a translated description of each filter that is applied to the list of cases."""
    applied = []
    if ends := [name for name in ("from", "to") if name in filters]:
        days = [say.format_numeric_date(date.fromisoformat(filters[name]).isoformat()) for name in ends]
        by = "ended" if filters.get("by") == "ended" else "received"
        applied.append(AppliedFilter(say.translate(f"register-{by}-{'-'.join(ends)}", *days), ("from", "to", "by")))
    for name in DROP_DOWN_FILTER_NAMES:
        if filters.get(name) == "none" and name in ("unit", "step", "executor"):
            applied.append(AppliedFilter(say.translate(f"register-no-{name}"), (name,)))
        elif name in filters:
            titles = (choices[name].get(code, code) for code in filters[name].split(","))
            applied.append(AppliedFilter("; ".join(titles), (name,)))
    if holder := filters.get("holder"):
        title = say.translate("register-no-step") if holder == "none" else choices["holder"].get(holder, holder)
        applied.append(AppliedFilter(say.translate("register-held-by", title), ("holder",)))
    for tab, tab_filter in FILTER_BY_TAB.items():
        if with_tabs and tab_filter and tab_filter.items() <= filters.items():
            applied.append(AppliedFilter(say.translate(f"register-{tab}"), tuple(tab_filter)))
    chosen = (pair for pair in FILTERS_WITHOUT_TAB if pair in filters.items())
    return applied + [AppliedFilter(say.translate(f"register-{name}-{value}"), (name,)) for name, value in chosen]
