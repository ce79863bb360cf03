"""Read the cell of a staff table that names a person's roles or posts."""

import re
from functools import cache
from typing import NamedTuple

from services.intake.identity.account.grants import COMMISSION_OR_COUNCIL_ROLES, ROLES_REQUIRING_PROVIDER
from services.intake.offices.staff.importing import refusals
from services.intake.offices.staff.importing.vocabulary import (
    SettlementPost,
    extract_distinctive_words,
    load_staff_vocabulary,
    normalize_role_or_office_title,
)
from shared.identity.roles import ACCOUNT_ROLES, Role
from shared.tables import people
from shared.tables.cells import CellValue
from shared.tables.refusals import EmptyCell
from shared.texts.texts import load_display_names

ROLES_WITHOUT_OFFICE = (Role.AUDITOR, Role.EVALUATOR)
IMPORTABLE_ROLES = frozenset({*ROLES_REQUIRING_PROVIDER, *COMMISSION_OR_COUNCIL_ROLES, *ROLES_WITHOUT_OFFICE})
MAX_LINES_OF_ONE_TITLE = 6
_TITLE_SEPARATOR_PATTERN = re.compile(r"[,;+\r\n]|(?<!\b\w)/|\s(?:и|және|and)\s", re.IGNORECASE)
"""Matches what separates two titles. The slash of «с/о» (rural district) does not."""


class NamedRole(NamedTuple):
    """What one title in the cell means: a role, a post, or either one, depending on the office.

    `settlement` holds the further words of a post's title, as in «аким села Бастау».
    """

    role: Role | None
    post: SettlementPost | None = None
    settlement: frozenset[str] = frozenset()


def parse_roles_cell(cell: CellValue) -> list[NamedRole]:
    """Read one or more titles. Raise EmptyCell, UnknownStaffRole or RoleNotImportable."""
    parts = [part for part in _TITLE_SEPARATOR_PATTERN.split(str(cell)) if normalize_role_or_office_title(part)]
    if not people.words(cell) or not parts:
        raise EmptyCell
    named = _match_titles(parts) or [_match_post_with_settlement(str(cell))]
    if forbidden := [one.role for one in named if one.role and one.role not in IMPORTABLE_ROLES]:
        raise refusals.RoleNotImportable(role=forbidden[0])
    return named


def _match_titles(parts: list[str]) -> list[NamedRole] | None:
    """Return None if a part is unknown. The longest title wins, because a line break may also wrap one title."""
    named, start = [], 0
    while start < len(parts):
        ends = range(min(len(parts), start + MAX_LINES_OF_ONE_TITLE), start, -1)
        matches = ((end, match) for end in ends if (match := _match_title(" ".join(parts[start:end]))))
        if not (longest := next(matches, None)):
            return None
        start = longest[0]
        named.append(longest[1])
    return named


def _match_title(title: str) -> NamedRole | None:
    role = _load_roles_by_title().get(normalize_role_or_office_title(title))
    post = _load_posts_by_words().get(extract_distinctive_words(title))
    return NamedRole(role, post) if role or post else None


def _match_post_with_settlement(title: str) -> NamedRole:
    words = extract_distinctive_words(title)
    if not (known := [post_words for post_words in _load_posts_by_words() if post_words <= words]):
        raise refusals.UnknownStaffRole
    longest = max(known, key=len)
    return NamedRole(None, _load_posts_by_words()[longest], words - longest)


@cache
def _load_roles_by_title() -> dict[str, Role]:
    titles, others = load_display_names("roles"), load_staff_vocabulary().roles
    return {
        normalize_role_or_office_title(name): role
        for role in ACCOUNT_ROLES
        for name in (role, *titles[role].model_dump().values(), *others.get(role, ()))
    }


@cache
def _load_posts_by_words() -> dict[frozenset[str], SettlementPost]:
    return {extract_distinctive_words(title): post for post in load_staff_vocabulary().posts for title in post.titles}
