"""Tries each offered command's route with the bodies that its form would not send."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.web.available_commands.dry_run import _dry_run_command
from shared.web.available_commands.example import build_example_from_schema
from shared.web.available_commands.form import get_request_body_schema
from shared.web.available_commands.offer import CandidateCommand

Body = dict[str, Any]
HARMLESS_DIFFERENCES = {
    r"register without (payment|household)|opine without comments": "they can be added later, and nothing is paid or decided",
    r"register with another address|correct-registration with another (payment|project)": "the same",
    r"\S+ without scans|enter-report without text": "the form accepts an empty list, or files instead of a text",
    r"register without receipt|(record|correct)-hand-over without on": "it happens now, as the form proposes",
    r"(register-)?complain(t)? without (about|reduction)": "a complaint must always be taken, so it contests the decision",
    r"(complain|withdraw|withdraw-complaint) with another at": "an applicant's own time is ignored",
    r"\S+ with (answers|field_answers|replies|reduction)": "it refers to something that the case does not have",
    r"\S+ with (difference|surplus)_confirmed|grant-service with another renews": "there is nothing to confirm or renew",
    r"\S+ without (files_seen|version_seen|total)": "like If-Match, it only detects an outdated page",
    r"confirm-request with another reference|record-sent-back with another sent_on": "it is a further detail",
    r"correct-registration without project": "what is left out stays as it is",
    r"draw-pay-list with another most": "a shorter list leaves the rest due",
    r"mail-result with another wanted|record-hand-over with another is_correction": "another form sends that value",
    r"withdraw despite its caution": "the request is recorded and then declined",
    r"(file|correct)-report despite its caution": "nothing is calculated or decided until the family is entered",
}
"""What a route accepts although its form would not send it, each with the reason."""


def iter_bodies_outside_form(offer: CandidateCommand, form: Mapping[str, Any]) -> Iterator[tuple[str, Body]]:
    """Yield each way to differ from the form in one field, such as `without ground`, with a body that does so."""
    body = {**build_example_from_schema(form), **offer.example}
    route = get_request_body_schema(offer.endpoint)
    for name in set(form["required"]) - set(route["required"]) - set(offer.preset_fields):
        yield f"without {name}", {key: value for key, value in body.items() if key != name}
    for name, schema in route["properties"].items():
        other = build_example_from_schema(schema | {"minItems": 1})
        if name not in form["properties"]:
            yield f"with {name}", body | {name: other}
        elif name in offer.preset_fields:
            preset = offer.preset_fields[name]
            if preset and preset != schema.get("default"):
                yield f"without {name}", {key: value for key, value in body.items() if key != name}
            other = not preset if isinstance(preset, bool) else other
            if other != preset:
                yield f"with another {name}", body | {name: other}
    if offer.caution:
        yield "despite its caution", body


@dataclass
class FormProbes:
    """Takes the place of the dry run that decides whether a command is offered."""

    tried: set[str] = field(default_factory=set)
    accepted: set[str] = field(default_factory=set)

    async def dry_run(self, request: Any, offer: CandidateCommand, route: Any, form: Mapping[str, Any]) -> Any:
        result = await _dry_run_command(request, offer, route, form)
        if isinstance(result, DryRunSucceeded):
            properties = get_request_body_schema(offer.endpoint)["properties"] | form["properties"]
            any_fields = {"type": "object", "properties": properties}
            for difference, body in iter_bodies_outside_form(offer, form):
                if (probe := f"{offer.name} {difference}") not in self.tried:
                    self.tried.add(probe)
                    if await self._is_accepted(request, replace(offer, example=body), route, any_fields):
                        self.accepted.add(probe)
        return result

    def list_harmful(self) -> list[str]:
        return sorted(one for one in self.accepted if not any(re.fullmatch(p, one) for p in HARMLESS_DIFFERENCES))

    @staticmethod
    async def _is_accepted(*arguments: Any) -> bool:
        try:
            return isinstance(await _dry_run_command(*arguments), DryRunSucceeded)
        except ValueError:  # The body does not fit the route's model.
            return False
