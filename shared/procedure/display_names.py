"""Display names of a procedure, its documents, form fields and participants.

A name comes from the legal act's file of display names (`words.yaml`) if it is listed there, and otherwise from the act
itself.
"""

import os
from collections.abc import Mapping
from functools import cache
from typing import NamedTuple

from shared.calendar.explanation import format_time_limit_in_language
from shared.calendar.term import Term
from shared.contracts.canonical import digest_of
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TrilingualName
from shared.procedure.editions import find_all_legal_act_folders, load_legal_act_display_names, read_legal_act_code
from shared.procedure.format import PrescribedAction, Procedure, StepPrecondition
from shared.procedure.wording import DisplayNamesFile, DisplayNameWithHint
from shared.texts.commands import load_command_texts
from shared.texts.languages import LANGUAGES, Language
from shared.texts.texts import compute_built_in_names_digest, get_display_name_for_code, load_display_names


class DisplayNames(NamedTuple):
    """The names that users see for one procedure, its documents and its form fields.

    Each is looked up when it is used, because a list needs only one for each of its rows.
    """

    edition: RegulationEdition
    wording: DisplayNamesFile

    @property
    def short(self) -> TrilingualName:
        return self._choose_procedure_name(self.wording.procedures)

    @property
    def service(self) -> TrilingualName:
        """The public service's name in the legal act."""
        return self._choose_procedure_name(self.wording.services)

    @property
    def provider(self) -> TrilingualName:
        provider = self.edition.procedure.provider
        return self.wording.providers.get(provider.code, provider.title)

    @property
    def documents(self) -> dict[str, DisplayNameWithHint]:
        """The name of every document, by code."""
        names = self.wording.documents
        return {
            d.code: names.get(d.code) or DisplayNameWithHint(title=d.title) for d in self.edition.procedure.documents
        }

    @property
    def fields(self) -> dict[str, DisplayNameWithHint]:
        """The names of only those form fields that the act's `words.yaml` lists."""
        names = self.wording.fields
        return {
            name: names[name] for name in self.edition.procedure.form.project.get("properties", {}) if name in names
        }

    def _choose_procedure_name(self, names: Mapping[str, TrilingualName]) -> TrilingualName:
        procedure = self.edition.procedure
        return _add_example_suffix_for_fictional_legal_act(self.edition, names.get(procedure.code, procedure.title))


def compute_display_names_digest() -> str:
    """Return a digest of the built-in display names and those of all legal acts.

    When it changes, data that contains them must be rebuilt.
    """
    of_acts = (f"{act} {names.model_dump_json()}" for act, names in sorted(_get_display_names_by_legal_act().items()))
    return digest_of("\n".join([compute_built_in_names_digest(), *of_acts]))


def get_display_names(edition: RegulationEdition) -> DisplayNames:
    """Return the display names for an edition of a regulation.

    Prefer the names stored in the edition. Next, try the names that were in the legal act's folder at startup. Finally,
    use the official names.
    """
    return DisplayNames(edition, get_custom_display_names(edition))


def _add_example_suffix_for_fictional_legal_act(edition: RegulationEdition, name: TrilingualName) -> TrilingualName:
    """Append "(example)" to a public service's name if its legal act is a fictional example.

    The word is added here and not in the act's files, so that a region's copy of the example does not inherit it.
    """
    if not edition.act.example:
        return name
    return TrilingualName(kk=f"{name.kk} (үлгі)", ru=f"{name.ru} (пример)", en=f"{name.en} (example)")


def get_form_field_title(edition: RegulationEdition, name: str) -> TrilingualName:
    """Return the title of a form field.

    Prefer the legal act's own display name, then the built-in title. If there is neither, derive a title from the
    field's name.
    """
    if label := get_display_names(edition).fields.get(name):
        return label.title
    if built_in := load_command_texts().fields.get(name):
        return TrilingualName(**built_in.title.model_dump())
    title = name.replace("_", " ").capitalize()
    return TrilingualName(kk=title, ru=title, en=title)


def get_custom_display_names(edition: RegulationEdition) -> DisplayNamesFile:
    """Return the display names from the legal act's `words.yaml`, without falling back to the official names."""
    return edition.words or _get_display_names_by_legal_act().get(edition.act.code) or DisplayNamesFile()


def _get_display_names_by_legal_act() -> dict[str, DisplayNamesFile]:
    return _load_display_name_files(os.environ.get("REGLAMENT_REGULATIONS", ""))


@cache
def _load_display_name_files(_regulations_setting: str) -> dict[str, DisplayNamesFile]:
    """Load the display names of every legal act.

    The argument is only a cache key: the value of `REGLAMENT_REGULATIONS`.
    """
    return {
        read_legal_act_code(folder): load_legal_act_display_names(folder) for folder in find_all_legal_act_folders()
    }


def get_participant_title(edition: RegulationEdition, participant: str) -> TrilingualName:
    """Return the display name of a participant: a role, an office, a commission or a service provider.

    Prefer the name from the legal act to the built-in name.
    """
    if participant in ("commission", "council") and edition.procedure.body:
        return edition.procedure.body.title
    if office := edition.act.offices.get(participant):
        return office.title
    if participant == "provider":
        return get_display_names(edition).provider
    return get_custom_display_names(edition).participants.get(participant) or _get_built_in_participant_title(
        participant
    )


def get_signer_title(edition: RegulationEdition, role: str) -> TrilingualName:
    """Return the title beside a signature. It stays as people signed it, also after the pages have renamed the role."""
    if role not in load_display_names("signers") or role in get_custom_display_names(edition).participants:
        return get_participant_title(edition, role)
    return get_built_in_title("signers", role)


def _get_built_in_participant_title(participant: str) -> TrilingualName:
    return get_built_in_title("roles" if participant in load_display_names("roles") else "participants", participant)


@cache
def get_built_in_title(kind: str, code: str) -> TrilingualName:
    return TrilingualName(**load_display_names(kind)[code].model_dump())


def get_step_title(procedure: Procedure, code: str) -> TrilingualName:
    """Return the title that users see for a procedure step.

    If the step's action has exactly one manual step, use the action's title. Otherwise use the step's built-in title.
    """
    action, step = procedure.steps[code]
    if sum(not other.automatic for other in action.steps) == 1:
        return action.title
    return get_built_in_title("steps", code if code in load_display_names("steps") else step.kind)


@cache
def format_time_limit(term: Term) -> TrilingualName:
    """Format a time limit in all languages, such as «2 жұмыс күні» (2 working days)."""
    return TrilingualName(**{language: format_time_limit_in_language(term, language) for language in LANGUAGES})


def format_action_time_limits(action: PrescribedAction) -> TrilingualName | None:
    """Format an action's time limit, and those of specific outcomes, such as "5 working days; refusal: 2 working
    days".
    """
    if action.term is None:
        return None
    terms = [(action.term_for, action.term), *((o.outcome, o.term) for o in action.other_terms)]

    def format_in_language(language: Language) -> str:
        return "; ".join(
            f"{_format_outcome_label(after, language)}{format_time_limit_in_language(term, language)}"
            for after, term in terms
        )

    return TrilingualName(**{language: format_in_language(language) for language in LANGUAGES})


def _format_outcome_label(after: StepPrecondition | None, language: Language) -> str:
    return f"{get_display_name_for_code('outcomes', after.outcome, language)}: " if after and after.outcome else ""
