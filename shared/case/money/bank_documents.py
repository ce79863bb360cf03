"""Recognises one document of a bank, however its reference is spelt."""

import re

from shared.texts.pasted import normalize_pasted_text

_PAYMENT_ORDER_PATTERN = re.compile(r"^(п\W{0,2}п|pp|плат\w*\W*поруч[а-я]*|төлем\W*тапсырмасы|payment\W*order)")
_NUMBER_SIGN_PATTERN = re.compile(r"(?<![^\W\d])(no?|н|номер|нөмірі)(?=\W*\d)")
_PART_PATTERN = re.compile(r"\d+|[^\W\d_]")
_LATIN_BY_LOOKALIKE = str.maketrans("авсенкмортху", "abcehkmoptxy")


def identify_bank_document(reference: str | None) -> tuple[str, ...]:
    """Return the same for «ПП №17», «п/п N 017» and «17». Compare it only together with the sum and the day."""
    text = _PAYMENT_ORDER_PATTERN.sub("", normalize_pasted_text(reference or "").casefold())
    text = _NUMBER_SIGN_PATTERN.sub("", text).translate(_LATIN_BY_LOOKALIKE)
    return tuple(part.lstrip("0") for part in _PART_PATTERN.findall(re.sub(r"(?<=\d) (?=\d)", "", text)))
