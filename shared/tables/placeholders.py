"""Recognise what people write in a cell in place of a value: a word for "nothing", or a ditto mark for "as above"."""

import re
from functools import lru_cache

from shared.texts.spelling import normalize_to_russian_letters

_DASHES = "-‐‑‒–—―−_"
_WORDS_MEANING_NO_VALUE = """
    нет, нету, не имеет, не имеется, отсутствует, отсутствуют, отсутств, отсут, не указано, не указан, не указана,
    неизвестно, неизвестен, неизвестна, не установлено, не заполнено, не предоставлен, не предоставлено, не применимо,
    не открыт, пусто, прочерк, нет данных, данных нет, данные отсутствуют, нет сведений, сведений нет, нет информации,
    сведения отсутствуют, без отчества, нет отчества, отчества нет, отчество отсутствует, без фамилии, без адреса,
    нет адреса, адреса нет, без счёта, нет счёта, счёта нет, счёт отсутствует,
    без телефона, нет телефона, телефона нет, телефон отсутствует, нет номера, номера нет,
    жоқ, болмайды, белгісіз, көрсетілмеген, анықталмаған, ашылмаған, дерек жоқ, деректер жоқ, дерегі жоқ, мәлімет жоқ,
    мәліметтер жоқ, мәліметі жоқ, ақпарат жоқ, әкесінің аты жоқ, мекенжайы жоқ, шот жоқ, шоты жоқ, телефон жоқ, телефоны жоқ,
    not applicable, not available, not specified, not given, no data, unknown, missing, absent, empty, undefined,
    no patronymic, no middle name, no address, no account, no phone, no telephone
"""
_SHORT_WORDS_MEANING_NO_VALUE = "отс, нд, бо, бн, ну, нп, бос, na, nd, no, nil, nan, none, null, net, x, xx, xxx, 0"
"""Short words for "no value" that can also be a person's name or initials, such as Na or «Н.Д.».

In a name, they mean "no value" only if they are written with a slash, as in «н/д».
"""
_WORDS_MEANING_SAME_AS_ABOVE = """
    то же, то же самое, тот же, та же, те же, там же, так же, тот же адрес, адрес тот же, как выше, см выше, аналогично,
    сондай, сондай-ақ, сол сияқты, сол жерде, сол мекенжай, дәл сондай, дәл солай, жоғарыдағыдай, жоғарыдай, бұл да сол,
    ditto, the same, same as above, as above, see above, idem, ibid, ibidem
"""
_SHORT_WORDS_MEANING_SAME_AS_ABOVE = "сол, солай, бұл да, same, do"
"""Short words for "same as above" that can also be a name."""
_DITTO_SYMBOL_REGEX = r"""(?:/{2,3}|\\{2}|\|{2}|["“”„‟«»″ʺ＂〃]{1,2}|['’‘`′,]{2}|[↑^])"""
_DITTO_MARK_PATTERN = re.compile(
    rf"[{_DASHES}.]*{_DITTO_SYMBOL_REGEX}[{_DASHES}.]*|[{_DASHES}]+(?:[/\\|=']|[IІl1]{{2}})[{_DASHES}]+"
)
_EMBEDDED_DITTO_PATTERN = re.compile(
    rf"[{_DASHES}] ?{_DITTO_SYMBOL_REGEX} ?[{_DASHES}]|〃|^(?:то же|там же),", re.IGNORECASE
)
_DIGIT_PATTERN = re.compile("[0-9]")
_MAX_PLACEHOLDER_LENGTH = 30


@lru_cache(maxsize=4096)
def _normalize_placeholder_text(text: str) -> str:
    return "".join(filter(str.isalnum, normalize_to_russian_letters(text)))


_NORMALIZED_NO_VALUE_WORDS, _NORMALIZED_SHORT_NO_VALUE_WORDS, _NORMALIZED_DITTO_WORDS, _NORMALIZED_SHORT_DITTO_WORDS = (
    frozenset(map(_normalize_placeholder_text, words.split(",")))
    for words in (
        _WORDS_MEANING_NO_VALUE,
        _SHORT_WORDS_MEANING_NO_VALUE,
        _WORDS_MEANING_SAME_AS_ABOVE,
        _SHORT_WORDS_MEANING_SAME_AS_ABOVE,
    )
)


def is_placeholder_for_no_value(text: str, *, may_be_name: bool = False) -> bool:
    """Return whether a cell's text says that there is no value.

    With `may_be_name`, a word that could be a name does not count.
    """
    if len(text) > _MAX_PLACEHOLDER_LENGTH:
        return not text.strip(_DASHES)
    key = _normalize_placeholder_text(text)
    if not may_be_name:
        return not key or key in _NORMALIZED_NO_VALUE_WORDS or key in _NORMALIZED_SHORT_NO_VALUE_WORDS
    has_slash = "/" in text or "\\" in text
    return (
        not text.strip(f"{_DASHES} ")
        or key in _NORMALIZED_NO_VALUE_WORDS
        or (has_slash and "#" not in text and key in _NORMALIZED_SHORT_NO_VALUE_WORDS)
    )


def means_same_as_above(text: str, *, may_be_name: bool = False) -> bool:
    """Return whether a cell's whole text says "same as above".

    With `may_be_name`, a word that could be a name does not count.
    """
    if len(text) > _MAX_PLACEHOLDER_LENGTH:
        return False
    key = (
        "" if _DIGIT_PATTERN.search(text) else _normalize_placeholder_text(text)
    )  # None of the words has a digit, and folding is slow.
    return (
        key in _NORMALIZED_DITTO_WORDS
        or (key in _NORMALIZED_SHORT_DITTO_WORDS and not may_be_name)
        or bool(_DITTO_MARK_PATTERN.fullmatch("".join(text.split())))
    )


def contains_same_as_above_mark(text: str) -> bool:
    """Return whether a cell's text contains a ditto mark ("same as above"), alone or as in `-//-, 5`."""
    return means_same_as_above(text, may_be_name=True) or bool(_EMBEDDED_DITTO_PATTERN.search(text))
