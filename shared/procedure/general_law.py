"""The rules of Kazakhstan's general administrative law, which bind every provider whatever its own act says.

They are dated data in `regulations/general.yaml`. Each `find_…` function returns None for a day before the
Administrative Procedural and Process-Related Code came into force. Pass the local day of the decision, not that of the
application.
"""

from collections.abc import Mapping
from datetime import date
from functools import cache
from pathlib import Path
from typing import Annotated, Any

from pydantic import StringConstraints, field_validator

from shared.calendar.term import Term
from shared.procedure.basics import RegulationModel
from shared.procedure.benefits import Stop
from shared.procedure.format import LegalGroundForRefusal
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.paragraphs import GENERAL_LAW_REFERENCE_PATTERN

GENERAL_LAW_FILE = Path(__file__).parents[1] / "regulations/general.yaml"
GeneralLawReference = Annotated[str, StringConstraints(pattern=GENERAL_LAW_REFERENCE_PATTERN)]


class GeneralRule(RegulationModel):
    """A rule of the general law, with the articles that state it.

    `assumed` is true if any value or its start date is a guess.
    """

    paragraph: GeneralLawReference
    assumed: bool = False


class HearingRule(GeneralRule):
    """The time limits of a hearing, in which the applicant can object before the application is refused.

    - `before`: how long before the refusal the applicant must learn the preliminary decision.
    - `object`: the applicant's time to object.
    - `not_under`: a procedure whose whole time limit is shorter than this needs no hearing.
    """

    before: Term
    object: Term
    not_under: Term


class ComplaintRule(GeneralRule):
    """The time limits for complaining of a decision, and for handling the complaint.

    - `within`: the applicant's time to complain.
    - `within_if_untold`: the time to complain if the decision did not say how. If it is None, `within` applies.
    - `pass_on`: the provider's time to satisfy the complaint or pass it to the higher body.
    - `answer`: the time to decide the complaint, from its registration.
    - `longer_by`: the most by which `answer` can be extended.
    """

    within: Term
    within_if_untold: Term | None = None
    pass_on: Term
    answer: Term
    longer_by: Term


class CarryOutRule(GeneralRule):
    """The default time limit for carrying out a decision, such as paying a granted benefit.

    The provider's own legal act may set a different limit.
    """

    term: Term


class RevocationRule(GeneralRule):
    """The rule that a grant obtained with knowingly false documents can be cancelled.

    `ground` is the code of the general ground of refusal, and of the procedure's ground for stopping a benefit.
    """

    ground: str


class GeneralGroundForRefusal(LegalGroundForRefusal):
    """A legal reason for refusing an application that applies to every public service."""

    paragraph: GeneralLawReference


class GeneralLaw(RegulationModel):
    """The content of `general.yaml`: each rule's versions by the day on which they came into force, oldest first."""

    hearing: dict[date, HearingRule]
    complaint: dict[date, ComplaintRule]
    delivery: dict[date, GeneralRule]
    carry_out: dict[date, CarryOutRule]
    revocation: dict[date, RevocationRule]
    grounds: dict[date, tuple[GeneralGroundForRefusal, ...]]

    @field_validator("hearing", "complaint", "delivery", "carry_out", "revocation", mode="before")
    @classmethod
    def inherit_values_from_earlier_version(cls, changes: Mapping[date, dict[str, Any]]) -> dict[date, dict[str, Any]]:
        rules, rule = {}, dict[str, Any]()
        for day in sorted(changes):
            rules[day] = rule = rule | changes[day]
        return rules

    @field_validator("grounds", mode="before")
    @classmethod
    def inherit_grounds_from_earlier_version(
        cls, changes: Mapping[date, list[dict[str, Any]]]
    ) -> dict[date, list[Any]]:
        by_code = {day: {ground.get("code", ""): ground for ground in grounds} for day, grounds in changes.items()}
        return {
            day: list(grounds.values()) for day, grounds in cls.inherit_values_from_earlier_version(by_code).items()
        }


def find_hearing_time_limits(day: date) -> HearingRule | None:
    return _find_rule_in_force(_load_general_law().hearing, day)


def find_complaint_time_limits(day: date) -> ComplaintRule | None:
    return _find_rule_in_force(_load_general_law().complaint, day)


def find_delivery_rule(day: date) -> GeneralRule | None:
    return _find_rule_in_force(_load_general_law().delivery, day)


def find_time_limit_to_carry_out_decision(day: date) -> CarryOutRule | None:
    return _find_rule_in_force(_load_general_law().carry_out, day)


def find_revocation_rule(day: date) -> RevocationRule | None:
    return _find_rule_in_force(_load_general_law().revocation, day)


def is_paid_sum_claimed(ground: Stop) -> bool:
    """Unless the act says otherwise, only the ground of a revocation claims back a one-time sum that was paid in time."""
    if ground.claims_paid_sum is not None:
        return ground.claims_paid_sum
    return is_ground_of_revocation(ground.code)


def is_ground_of_revocation(code: str) -> bool:
    return any(rule.ground == code for rule in _load_general_law().revocation.values())


def list_grounds_open_to_claim(stops: tuple[Stop, ...]) -> list[Stop]:
    """Return the grounds on which an executor may ask for a paid one-time sum back.

    If no ground claims such a sum, any temporary one that leaves this open may be the act's name for false data.
    """
    if any(is_paid_sum_claimed(stop) for stop in stops):
        return []
    return [stop for stop in stops if stop.claims_paid_sum is None and not stop.for_good]


def list_general_refusal_grounds(day: date) -> tuple[GeneralGroundForRefusal, ...]:
    """Return the legal reasons for refusal that apply to every public service on this day."""
    return _find_rule_in_force(_load_general_law().grounds, day) or ()


def _find_rule_in_force[RuleT](rules: Mapping[date, RuleT], day: date) -> RuleT | None:
    return next((rule for since, rule in reversed(list(rules.items())) if since <= day), None)


@cache
def _load_general_law() -> GeneralLaw:
    return GeneralLaw.model_validate(load_bundled_yaml(GENERAL_LAW_FILE))
