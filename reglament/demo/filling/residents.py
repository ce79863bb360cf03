"""Generate fictional applicants with their households. Each applicant has a unique name and a valid IIN."""

from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from random import Random
from typing import Literal, get_args

from pydantic import Field

from reglament.demo.filling.office import BilingualText, DemoOffice, HouseholdKind, OfficeFileModel, SpokenLanguage
from reglament.demo.people import make_valid_iin_or_bin
from shared.texts.bundled_yaml import load_bundled_yaml

Sex = Literal["men", "women"]
AGE_RANGE_BY_HOUSEHOLD = {"family": (32, 52), "elder": (63, 86)}
SHARE_OF_WOMEN = 0.62
SHARE_WITH_A_SPOUSE = 0.7
SHARE_PAID_IN_CASH = 0.12


class NamingTradition(OfficeFileModel):
    """The surnames, given names and patronymic endings of one culture, such as Kazakh or Russian."""

    weight: int
    languages: tuple[SpokenLanguage, ...]
    surnames: tuple[str, ...]
    men: tuple[str, ...]
    women: tuple[str, ...]
    stems: dict[str, str] = Field(default_factory=dict)
    endings: dict[Sex, str]

    def build_full_name(self, surname: str, given_name: str, father: str, sex: Sex) -> str:
        return (
            f"{surname}{'а' if sex == 'women' else ''} {given_name} {self.stems.get(father, father)}{self.endings[sex]}"
        )


class NameParts(OfficeFileModel):
    """The contents of `names.yaml`: the parts of fictional names, addresses and phone numbers."""

    traditions: tuple[NamingTradition, ...]
    streets: tuple[BilingualText, ...]
    address: BilingualText
    mobile_codes: tuple[str, ...]


@cache
def _load_name_parts() -> NameParts:
    return NameParts.model_validate(load_bundled_yaml(Path(__file__).with_name("names.yaml")))


@dataclass(frozen=True, slots=True)
class Person:
    number: str
    name: str


@dataclass(frozen=True, slots=True)
class Resident:
    """A fictional applicant. `unit` is the code of the settlement where the applicant lives."""

    person: Person
    household: HouseholdKind
    relatives: tuple[Person, ...]
    language: SpokenLanguage
    unit: str
    address: str
    phone: str
    is_paid_in_cash: bool


@dataclass
class ResidentGenerator:
    """Generates fictional applicants. Every person gets a unique IIN, and every adult a unique name."""

    office: DemoOffice
    rng: Random
    _taken: set[str] = field(default_factory=set)

    def generate_resident(self, unit: str, household: HouseholdKind, person: Person | None = None) -> Resident:
        """Return a new fictional applicant who lives in the settlement `unit`.

        If `person` is given, it supplies the name and IIN. It must be a woman whose name follows the first naming
        tradition in `names.yaml`.
        """
        rng, parts = self.rng, _load_name_parts()
        weights = [tradition.weight for tradition in parts.traditions]
        tradition = parts.traditions[0] if person else rng.choices(parts.traditions, weights)[0]
        surname = person.name.split()[0].removesuffix("а") if person else rng.choice(tradition.surnames)
        sex: Sex = "women" if person or rng.random() < SHARE_OF_WOMEN else "men"
        age, language = rng.randint(*AGE_RANGE_BY_HOUSEHOLD[household]), rng.choice(tradition.languages)
        applicant = person or self._generate_adult(tradition, surname, sex, age)
        place = {
            "settlement": self.office.settlements[unit].name[language],
            "street": rng.choice(parts.streets)[language],
        }
        return Resident(
            person=applicant,
            household=household,
            relatives=self._generate_family(tradition, surname, applicant, sex, age) if household == "family" else (),
            language=language,
            unit=unit,
            address=parts.address[language].format(**place, house=rng.randint(1, 84)),
            phone=f"+7{rng.choice(parts.mobile_codes)}555{rng.randint(0, 9999):04d}",
            is_paid_in_cash=rng.random() < SHARE_PAID_IN_CASH,
        )

    def _generate_family(
        self, tradition: NamingTradition, surname: str, applicant: Person, sex: Sex, age: int
    ) -> tuple[Person, ...]:
        """Return one to four children and, in most families, the applicant's spouse."""
        rng = self.rng
        spouse = self._generate_adult(
            tradition, surname, "men" if sex == "women" else "women", age + rng.randint(-3, 3)
        )
        father = (spouse if sex == "women" else applicant).name.split()[1]
        sexes: dict[str, Sex] = {name: s for s in get_args(Sex) for name in getattr(tradition, s)}
        ages = sorted(rng.sample(range(1, min(age - 19, 18)), rng.randint(1, 4)), reverse=True)
        children = [
            Person(
                self._generate_iin(sexes[given], child_age),
                tradition.build_full_name(surname, given, father, sexes[given]),
            )
            for given, child_age in zip(
                rng.sample([name for name in sexes if name != father], len(ages)), ages, strict=True
            )
        ]
        return (spouse, *children) if rng.random() < SHARE_WITH_A_SPOUSE else tuple(children)

    def _generate_adult(self, tradition: NamingTradition, surname: str, sex: Sex, age: int) -> Person:
        while True:
            name = tradition.build_full_name(
                surname, self.rng.choice(getattr(tradition, sex)), self.rng.choice(tradition.men), sex
            )
            if name not in self._taken:
                self._taken.add(name)
                return Person(self._generate_iin(sex, age), name)

    def _generate_iin(self, sex: Sex, age: int) -> str:
        rng, year = self.rng, self.office.first_day.year - 1 - age
        # The seventh digit is 3 or 4 for a man or a woman born before 2000, and 5 or 6 after that.
        century_and_sex = (3 if year < 2000 else 5) + (sex == "women")
        while True:
            birth_date = f"{year % 100:02d}{rng.randint(1, 12):02d}{rng.randint(1, 28):02d}"
            number = make_valid_iin_or_bin(f"{birth_date}{century_and_sex}{rng.randint(200, 9000):04d}")
            if number not in self._taken:
                self._taken.add(number)
                return number
