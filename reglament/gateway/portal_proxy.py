"""Proxy to the portal. While the portal is down, it shows a short page that reloads automatically."""

from starlette.datastructures import Headers
from starlette.responses import HTMLResponse
from starlette.types import Scope

from reglament.gateway.proxy_http import ServiceProxy
from shared.texts.languages import Language, choose_locale

RETRY_AFTER_SECONDS = 2
"""How long the browser waits before it reloads the page."""
UNAVAILABLE_TEXTS: dict[Language, tuple[str, str]] = {
    "kk": ("Бет сәлден соң ашылады", "Бірдеңе жіберген болсаңыз, бетті қайта жүктеңіз: ол екі рет орындалмайды."),
    "ru": ("Страница вот-вот откроется", "Если вы что-то отправляли, обновите страницу: дважды это не выполнится."),
    "en": ("The page opens in a moment", "If you sent something, reload the page: it won't be done twice."),
}
UNAVAILABLE_PAGE_HTML = (
    '<!doctype html><html lang="{language}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">'
    "<title>{title}</title>{again}</head><body><h1>{title}</h1><p>{hint}</p></body></html>"
)


class PortalProxy(ServiceProxy):
    """Reverse proxy to the portal. Its 503 response is an HTML page, because the callers are browsers."""

    def build_unavailable_response(self, scope: Scope) -> HTMLResponse:
        language = choose_locale(Headers(scope=scope).get("accept-language"))
        title, hint = UNAVAILABLE_TEXTS[language]
        again = f'<meta http-equiv="refresh" content="{RETRY_AFTER_SECONDS}">' if scope["method"] == "GET" else ""
        page = UNAVAILABLE_PAGE_HTML.format(language=language, title=title, hint=hint, again=again)
        return HTMLResponse(page, 503, {"Retry-After": str(RETRY_AFTER_SECONDS), "Cache-Control": "no-store"})
