"""The keys and titles of those who hold a case's most urgent open step.

A key is the account of the assigned executor, or else `ROLE@OFFICE`. Members and experts are known only by their role,
because not every reader of the register may know who they are.
"""

from shared.case.case import Case
from shared.case.people.holders import find_task_holder, list_task_participants
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

ROLE_AND_OFFICE_SEPARATOR = "@"


def list_holder_keys(case: Case, step: str) -> list[str]:
    """There are several only if a step waits for several roles, such as the parties to a contract."""
    opened = case.progress.get_open_step(step)
    assert opened
    holders = (find_task_holder(case, opened, part) for part in list_task_participants(case, opened))
    return sorted(
        {
            str(account) if account and role == Role.EXECUTOR else f"{role}{ROLE_AND_OFFICE_SEPARATOR}{office}"
            for role, office, account in holders
        }
    )


def find_holder_title(edition: RegulationEdition, key: str, language: Language, *, with_provider: bool) -> str | None:
    """Return None if the key names no role in an office of this edition."""
    role, _, scope = key.partition(ROLE_AND_OFFICE_SEPARATOR)
    if role not in tuple(Role):
        return None
    role_title = str(getattr(get_participant_title(edition, role), language))
    if scope == edition.procedure.provider.code:
        title = get_display_name_for_code("report", "any-executor", language) if role == Role.EXECUTOR else role_title
        return f"{title} · {getattr(get_display_names(edition).provider, language)}" if with_provider else title
    office, _, unit = scope.partition("/")
    if office not in edition.act.offices or (unit and unit not in edition.act.units):
        return None
    places = [edition.act.offices[office].title, *([edition.act.units[unit]] if unit else [])]
    roles = [] if role == Role.EXECUTOR else [role_title]
    return " · ".join([*(getattr(place, language) for place in places), *roles])
