"""The settlements of a region as its operator lists them: a line each, «Ақсуат / Аксуат / Aksuat» or one name for all."""

import re

from services.intake.act.refusals import WrongUnit
from shared.procedure.basics import Names
from shared.texts.languages import LANGUAGES

TO_LATIN = str.maketrans(
    dict(zip("аәбвгғдеёзийкқлмнңоөпрстуұүфхһцыіэ", "aabvggdeeziikqlmnnooprstuuufhhcyie", strict=True))
    | {"ж": "zh", "ч": "ch", "ш": "sh", "щ": "sh", "ю": "yu", "я": "ya", "ъ": "", "ь": ""}
)

NAME_SEPARATOR_PATTERN = re.compile(r"(?<!\b\w)/|/(?!\w\b)")
"""A slash between two names; that of an abbreviation, «с/о Қарауыл», is none."""
LIST_SEPARATOR_PATTERN = re.compile("[,;]")


def parse_settlements(text: str) -> dict[str, Names]:
    """By a code made of the first name, so that next year's act finds the same officials there. Raises WrongUnit."""
    settlements = dict[str, Names]()
    for line_number, line in enumerate(text.splitlines(), 1):
        if not line.strip():
            continue
        names = [" ".join(name.split()) for name in NAME_SEPARATOR_PATTERN.split(line)]
        code = "-".join(re.findall("[a-z0-9]+", names[0].lower().translate(TO_LATIN)))
        if (
            not code
            or code in settlements
            or not all(names)
            or len(names) > len(LANGUAGES)
            or LIST_SEPARATOR_PATTERN.search(line)
        ):
            raise WrongUnit(line=line_number)
        settlements[code] = Names(**dict.fromkeys(LANGUAGES, names[0]) | dict(zip(LANGUAGES, names, strict=False)))
    return settlements
