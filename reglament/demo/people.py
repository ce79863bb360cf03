"""The fictional users of a demo installation. They have valid IINs and share one password."""

from collections.abc import Iterable
from dataclasses import dataclass

from shared.identity.number import compute_check_digit
from shared.identity.roles import Role
from shared.procedure.format import Procedure
from shared.procedure.kinds import STEP_KINDS_THAT_CHECK_A_CASE

DEMO_PASSWORD = "demonstration-only"  # noqa: S105 - a demo installation prints this password
EXPERT_USERNAMES = ("expert-1", "expert-2")
DEMO_USERNAME_BY_ROLE = {
    Role.CHANCELLERY: "clerk",
    Role.EXECUTOR: "executor",
    Role.HEAD: "head",
    Role.SECRETARY: "secretary",
    Role.CHAIR: "chair",
    Role.FINANCIAL_AGENCY: "agency",
    Role.INSTITUTE_HEAD: "institute-head",
}
"""The demo username for each role that only one demo user holds."""
VOTING_ORDER = ("member-1", "member-2", "member-3", "deputy", "chair")
"""The order in which the demo commission members vote, with the chair last.

An example case states only the numbers of votes. With three in favour and one against, the first three members vote in
favour and the fourth votes against.
"""
VILLAGE_OFFICE_ROLES = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD)
"""The only roles that demo users get at the local offices of villages and other settlements.

These offices have no commission or council.
"""


@dataclass(frozen=True, slots=True)
class DemoUser:
    """A fictional user of the demo, with a username (`handle`), an IIN (personal identification number), a name and
    roles.
    """

    handle: str
    number: str
    name: str
    roles: tuple[Role, ...]

    def build_role_grants(self, providers: Iterable[str]) -> list[dict[str, str]]:
        """Return the user's role grants at these service providers (government offices).

        Applicant and operator roles are not tied to an office.
        """
        if self.roles in ((Role.APPLICANT,), (Role.OPERATOR,)):
            return [{"role": role} for role in self.roles]
        pairs = [(role, provider) for provider in providers for role in self.roles]
        return [
            {"role": role, "provider": provider}
            for role, provider in pairs
            if "/" not in provider or role in VILLAGE_OFFICE_ROLES
        ]


def make_valid_iin_or_bin(first_eleven: str) -> str:
    """Return a valid identification number (IIN or BIN) by adding the check digit to these eleven digits.

    If these digits have no valid check digit, count up until they do.
    """
    digits = int(first_eleven)
    while (last := compute_check_digit(f"{digits:011d}")) is None:
        digits += 1
    return f"{digits:011d}{last}"


DEMO_OFFICIALS = (
    DemoUser("clerk", make_valid_iin_or_bin("85031545001"), "Асель Төлеген", (Role.CHANCELLERY,)),
    DemoUser("executor", make_valid_iin_or_bin("80062230002"), "Ерлан Сағатов", (Role.EXECUTOR,)),
    DemoUser("head", make_valid_iin_or_bin("71110930003"), "Гүлнар Омарова", (Role.HEAD,)),
    DemoUser("secretary", make_valid_iin_or_bin("89042545004"), "Дина Ким", (Role.SECRETARY,)),
    DemoUser("chair", make_valid_iin_or_bin("68020130005"), "Болат Есенов", (Role.MEMBER, Role.CHAIR)),
    DemoUser("deputy", make_valid_iin_or_bin("74071940006"), "Ирина Павлова", (Role.MEMBER, Role.CHAIR)),
    DemoUser("member-1", make_valid_iin_or_bin("77093030007"), "Нұрлан Әбдіров", (Role.MEMBER,)),
    DemoUser("member-2", make_valid_iin_or_bin("82051840008"), "Мадина Жұмабек", (Role.MEMBER,)),
    DemoUser("member-3", make_valid_iin_or_bin("79122830009"), "Сергей Ли", (Role.MEMBER,)),
    DemoUser("institute-head", make_valid_iin_or_bin("66101840011"), "Серік Жанатов", (Role.INSTITUTE_HEAD,)),
    DemoUser("expert-1", make_valid_iin_or_bin("81120330012"), "Лаура Бекова", (Role.INSTITUTE_EXPERT,)),
    DemoUser("expert-2", make_valid_iin_or_bin("76052640013"), "Виктор Цой", (Role.INSTITUTE_EXPERT,)),
    DemoUser("agency", make_valid_iin_or_bin("84081440010"), "Айгерім Нұрпейіс", (Role.FINANCIAL_AGENCY,)),
)
DEMO_APPLICANT = DemoUser("applicant", make_valid_iin_or_bin("90051440021"), "Алия Серікқызы", (Role.APPLICANT,))
DEMO_OPERATOR = DemoUser("operator", make_valid_iin_or_bin("83112230022"), "Тимур Ахметов", (Role.OPERATOR,))
DEMO_USERS = {person.handle: person for person in (DEMO_APPLICANT, *DEMO_OFFICIALS, DEMO_OPERATOR)}
"""All fictional users available for login in the demo, keyed by username."""


def find_separate_decider(procedure: Procedure) -> DemoUser | None:
    """Return a colleague who decides, if the usual holder of the deciding role also checks or pays the case."""
    steps = [step for _, step in procedure.steps.values() if not step.automatic]
    busy_roles = {Role.EXECUTOR, *(step.role for step in steps if step.kind in (*STEP_KINDS_THAT_CHECK_A_CASE, "pay"))}
    if procedure.corrections:
        busy_roles.add(procedure.corrections.role)
    roles = tuple(step.role for step in steps if step.kind == "determine" and step.role in busy_roles)
    return DemoUser("decider", make_valid_iin_or_bin("75040830014"), "Қайрат Мұқанов", roles) if roles else None
