"""The rules for a body's quorum and for counting votes."""

from collections.abc import Callable
from decimal import Decimal
from uuid import UUID

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.commission.body.rules import CommissionVotingRules, Quorum
from services.commission.sitting.model.voting import MemberVoteChoice, count_votes, has_quorum

FOR = MemberVoteChoice.FOR
AGAINST = MemberVoteChoice.AGAINST
ABSTAIN = MemberVoteChoice.ABSTAIN
CHAIR = UUID(int=0)


def build_rules(more_than: str = "0.5", *, recused_count: bool = True, tie: str = "chair") -> CommissionVotingRules:
    return CommissionVotingRules.model_validate(
        {
            "quorum": {"more_than": more_than},
            "recused_count_for_quorum": recused_count,
            "abstention": True,
            "majority": "more-for-than-against",
            "tie": tie,
            "acting_chair": "deputy",
            "assumed": True,
        }
    )


def build_votes(*choices: MemberVoteChoice) -> dict[UUID, MemberVoteChoice]:
    """Return these choices by member id. The first choice is the chair's."""
    return {UUID(int=n): choice for n, choice in enumerate(choices)}


class TestQuorum:
    # more than half: 5 members need 3 (2 < 2.5 < 3), 6 need 4 (3 isn't more than 3), 1 needs 1, none can't have it
    @pytest.mark.parametrize(
        ("members", "present", "reached"),
        [(5, 2, False), (5, 3, True), (6, 3, False), (6, 4, True), (1, 1, True), (0, 0, False)],
    )
    def test_quorum_is_more_than_half_of_the_members(self, members: int, present: int, reached: bool) -> None:
        assert has_quorum(build_rules(), members, present) is reached

    def test_recused_member_counts_for_the_quorum_if_the_rules_say_so(self) -> None:
        assert has_quorum(build_rules(), 5, 3, recused=1)

    def test_recused_member_does_not_count_if_the_rules_exclude_them(self) -> None:
        assert not has_quorum(build_rules(recused_count=False), 5, 3, recused=1)

    def test_four_of_six_exceed_a_quorum_share_of_66_percent(self) -> None:
        # a share with a finite decimal: more than 0.66 of 6 = 3.96, so 4 are enough
        assert has_quorum(build_rules("0.66"), 6, 4)

    def test_attendance_equal_to_the_quorum_share_is_not_enough(self) -> None:
        assert not has_quorum(build_rules("0.75"), 8, 6)


class TestVoteOutcome:
    def test_more_for_than_against_grants(self) -> None:
        assert count_votes(build_rules(), build_votes(AGAINST, FOR, FOR), CHAIR).outcome == "granted"

    def test_more_against_than_for_refuses(self) -> None:
        assert count_votes(build_rules(), build_votes(FOR, AGAINST, AGAINST), CHAIR).outcome == "refused"

    def test_one_for_and_all_others_abstaining_grants(self) -> None:
        assert count_votes(build_rules(), build_votes(ABSTAIN, FOR, ABSTAIN, ABSTAIN), CHAIR).outcome == "granted"

    def test_a_tie_goes_with_the_chairs_vote_for(self) -> None:
        count = count_votes(build_rules(), build_votes(FOR, AGAINST), CHAIR)
        assert (count.outcome, count.chair_broke_tie) == ("granted", True)

    def test_a_tie_goes_with_the_chairs_vote_against(self) -> None:
        count = count_votes(build_rules(), build_votes(AGAINST, FOR), CHAIR)
        assert (count.outcome, count.chair_broke_tie) == ("refused", True)

    def test_a_tie_that_the_chair_does_not_break_refuses(self) -> None:
        count = count_votes(build_rules(), build_votes(ABSTAIN, FOR, AGAINST), CHAIR)
        assert (count.outcome, count.chair_broke_tie) == ("refused", False)

    def test_a_tie_with_nobody_presiding_refuses(self) -> None:
        assert count_votes(build_rules(), build_votes(FOR, AGAINST), None).outcome == "refused"

    def test_a_tie_refuses_where_the_rules_give_the_chair_no_casting_vote(self) -> None:
        count = count_votes(build_rules(tie="against"), build_votes(FOR, AGAINST), CHAIR)
        assert (count.outcome, count.chair_broke_tie) == ("refused", False)

    def test_each_kind_of_vote_is_counted(self) -> None:
        count = count_votes(build_rules(), build_votes(FOR, FOR, AGAINST, ABSTAIN), CHAIR)
        assert (count.in_favour, count.against, count.abstained) == (2, 1, 1)


VOTES = st.dictionaries(st.integers(0, 14).map(lambda n: UUID(int=n)), st.sampled_from(MemberVoteChoice), max_size=15)
CHAIRS = st.one_of(st.none(), st.integers(0, 14).map(lambda n: UUID(int=n)))


@given(VOTES, CHAIRS)
def test_granted_exactly_when_a_majority_or_the_chairs_casting_vote_is_for(
    votes: dict[UUID, MemberVoteChoice], chair: UUID | None
) -> None:
    balance = sum({FOR: 1, AGAINST: -1, ABSTAIN: 0}[choice] for choice in votes.values())
    chair_is_for = chair is not None and votes.get(chair) is FOR
    expected = balance > 0 or (balance == 0 and chair_is_for)
    assert (count_votes(build_rules(), votes, chair).outcome == "granted") is expected


@given(VOTES, CHAIRS, st.integers(0, 10))
def test_abstentions_never_change_the_outcome(
    votes: dict[UUID, MemberVoteChoice], chair: UUID | None, more: int
) -> None:
    abstaining = {UUID(int=100 + n): ABSTAIN for n in range(more)}
    assert (
        count_votes(build_rules(), votes | abstaining, chair).outcome
        == count_votes(build_rules(), votes, chair).outcome
    )


@given(VOTES, CHAIRS, st.randoms(use_true_random=False))
def test_the_order_of_votes_never_matters(
    votes: dict[UUID, MemberVoteChoice], chair: UUID | None, random: Callable[..., object]
) -> None:
    shuffled = list(votes.items())
    random.shuffle(shuffled)  # type: ignore[attr-defined]
    assert count_votes(build_rules(), dict(shuffled), chair) == count_votes(build_rules(), votes, chair)


@given(st.integers(0, 60), st.integers(0, 60), st.fractions(0, 1, max_denominator=20))
def test_quorum_comparison_is_exact_and_monotonic(members: int, present: int, share: object) -> None:
    exact = Decimal(str(round(float(share), 2)))  # type: ignore[arg-type]
    rules = build_rules().model_copy(update={"quorum": Quorum(more_than=min(exact, Decimal("0.99")))})
    reached = has_quorum(rules, members, present)
    assert reached == (present * 100 > members * int(rules.quorum.more_than * 100))
    if reached:
        assert has_quorum(rules, members, present + 1)


class TestRulesStoredByOldReleases:
    def test_stored_rules_with_unknown_fields_are_still_readable(self) -> None:
        stored_rules = {
            "quorum": {"more_than": "0.5", "note": "of that day"},
            "recused_count_for_quorum": True,
            "abstention": True,
            "tie": "chair",
            "majority": "more-for-than-against",
            "not-known-any-more": 1,
        }
        assert CommissionVotingRules.model_validate(stored_rules).quorum.more_than == Decimal("0.5")
