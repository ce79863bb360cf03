"""Recognises one document of a bank, however its reference is spelt."""

import re

from shared.texts.pasted import normalize_pasted_text

_DAY_PATTERN = re.compile(r"(?<=\d)[\s,]+(от|of|dated)? ?\d{1,2}[./]\d{1,2}[./]\d{2,4} ?(года|жылғы|[гж])?")
_PAYMENT_ORDER_PATTERN = re.compile(
    r"(?<![^\W\d])(п\W{0,2}п|pp|пл[а-яё]*\W*пор[а-я]*|плат[её]жк[а-я]|төлем\W*тапсырма(сы)?|payment\W*order)"
)
_NUMBER_SIGN_PATTERN = re.compile(r"(?<![^\W\d])(n[oº]?|н|номер|нөмірі)(?=\W*\d)")
_SPACE_IN_NUMBER_PATTERN = re.compile(r"(?<=\d) (?=\d)")
_PART_PATTERN = re.compile(r"\d+|[^\W\d_]")
_LATIN_BY_LOOKALIKE = str.maketrans("авсенкмортху", "abcehkmoptxy")


def identify_bank_document(reference: str | None) -> tuple[str, ...]:
    """Return the same for «ПП №17», «п/п N 017» and «17». Numbers recur, so compare the sums too."""
    text = normalize_pasted_text(reference or "").casefold()
    for pattern in (_DAY_PATTERN, _PAYMENT_ORDER_PATTERN, _NUMBER_SIGN_PATTERN, _SPACE_IN_NUMBER_PATTERN):
        text = pattern.sub("", text)
    return tuple(part.lstrip("0") for part in _PART_PATTERN.findall(text.translate(_LATIN_BY_LOOKALIKE)))
