"""The simulation's model would repeat the product's mistakes if it used the product's code."""

import sys

from tests.architecture.sources import ROOT, Source, is_within_packages, list_sources

OWN_MODULES = ("tests.simulation.model", "tests.simulation.violations")


def test_model_of_entitlement_imports_only_the_standard_library():
    sources = list_sources("tests/simulation/model")
    assert sources
    imports = {
        name for source in (*sources, Source(ROOT / "tests/simulation/violations.py")) for name in source.imports()
    }
    assert {name for name in imports if not is_within_packages(name, *OWN_MODULES, *sys.stdlib_module_names)} == set()
