"""The portal's style sheet and script, each joined from the files in `static` and served as one cached file."""

import gzip
import re
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

STATIC_DIR = Path(__file__).parent / "static"
FILE_STEMS_BUNDLED_FIRST = ("portal", "frame", "panels", "fields", "buttons", "tables")
"""The names, without suffix, of the files that start the CSS or JavaScript bundle. The other files depend on them."""
INDENTATION_AND_COMMENTS_PATTERN = re.compile(r"^ +|^/\*.*\*/\n|^//.*\n", re.MULTILINE)
CACHE_FOREVER_HEADER_VALUE = "public, max-age=31536000, immutable"


def read_minified(path: Path) -> str:
    """Return the text of a template, style sheet or script without its indentation and comment lines."""
    return INDENTATION_AND_COMMENTS_PATTERN.sub("", path.read_text())


@dataclass(frozen=True)
class StaticAssetBundle:
    """The portal's CSS or JavaScript bundle: all static files with one suffix, served as one file.

    Its URL contains a hash of its content, so that a browser can cache it until it changes.
    """

    suffix: str
    media_type: str

    @cached_property
    def content(self) -> bytes:
        base_files = [STATIC_DIR / f"{stem}{self.suffix}" for stem in FILE_STEMS_BUNDLED_FIRST]
        files = dict.fromkeys([*base_files, *sorted(STATIC_DIR.glob(f"*{self.suffix}"))])
        return "".join(read_minified(file) for file in files if file.exists()).encode()

    @cached_property
    def compressed_content(self) -> bytes:
        return gzip.compress(self.content, mtime=0)

    @cached_property
    def url(self) -> str:
        return f"/static/{sha256(self.content).hexdigest()[:12]}{self.suffix}"

    async def serve(self, request: Request) -> Response:
        """Return the file. If the URL has an outdated fingerprint, as on a page loaded before an upgrade, forbid caching."""
        headers = {
            "Cache-Control": CACHE_FOREVER_HEADER_VALUE if request.url.path == self.url else "no-store",
            "Vary": "Accept-Encoding",
        }
        if "gzip" not in request.headers.get("accept-encoding", ""):
            return Response(self.content, headers=headers, media_type=self.media_type)
        headers["Content-Encoding"] = "gzip"
        return Response(self.compressed_content, headers=headers, media_type=self.media_type)


STYLE_SHEET = StaticAssetBundle(".css", "text/css")
SCRIPT = StaticAssetBundle(".js", "text/javascript")
STATIC_ROUTES = tuple(Route(f"/static/{{fingerprint}}{file.suffix}", file.serve) for file in (STYLE_SHEET, SCRIPT))
