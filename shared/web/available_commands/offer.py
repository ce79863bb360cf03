"""A service's description of a command that may be available to the caller."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.available_commands.step import StepShown

APPLICANT_ROLES = (Role.APPLICANT, Role.REPRESENTATIVE)


@dataclass(frozen=True)
class CandidateCommand:
    """A command that a user might be able to run on one resource. A dry run decides whether the user sees it.

    `name` identifies the command for translations and frontends. `path_params` holds the parameters of the route's
    path.

    `preset_fields` presets the fields that have only one valid value, so the user is not asked for them. `choices` maps
    a field to its options, as {value: title} or as the URL of a list. `schema` describes fields that the route does not
    fully define, such as a procedure's data. These are required, except for a group whose `required` is []. `example`
    gives values for the dry run where the minimal ones might be refused.

    `step_kind` is the kind of procedure step that the command performs. `step` gives that step directly when no case
    has it. `item` identifies the target when the same command is listed several times, for example once per application
    on a commission's agenda, or once per seat.

    `summary_values` holds the values that the user agrees to, by field, shown before submitting. `documents_to_sign`
    lists the documents to sign, as (kind, URL) pairs.

    If `explain_any_refusal` is set, a refused command is shown with the reason. Otherwise it is hidden, unless time or
    other people will make it possible.
    """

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
    """Return preset form fields that stop an applicant from backdating a command: `at` is fixed to the current time.

    Only officials may enter an earlier time, for an action that was first done on paper.
    """
    return {"at": None} if all(grant.role in APPLICANT_ROLES for grant in caller.grants) else {}
