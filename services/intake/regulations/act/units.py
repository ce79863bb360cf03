"""Parse the list of a region's towns and villages that the operator types in.

Each line has three names, as in «Ақсуат / Аксуат / Aksuat», or one name for all languages.
"""

import re

from services.intake.regulations.act.refusals import InvalidSettlementListLine
from shared.procedure.basics import TrilingualName
from shared.texts.languages import LANGUAGES

CYRILLIC_TO_LATIN_TRANSLITERATION = str.maketrans(
    dict(zip("аәбвгғдеёзийкқлмнңоөпрстуұүфхһцыіэ", "aabvggdeeziikqlmnnooprstuuufhhcyie", strict=True))
    | {"ж": "zh", "ч": "ch", "ш": "sh", "щ": "sh", "ю": "yu", "я": "ya", "ъ": "", "ь": ""}
)

MAX_NAME_LENGTH = 100
NAME_SEPARATOR_PATTERN = re.compile(r"(?<!\b\w)/|/(?!\w\b)")
"""Matches a slash between two names, but not the slash in an abbreviation such as «с/о Қарауыл»."""
LIST_SEPARATOR_PATTERN = re.compile("[,;]")


def parse_towns_and_villages(text: str) -> dict[str, TrilingualName]:
    """Parse a typed list of towns and villages, one per line, and return their names keyed by a generated code.

    The code is the line's first name in Latin letters, so the same name gets the same code in next year's legal act.
    Roles are granted by this code, so officials keep their roles.

    Raise InvalidSettlementListLine for an invalid line.
    """
    settlements = dict[str, TrilingualName]()
    for line_number, line in enumerate(text.splitlines(), 1):
        if not line.strip():
            continue
        names = [" ".join(name.split()) for name in NAME_SEPARATOR_PATTERN.split(line)]
        code = "-".join(re.findall("[a-z0-9]+", names[0].lower().translate(CYRILLIC_TO_LATIN_TRANSLITERATION)))
        if (
            not code
            or code in settlements
            or not all(0 < len(name) <= MAX_NAME_LENGTH for name in names)
            or len(names) > len(LANGUAGES)
            or LIST_SEPARATOR_PATTERN.search(line)
        ):
            raise InvalidSettlementListLine(line=line_number)
        settlements[code] = TrilingualName(
            **dict.fromkeys(LANGUAGES, names[0]) | dict(zip(LANGUAGES, names, strict=False))
        )
    return settlements
