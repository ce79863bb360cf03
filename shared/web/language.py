"""Choose a response's language from Accept-Language, and report it in Content-Language."""

from typing import Annotated

from fastapi import Depends, Header, Response

from shared.texts.languages import Language, choose_locale


async def negotiate_language(
    response: Response, accept_language: Annotated[str | None, Header(description="kk, ru or en")] = None
) -> Language:
    """Return the caller's preferred language and set the response headers.

    Use it in routes that return human-readable text.
    """
    language = choose_locale(accept_language)
    response.headers["Content-Language"], response.headers["Vary"] = language, "Accept-Language"
    return language


RequestLanguage = Annotated[Language, Depends(negotiate_language)]
