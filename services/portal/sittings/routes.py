"""The routes of a sitting's pages."""

from services.portal.sittings.page import (
    commission_sitting_page,
    download_protocol,
    download_signatures_scan,
    sittings_page,
)
from services.portal.sittings.results import submit_sitting_results
from services.portal.visit import PageRoute

ROUTES: tuple[PageRoute, ...] = (
    ("/sittings", sittings_page, ()),
    ("/sittings/{sitting:uuid}", commission_sitting_page, ()),
    ("/sittings/{sitting:uuid}/results", submit_sitting_results, ("POST",)),
    ("/sittings/{sitting:uuid}/paper", download_protocol, ()),
    ("/sittings/{sitting:uuid}/documents/{digest}", download_signatures_scan, ()),
)
