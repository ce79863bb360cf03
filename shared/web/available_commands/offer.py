"""A service's description of a command that may be available to the caller."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.refusal import Refused
from shared.web.available_commands.step import StepShown

APPLICANT_ROLES = (Role.APPLICANT, Role.REPRESENTATIVE)


@dataclass(frozen=True)
class CandidateCommand:
    """A command that a user might be able to run on one resource. A dry run decides whether the user sees it.

    - `name`: identifies the command for translations and frontends.
    - `endpoint`: the function on which the route is declared, usually the command's handler.
    - `path_params`: the parameters of the route's path.
    - `preset_fields`: values of the fields that have only one valid value. The user is not asked for them.
    - `omitted_fields`: optional fields of the route that do not apply here. The form leaves them out.
    - `choices`: each field's options, as {value: label} or as the URL of a list.
    - `step_kind`: the kind of procedure step that the command performs.
    - `example`: values for the dry run, for fields where generated values might be refused.
    - `example_refusals`: refusals that say nothing about the user's own values, such as a clash of the example with
      stored data. They do not hide the command.
    - `item`: the command's target if the command is listed several times, such as one application on an agenda or one
      seat in a commission.
    - `schema`: fields from the builders in `fields.py`, for what the route does not fully define, such as a procedure's
      data. Each replaces the route's field, and is required unless it is built with `is_optional`.
    - `required_fields`: optional fields of the route that this form requires. They follow those of `schema`.
    - `body_rules`: JSON Schema keywords to merge into the route's own schema. Every accepted body must keep them.
    - `summary_values`: values, by field, that the user sees and agrees to before submitting.
    - `documents_to_sign`: the documents to sign, or to look at before submitting, as (kind, URL) pairs.
    - `step`: the procedure step to show, if it cannot be found in a case.
    - `explain_any_refusal`: show a refused command with the reason. By default, a refused command is shown only if the
      refusal is temporary.
    - `present_values`: what the fields hold now, in the shape of the request body. The form starts with these values.
    - `is_partial`: the route keeps the value of a field that is left out, instead of removing it.
    - `field_texts`: for a field's name, the name of the label to use instead of its usual one.
    - `title`: replaces the command's usual title, in the caller's language.
    - `shares_dry_run`: the dry run has the same result for all candidates of this name, so only the first is tried.
    - `caution`: a reason for pages not to offer a command that would be of no use yet, or no longer. Its route accepts it,
      so whatever would do harm must be a refusal instead.
    - `version`: the version of the record that the form shows, if the route checks If-Match against it.
    - `followed_by`: the name of a command that this one opens, for the same role and with nothing to fill in.
    """

    name: str
    endpoint: Callable[..., Any]
    path_params: Mapping[str, object]
    preset_fields: Mapping[str, Any] = field(default_factory=dict)
    choices: Mapping[str, Mapping[str, str] | str] = field(default_factory=dict)
    step_kind: str | None = None
    example: Mapping[str, Any] = field(default_factory=dict)
    item: str | None = None
    schema: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    summary_values: Mapping[str, object] = field(default_factory=dict)
    documents_to_sign: Sequence[tuple[str, str]] = ()
    step: StepShown | None = None
    explain_any_refusal: bool = False
    present_values: Mapping[str, Any] = field(default_factory=dict)
    is_partial: bool = False
    shares_dry_run: bool = False
    caution: Refused | None = None
    field_texts: Mapping[str, str] = field(default_factory=dict)
    example_refusals: tuple[type[Refused], ...] = ()
    omitted_fields: tuple[str, ...] = ()
    required_fields: tuple[str, ...] = ()
    title: str | None = None
    version: int | None = None
    followed_by: str | None = None
    body_rules: Mapping[str, Any] = field(default_factory=dict)


def preset_fields_to_stop_applicant_backdating(caller: Caller) -> dict[str, None]:
    """Return preset form fields that stop an applicant from backdating a command: `at` is fixed to the current time.

    Only officials may enter an earlier time, for an action that was first done on paper.
    """
    return {"at": None} if all(grant.role in APPLICANT_ROLES for grant in caller.grants) else {}
