"""The general law as dated data. The Code came into force on 1 July 2021."""

from datetime import date

import pytest
from pydantic import ValidationError

from shared.calendar.term import Term
from shared.case.disputes.refusal_grounds import find_refusal_ground, list_refusal_grounds
from shared.procedure.editions import load_all_editions
from shared.procedure.general_law import (
    GENERAL_LAW_FILE,
    GeneralLaw,
    find_complaint_time_limits,
    find_hearing_time_limits,
    find_time_limit_to_carry_out_decision,
    list_general_refusal_grounds,
)
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.paragraphs import format_paragraph_reference


@pytest.mark.parametrize(
    "find",
    [
        find_hearing_time_limits,
        find_complaint_time_limits,
        find_time_limit_to_carry_out_decision,
        list_general_refusal_grounds,
    ],
)
def test_law_applies_from_its_first_day(find) -> None:
    assert not find(date(2021, 6, 30))
    assert find(date(2021, 7, 1))


def test_amendment_keeps_what_it_does_not_change() -> None:
    before, after = find_hearing_time_limits(date(2025, 12, 28)), find_hearing_time_limits(date(2025, 12, 29))
    assert before
    assert after
    assert (before.not_under, before.assumed) == (Term(days=3), False)
    assert after == before.model_copy(update={"not_under": Term(working_days=5), "assumed": True})


@pytest.mark.parametrize("change", [{"whithin": {"months": 1}}, {"paragraph": "article 91"}, {"within": {"weeks": 1}}])
def test_mistake_in_an_amendment_is_found_on_loading(change: dict[str, object]) -> None:
    law = load_bundled_yaml(GENERAL_LAW_FILE)
    law["complaint"][date(2027, 1, 1)] = change
    with pytest.raises(ValidationError):
        GeneralLaw.model_validate(law)


def test_general_grounds_follow_those_of_the_act_whose_own_code_wins() -> None:
    procedure = load_all_editions()["sozak-2015/hardship"].edition.procedure
    grounds = list_refusal_grounds(procedure, date(2022, 3, 2))
    assert tuple(grounds[:-5]) == procedure.refusal_grounds
    assert [ground.paragraph for ground in grounds[-5:]] == [f"Law 19-1(2).{item}" for item in range(2, 7)]
    assert find_refusal_ground(procedure, "no-consent", date(2022, 3, 1)) is None
    assert find_refusal_ground(procedure, "not-as-required", date(2021, 6, 30)) is None


def test_reference_to_the_general_law_is_spelt_out() -> None:
    assert format_paragraph_reference("Law 19-1(2).4", "kk").endswith("Заң, 19-1-бап, 2-тармақ, 4) тармақша")
    assert format_paragraph_reference("Code 91, 92; Law 25", "en") == (
        "Administrative Procedural and Process-Related Code, article 91, article 92; Law on State Services, article 25"
    )
