"""The hints that targeted assistance has in its `words.yaml`."""

from reglament.demo.people import make_valid_iin_or_bin
from tests.journeys.installation import Installation, Json
from tests.journeys.successors import INTAKE, Chain
from tests.journeys.targeted_assistance import ACTS, prepare_assistance
from tests.support.law_today import local_time

BIRTH_DATE_HINT = "The IIN's first digits differ from the date of birth."


async def fetch_command(chain: Chain, official: str, service: str, name: str, item: str | None = None) -> Json:
    commands = await chain.get(official, f"/api/{service}/v1/applications/{chain.application}/commands")
    return next(command for command in commands if (command["name"], command["item"]) == (name, item))


def list_household_rows(form: Json) -> list[Json]:
    rows = form["properties"]["answers"]["properties"]["household"]
    return rows.get("existing_rows") or [rows["columns"]]


def get_income_hint(form: Json) -> str:
    return str(list_household_rows(form)[0]["properties"]["income"]["description"])


async def test_income_hint_names_the_quarter_before_the_application(installation: Installation) -> None:
    """The family applies on 10 February. The recalculation and the estimate are opened on 30 June."""
    chain = await prepare_assistance(installation, "income-months")
    await chain.play(*ACTS[:-1])
    report = await fetch_command(chain, "executor", "expertise", "file-report")
    await chain.play(ACTS[-1])
    correction = await fetch_command(chain, "executor", "expertise", "correct-report", "income")
    await chain.decide("2026-02-12")
    await chain.driver.stage.move_demo_clock(local_time("2026-06-30 10:00"))
    recalculation = await fetch_command(chain, "head", "commission", "recalculate-benefit")
    for command in (report, correction, recalculation):
        assert "all three months: October 2025, November 2025, December 2025." in get_income_hint(command["form"])
    guide = await chain.get("clerk", f"{INTAKE}/procedures/income-months/targeted-assistance/guide")
    assert "all three months: January 2026, February 2026, March 2026." in get_income_hint(guide["estimate_form"])


async def test_officials_are_told_whose_iin_begins_with_another_date(installation: Installation) -> None:
    """Aigul's IIN has her date of birth, Dana's has another date, and Erlan's has none."""
    chain = await prepare_assistance(installation, "other-birth-date")
    await chain.play(ACTS[0])
    digits_by_name = {"Aigul": "86110240001", "Dana": "12042760001", "Erlan": "06990950001"}
    household = [{"number": make_valid_iin_or_bin(digits), "name": name} for name, digits in digits_by_name.items()]
    own = chain.driver.applicant.number
    dates = {"household.1.born": f"19{own[:2]}-{own[2:4]}-{own[4:6]}", "household.3.born": "2022-04-27"}
    path = f"{INTAKE}/applications/{chain.application}"
    await chain.send("clerk", f"{path}/corrections", reason="Mistyped", household=household, project=dates)
    assert (await chain.get("clerk", f"{path}/receipt"))["warning"].startswith(f"Dana: {BIRTH_DATE_HINT}")

    await chain.play(*ACTS[1:-1])
    rows = list_household_rows((await fetch_command(chain, "executor", "expertise", "file-report"))["form"])
    assert [row["title"] for row in rows if BIRTH_DATE_HINT in row["description"]] == ["Dana"]

    await chain.play(ACTS[-1])
    grant = await fetch_command(chain, "head", "commission", "grant-service")
    [warning] = [line["value"] for line in grant["says"] if line["name"] == "other_birth_date"]
    assert warning.startswith(f"Dana: {BIRTH_DATE_HINT}")
