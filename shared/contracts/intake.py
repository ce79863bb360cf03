"""Integration events of the intake service.

They cover registering, checking, forwarding and withdrawing applications, publishing regulations, and erasing personal
data.
"""

from datetime import date
from typing import Annotated, ClassVar, Literal
from uuid import UUID

from pydantic import Field

from shared.contracts.answers import EncryptedAnswers, unpack_answers
from shared.contracts.calculation import Calculation
from shared.contracts.common import (
    Because,
    CaseFact,
    Contract,
    Digest,
    ExplainsComplaint,
    Instant,
    PublicFact,
    StartsClock,
    StopsClock,
)
from shared.contracts.counter_scope import CounterScope
from shared.contracts.hearing import AnswersObjections
from shared.contracts.personal import PaperCodes, Personal
from shared.contracts.schema_names import published_as
from shared.contracts.sensitive import DataOwner, FreeText, Sensitive, SensitiveModel, SensitiveText
from shared.contracts.successors import HeldGrant, Predecessor
from shared.contracts.takeover import OldRecord, Takeover

Language = Literal["kk", "ru", "en"]


class AnyApplicant(Contract):
    """The applicant: a citizen, an entrepreneur or a legal entity.

    - `account`: the account that can open the applicant's cabinet (personal account page).
    - `person`: the id of the key that encrypts the personal fields.
    - `mark`: a pseudonym that is the same for this person in every application. It is set if the person's earlier
      benefits must be checked.
    """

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
    """The applicant: an entrepreneur or a legal entity.

    `account` is the account that can open the applicant's cabinet (personal account page). `person` identifies the key
    that encrypts the personal fields.
    """

    kind: Literal["entrepreneur", "legal-entity"]


class Representative(Contract):
    """A person who acts for the applicant under a power of attorney.

    - `power_of_attorney`: the code of that document among the application's documents.
    - `account`: set if the representative had an account at registration.
    - `until`: the last day on which the representative can act online. If it is missing, they cannot act online at all.
    - `signs`: whether the representative may sign or decline the contract.
    """

    name: Personal
    number: Personal
    power_of_attorney: str
    account: UUID | None = None
    until: date | None = None
    signs: bool = False


class AnyProject(Contract):
    """The subject matter of an application.

    `amount` is the requested sum in tenge with two decimals, if money is requested. `other` holds the remaining fields
    of the procedure's form.
    """

    title: str
    kind_of_activity: str | None = None
    amount: str | None = None
    other: dict[str, str] = Field(default_factory=dict)


class Project(AnyProject):
    """The project that an application requests money for.

    `amount` is in tenge with two decimals. `other` holds the remaining fields of the procedure's form.
    """

    amount: str


class Relative(Contract):
    """A member of the applicant's household.

    `mark` is a pseudonym that is the same for this person in every application.
    """

    number: Personal
    name: Personal
    mark: str


@published_as("shared__contracts__intake__Document")
class Document(Contract):
    """A document in the application package: either a scan, identified by its digest, or a number of paper sheets.

    A scan may consist of several files. `digest`, `media_type` and `size` then describe the first, and `more_digests`
    identifies the others. `compared` is true if the copy was compared with the original, which was then returned.
    """

    code: str
    digest: Digest | None = None
    media_type: str | None = None
    size: int | None = None
    sheets: int | None = None
    compared: bool = False
    more_digests: tuple[Digest, ...] = ()

    @property
    def digests(self) -> tuple[str, ...]:
        """The digests of all files of the scan, in order. A document on paper has none."""
        return (self.digest, *self.more_digests) if self.digest else ()


class EditionPublished(PublicFact):
    """An edition (a version) of a procedure was published.

    `edition` is its canonical JSON text. The event's `subject` is the digest of that text.
    """

    procedure: str
    edition: str


class ActPapersPublished(PublicFact):
    """New document templates and service provider details were published for a legal act. They replace the previous
    ones.

    The event's `subject` is `act:` followed by the act's code. `templates` holds the act's own templates by their path
    in its archive. `requisites` holds each provider's official details (signatory and bank account) as JSON.
    """

    templates: dict[str, str]
    requisites: dict[str, Personal]


class FigureSet(PublicFact):
    """A reference amount that a legal act uses, such as the monthly calculation index, got a value from a given day.

    The event's `subject` is `figures:` followed by the act's code. If two events set a value for the same day, the
    later one applies. `source` cites the legal source of the value.
    """

    figure: str
    since: date
    tenge: str
    source: str


class PolicySet(PublicFact):
    """The operator of release 1.3 or earlier switched a policy on or off for a service provider.

    It is no longer published, because the policies' rules now always apply. The event's `subject` is `policies`.
    `policy` is a name such as `four-eyes`. `notify` holds the accounts that were told of a policy that went off.
    """

    provider: str
    policy: str
    on: bool
    notify: tuple[UUID, ...] = ()


class CalendarPublished(PublicFact):
    """New working-day calendar data was published, and open deadlines are recalculated with it.

    The event's `subject` is the calendar's name.

    - `release`: identifies the versions of the data and of the libraries.
    - `replaces`: the previous release.
    - `confirmed`: the years checked against the official calendar since that release, each with its source.
    - `corrected`: the days corrected since that release, each with its source.
    - `rules`: the complete calendar data as JSON.
    """

    release: str
    replaces: str | None = None
    confirmed: dict[str, str]
    corrected: dict[str, str]
    rules: str


class CalendarAmended(PublicFact):
    """An operator moved days off or confirmed a year, and open deadlines are recalculated.

    Amendments apply in their order, on top of the data of the latest `CalendarPublished`. `source` names the legal act.
    """

    calendar: str
    days_off: tuple[date, ...] = ()
    working_days: tuple[date, ...] = ()
    confirmed_year: int | None = None
    source: str


class AnyRegistered(CaseFact, SensitiveModel):
    """An application was received and registered. The event states the time of receipt and the overall deadline.

    This is version 2 of the event: the applicant may be a citizen, and need not request money.

    - `received_by`: the office that accepted the application, if it was not the service provider.
    - `unit`: the settlement (town or village) whose offices handle the case.
    - `household`: the people who live with the applicant.
    - `what`: for a list of benefit recipients, the benefit requested for each of them.
    - `periods_from_real_day`: whether the applicant's periods run from the real day of their event, even a day off. If
      not, they run from the next working day, as they did when the case was registered.
    - `receipt_form`: the receipt is rendered anew each time, so it keeps the form of its registration. Form 2 translates
      the paragraphs, and says of a successor that it was registered again. Form 3 adds the requested sum.
    - `skipped_steps`: the steps whose `when` was false for the applicant's answers. It is never worked out again.

    A successor is the case in which a cancelled decision is made again. Its `receipt` is the time of the cancellation,
    and its `moments` also have `applied` and `first-decision`, the receipt and the decision of the first case.

    - `anew_of`: the case whose decision was cancelled.
    - `predecessors`: all earlier cases of this application, from the first one to `anew_of`.
    - `after_complaint`: whether the applicant's own complaint led to the cancellation.
    - `held`: what the earlier cases had granted, if anything.

    A case that began outside Reglament has `takeover` and `old_record`. It is dated on the day of its receipt, and has no
    documents. The applicant was not asked for consent here.
    """

    version: ClassVar[int] = 2

    number: str
    edition: Digest
    procedure: str
    provider: str
    channel: Literal["paper", "portal"]
    applicant: AnyApplicant
    representative: Representative | None = None
    project: Annotated[AnyProject, Sensitive(AnyProject(title=""))]
    documents: tuple[Document, ...]
    received_by: str | None = None
    unit: str | None = None
    what: str | None = None
    household: Annotated[tuple[Relative, ...], Sensitive(())] = ()
    total_due: Instant | None = None
    total_because: tuple[Because, ...] = ()
    periods_from_real_day: bool = False
    receipt_form: int = 1
    skipped_steps: Annotated[tuple[str, ...], Sensitive(())] = ()
    anew_of: UUID | None = None
    predecessors: tuple[Predecessor, ...] = ()
    after_complaint: bool = False
    held: Annotated[HeldGrant | None, Sensitive(None)] = None
    takeover: Takeover | None = None
    old_record: Annotated[OldRecord | None, Sensitive(None, is_free_text=True)] = None

    @classmethod
    def name(cls) -> str:
        return "ApplicationRegistered"

    def get_data_owner(self) -> DataOwner:
        return DataOwner(self.applicant.person, is_private=self.applicant.kind == "citizen")


class ApplicationRegistered(AnyRegistered):
    """An application was received and registered. The event states the time of receipt and the overall deadline."""

    version: ClassVar[int] = 1

    applicant: Applicant
    project: Annotated[Project, Sensitive(Project(title="", amount=""))]


CORRECTED_ANSWERS_FIELD, CORRECTED_HOUSEHOLD_FIELD = "project", "household"


class RegistrationCorrected(CaseFact, SensitiveModel):
    """A clerk's data-entry error in the registration was corrected.

    The old value stays in the event history. `was` and `now` are encrypted, because they may be personal data.

    For two fields they are JSON: `project` has the changed answers to typed fields by path, with an empty text for no
    answer, and `household` has the list of all members, each with `number`, `name` and `mark`.
    """

    field: str
    was: Personal
    now: Personal
    reason: FreeText

    def list_changes(self) -> list[tuple[str, str | None, str | None]]:
        """Return each corrected field with its old and new text. Every typed answer is a field of its own."""
        if self.field != CORRECTED_ANSWERS_FIELD:
            return [(self.field, self.was.text, self.now.text)]
        old = unpack_answers(self.was)
        return [(f"project.{path}", old[path], text) for path, text in unpack_answers(self.now).items()]


class CorrectionsAsked(StopsClock):
    """The applicant was asked to correct documents of the application, for the stated reasons.

    `until` is the applicant's deadline for the corrections.
    """

    documents: tuple[str, ...]
    reasons: Personal


class PackageCorrected(StartsClock):
    """The applicant submitted corrected documents. Each replaces the earlier document with the same code."""

    documents: tuple[Document, ...]
    handed_in_through: Literal["cabinet", "chancellery"]


class PapersBrought(CaseFact):
    """The applicant brought documents that the procedure requires during the case, or failed to bring them in time.

    `step.outcome` is `done` or `missed`.
    """

    documents: tuple[Document, ...] = ()


class ExecutorAssigned(CaseFact):
    """The head of the service provider assigned the executor, the official responsible for the case."""

    executor: UUID


class Absence(Contract):
    """An absence of an executor (an official who handles cases), during which a deputy acts for them.

    `since` is the first day away and `until` is the first day back, as local dates of the service provider.
    """

    deputy: UUID
    since: date
    until: date


class AbsencesRecorded(PublicFact):
    """The absences and deputies of an executor (an official who handles cases) changed at one service provider.

    `absences` is the full current list. The event's `subject` identifies the executor.
    """

    provider: str
    absences: tuple[Absence, ...]


class ChecklistAnswered(CaseFact, SensitiveModel):
    """The official who checked the application answered the procedure's questions. It completes no step.

    `answers` holds yes or no by the question's code. The admission or refusal follows in the same commit.
    """

    answers: Annotated[dict[str, bool], Sensitive({})]
    note: Personal | None = None


class ApplicationAdmitted(CaseFact):
    """The application passed the initial check, and the case moves on to the next service.

    For a list of beneficiaries, `people` is the number of people admitted.
    """

    people: int | None = None
    answers: EncryptedAnswers = None


class ApplicationRefused(AnswersObjections, SensitiveModel):
    """The executor (the official responsible for the case) refused the application.

    `ground` is the code of a legal ground for refusal, as defined in the procedure. If the system refused the
    application for an unpaid fee, the event completes no step, and its `ends` is `refused`.
    """

    ground: SensitiveText
    reasons: Personal
    codes: PaperCodes = Field(default_factory=dict)
    explains_complaint: ExplainsComplaint = False
    field_answers: EncryptedAnswers = None
    calculation: Annotated[Calculation | None, Sensitive(None)] = None


class MaterialsSent(CaseFact):
    """The application materials were sent to the national institute for expert review.

    `digests` identifies the materials: the first file of each document, and then all further files. `scans` holds the
    files of each document that was filed on paper, by its code. It is absent in older events.
    """

    digests: tuple[Digest, ...]
    scans: dict[str, tuple[Digest, ...]] | None = None


class WithdrawalRequested(CaseFact):
    """The applicant asked to withdraw the application, in person or on their personal account page.

    The service currently responsible for the case accepts or declines the request. If `mistake` is true, an official
    asks to annul the case, for the stated `reason`, because it was registered under another person's IIN or BIN.
    """

    asked_through: Literal["cabinet", "chancellery"]
    mistake: bool = False
    reason: Personal | None = None


class RepresentativeNamed(CaseFact):
    """The applicant's representative was appointed, replaced or removed.

    If `representative` is null, only the applicant can act from now on. `documents` holds the power of attorney.
    """

    representative: Representative | None
    documents: tuple[Document, ...] = ()


class PasswordCodeGiven(CaseFact):
    """A clerk gave the applicant or their representative (`holder`) a one-time code for choosing a password."""

    clerk: Personal
    holder: Personal


class ContactGiven(PublicFact):
    """An account holder gave a new e-mail address and language, which replace the previous ones.

    The event's `subject` is the account's id. `counter_scope` is set if the holder had logged in with a password from
    a counter. The address then applies only to the cases that this password opens.
    """

    email: Personal
    language: Language
    counter_scope: CounterScope | None = None


AccountChangeKind = Literal[
    "code-issued",
    "code-requested",
    "name-requested",
    "password-set",
    "counter-password-set",
    "password-voided",
    "office-added",
    "name-changed",
    "address-changed",
    "second-factor-set",
    "second-factor-removed",
    "recovery-codes-replaced",
]


class AccountChanged(PublicFact):
    """Something happened to an account that its holder must be told about. The event's `subject` is the account's id.

    - `official`: the name of the official who did it, unless the holder did.
    - `office`: the provider or other office that is responsible, if any.
    - `password`: the key of the account's password afterwards, if that password came from a counter.
    - `emails`: the holder's addresses that were known before the change.
    """

    change: AccountChangeKind
    official: Personal | None = None
    office: str | None = None
    password: UUID | None = None
    emails: tuple[Personal, ...] = ()
    language: Language


class CabinetAccessChanged(PublicFact):
    """An account's holder can now log in to the cabinet, or can now read other cases there than before.

    The event's `subject` is the account's id. `counter_scope` is set if the holder has only a password from a counter,
    which opens the cases of some offices.
    """

    counter_scope: CounterScope | None = None


class ContactsLimited(PublicFact):
    """An account's addresses that were entered with a counter's password before 1.0 got the scope of that password.

    The event's `subject` is the account's id. `scopes` has an entry for each of its `ContactGiven` events without a
    scope, oldest first. Null leaves that address as it is, and a scope without offices cancels it.
    """

    scopes: tuple[CounterScope | None, ...]


class Office(Contract):
    """A role that an official holds at a service provider (government office), or at another office involved in its
    cases.
    """

    role: str
    provider: str


class OfficialNamed(PublicFact):
    """The name of an official or of a commission or council member was recorded, as it is printed in documents.

    The event's `subject` is the account's id. `offices`, if present, lists all roles that the person now holds.
    `number` is the IIN, by which a service recognises the official among the parties to a case.
    """

    called: Personal
    offices: tuple[Office, ...] | None = None
    number: Personal | None = None


class ApplicantErased(PublicFact):
    """A person's data was erased by deleting their encryption key.

    The event's `subject` is the person's id. Read models delete that person's rows.
    """
