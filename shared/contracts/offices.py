"""The integration event that publishes an office's address, opening hours and telephone number."""

from shared.contracts.common import Contract, PublicFact


class TranslatedText(Contract):
    """A text in Kazakh, Russian and English. A missing translation is filled with the text in another language."""

    kk: str
    ru: str
    en: str


class OfficeDetailsSet(PublicFact):
    """An office's head or the operator set the office's public details, such as its address and opening hours.

    They replace the earlier details, and are not part of any edition of a regulation.

    The event's `subject` is `office:` and the office's code, such as `office:sozak-social` or `office:akim/shu`.

    - `hours`: when the office receives visitors. It is only displayed, and moves no deadline.
    - `head_post`: the head's post, as documents print it beside the signature.
    - `eligibility`: who qualifies for each of a provider's services, by `act/procedure`.
    """

    office: str
    address: TranslatedText
    hours: TranslatedText
    telephone: str
    head_post: TranslatedText | None = None
    eligibility: dict[str, TranslatedText] = {}  # noqa: RUF012 (pydantic copies the default)
