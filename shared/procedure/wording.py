"""What people call an act's services, papers and questions: a file in its folder, which is part of no edition, so that better
words change no digest. Where the act comes in an archive, its editions take their words along."""

from collections.abc import Collection, Iterator, Sequence

from pydantic import Field

from shared.procedure.basics import Code, Names, RegulationModel
from shared.procedure.checks import Fault
from shared.procedure.format import Procedure
from shared.texts.sentences import translate
from shared.texts.texts import load_display_names

WORDING_FILE = "words/words.yaml"
"""Below the act's folder; the files beside act.yaml are procedures."""


class Word(RegulationModel):
    """What something is called where people read it, and what helps to answer or to bring it."""

    title: Names
    hint: Names | None = None


class Wording(RegulationModel):
    """By code: services and providers in short, documents, and fields of the application's form by their names. What isn't
    here is called as the act calls it. `services`: by procedure, the public service as the act names it, where several
    procedures give one; `participants`: those who act, where the house's name for the role is somebody else's."""

    procedures: dict[Code, Names] = Field(default_factory=dict)
    services: dict[Code, Names] = Field(default_factory=dict)
    participants: dict[Code, Names] = Field(default_factory=dict)
    providers: dict[Code, Names] = Field(default_factory=dict)
    documents: dict[Code, Word] = Field(default_factory=dict)
    fields: dict[str, Word] = Field(default_factory=dict)


def select_wording(wording: Wording, *procedures: Procedure) -> Wording:
    """What of it concerns these, so that an edition changes by its own words alone."""
    selected = {
        part: {code: entry for code, entry in getattr(wording, part).items() if code in codes}
        for part, codes in _valid_codes(procedures).items()
    }
    return Wording(**{part: entries for part, entries in selected.items() if entries})


def check_wording(wording: Wording, procedures: Sequence[Procedure]) -> Iterator[Fault]:
    """Words for what the act doesn't have: a code that is misspelt would be passed over without a word."""
    for part, codes in _valid_codes(procedures).items():
        for code in getattr(wording, part):
            if code not in codes:
                message = "the act has no {code} here; available: {known}"
                yield Fault((part, code), translate(message, code=code, known=sorted(codes)))


def _valid_codes(procedures: Sequence[Procedure]) -> dict[str, Collection[str]]:
    """By part, for what these can have words."""
    return {
        "procedures": [p.code for p in procedures],
        "services": [p.code for p in procedures],
        "participants": [*load_display_names("roles"), *load_display_names("participants")],
        "providers": {p.provider.code for p in procedures},
        "documents": {d.code for p in procedures for d in p.documents},
        "fields": {name for p in procedures for name in p.form.project.get("properties", {})},
    }
