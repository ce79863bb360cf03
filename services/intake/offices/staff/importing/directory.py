"""Find the office that a cell of a staff spreadsheet names, by its code or by its title in any language."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.intake.identity.account.grants import ROLES_REQUIRING_PROVIDER
from services.intake.offices.staff.importing import refusals
from services.intake.offices.staff.importing.role_cell import ROLES_WITHOUT_OFFICE, NamedRole
from services.intake.offices.staff.importing.vocabulary import (
    extract_distinctive_words,
    load_staff_vocabulary,
    normalize_role_or_office_title,
)
from services.intake.offices.staff.posts import list_required_staff_positions
from shared.case.people.providers import build_provider_and_office_titles
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.expiry import list_unexpired_editions
from shared.texts.languages import Language


@dataclass(frozen=True)
class OfficeDirectory:
    """An index of the providers and offices at which a role can be granted.

    - `codes_by_name`: the offices' codes, by normalised code or title. A settlement's name gives all of its offices.
    - `codes_by_words`: the same for settlements, by the distinctive words of a name, alone or with an office's title.
    - `roles_by_office`: the roles that procedures need at each office.
    - `providers`: the codes of the providers.
    - `current`: the codes of the offices whose acts have not expired.
    """

    codes_by_name: dict[str, set[str]]
    codes_by_words: dict[frozenset[str], set[str]]
    roles_by_office: dict[str, list[Role]]
    providers: frozenset[str]
    current: frozenset[str]

    def find_offices(self, office: str) -> set[str]:
        """Return the codes of the offices that a cell can mean. A whole title counts before a shortened one."""
        if office in self.roles_by_office and office:
            return {office}
        exact = self.codes_by_name.get(normalize_role_or_office_title(office))
        return exact or self.codes_by_words.get(extract_distinctive_words(office), set())

    def find_role_grant_at_named_office(self, title: NamedRole, office: str) -> AccountRoleGrant:
        """Look up the office that a spreadsheet cell names, and return an `AccountRoleGrant` for the role there.

        Raise a TableImportError if the office is missing, unknown or ambiguous, or does not fit the role.
        """
        if title.post and (codes := self._find_offices_with_post(title.post.offices, title.settlement, office)):
            return self._choose_office(title.post.role, codes)
        if not office and title.role:
            if title.role in ROLES_REQUIRING_PROVIDER:
                raise refusals.StaffOfficeMissing(role=title.role)
            return AccountRoleGrant(role=title.role)
        if title.role in ROLES_WITHOUT_OFFICE:
            raise refusals.RoleHasNoOffice(role=title.role)
        if office and not self.find_offices(office):
            raise refusals.UnknownStaffOffice
        if not title.role:
            raise refusals.PostNeedsItsSettlement
        return self._choose_office(title.role, self.find_offices(office))

    def _find_offices_with_post(self, kinds: tuple[str, ...], settlement: frozenset[str], office: str) -> set[str]:
        """Return the offices of these kinds that fit both the settlement in the post's title and the office's cell."""
        in_title = self.codes_by_words.get(settlement, set())
        if settlement and office:
            named = in_title & self.find_offices(office)
        else:
            named = self.find_offices(office) if office else in_title
        return {code for code in named if code.partition("/")[0] in kinds}

    def _choose_office(self, role: Role, named: set[str]) -> AccountRoleGrant:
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
    codes_by_words = defaultdict[frozenset[str], set[str]](set)
    for code, words in (entry for edition in editions for entry in _iter_short_names_of_settlement_offices(edition)):
        codes_by_words[words].add(code)
    return OfficeDirectory(
        dict(codes_by_name),
        dict(codes_by_words),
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


def _iter_short_names_of_settlement_offices(edition: RegulationEdition) -> Iterator[tuple[str, frozenset[str]]]:
    """Yield each office of a settlement with the words of that settlement's name, alone and with the office's titles."""
    act = edition.act
    for code, office in ((code, office) for code, office in act.offices.items() if office.per_unit):
        posts = (post for post in load_staff_vocabulary().posts if code in post.offices)
        informal = (title for post in posts for title in (*post.titles, *post.office_titles))
        kinds = set(map(extract_distinctive_words, ("", *office.title.text_by_language.values(), *informal)))
        for unit, title in act.units.items():
            names = filter(None, map(extract_distinctive_words, title.text_by_language.values()))
            yield from ((act.get_role_scope_for_office(code, unit), name | kind) for name in names for kind in kinds)
