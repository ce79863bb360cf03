"""The `ExpertExamination` aggregate: the experts who examine one application, their opinions and their joint conclusion."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event

from services.expertise.conclusion import (
    CriterionPointRange,
    ExpertConclusion,
    ExpertFindings,
    build_conclusion_text,
    require_known_criteria,
    validate_criterion_points,
)
from services.expertise.refusals import (
    ExpertConclusionAlreadyFiled,
    ExpertHasConflictOfInterest,
    ExpertOpinionsMissing,
    ExpertsAlreadyAssigned,
    ExpertsNotAssignedYet,
    LeadNotAmongAssignedExperts,
    NoExpertConclusionToCorrect,
    NotAnAssignedExpert,
    NotTheLeadExpert,
    ReplacementExpertNotEligible,
    UnresolvedConflictsOfInterest,
)
from shared.contracts.canonical import digest_of
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class ExpertExamination(Aggregate):
    """The expert examination of one application's materials in one step.

    See the Karaganda 2019 act, §6.4, and the Shymkent 2019 act, annex 1, §5.5.
    """

    class ExaminationOpened(Aggregate.Created):
        application: UUID
        step: str
        materials: tuple[str, ...]
        scales: tuple[CriterionPointRange, ...]
        at: datetime
        salt: UUID | None = None
        """A random part of the conclusion's text, as secret as the experts. Earlier releases stored none."""

    class ExpertsAssigned(Aggregate.Event):
        experts: tuple[UUID, ...]
        lead: UUID
        at: datetime

    class ConflictOfInterestDeclared(Aggregate.Event):
        expert: UUID
        reason: Personal
        at: datetime

    class ExpertReplaced(Aggregate.Event):
        expert: UUID
        by: UUID
        reason: Personal | str
        """The reason for replacing the expert, encrypted with that expert's key. Old events hold it as plain text."""
        at: datetime

    class ExpertOpinionGiven(Aggregate.Event):
        expert: UUID
        findings: ExpertFindings
        at: datetime
        salt: UUID | None = None
        """Set unless the examination has one already. An opinion changes the text to sign anyway."""

    class ConclusionSubmitted(Aggregate.Event):
        by: UUID
        findings: ExpertFindings
        digest: str
        at: datetime
        institute: dict[str, str] | None = None

    class ConclusionCorrected(Aggregate.Event, SensitiveModel):
        by: UUID
        findings: ExpertFindings
        digest: str
        corrects: str
        reason: FreeText
        at: datetime
        institute: dict[str, str] | None = None

    @staticmethod
    def create_id(application: UUID, step: str) -> str:
        return f"examination:{application}:{step}"

    @event(ExaminationOpened)
    def __init__(
        self,
        application: UUID,
        step: str,
        materials: tuple[str, ...],
        scales: tuple[CriterionPointRange, ...],
        at: datetime,
        salt: UUID | None = None,
    ) -> None:
        self.application, self.step, self.materials, self.scales = application, step, materials, scales
        self.salt = salt
        self.experts: tuple[UUID, ...] = ()
        self.lead: UUID | None = None
        self.conflicts: dict[UUID, Personal] = {}
        self.opinions: dict[UUID, ExpertFindings] = {}
        self.conclusions: list[ExpertConclusion] = []
        self.experts_set_at = self.last_activity_at = at

    # -- rules

    def assign_experts(self, experts: tuple[UUID, ...], lead: UUID, at: datetime) -> None:
        """Assign the experts and their lead. The institute's head does this; repeating it changes nothing."""
        if lead not in experts:
            raise LeadNotAmongAssignedExperts
        if (self.experts, self.lead) == (experts, lead):
            return
        if self.experts:
            raise ExpertsAlreadyAssigned
        self._apply_experts_assigned(experts, lead, at)

    def declare_conflict_of_interest(self, expert: UUID, reason: Personal, at: datetime) -> None:
        """Record an expert's conflict of interest. The expert's opinion is dropped, and the expert must be replaced."""
        if expert in self.conflicts:
            return
        self._require_assigned_expert(expert)
        self._require_conclusion_not_filed()
        self._apply_conflict_declared(expert, reason, at)

    def replace_expert(self, expert: UUID, replacement: UUID, reason: Personal, at: datetime) -> None:
        """Replace an expert with another one.

        If the replaced expert was the lead expert, the new one becomes the lead.
        """
        if expert not in self.experts and replacement in self.experts:
            return
        self._require_assigned_expert(expert)
        self._require_conclusion_not_filed()
        if replacement in self.experts or replacement in self.conflicts:
            raise ReplacementExpertNotEligible
        self._apply_expert_replaced(expert, replacement, reason, at)

    def give_opinion(self, expert: UUID, findings: ExpertFindings, at: datetime, salt: UUID | None = None) -> None:
        """Record an expert's opinion. The expert can replace it until the conclusion is filed."""
        self._require_expert_without_conflict(expert)
        self._validate_findings(findings)
        if self.opinions.get(expert) != findings:
            self._require_conclusion_not_filed()
            self._apply_opinion_given(expert, findings, at, None if self.salt else salt)

    def file_conclusion(
        self, by: UUID, findings: ExpertFindings, at: datetime, institute: dict[str, str] | None = None
    ) -> None:
        """File the experts' conclusion once every expert has given an opinion.

        A filed conclusion cannot be edited. Filing the same conclusion again changes nothing.
        """
        self._require_lead_expert(by)
        self._validate_findings(findings)
        if self.conclusions and self.conclusions[0].findings == findings:
            return
        self._require_conclusion_not_filed()
        if conflicted := [e for e in self.experts if e in self.conflicts]:
            raise UnresolvedConflictsOfInterest(experts=conflicted)
        if missing := [e for e in self.experts if e not in self.opinions]:
            raise ExpertOpinionsMissing(experts=missing)
        self._apply_conclusion_submitted(by, findings, digest_of(self.build_conclusion_json(findings)), at, institute)

    def correct_conclusion(
        self, by: UUID, findings: ExpertFindings, reason: str, at: datetime, institute: dict[str, str] | None = None
    ) -> None:
        """File a corrected version of the conclusion. Unchanged findings create no new version."""
        self._require_lead_expert(by)
        self._validate_findings(findings)
        if not self.conclusions:
            raise NoExpertConclusionToCorrect
        newest = self.conclusions[-1]
        if newest.findings != findings:
            conclusion_text = self.build_conclusion_json(findings, newest.digest, reason)
            self._apply_conclusion_corrected(
                by, findings, digest_of(conclusion_text), newest.digest, reason, at, institute
            )

    def require_may_draft(self, expert: UUID, *, is_conclusion: bool) -> None:
        self._require_expert_without_conflict(expert)
        if is_conclusion:
            self._require_lead_expert(expert)
        self._require_conclusion_not_filed()

    # -- reading

    @property
    def covered_materials(self) -> tuple[str, ...]:
        """The files that the latest conclusion covers or, until there is one, those that the examination began with."""
        return self.conclusions[-1].findings.get_materials(self.materials) if self.conclusions else self.materials

    def get_earliest_allowed_action_time(self, *, after_all_activity: bool) -> datetime:
        """Return the earliest time to which a command on this examination may be backdated.

        Normally this is the last time that experts were assigned or replaced. If a conclusion is filed, or
        `after_all_activity` is set, it is the time of the examination's latest activity.
        """
        return self.last_activity_at if after_all_activity or self.conclusions else self.experts_set_at

    def build_conclusion_json(
        self, findings: ExpertFindings, corrects: str | None = None, reason: str | None = None
    ) -> str:
        """Return the canonical JSON text of the experts' conclusion, as it would be filed with these findings.

        `corrects` is the digest of the previous version.
        """
        return build_conclusion_text(
            self.application, self.materials, self.opinions, findings, corrects, reason, self.salt
        )

    # -- helpers

    def _require_assigned_expert(self, expert: UUID) -> None:
        if not self.experts:
            raise ExpertsNotAssignedYet
        if expert not in self.experts:
            raise NotAnAssignedExpert

    def _require_expert_without_conflict(self, expert: UUID) -> None:
        self._require_assigned_expert(expert)
        if expert in self.conflicts:
            raise ExpertHasConflictOfInterest

    def _validate_findings(self, findings: ExpertFindings) -> None:
        validate_criterion_points(findings.points, self.scales)
        require_known_criteria(findings.comments, self.scales, "/comments")

    def _require_lead_expert(self, by: UUID) -> None:
        self._require_assigned_expert(by)
        if by != self.lead:
            raise NotTheLeadExpert

    def _require_conclusion_not_filed(self) -> None:
        if self.conclusions:
            raise ExpertConclusionAlreadyFiled

    # -- state

    @event(ExpertsAssigned)
    def _apply_experts_assigned(self, experts: tuple[UUID, ...], lead: UUID, at: datetime) -> None:
        self.experts, self.lead = experts, lead
        self._record_expert_change_time(at)

    @event(ConflictOfInterestDeclared)
    def _apply_conflict_declared(self, expert: UUID, reason: Personal, at: datetime) -> None:
        self.conflicts[expert] = reason
        self.opinions.pop(expert, None)
        self._record_last_activity_time(at)

    @event(ExpertReplaced)
    def _apply_expert_replaced(self, expert: UUID, by: UUID, reason: Personal | str, at: datetime) -> None:
        self.experts = tuple(by if e == expert else e for e in self.experts)
        self.lead = by if self.lead == expert else self.lead
        self.opinions.pop(expert, None)
        self._record_expert_change_time(at)

    @event(ExpertOpinionGiven)
    def _apply_opinion_given(self, expert: UUID, findings: ExpertFindings, at: datetime, salt: UUID | None) -> None:
        self.opinions[expert] = findings
        self.salt = self.salt or salt
        self._record_last_activity_time(at)

    @event(ConclusionSubmitted)
    def _apply_conclusion_submitted(
        self, by: UUID, findings: ExpertFindings, digest: str, at: datetime, institute: dict[str, str] | None = None
    ) -> None:
        self.conclusions.append(
            ExpertConclusion(number=1, digest=digest, findings=findings, at=at, institute=institute)
        )
        self._record_last_activity_time(at)

    @event(ConclusionCorrected)
    def _apply_conclusion_corrected(
        self,
        by: UUID,
        findings: ExpertFindings,
        digest: str,
        corrects: str,
        reason: str,
        at: datetime,
        institute: dict[str, str] | None = None,
    ) -> None:
        number = len(self.conclusions) + 1
        conclusion = ExpertConclusion(
            number=number,
            digest=digest,
            findings=findings,
            at=at,
            corrects=corrects,
            reason=reason,
            institute=institute,
        )
        self.conclusions.append(conclusion)
        self._record_last_activity_time(at)

    def _record_expert_change_time(self, at: datetime) -> None:
        self.experts_set_at = max(self.experts_set_at, at)
        self._record_last_activity_time(at)

    def _record_last_activity_time(self, at: datetime) -> None:
        self.last_activity_at = max(self.last_activity_at, at)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "examination.opened": ExpertExamination.ExaminationOpened,
    "examination.experts-named": ExpertExamination.ExpertsAssigned,
    "examination.conflict-declared": ExpertExamination.ConflictOfInterestDeclared,
    "examination.expert-replaced": ExpertExamination.ExpertReplaced,
    "examination.opinion-given": ExpertExamination.ExpertOpinionGiven,
    "examination.concluded": ExpertExamination.ConclusionSubmitted,
    "examination.corrected": ExpertExamination.ConclusionCorrected,
}
