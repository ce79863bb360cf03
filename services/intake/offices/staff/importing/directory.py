"""Find the office that a cell of a staff spreadsheet names, by its code or by its title in any language."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.identity.account.grants import COMMISSION_OR_COUNCIL_ROLES, ROLES_REQUIRING_PROVIDER
from services.intake.offices.staff.importing import refusals
from services.intake.offices.staff.posts import list_required_staff_positions
from shared.case.people.providers import build_provider_and_office_titles
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.expiry import list_unexpired_editions
from shared.texts.languages import Language
from shared.texts.spelling import normalize_to_russian_letters

ROLES_WITHOUT_OFFICE = (Role.AUDITOR, Role.EVALUATOR)
IMPORTABLE_ROLES = frozenset({*ROLES_REQUIRING_PROVIDER, *COMMISSION_OR_COUNCIL_ROLES, *ROLES_WITHOUT_OFFICE})


def normalize_role_or_office_title(text: str) -> str:
    """Normalise a role's or office's title for comparison, ignoring case, punctuation and the special Kazakh letters."""
    return " ".join(re.findall(r"[^\W_]+", normalize_to_russian_letters(re.sub("['’]", "", text))))


@dataclass(frozen=True)
class OfficeDirectory:
    """An index of the providers and offices at which a role can be granted.

    - `codes_by_name`: the offices' codes, by normalised code or title. A settlement's name gives all of its offices.
    - `roles_by_office`: the roles that procedures need at each office.
    - `providers`: the codes of the providers.
    - `current`: the codes of the offices whose acts have not expired.
    """

    codes_by_name: dict[str, set[str]]
    roles_by_office: dict[str, list[Role]]
    providers: frozenset[str]
    current: frozenset[str]

    def find_role_grant_at_named_office(self, role: Role, office: str) -> AccountRoleGrant:
        """Look up the office that a spreadsheet cell names, and return an `AccountRoleGrant` for the role there.

        Raise a TableImportError if the office is missing, unknown or ambiguous, or does not fit the role.
        """
        if not office:
            if role in ROLES_REQUIRING_PROVIDER:
                raise refusals.StaffOfficeMissing(role=role)
            return AccountRoleGrant(role=role)
        if role in ROLES_WITHOUT_OFFICE:
            raise refusals.RoleHasNoOffice(role=role)
        named = (
            {office}
            if office in self.roles_by_office
            else self.codes_by_name.get(normalize_role_or_office_title(office))
        )
        if not named:
            raise refusals.UnknownStaffOffice
        named = named & self.current or named
        codes = sorted(code for code in named if code in self.providers or role in self.roles_by_office[code])
        if not codes:
            roles = {other for code in named for other in self.roles_by_office[code]}
            raise refusals.RoleUnusedAtOffice(role=role, roles=sorted(roles))
        if len(codes) > 1:
            raise refusals.AmbiguousStaffOffice(codes=codes)
        return AccountRoleGrant(role=role, provider=codes[0])


def build_office_directory(editions: Sequence[RegulationEdition], now: datetime) -> OfficeDirectory:
    roles_by_office: dict[str, list[Role]] = {code: [] for code in build_provider_and_office_titles(editions)}
    for post in list_required_staff_positions(editions):
        roles_by_office.setdefault(post.provider or "", []).append(post.role)
    codes_by_name = defaultdict[str, set[str]](set)
    for code, title in (entry for edition in editions for entry in _iter_office_titles(edition)):
        for name in (code, *title.text_by_language.values()):
            codes_by_name[normalize_role_or_office_title(name)].add(code)
    return OfficeDirectory(
        dict(codes_by_name),
        roles_by_office,
        frozenset(edition.procedure.provider.code for edition in editions),
        frozenset(build_provider_and_office_titles(list_unexpired_editions(editions, now))),
    )


def list_office_choices(editions: Iterable[RegulationEdition], language: Language) -> list[str]:
    """Return the entries of the staff template's drop-down list of offices: each title, or the code if a title is not unique."""
    titles = {code: getattr(title, language) for code, title in build_provider_and_office_titles(editions).items()}
    counts = Counter(map(normalize_role_or_office_title, titles.values()))
    return [title if counts[normalize_role_or_office_title(title)] == 1 else code for code, title in titles.items()]


def _iter_office_titles(edition: RegulationEdition) -> Iterator[tuple[str, TrilingualName]]:
    act, provider = edition.act, edition.procedure.provider
    yield from build_provider_and_office_titles([edition]).items()
    yield provider.code, provider.title
    for code in (code for code, office in act.offices.items() if office.per_unit):
        yield from ((act.get_role_scope_for_office(code, unit), title) for unit, title in act.units.items())
