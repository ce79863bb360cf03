"""Downloads the documents of a case."""

from io import BytesIO
from zipfile import ZipFile

from reglament.client.client import Client
from tests.journeys.available_commands import build_headers
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import StepwiseDriver


async def download(reader: Client, path: str) -> bytes:
    response = await reader.http.get(path, headers=build_headers(reader))
    assert response.content.startswith(b"%PDF")
    return response.content


async def download_case_file(installation: Installation, reader: Client, case: StepwiseDriver) -> dict[str, bytes]:
    headers = {"Cookie": f"session={reader.token}; language=en", "Accept-Language": "en"}
    response = await installation.http.get(f"/cases/{case.application}/file.zip", headers=headers)
    assert response.status_code == 200, response.text
    with ZipFile(BytesIO(response.content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}
