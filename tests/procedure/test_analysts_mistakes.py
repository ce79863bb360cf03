"""What somebody gets wrong who writes a permit or a benefit for the first time is refused before any case can stand still."""

import shutil
from pathlib import Path

import pytest

from services.intake.lint.report import texts
from shared.procedure.editions import InvalidRegulation, load_act

INVENTED = Path(__file__).parents[1] / "reglament"
WELL, CARER, HOUSE = "ertis-2025/well.yaml", "ertis-2025/carer.yaml", "mysal-2023/guest-house.yaml"
DECIDES = "{kind: determine, role: head, after: [inspection]}"
MISTAKES = [
    (HOUSE, "[notify.refused]", "[notify.refused, fee.done]", "fee.missed, .* the case cannot continue"),
    (
        WELL,
        "[notify.refused], outcome: refused",
        "[notify.refused], outcome: decision",
        "ends as decision, which isn't",
    ),
    (WELL, "ends:", "ends:\n  - {after: [inspection.negative], outcome: refused, assumed: true}", "ends as refused"),
    (WELL, "after: [notify.granted]", "after: [determine.granted]", "the applicant isn't told"),
    (WELL, "until: [check.refused, determine]", "until: [notify]", "could be withdrawn after the decision"),
    (WELL, "kind: check, role: executor, after: [register]", "kind: check, role: executor", "never comes before"),
    (WELL, "actor: ertis-basin", "actor: basin", "unknown party basin; .* ertis-basin"),
    (WELL, "listed: [ertis-centre", "listed: [centre", "participants.listed.0: unknown party centre"),
    (WELL, "office: [ertis-centre, provider]", "office: ertis-centre", r"as a list: \[ertis-centre\]"),
    (WELL, "office: [ertis-centre, provider]", "office: [ertis-centre]", "from home is registered at the provider"),
    (WELL, "term: {working_days: 2}, from: {first: inspection}", "until: {moment: day}", "only a list of people"),
    (CARER, "times: 12", "times: 12, within: {months: 1}", "let the form ask for happened_on"),
    (CARER, "times: 12", 'times: 12, day: "02-30"', "02-30 does not occur in every year"),
    (CARER, "refusal_grounds:\n", "refusal_grounds: []\n#", "nobody could be refused"),
    (CARER, "assistance", "extract", "result: write one of: decision, assistance"),
    (HOUSE, "required: false", "required: true", "fee-receipt is brought later"),
    (
        WELL,
        DECIDES,
        "{code: visa, kind: determine, role: executor, after: [inspection]}, {kind: determine, role: head, after: [visa]}",
        "determined only once",
    ),
    ("ertis-2025/act.yaml", '["09:00", "20:00"]', '["20:00", "09:00"]', "the hours must begin before they end"),
]


@pytest.mark.parametrize(("file", "right", "wrong", "said"), MISTAKES, ids=[m[-1] for m in MISTAKES])
def test_a_mistake_is_told_with_its_line(file: str, right: str, wrong: str, said: str, tmp_path: Path) -> None:
    path = tmp_path / file
    shutil.copytree((INVENTED / file).parent, path.parent)
    path.write_text(path.read_text().replace(right, wrong))
    with pytest.raises(InvalidRegulation, match=said) as refused:
        load_act(path.parent)
    assert all(error.line and error.path == path for error in refused.value.errors)


def test_an_act_that_an_earlier_release_ran_still_loads_and_lint_tells_its_mistake(tmp_path: Path) -> None:
    folder = shutil.copytree(INVENTED / "mysal-2023", tmp_path / "act")
    path = folder / "market-stall.yaml"
    path.write_text(path.read_text().replace("notify.granted", "determine.granted"))
    assert len(load_act(folder)) == 2
    with pytest.raises(InvalidRegulation, match="the applicant isn't told"):
        texts(folder)
