"""A connector for E-sobes, the records of social assistance. It keeps one file per case of who was given what.

The agency needs the `benefits` permission. A real connector writes to the database of E-sobes instead.
"""

import json
from pathlib import Path

import httpx
from agency_client import API_PREFIX, AgencyClient, Json, run_connector

RECORDS_FOLDER = Path("benefits")
CHANGES = (
    "case.ended",
    "case.reopened",
    "grant.stopped",
    "grant.resumed",
    "grant.recalculated",
    "grant.replaced",
    "grant.reinstated",
    "person.erased",
)


def handle_event(client: AgencyClient, event: Json) -> None:
    """Replace the case's record with what Reglament says now. That also deletes an erased person."""
    if event["type"] not in [f"reglament.{change}.v1" for change in CHANGES]:
        return
    record, number = RECORDS_FOLDER / f"{event['subject']}.json", event["data"]["number"]
    record.unlink(missing_ok=True)
    try:
        benefits = list(client.iter_items(f"{API_PREFIX}/cases/{event['subject']}/benefits"))
    except httpx.HTTPStatusError as error:
        # An erasure is passed on even after the agency has lost the procedure or the right.
        if event["type"] != "reglament.person.erased.v1" or error.response.status_code not in (403, 404):
            raise
        benefits = []
    if benefits:
        RECORDS_FOLDER.mkdir(exist_ok=True)
        content = {"number": number, "benefits": benefits}
        record.write_text(json.dumps(content, ensure_ascii=False, indent=2), encoding="utf-8")
    print(f"{number}: recipients on record: {len(benefits)}")


if __name__ == "__main__":
    run_connector(handle_event, "Keep a record of who was given what under ./benefits.")
