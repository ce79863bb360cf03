"""Integration events of the expertise service: the appointment of experts, and their reports and conclusions.

Experts are identified by account id. Their opinions, and the reasons for their conflicts of interest, stay in the
service's own event store.
"""

from typing import Annotated, Literal
from uuid import UUID

from shared.contracts.answers import EncryptedAnswers
from shared.contracts.common import CaseFact, Contract, Digest
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, Sensitive, SensitiveModel


class ExpertsNamed(CaseFact):
    """The head of the institute appointed the experts or replaced one of them. `experts` is the full current list.

    `answered` holds those whose opinions stand. It is null in events of earlier releases.
    """

    experts: tuple[UUID, ...]
    lead: UUID
    why: Literal["named", "replaced"]
    answered: tuple[UUID, ...] | None = None


class ExpertAnswered(CaseFact):
    """An expert gave or changed an opinion, or withdrew because of a conflict of interest.

    The fields describe all the experts. `reports` has an entry for each expert whose opinion stands, with the digests
    of the files attached to it. Intake stores the files.
    """

    reports: dict[UUID, tuple[Digest, ...]]
    recused: tuple[UUID, ...]


class PapersPassedOn(CaseFact):
    """The case documents were forwarded to the official who must act on them next.

    `asked` says who was asked to supply missing documents.
    """

    asked: Personal | None = None


class Income(Contract):
    """A household's income compared with the eligibility limit.

    `per_head` is the monthly income per person. `at_most` is the limit. It equals `percent` per cent of the reference
    amount (such as the subsistence minimum) that `of` names.
    """

    members: int
    months: int
    per_head: Personal
    at_most: str
    percent: int
    of: str
    figure: str
    source: str


class ReportAttachment(Contract):
    """A file that belongs to a report. Intake stores it. `code` is `act`, `photo` or `other`."""

    code: str
    digest: Digest


class ReportFiled(CaseFact, SensitiveModel):
    """An official examined the case and filed a report.

    `step.outcome` is `positive` or `negative`. If the report is about income, `income` shows the calculation.
    `members` names the people who examined the case together, such as a site commission.
    """

    findings: Personal
    income: Annotated[Income | None, Sensitive(None)] = None
    attachments: tuple[ReportAttachment, ...] = ()
    members: tuple[Personal, ...] = ()
    answers: EncryptedAnswers = None


class ReportCorrected(CaseFact, SensitiveModel):
    """An official's report on the case was corrected, for the stated reason.

    `report` names the step in which it was filed. No step is reopened. `attachments` holds all of the report's files.
    """

    report: str
    outcome: Literal["positive", "negative"]
    findings: Personal
    income: Annotated[Income | None, Sensitive(None)] = None
    reason: Personal
    attachments: tuple[ReportAttachment, ...] = ()
    members: tuple[Personal, ...] = ()
    answers: EncryptedAnswers = None


class ExpertiseConcluded(CaseFact):
    """The experts filed their conclusion: points by criterion, whether they recommend support, and why.

    A filed conclusion never changes. `digest` identifies its text, and `step.pins` identifies the materials that were
    examined.
    """

    digest: Digest
    recommended: bool
    points: dict[str, int]
    recommendations: Personal


class ExpertiseCorrected(CaseFact, SensitiveModel):
    """A corrected version of the experts' conclusion was filed, for the stated reason.

    Decisions that were based on the earlier version remain valid.
    """

    number: int
    digest: Digest
    corrects: Digest
    recommended: bool
    points: dict[str, int]
    recommendations: Personal
    reason: FreeText
