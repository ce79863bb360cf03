"""Unit tests of the rules of an expert examination."""

import json
from datetime import UTC, datetime
from uuid import UUID

import pytest

from services.expertise.conclusion import CriterionPointRange, ExpertFindings
from services.expertise.domain import ExpertExamination
from services.expertise.refusals import (
    CriterionPointsMissingOrOutOfRange,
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
    UnknownCriterion,
    UnresolvedConflictsOfInterest,
)
from shared.contracts.personal import Personal

APPLICATION = UUID(int=1)
PERSON = UUID(int=2)
LAURA, VIKTOR, SAULE = (UUID(int=n) for n in (11, 12, 13))
NOW = datetime(2019, 11, 14, 5, tzinfo=UTC)
SCALES = (CriterionPointRange(criterion="novelty", most=5), CriterionPointRange(criterion="feasibility", most=3))


def build_findings(
    words: str = "sound", *, recommended: bool = True, points: dict[str, int] | None = None
) -> ExpertFindings:
    given = {"novelty": 4, "feasibility": 2, **(points or {})}
    return ExpertFindings(points=given, recommended=recommended, words=Personal(person=PERSON, text=words))


def build_reason(expert: UUID, text: str) -> Personal:
    return Personal(person=expert, text=text)


def build_opened_examination() -> ExpertExamination:
    return ExpertExamination(APPLICATION, "examine", ("a" * 64,), SCALES, NOW)


def build_examination_with_experts() -> ExpertExamination:
    """Build an examination that Laura leads, with Viktor as the second expert."""
    examination = build_opened_examination()
    examination.assign_experts((LAURA, VIKTOR), LAURA, NOW)
    return examination


def build_examination_with_opinions() -> ExpertExamination:
    """Build an examination in which both experts have given their opinion."""
    examination = build_examination_with_experts()
    for expert in (LAURA, VIKTOR):
        examination.give_opinion(expert, build_findings(), NOW)
    return examination


def build_examination_with_conflict() -> ExpertExamination:
    examination = build_examination_with_opinions()
    examination.declare_conflict_of_interest(VIKTOR, Personal(person=VIKTOR, text="a cousin"), NOW)
    return examination


def build_concluded_examination() -> ExpertExamination:
    examination = build_examination_with_opinions()
    examination.file_conclusion(LAURA, build_findings(), NOW)
    return examination


def get_event_names(examination: ExpertExamination) -> list[str]:
    return [type(event).__name__ for event in examination.pending_events]


class TestOpenedExamination:
    def test_no_opinion_can_be_given_before_experts_are_assigned(self) -> None:
        with pytest.raises(ExpertsNotAssignedYet):
            build_opened_examination().give_opinion(LAURA, build_findings(), NOW)

    def test_lead_must_be_one_of_the_experts(self) -> None:
        with pytest.raises(LeadNotAmongAssignedExperts):
            build_opened_examination().assign_experts((LAURA,), VIKTOR, NOW)

    def test_one_expert_may_examine_alone(self) -> None:
        examination = build_opened_examination()
        examination.assign_experts((LAURA,), LAURA, NOW)
        assert (examination.experts, examination.lead) == ((LAURA,), LAURA)


class TestAssignedExperts:
    def test_assigning_the_same_experts_again_changes_nothing(self) -> None:
        examination = build_examination_with_experts()
        examination.assign_experts((LAURA, VIKTOR), LAURA, NOW)
        assert get_event_names(examination) == ["ExaminationOpened", "ExpertsAssigned"]

    def test_assigning_different_experts_is_refused(self) -> None:
        with pytest.raises(ExpertsAlreadyAssigned):
            build_examination_with_experts().assign_experts((SAULE,), SAULE, NOW)

    def test_comment_on_an_unknown_criterion_is_refused(self) -> None:
        findings = build_findings().model_copy(update={"comments": {"beauty": Personal(person=PERSON, text="plain")}})
        with pytest.raises(UnknownCriterion):
            build_examination_with_experts().give_opinion(LAURA, findings, NOW)

    def test_only_the_lead_drafts_the_conclusion(self) -> None:
        with pytest.raises(NotTheLeadExpert):
            build_examination_with_experts().require_may_draft(VIKTOR, is_conclusion=True)

    def test_signed_text_has_comments_and_reports_only_if_there_are_any(self) -> None:
        """Conclusions from before these existed must keep their digests."""
        examination = build_examination_with_opinions()
        text = examination.build_conclusion_json(build_findings())
        assert json.loads(text)["opinions"][str(LAURA)].keys() == {"points", "recommended", "words"}
        examination.give_opinion(LAURA, build_findings().model_copy(update={"report": ("b" * 64,)}), NOW)
        assert "b" * 64 in examination.build_conclusion_json(build_findings())

    def test_unassigned_expert_cannot_give_an_opinion(self) -> None:
        with pytest.raises(NotAnAssignedExpert):
            build_examination_with_experts().give_opinion(SAULE, build_findings(), NOW)

    @pytest.mark.parametrize("points", [{"novelty": 6}, {"feasibility": -1}, {"beauty": 1}])
    def test_every_criterion_is_rated_within_its_scale_and_no_other(self, points: dict[str, int]) -> None:
        with pytest.raises(CriterionPointsMissingOrOutOfRange):
            build_examination_with_experts().give_opinion(LAURA, build_findings(points=points), NOW)

    def test_opinion_can_be_replaced_and_repeating_it_changes_nothing(self) -> None:
        examination = build_examination_with_experts()
        for opinion in (
            build_findings(),
            build_findings("doubtful", recommended=False),
            build_findings("doubtful", recommended=False),
        ):
            examination.give_opinion(LAURA, opinion, NOW)
        assert get_event_names(examination)[2:] == ["ExpertOpinionGiven", "ExpertOpinionGiven"]
        assert not examination.opinions[LAURA].recommended

    def test_the_conclusion_waits_for_every_opinion(self) -> None:
        examination = build_examination_with_experts()
        examination.give_opinion(LAURA, build_findings(), NOW)
        with pytest.raises(ExpertOpinionsMissing) as refused:
            examination.file_conclusion(LAURA, build_findings(), NOW)
        assert refused.value.params == {"experts": [VIKTOR]}

    def test_only_the_lead_files_the_conclusion(self) -> None:
        with pytest.raises(NotTheLeadExpert):
            build_examination_with_opinions().file_conclusion(VIKTOR, build_findings(), NOW)


class TestConflictOfInterest:
    def test_conflicted_experts_opinion_is_dropped(self) -> None:
        assert set(build_examination_with_conflict().opinions) == {LAURA}

    def test_conflicted_expert_cannot_give_an_opinion(self) -> None:
        with pytest.raises(ExpertHasConflictOfInterest):
            build_examination_with_conflict().give_opinion(VIKTOR, build_findings(), NOW)

    def test_conclusion_waits_until_a_conflicted_expert_is_replaced(self) -> None:
        with pytest.raises(UnresolvedConflictsOfInterest):
            build_examination_with_conflict().file_conclusion(LAURA, build_findings(), NOW)

    def test_conflicted_expert_can_be_replaced(self) -> None:
        examination = build_examination_with_conflict()
        examination.replace_expert(VIKTOR, SAULE, build_reason(VIKTOR, "a conflict"), NOW)
        examination.give_opinion(SAULE, build_findings(), NOW)
        examination.file_conclusion(LAURA, build_findings(), NOW)
        assert examination.experts == (LAURA, SAULE)
        assert len(examination.conclusions) == 1

    @pytest.mark.parametrize("other", [LAURA, VIKTOR])
    def test_assigned_or_conflicted_expert_cannot_be_the_replacement(self, other: UUID) -> None:
        with pytest.raises(ReplacementExpertNotEligible):
            build_examination_with_conflict().replace_expert(VIKTOR, other, build_reason(VIKTOR, "a conflict"), NOW)

    def test_replacement_of_the_lead_becomes_the_lead(self) -> None:
        examination = build_examination_with_experts()
        examination.replace_expert(LAURA, SAULE, build_reason(LAURA, "ill"), NOW)
        assert examination.lead == SAULE


class TestFiledConclusion:
    def test_filing_the_same_conclusion_again_changes_nothing(self) -> None:
        examination = build_concluded_examination()
        examination.file_conclusion(LAURA, build_findings(), NOW)
        assert get_event_names(examination)[-1:] == ["ConclusionSubmitted"]
        assert len(examination.conclusions) == 1

    def test_filing_a_different_conclusion_is_refused(self) -> None:
        with pytest.raises(ExpertConclusionAlreadyFiled):
            build_concluded_examination().file_conclusion(LAURA, build_findings(recommended=False), NOW)

    def test_opinions_and_experts_are_frozen_after_the_conclusion(self) -> None:
        with pytest.raises(ExpertConclusionAlreadyFiled):
            build_concluded_examination().give_opinion(VIKTOR, build_findings("after all", recommended=False), NOW)
        with pytest.raises(ExpertConclusionAlreadyFiled):
            build_concluded_examination().replace_expert(VIKTOR, SAULE, build_reason(VIKTOR, "too late"), NOW)
        with pytest.raises(ExpertConclusionAlreadyFiled):
            build_concluded_examination().declare_conflict_of_interest(
                VIKTOR, Personal(person=VIKTOR, text="too late"), NOW
            )

    def test_correction_is_a_new_version_that_refers_to_the_previous_one(self) -> None:
        examination = build_concluded_examination()
        examination.correct_conclusion(LAURA, build_findings(points={"novelty": 1}), "a sum was wrong", NOW)
        first, second = examination.conclusions
        assert (first.number, first.corrects, first.findings.points["novelty"]) == (1, None, 4)
        assert (second.number, second.corrects, second.reason) == (2, first.digest, "a sum was wrong")

    def test_correction_with_unchanged_findings_changes_nothing(self) -> None:
        examination = build_concluded_examination()
        examination.correct_conclusion(LAURA, build_findings(), "nothing was wrong", NOW)
        assert len(examination.conclusions) == 1

    def test_correction_leaves_the_first_versions_text_unchanged(self) -> None:
        examination = build_concluded_examination()
        before = examination.build_conclusion_json(examination.conclusions[0].findings)
        examination.correct_conclusion(LAURA, build_findings(points={"novelty": 1}), "a sum was wrong", NOW)
        assert examination.build_conclusion_json(examination.conclusions[0].findings) == before


class TestExaminationLegalTime:
    """Materials arrive on 14 November and experts are assigned on the 15th.

    Viktor's opinion, dated the 20th, is entered before Laura's, dated the 18th.
    """

    def build_examination(self) -> ExpertExamination:
        examination = build_opened_examination()
        examination.assign_experts((LAURA, VIKTOR), LAURA, self.november(15))
        examination.give_opinion(VIKTOR, build_findings(), self.november(20))
        examination.give_opinion(LAURA, build_findings(), self.november(18))
        return examination

    def november(self, day: int) -> datetime:
        return NOW.replace(day=day)

    def test_opinion_only_has_to_be_dated_after_the_assignment(self) -> None:
        assert self.build_examination().get_earliest_allowed_action_time(after_all_activity=False) == self.november(15)

    def test_conclusion_must_be_dated_after_every_opinion(self) -> None:
        assert self.build_examination().get_earliest_allowed_action_time(after_all_activity=True) == self.november(20)

    def test_opinion_must_be_dated_after_a_replacement(self) -> None:
        examination = self.build_examination()
        examination.replace_expert(VIKTOR, SAULE, build_reason(VIKTOR, "ill"), self.november(21))
        assert examination.get_earliest_allowed_action_time(after_all_activity=False) == self.november(21)

    def test_after_filing_everything_must_be_dated_after_the_last_version(self) -> None:
        examination = self.build_examination()
        examination.file_conclusion(LAURA, build_findings(), self.november(22))
        examination.correct_conclusion(
            LAURA, build_findings(points={"novelty": 1}), "a sum was wrong", self.november(25)
        )
        assert examination.get_earliest_allowed_action_time(after_all_activity=False) == self.november(25)


class TestBeforeAnythingIsFiled:
    def test_correction_is_refused_before_a_conclusion_is_filed(self) -> None:
        with pytest.raises(NoExpertConclusionToCorrect):
            build_examination_with_opinions().correct_conclusion(LAURA, build_findings(), "early", NOW)


class TestConclusionText:
    def test_conclusion_text_is_canonical_json(self) -> None:
        examination = build_opened_examination()
        examination.assign_experts((LAURA,), LAURA, NOW)
        examination.give_opinion(LAURA, build_findings("good"), NOW)
        findings_json = '{"points":{"feasibility":2,"novelty":4},"recommended":true,"words":"good"}'
        assert examination.build_conclusion_json(build_findings("good")) == (
            f'{{"application":"{APPLICATION}","conclusion":{findings_json},"corrects":null,'
            f'"materials":["{"a" * 64}"],"opinions":{{"{LAURA}":{findings_json}}},"reason":null}}'
        )

    def test_examination_without_a_salt_keeps_that_of_its_next_opinion(self) -> None:
        examination = build_examination_with_experts()
        for number in (1, 2):
            examination.give_opinion(LAURA, build_findings(f"draft {number}"), NOW, salt=UUID(int=number))
        assert json.loads(examination.build_conclusion_json(build_findings()))["salt"] == str(UUID(int=1))
