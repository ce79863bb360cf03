"""Tests that typical mistakes of a first-time regulation author are rejected before a case can get stuck."""

import shutil
from pathlib import Path

import pytest

from services.intake.regulations.lint.report import load_procedures_for_lint
from shared.procedure.editions import InvalidRegulation, load_editions_from_act_folder

INVENTED_ACTS_DIR = Path(__file__).parents[1] / "reglament"
WELL_PERMIT_FILE = "ertis-2025/well.yaml"
CARER_BENEFIT_FILE = "ertis-2025/carer.yaml"
GUEST_HOUSE_FILE = "mysal-2023/guest-house.yaml"
DETERMINE_STEP = "{kind: determine, role: head, after: [inspection]}"
MISTAKES = [
    (GUEST_HOUSE_FILE, "[notify.refused]", "[notify.refused, fee.done]", "fee.missed, .* the case cannot continue"),
    (
        WELL_PERMIT_FILE,
        "[notify.refused], outcome: refused",
        "[notify.refused], outcome: decision",
        "ends as decision, which isn't",
    ),
    (
        WELL_PERMIT_FILE,
        "ends:",
        "ends:\n  - {after: [inspection.negative], outcome: refused, assumed: true}",
        "ends as refused",
    ),
    (WELL_PERMIT_FILE, "after: [notify.granted]", "after: [determine.granted]", "the applicant isn't told"),
    (WELL_PERMIT_FILE, "until: [check.refused, determine]", "until: [notify]", "could be withdrawn after the decision"),
    (
        WELL_PERMIT_FILE,
        "kind: check, role: executor, after: [register]",
        "kind: check, role: executor",
        "never comes before",
    ),
    (WELL_PERMIT_FILE, "actor: ertis-basin", "actor: basin", "unknown party basin; .* ertis-basin"),
    (WELL_PERMIT_FILE, "listed: [ertis-centre", "listed: [centre", "participants.listed.0: unknown party centre"),
    (WELL_PERMIT_FILE, "office: [ertis-centre, provider]", "office: ertis-centre", r"as a list: \[ertis-centre\]"),
    (
        WELL_PERMIT_FILE,
        "office: [ertis-centre, provider]",
        "office: [ertis-centre]",
        "online applications are registered at the provider",
    ),
    (
        WELL_PERMIT_FILE,
        "term: {working_days: 2}, from: {first: inspection}",
        "until: {moment: day}",
        "only a list of people",
    ),
    (CARER_BENEFIT_FILE, "times: 12", "times: 12, within: {months: 1}", "let the form ask for happened_on"),
    (CARER_BENEFIT_FILE, "times: 12", 'times: 12, day: "02-30"', "02-30 does not occur in every year"),
    (CARER_BENEFIT_FILE, "refusal_grounds:\n", "refusal_grounds: []\n#", "no application could be refused"),
    (CARER_BENEFIT_FILE, "assistance", "extract", "result: write one of: decision, assistance"),
    (GUEST_HOUSE_FILE, "required: false", "required: true", "fee-receipt is brought later"),
    (
        WELL_PERMIT_FILE,
        DETERMINE_STEP,
        "{code: visa, kind: determine, role: executor, after: [inspection]}, {kind: determine, role: head, after: [visa]}",
        "determined only once",
    ),
    ("ertis-2025/act.yaml", '["09:00", "20:00"]', '["20:00", "09:00"]', "the hours must begin before they end"),
]


@pytest.mark.parametrize(("file", "right", "wrong", "message"), MISTAKES, ids=[m[-1] for m in MISTAKES])
def test_mistake_is_reported_with_its_file_and_line(
    file: str, right: str, wrong: str, message: str, tmp_path: Path
) -> None:
    path = tmp_path / file
    shutil.copytree((INVENTED_ACTS_DIR / file).parent, path.parent)
    path.write_text(path.read_text().replace(right, wrong))
    with pytest.raises(InvalidRegulation, match=message) as refused:
        load_editions_from_act_folder(path.parent)
    assert all(error.line and error.path == path for error in refused.value.errors)


def test_act_accepted_by_earlier_release_still_loads_but_fails_lint(tmp_path: Path) -> None:
    folder = shutil.copytree(INVENTED_ACTS_DIR / "mysal-2023", tmp_path / "act")
    path = folder / "market-stall.yaml"
    path.write_text(path.read_text().replace("notify.granted", "determine.granted"))
    assert len(load_editions_from_act_folder(folder)) == 2
    with pytest.raises(InvalidRegulation, match="the applicant isn't told"):
        load_procedures_for_lint(folder)
