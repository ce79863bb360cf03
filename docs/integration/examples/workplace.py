"""A connector for the regional workplace. It saves each filed application, with its files, in a folder of its own.

The agency needs the permission `applications`. A real connector hands the application to the workplace instead.
"""

import json
import shutil
from pathlib import Path

import httpx
from agency_client import API_PREFIX, AgencyClient, Json, run_connector

APPLICATIONS_FOLDER = Path("applications")


def handle_event(client: AgencyClient, event: Json) -> None:
    if event["type"] not in ("reglament.case.registered.v1", "reglament.person.erased.v1"):
        return
    # The event does not say who was erased. Delete the whole copy, and read again what is left.
    folder = APPLICATIONS_FOLDER / event["subject"]
    if folder.exists():
        shutil.rmtree(folder)
    try:
        application = client.get(f"{API_PREFIX}/cases/{event['subject']}/application")
    except httpx.HTTPStatusError as error:
        is_erasure = event["type"] == "reglament.person.erased.v1"
        if error.response.status_code != 404 and not (is_erasure and error.response.status_code == 403):
            raise
        print(f"{event['data']['number']}: no copy is kept")
        return
    save_application(client, application, folder)
    print(f"{application['number']}: saved in {folder}")


def save_application(client: AgencyClient, application: Json, folder: Path) -> None:
    folder.mkdir(parents=True)
    (folder / "application.json").write_text(json.dumps(application, ensure_ascii=False, indent=2), encoding="utf-8")
    if application["form"]:
        client.download(application["form"], folder, "form")
    for document in application["documents"]:
        for place, path in enumerate(document["files"], 1):
            client.download(path, folder, f"{document['code']}-{place}")


if __name__ == "__main__":
    run_connector(handle_event, "Save each filed application with its documents under ./applications.")
