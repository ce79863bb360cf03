"""Builds the template values that all of an office's documents share, such as its contacts and its head's title."""

from typing import Any

from shared.contracts.offices import OfficeDetailsSet
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_participant_title
from shared.texts.phones import format_phone
from shared.texts.texts import load_display_names


def build_office_template_values(edition: RegulationEdition, details: OfficeDetailsSet | None) -> dict[str, Any]:
    """Return the template values that depend on the issuing office: `office`, `posts`, `by_citizen` and `by_council`.

    - `posts`: the post that is printed beside a signature, by the Russian title of the signer's role in the act.
    - `by_citizen`: always true. An act's own template may choose by it the gender that agrees with `claim`.
    - `by_council`: whether the deciding body's members are called members of a council, or else of a commission.
    """
    posts = {role: title.model_dump() for role, title in load_display_names("posts").items()}
    if details and details.head_post:
        posts[Role.HEAD] = details.head_post.model_dump()
    contacts = details and {
        **details.model_dump(include={"address", "hours"}),
        "telephone": format_phone(details.telephone),
    }
    return {
        "office": contacts,
        "posts": {get_participant_title(edition, role).ru: post for role, post in posts.items()},
        "by_citizen": True,
        "by_council": bool(edition.procedure.body and "council" in edition.procedure.body.kind),
    }
