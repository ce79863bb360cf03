"""What a service says of a command that may be possible."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.available_commands.step import StepShown

APPLICANT_ROLES = (Role.APPLICANT, Role.REPRESENTATIVE)


@dataclass(frozen=True)
class Offer:
    """One command about something. `name`: by which it has its words, and frontends know it. `about`: the path's parameters.
    `given`: fields of which only one value would be taken, so that nobody is asked. `choices`: by field, what there is to
    choose from, as {value: title}, or the address of a list. `kind`: of the step that it does. `item`: which of several it
    is about, where each has this command: applications before the same body, seats. `schema`: fields that are described by
    more than the route, such as the data of a procedure; they have to be filled in, but a group of which nothing is
    `required`: []. `example`: what is tried, where the least that fits the form might be refused. `says`: by field, what is
    agreed to, to be read before; `papers`: what is signed, by kind and address. `step`: the one that it does, where no case has
    any. `explained`: whatever refuses it is told; else it is hidden unless time or others will make it possible."""

    name: str
    endpoint: Callable[..., Any]
    path_params: Mapping[str, object]
    preset_fields: Mapping[str, Any] = field(default_factory=dict)
    choices: Mapping[str, Mapping[str, str] | str] = field(default_factory=dict)
    step_kind: str | None = None
    example: Mapping[str, Any] = field(default_factory=dict)
    item: str | None = None
    schema: Mapping[str, Any] = field(default_factory=dict)
    summary_values: Mapping[str, object] = field(default_factory=dict)
    documents_to_sign: Sequence[tuple[str, str]] = ()
    step: StepShown | None = None
    explain_any_refusal: bool = False


def forbid_backdating_for_applicant(caller: Caller) -> dict[str, None]:
    """What applicants do is done as they do it: only officials enter what was done on paper before."""
    return {"at": None} if all(grant.role in APPLICANT_ROLES for grant in caller.grants) else {}
