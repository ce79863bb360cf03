"""Models of a legal act's file of display names (`words.yaml`): short names for its services, documents and form
fields.

The file is not part of a regulation edition, so improving a name does not change the edition's digest. The exception is
an act that is uploaded as an archive: its editions include their display names.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Literal

from pydantic import Field

from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.procedure.checks import RegulationFault
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE, NUMBER_TYPES
from shared.procedure.format import Procedure
from shared.texts.sentences import translate_message
from shared.texts.texts import load_display_names

DISPLAY_NAMES_FILE = "words/words.yaml"
"""The path of the file of display names in a legal act's folder.

It is in a subfolder, because files next to act.yaml are procedures.
"""


@published_as("Word")
class DisplayNameWithHint(RegulationModel):
    """The display name of a document or form field, with an optional hint for the applicant."""

    title: TrilingualName
    hint: TrilingualName | None = None


class DisplayNamesFile(RegulationModel):
    """The content of `words.yaml`: the names that users see for procedures, providers, documents and form fields.

    Anything that is not listed keeps its name from the legal act.

    - `services`: the public service's name, by procedure code. Use it if several procedures provide the same service.
    - `participants`: names that replace the built-in names of roles.
    - `summaries`, `eligibility`: what a service is and who qualifies, by procedure code, for its public page.
    - `benefits`: a benefit's name and who it is for, for the public page only. A person's own case and documents keep
      the official name, which may leave out a diagnosis on purpose.
    - `members`: the heading of the list of people in a report that a commission files, by step code. The report's form
      then requires that list.
    - `totals`: the period over which a number is added up, by the code of a typed field. Its hint names the months.
    - `compared_with_iin`: what a date in the household's rows is, by the column's code. Officials get a hint if the
      person's IIN begins with another date.
    - `promised`: the least that the recipient has promised, by the code of a number in a report. It names a number
      of the application, a rule or `granted`, whose value is shown beside the reported one.
    """

    procedures: dict[Code, TrilingualName] = Field(default_factory=dict)
    services: dict[Code, TrilingualName] = Field(default_factory=dict)
    participants: dict[Code, TrilingualName] = Field(default_factory=dict)
    providers: dict[Code, TrilingualName] = Field(default_factory=dict)
    documents: dict[Code, DisplayNameWithHint] = Field(default_factory=dict)
    fields: dict[str, DisplayNameWithHint] = Field(default_factory=dict)
    summaries: dict[Code, TrilingualName] = Field(default_factory=dict)
    eligibility: dict[Code, TrilingualName] = Field(default_factory=dict)
    benefits: dict[Code, DisplayNameWithHint] = Field(default_factory=dict)
    members: dict[Code, DisplayNameWithHint] = Field(default_factory=dict)
    totals: dict[str, Literal["previous-quarter"]] = Field(default_factory=dict)
    compared_with_iin: dict[str, Literal["date-of-birth"]] = Field(default_factory=dict)
    promised: dict[str, str] = Field(default_factory=dict)


def select_used_display_names(wording: DisplayNamesFile, *procedures: Procedure) -> DisplayNamesFile:
    """Return only the display names that these procedures use.

    The result is stored in a regulation edition. If unused names were stored too, editing one would change that
    edition.
    """
    selected = {
        part: {code: entry for code, entry in getattr(wording, part).items() if code in codes}
        for part, codes in _get_valid_codes_by_section(procedures).items()
    }
    return DisplayNamesFile(**{part: entries for part, entries in selected.items() if entries})


def check_display_name_codes(wording: DisplayNamesFile, procedures: Sequence[Procedure]) -> Iterator[RegulationFault]:
    """Report display names given for codes that the legal act does not have.

    Otherwise a misspelled code would be silently ignored. The hints of typed fields are exempt, because a copy of a
    template may replace its whole form and keep its `words.yaml`.
    """
    for part, codes in _get_valid_codes_by_section(procedures).items():
        for code in getattr(wording, part):
            if code not in codes and part not in ("totals", "compared_with_iin", "promised"):
                message = "the act has no {code} here; available: {known}"
                yield RegulationFault((part, code), translate_message(message, code=code, known=sorted(codes)))


def _get_valid_codes_by_section(procedures: Sequence[Procedure]) -> dict[str, Collection[str]]:
    """Return the codes that can be given a display name, by section of the file `words.yaml`."""
    typed = [placed for p in procedures for placed in p.form.fields_with_key_paths]
    return {
        "procedures": [p.code for p in procedures],
        "services": [p.code for p in procedures],
        "participants": [*load_display_names("roles"), *load_display_names("participants")],
        "providers": {p.provider.code for p in procedures},
        "documents": {d.code for p in procedures for d in p.documents},
        "fields": {name for p in procedures for name in p.form.project.get("properties", {})},
        "summaries": [p.code for p in procedures],
        "eligibility": [p.code for p in procedures],
        "benefits": {benefit.code for p in procedures if p.gives for benefit in p.gives.what},
        "members": {code for p in procedures for code, (_, step) in p.steps.items() if step.kind == "report"},
        "totals": {t.field.code for t in typed if t.field.type in NUMBER_TYPES},
        "compared_with_iin": {t.field.code for t in typed if t.rows == HOUSEHOLD_ROWS_CODE and t.field.type == "date"},
        "promised": {t.field.code for t in typed if t.field.entered_in and t.field.type in NUMBER_TYPES},
    }
