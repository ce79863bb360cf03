"""Tests that a change to any field between two editions is described in words."""

import json
from collections.abc import Callable, Iterator
from typing import Any, get_args

import pytest
from pydantic import BaseModel

from reglament.law.procedures.compare import compare_regulation_editions
from reglament.law.procedures.wording import DIFF_PHRASES_BY_MODEL_AND_FIELD, MODELS_COMPARED_AS_ONE_VALUE
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.editions import load_all_editions
from shared.procedure.format import Procedure

COUNCIL = load_all_editions()["shymkent-2019/infrastructure"]
Change = Callable[[dict[str, Any], dict[str, Any]], object]


def describe_change(change: Change) -> list[tuple[str, str]]:
    """Apply a change to the act or procedure and return the description of each difference, with the role it
    affects.
    """
    data = json.loads(COUNCIL.text)
    change(data["act"], data["procedure"])
    return [
        (c.affects, c.description)
        for c in compare_regulation_editions(COUNCIL.edition, RegulationEdition.model_validate(data))
    ]


def step(p: dict[str, Any], action: int, step_index: int) -> dict[str, Any]:
    step_data: dict[str, Any] = p["actions"][action]["steps"][step_index]
    return step_data


CHANGE_CASES: list[tuple[str, Change, list[tuple[str, str]]]] = [
    ("the zone", lambda a, p: a.update(zone="Asia/Atyrau"),
     [("everybody", "the act counts time in the zone Asia/Atyrau, not Asia/Almaty")]),
    ("the end of the act", lambda a, p: a["in_force"].update(until="2021-02-01"),
     [("everybody", "the interval in force of the act ends before 2021-02-01, not 2021-01-07")]),
    ("the provider", lambda a, p: p["provider"].update(code="shymkent-economy"),
     [("everybody", "the provider of the procedure is called shymkent-economy, not shymkent-entrepreneurship")]),
    ("a paragraph", lambda a, p: p["actions"][1].update(paragraph="annex 2 §5.7"),
     [("head", "assign (annex 2 §5.7) is stated in annex 2 §5.7, not annex 2 §5.2")]),
    ("an actor", lambda a, p: p["actions"][1].update(actor="executor"),
     [("executor", "assign (annex 2 §5.2) is done by executor, not head")]),
    ("an assumption", lambda a, p: step(p, 0, 0).update(assumed=True),
     [("chancellery", "step register of register (annex 2 §5.1) is assumed: yes, not no")]),
    ("what a step waits for", lambda a, p: step(p, 5, 1).update(after=["prepare-result", "sign-protocol"]),
     [("executor", "step issue of extract (annex 2 §5.6) comes after prepare-result, sign-protocol, not prepare-result")]),
    ("who signs", lambda a, p: p["body"]["signers"].update(who="all"),
     [("commission", "the signers of the body of the procedure are of the members all, not present")]),
    ("the quorum", lambda a, p: p["body"]["rules"]["quorum"].update(more_than="0.6"),
     [("commission", "the quorum of the rules of the body of the procedure is more than 0.6, not 0.5")]),
    ("a time limit by outcome", lambda a, p: p["actions"][2]["other_terms"][0].update(term={"working_days": 3}),
     [("executor", "time limit by outcome check.refused of check (annex 2 §5.3) is 3 working days, not 2 working days")]),
    ("a contradiction that is gone", lambda a, p: p.update(contradictions=p["contradictions"][:2]),
     [("everybody", "contradiction subsidies of the procedure is gone")]),
    ("a question of the form", lambda a, p: p["form"]["project"]["properties"]["title"].update(maxLength=50),
     [("applicant", "maxLength of title of properties of the project fields of the form of the procedure is 50, not 300")]),
    ("a title", lambda a, p: p["title"].update(en="Support"),
     [("everybody", f"the title of the procedure in English is Support, not {COUNCIL.edition.procedure.title.en}")]),
    ("a total that is stated now", lambda a, p: p.update(
        total={"term": {"working_days": 12}, "from": {"moment": "receipt"}, "paragraph": "annex 2 §5"}),
     [("applicant", "the procedure has the stated total: is stated in annex 2 §5; is 12 working days; runs from receipt")]),
    ("the order of the actions", lambda a, p: p["actions"].insert(0, p["actions"].pop(1)),
     [("everybody", "the order of each action of the procedure is assign, register, check, sitting, protocol, extract, "
                    "not register, assign, check, sitting, protocol, extract")]),
]  # fmt: skip


class TestEditionDiff:
    @pytest.mark.parametrize(("case_name", "change", "expected"), CHANGE_CASES, ids=[c[0] for c in CHANGE_CASES])
    def test_changed_field_is_described_in_words(
        self, case_name: str, change: Change, expected: list[tuple[str, str]]
    ) -> None:
        assert describe_change(change) == expected

    def test_renamed_action_is_described_as_removed_and_added(self) -> None:
        def rename_action(_: dict[str, Any], p: dict[str, Any]) -> None:
            p["actions"][1]["code"] = "naming"

        (gone, new) = describe_change(rename_action)
        assert gone == ("head", "action assign (annex 2 §5.2) of the procedure is gone")
        assert new[0] == "head"
        assert new[1].startswith(
            "action naming (annex 2 §5.2) of the procedure is new: is stated in annex 2 §5.2; is done by head;"
        )

    def test_identical_editions_have_no_differences(self) -> None:
        assert describe_change(lambda a, p: None) == []


def _iter_nested_models(annotation: Any) -> Iterator[type[BaseModel]]:
    """Yield every pydantic model that a value of this type may contain."""
    for part in get_args(annotation):
        yield from _iter_nested_models(part)
    if (
        isinstance(annotation, type)
        and issubclass(annotation, BaseModel)
        and annotation not in MODELS_COMPARED_AS_ONE_VALUE
    ):
        yield annotation
        for field in annotation.model_fields.values():
            yield from _iter_nested_models(field.annotation)


class TestDiffWording:
    @pytest.mark.parametrize(
        "model", sorted(set(_iter_nested_models(LegalAct | Procedure)), key=str), ids=lambda m: m.__name__
    )
    def test_diff_has_wording_for_every_model_field(self, model: type[BaseModel]) -> None:
        assert DIFF_PHRASES_BY_MODEL_AND_FIELD[model].keys() == model.model_fields.keys()
