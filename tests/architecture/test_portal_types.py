"""The portal's values keep their types, so that mypy sees a renamed field of the API."""

from tests.architecture.sources import list_sources

FILES_WITH_ANY = {
    "services/portal/api_client.py",  # decodes JSON, and passes arguments on to httpx
    "services/portal/api_types.py",  # has the fields that the API itself leaves open
    "services/portal/form_signing.py",  # returns whatever was signed
    "services/portal/form_types.py",  # names the open-ended values of forms
    "services/portal/http_client.py",  # replaces a property of httpx
}


def test_only_the_listed_files_use_any() -> None:
    sources = list_sources("services/portal", containing="Any")
    assert {str(s) for s in sources if "typing.Any" in s.imports() or "typing.Any" in s.text} == FILES_WITH_ANY
