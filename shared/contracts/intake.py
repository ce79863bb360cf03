"""Public facts of intake: registration, check, hand-over, withdrawal at the counter, editions and erasure."""

from datetime import date
from typing import ClassVar, Literal
from uuid import UUID

from pydantic import Field

from shared.contracts.common import (
    Because,
    CaseFact,
    Contract,
    Digest,
    Instant,
    PublicFact,
    StartsClock,
    StopsClock,
)
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.schema_names import published_as

Language = Literal["kk", "ru", "en"]


class AnyApplicant(Contract):
    """Who applies. `account` opens the cabinet; `person` names the key of the personal fields; `mark`: the same for the same
    person in every application, where it matters who was given something before."""

    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    account: UUID
    person: UUID
    number: Personal
    name: Personal
    phone: Personal
    email: Personal
    language: Language
    mark: str | None = None


class Applicant(AnyApplicant):
    """Who applies. `account` opens the cabinet; `person` names the key of the personal fields."""

    kind: Literal["entrepreneur", "legal-entity"]


class Representative(Contract):
    """Who acts for the applicant, by which power of attorney (its document's code in the package). `account`: theirs, if they
    had one here at the registration; `until`: its last day, after which they don't act here, nor where none is known; `signs`:
    whether it lets them sign the contract, or decline it."""

    name: Personal
    number: Personal
    power_of_attorney: str
    account: UUID | None = None
    until: date | None = None
    signs: bool = False


class AnyProject(Contract):
    """What the application is about; `amount` in tenge, two decimals, where money is asked for. `other`: what else the form of
    the procedure asks."""

    title: str
    kind_of_activity: str | None = None
    amount: str | None = None
    other: dict[str, str] = Field(default_factory=dict)


class Project(AnyProject):
    """What the application is about; `amount` in tenge, two decimals. `other`: what else the procedure's form asks."""

    amount: str


class Relative(Contract):
    """Somebody who lives with the applicant; `mark` as the applicant's."""

    number: Personal
    name: Personal
    mark: str


@published_as("shared__contracts__intake__Document")
class Document(Contract):
    """A document of the package: a scan by its digest, or a count of paper sheets; `compared`: with the original, which was
    given back."""

    code: str
    digest: Digest | None = None
    media_type: str | None = None
    size: int | None = None
    sheets: int | None = None
    compared: bool = False


class EditionPublished(PublicFact):
    """A procedure as it will be run; the subject is the digest of `edition`, its canonical JSON."""

    procedure: str
    edition: str


class ActPapersPublished(PublicFact):
    """By what the papers of an act are set from now on, in place of what there was; the subject is `act:` and the act's code.

    `templates`: its own, by their place in its archive; `requisites`: by provider, who signs and which account it has, as JSON.
    """

    templates: dict[str, str]
    requisites: dict[str, Personal]


class FigureSet(PublicFact):
    """How much a figure is by which an act counts, from a day on; the subject is `figures:` and the act's code. Of two for one
    day the later holds. `source`: what says so."""

    figure: str
    since: date
    tenge: str
    source: str


class CalendarPublished(PublicFact):
    """The calendar data by which due instants are worked out from now on; the subject is the calendar's name.

    `release` names data and library, `replaces` what was used before: what is open is worked out anew. Why: `confirmed`
    since, by year, and `corrected` since, by day, each with what says so. `rules`: the whole data as JSON.
    """

    release: str
    replaces: str | None = None
    confirmed: dict[str, str]
    corrected: dict[str, str]
    rules: str


class AnyRegistered(CaseFact):
    """The package was received and registered; states the moment of receipt and the total due instant. In this form
    citizens apply too, and nobody need ask for money. `received_by`: the office that took it, if not the provider; `unit`: the
    settlement whose offices act; `household`: who lives with the applicant; `what`: everybody on the
    list is to be given."""

    version: ClassVar[int] = 2

    number: str
    edition: Digest
    procedure: str
    provider: str
    channel: Literal["paper", "portal"]
    applicant: AnyApplicant
    representative: Representative | None = None
    project: AnyProject
    documents: tuple[Document, ...]
    received_by: str | None = None
    unit: str | None = None
    what: str | None = None
    household: tuple[Relative, ...] = ()
    total_due: Instant | None = None
    total_because: tuple[Because, ...] = ()

    @classmethod
    def name(cls) -> str:
        return "ApplicationRegistered"


class ApplicationRegistered(AnyRegistered):
    """The package was received and registered; states the moment of receipt and the total due instant."""

    version: ClassVar[int] = 1

    applicant: Applicant
    project: Project


class RegistrationCorrected(CaseFact):
    """A clerk's slip put right; the old value stays in the facts. Personal fields are sealed in `was` and `now`."""

    field: str
    was: Personal
    now: Personal
    reason: str


class CorrectionsAsked(StopsClock):
    """The applicant is asked to put documents of the package right, with the reasons; `until`: the applicant's own term."""

    documents: tuple[str, ...]
    reasons: Personal


class PackageCorrected(StartsClock):
    """The applicant's answer: documents that stand in the place of those of the same code."""

    documents: tuple[Document, ...]
    handed_in_through: Literal["cabinet", "chancellery"]


class PapersBrought(CaseFact):
    """What the procedure asks of the applicant on the way; `step.outcome` is done, or missed: nothing came in time."""

    documents: tuple[Document, ...] = ()


class ExecutorAssigned(CaseFact):
    """The head named the executor."""

    executor: UUID


class Absence(Contract):
    """From the first day away until the first day back, days of the provider; the deputy acts meanwhile."""

    deputy: UUID
    since: date
    until: date


class AbsencesRecorded(PublicFact):
    """When an executor of this provider is away and who acts for them, all of it as it is now; the subject is the
    executor."""

    provider: str
    absences: tuple[Absence, ...]


class ApplicationAdmitted(CaseFact):
    """The check ended well: the case goes on to its next custodian. `people`: for how many, where it is for a list."""

    people: int | None = None


class ApplicationRefused(CaseFact):
    """The executor refused on a ground of the procedure's data."""

    ground: str
    reasons: Personal
    codes: PaperCodes = Field(default_factory=dict)


class MaterialsSent(CaseFact):
    """The materials went to the national institute; `digests` say which."""

    digests: tuple[Digest, ...]


class WithdrawalRequested(CaseFact):
    """The applicant asked to withdraw, at the counter or in the cabinet; the custodian answers."""

    asked_through: Literal["cabinet", "chancellery"]


class RepresentativeNamed(CaseFact):
    """From now on this one acts for the applicant, or nobody else but they themselves; `documents`: the power of attorney."""

    representative: Representative | None
    documents: tuple[Document, ...] = ()


class PasswordCodeGiven(CaseFact):
    """At the counter the applicant, or who acts for them, was given a one-time code with which to choose a password: `holder`, by
    `clerk`."""

    clerk: Personal
    holder: Personal


class ContactGiven(PublicFact):
    """Where and in which language an account's holder is written to, in place of what was given before; the subject is
    the account."""

    email: Personal
    language: Language


class Office(Contract):
    """A role that somebody holds for a provider, or for an office beside it."""

    role: str
    provider: str


class OfficialNamed(PublicFact):
    """What somebody is called who acts for a provider or sits in a body, as papers name them; the subject is the account.
    `offices`: all that they hold now, where that was told."""

    called: Personal
    offices: tuple[Office, ...] | None = None


class ApplicantErased(PublicFact):
    """A person's key was deleted; the subject is the person. Views delete that person's rows."""
