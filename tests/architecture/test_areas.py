"""An area imports only the areas that are listed before it."""

import pytest

from tests.architecture.sources import ROOT, is_within_packages, list_sources

AREAS_BY_FOLDER = {
    "services/intake": ("identity", "regulations", "cases", "disputes", "offices", "agencies"),
    "services/commission": ("body", "benefits", "contract", "sitting", "payments", "decisions", "waiting"),
    "shared/case": ("people", "deadlines", "delivery", "money", "disputes", "obligations"),
}
pytestmark = pytest.mark.parametrize(("folder", "areas"), AREAS_BY_FOLDER.items(), ids=list(AREAS_BY_FOLDER))


def test_every_subpackage_is_an_area(folder, areas):
    paths = [source.path.relative_to(ROOT / folder) for source in list_sources(folder)]
    assert {path.parts[0] for path in paths if len(path.parts) > 1} == set(areas)


def test_area_imports_no_later_area(folder, areas):
    packages = [f"{folder}/{area}".replace("/", ".") for area in areas]
    violations = [
        f"{source}: {name}"
        for position, area in enumerate(areas)
        for source in list_sources(f"{folder}/{area}")
        for name in source.imports()
        if is_within_packages(name, *packages[position + 1 :])
    ]
    assert violations == []
