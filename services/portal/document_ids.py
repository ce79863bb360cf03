"""Names a listed document in a page's URL, so that a link opens the same document after the list has changed."""

import re
from collections.abc import Sequence
from hashlib import sha256

from services.portal.api_client import ApiError
from services.portal.api_types import PrintableDocumentListItem

API_BASE_PATH_PATTERN = re.compile(r"^/api/\w+/v1")
POSITION_PATTERN = re.compile(r"[0-9]{1,9}")


def get_document_id(document: PrintableDocumentListItem) -> str:
    """Applicants and officials read a notice through different APIs, and get the same id for it."""
    path = API_BASE_PATH_PATTERN.sub("", document["href"])
    return f"{document['kind']}-{sha256(path.encode()).hexdigest()[:12]}"


def find_document(documents: Sequence[PrintableDocumentListItem], name: str) -> PrintableDocumentListItem:
    """Return the document with this id. Links of earlier releases name its position instead. Raises ApiError."""
    if POSITION_PATTERN.fullmatch(name):
        found = documents[int(name) :]
    else:
        found = [document for document in documents if get_document_id(document) == name]
    if not found:
        raise ApiError(404, {})
    return found[0]
