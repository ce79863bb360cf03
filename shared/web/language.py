"""The language of an answer: the one that the caller likes best of ours, and the answer says which it is."""

from typing import Annotated

from fastapi import Depends, Header, Response

from shared.texts.languages import Language, choose_locale


async def negotiate_language(
    response: Response, accept_language: Annotated[str | None, Header(description="kk, ru or en")] = None
) -> Language:
    """The dependency of a route whose answer holds words for people."""
    language = choose_locale(accept_language)
    response.headers["Content-Language"], response.headers["Vary"] = language, "Accept-Language"
    return language


RequestLanguage = Annotated[Language, Depends(negotiate_language)]
