"""The demo's code stays out of a real installation. `test_real_installation.py` checks a running one."""

from tests.architecture.sources import is_within_packages, list_sources

DEMO_MODULES = ("reglament.demo", "reglament.embedded.demo_commands")


def test_only_two_modules_reach_into_the_demo():
    outside = (s for s in list_sources("reglament", "deploy") if not is_within_packages(s.module, *DEMO_MODULES))
    importers = {s.module for s in outside if any(is_within_packages(name, *DEMO_MODULES) for name in s.imports())}
    assert importers == {"reglament.cli", "reglament.service_apps"}
