"""What can be done with a draft, and that one can be begun."""

from collections.abc import Iterator, Mapping
from typing import Any

from services.intake.access import PREFIX
from services.intake.account.api import give_first_code
from services.intake.application.household import counted
from services.intake.application.offers import HOUSEHOLD, POWER_OF_ATTORNEY, documents_form, project_form, settlements
from services.intake.application.submission import FROM_HOME
from services.intake.draft import api
from services.intake.draft.content import asked_from_home
from services.intake.draft.handlers import Draft
from shared.procedure.act import Edition
from shared.procedure.words import words_of
from shared.texts.commands import choice_titles
from shared.texts.languages import Language
from shared.web.offers.form import asked_by
from shared.web.offers.offer import Offer


def to_begin(edition: Edition) -> Iterator[Offer]:
    """For the applicant; and for the clerk, what lets somebody without an EDS do so. That is tried with nobody's account."""
    if FROM_HOME in edition.procedure.channels:
        yield Offer("begin-application", api.begin, {}, {"procedure": edition.code})
        yield Offer("give-first-code", give_first_code, {}, example={"identity_seen": False})


def offers(draft: Draft, language: Language) -> Iterator[Offer]:
    """Part by part, each as it was filled in; then what files it."""
    about, content, edition = {"draft": draft.id}, draft.content, draft.edition
    yield _own_data(draft, language)
    project = _filled(project_form(edition, language), content.project)
    yield Offer(
        "give-project", api.give_project, about, {"digest": content.digest("project")}, schema={"project": project}
    )
    yield _documents(draft, language)
    if POWER_OF_ATTORNEY in [document.code for document in edition.procedure.documents]:
        given = {"digest": content.digest("representative"), "power_of_attorney": POWER_OF_ATTORNEY}
        asked = asked_by(api.give_representative)["properties"]["representative"]
        acts = {**_filled(asked, content.representative), "required": []}
        yield Offer("give-draft-representative", api.give_representative, about, given, schema={"representative": acts})
    if not content.lacks(edition.procedure):
        given, papers = {"digest": content.digest()}, [("application", f"{PREFIX}/drafts/{draft.id}/paper")]
        yield Offer(
            "file-application", api.file, about, given, example={"consent": True}, papers=papers, explained=True
        )
    yield Offer("discard-draft", api.discard, about)


def _own_data(draft: Draft, language: Language) -> Offer:
    edition, said = draft.edition, draft.content.applicant
    account = draft.account
    known = {
        "name": account.name and account.name.text,
        "email": account.email and account.email.text,
        "language": language,
    }
    asked = asked_by(api.give_own_data)["properties"]
    schema = {
        name: _filled(asked[name], (said or known).get(name)) for name in ("kind", "name", "phone", "email", "language")
    }
    units, household = settlements(edition, language), counted(edition.procedure)
    if units:
        schema["unit"] = _filled({"type": "string"}, (said or {}).get("unit"))
    if household:
        schema["household"] = _filled(HOUSEHOLD, (said or {}).get("household"))
    return Offer(
        "give-own-data",
        api.give_own_data,
        {"draft": draft.id},
        {
            "digest": draft.content.digest("applicant"),
            **({} if units else {"unit": None}),
            **({} if household else {"household": []}),
        },
        choices={"kind": choice_titles(edition.procedure.applicants, language), "unit": units},
        schema=schema,
        example={"unit": next(iter(units))} if units else {},
    )


def _documents(draft: Draft, language: Language) -> Offer:
    """Those that are there already needn't be given again."""
    edition, there = draft.edition, draft.content.documents
    codes = [document.code for document in asked_from_home(edition.procedure)]
    lacking = draft.content.lacks(edition.procedure).get("documents", [])
    asked = documents_form(edition, language, codes, lacking)
    options = [{**one, "there": one["const"] in there} for one in asked["items"]["oneOf"]]
    form = asked | {
        "items": {"oneOf": options},
        "paper": False,
        "upload": f"{PREFIX}/drafts/{draft.id}/documents",
    }
    titles = words_of(edition).documents
    removable = {code: getattr(titles[code].title, language) for code in there}
    given: dict[str, Any] = {} if removable else {"removed": []}
    about, choices = {"draft": draft.id}, {"removed": removable}
    return Offer(
        "give-documents",
        api.give_documents,
        about,
        given,
        choices,
        schema={"documents": form},
        example={"documents": []},
    )


def _filled(schema: Mapping[str, Any], said: Any) -> dict[str, Any]:
    """With what was filled in before as defaults."""
    if "properties" in schema:
        known = said or {}
        return {
            **schema,
            "properties": {name: _filled(one, known.get(name)) for name, one in schema["properties"].items()},
        }
    return {**schema, **({} if said is None else {"default": said})}
