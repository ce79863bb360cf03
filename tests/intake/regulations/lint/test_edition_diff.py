"""Tests that a change to any field between two editions is described in words."""

import json
import re
from collections.abc import Callable, Iterator
from typing import Any, get_args

import pytest
from pydantic import BaseModel

from reglament.law.procedures.compare import compare_regulation_editions
from reglament.law.procedures.wording import (
    LABEL_BY_FIELD,
    LABEL_BY_MODEL_AND_FIELD,
    MODELS_COMPARED_AS_ONE_VALUE,
    format_value,
)
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.basics import TimeLimitStartPoint
from shared.procedure.editions import load_all_editions
from shared.procedure.format import Procedure
from shared.texts.languages import LANGUAGES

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
     [("everybody", "act, time zone: changed from Asia/Almaty to Asia/Atyrau")]),
    ("the end of the act", lambda a, p: a["in_force"].update(until="2021-02-01"),
     [("everybody", "act, period in force, first day no longer in force: changed from 2021-01-07 to 2021-02-01")]),
    ("the provider", lambda a, p: p["provider"].update(code="shymkent-economy"),
     [("everybody", "procedure, provider, code: changed from shymkent-entrepreneurship to shymkent-economy")]),
    ("a paragraph", lambda a, p: p["actions"][1].update(paragraph="annex 2 §5.7"),
     [("head", "action assign (annex 2 §5.7), paragraph: changed from annex 2 §5.2 to annex 2 §5.7")]),
    ("an actor", lambda a, p: p["actions"][1].update(actor="executor"),
     [("executor", "action assign (annex 2 §5.2), actor: changed from head to executor")]),
    ("an assumption", lambda a, p: step(p, 0, 0).update(assumed=True),
     [("chancellery", "action register (annex 2 §5.1), step register, assumed: changed from no to yes")]),
    ("what a step waits for", lambda a, p: step(p, 5, 1).update(after=["prepare-result", "sign-protocol"]),
     [("executor", "action extract (annex 2 §5.6), step issue, preceding steps: "
                   "changed from prepare-result to prepare-result, sign-protocol")]),
    ("who signs", lambda a, p: p["body"]["signers"].update(who="all"),
     [("commission", "procedure, deciding body, signers, members who sign: changed from present to all")]),
    ("the quorum", lambda a, p: p["body"]["rules"]["quorum"].update(more_than="0.6"),
     [("commission", "procedure, deciding body, voting rules, quorum, share to exceed: changed from 0.5 to 0.6")]),
    ("a time limit by outcome", lambda a, p: p["actions"][2]["other_terms"][0].update(term={"working_days": 3}),
     [("executor", "action check (annex 2 §5.3), time limit for the outcome check.refused, time limit: "
                   "changed from 2 working days to 3 working days")]),
    ("a contradiction that is gone", lambda a, p: p.update(contradictions=p["contradictions"][:2]),
     [("everybody", "procedure, contradiction subsidies: removed")]),
    ("a question of the form", lambda a, p: p["form"]["project"]["properties"]["title"].update(maxLength=50),
     [("applicant", "procedure, form, project schema properties title maxLength: changed from 300 to 50")]),
    ("a title", lambda a, p: p["title"].update(en="Support"),
     [("everybody", f'procedure, title, in English: changed from "{COUNCIL.edition.procedure.title.en}" to "Support"')]),
    ("a total that is stated now", lambda a, p: p.update(
        total={"term": {"working_days": 12}, "from": {"moment": "receipt"}, "paragraph": "annex 2 §5"}),
     [("applicant", "procedure, total time limit: added "
                    "(paragraph: annex 2 §5; time limit: 12 working days; start of the time limit: receipt)")]),
    ("the order of the actions", lambda a, p: p["actions"].insert(0, p["actions"].pop(1)),
     [("everybody", "action order: changed from register, assign, check, sitting, protocol, extract "
                    "to assign, register, check, sitting, protocol, extract")]),
    ("the paragraphs of a part", lambda a, p: a["paragraphs"].update({"annex 9": 12}),
     [("everybody", "act, number of paragraphs in annex 9: set to 12")]),
    ("the default part", lambda a, p: a.update(unnamed_part="annex 2"),
     [("everybody", "act, part meant when a citation names none: changed from act to annex 2")]),
    ("a value that is gone", lambda a, p: a["in_force"].pop("until"),
     [("everybody", "act, period in force, first day no longer in force: removed (was 2021-01-07)")]),
    ("a new office", lambda a, p: a.update(offices={"fire": {"assumed": True, "title": dict.fromkeys(LANGUAGES, "Fire")}}),
     [("everybody", 'act, office fire: added (assumed: yes; title: "Fire")')]),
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
        assert gone == ("head", "action assign (annex 2 §5.2): removed")
        assert new[0] == "head"
        assert new[1].startswith("action naming (annex 2 §5.2): added (paragraph: annex 2 §5.2; actor: head;")

    @pytest.mark.parametrize("code", sorted(load_all_editions()))
    def test_every_bundled_procedure_can_be_compared_with_another(self, code: str) -> None:
        other = load_all_editions()[code].edition
        changes = compare_regulation_editions(COUNCIL.edition, other) + compare_regulation_editions(
            other, COUNCIL.edition
        )
        assert [
            c for c in changes if not re.fullmatch(r"[^:]+: (added|set to|removed|changed from)\b.*", c.description)
        ] == []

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
    def test_labels_match_the_fields_of_the_format(self) -> None:
        fields = {(model, name) for model in _iter_nested_models(LegalAct | Procedure) for name in model.model_fields}
        assert LABEL_BY_MODEL_AND_FIELD.keys() <= fields
        assert {name for _, name in fields - LABEL_BY_MODEL_AND_FIELD.keys()} == LABEL_BY_FIELD.keys()

    def test_every_starting_moment_has_its_own_words(self) -> None:
        moments = get_args(get_args(TimeLimitStartPoint.model_fields["moment"].annotation)[0])
        assert len({format_value(TimeLimitStartPoint(moment=moment)) for moment in moments}) == len(moments) > 1
