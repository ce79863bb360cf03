"""A recipient's duty can depend only on a yes-no field."""

import pytest

from shared.procedure.benefit_checks import check_benefit_definitions
from shared.procedure.editions import load_all_editions


@pytest.mark.parametrize(("field", "faults"), [("conditional", 0), ("refused_work_on", 1), ("unknown", 1)])
def test_duty_depends_only_on_a_yes_no_field(field: str, faults: int) -> None:
    procedure = load_all_editions()["social-code-2026/targeted-assistance"].edition.procedure
    assert procedure.gives
    duty = procedure.gives.duties[0].model_copy(update={"only_if": field})
    changed = procedure.model_copy(update={"gives": procedure.gives.model_copy(update={"duties": (duty,)})})
    assert len(list(check_benefit_definitions(changed))) == faults
