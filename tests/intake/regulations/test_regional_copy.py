"""Tests of an operator adopting another region's procedure by filling in a form."""

import io
from pathlib import Path
from uuid import uuid4
from zipfile import ZipFile

from shared.identity.roles import Role
from tests.intake.archives import replace_in_file, zip_act
from tests.intake.intake_client import IDEAS_PROCEDURE, PREFIX, IntakeClient, package_body
from tests.intake.regulations.publishing import REGION_DETAILS, get_as_operator, upload_act


async def copy_procedure(counter: IntakeClient, key: str = "", **overrides: object) -> tuple[int, str]:
    """Copy the procedure for the region. Return the HTTP status and the new act's code or the error code."""
    headers = {"Idempotency-Key": key or str(uuid4())}
    response = await counter.post(
        f"/procedures/{IDEAS_PROCEDURE}/takeover", REGION_DETAILS | overrides, Role.OPERATOR, provider=None, **headers
    )
    return response.status_code, response.json().get("code") or response.json()["id"]


class TestCopyingAProcedure:
    async def test_copied_procedure_accepts_applications_immediately(self, counter: IntakeClient) -> None:
        assert await copy_procedure(counter) == (200, "abai-2019")
        body = package_body(procedure="abai-2019/new-business-ideas")
        registered = await counter.post("/applications", body, provider="abai")
        assert registered.status_code == 201, registered.text
        details = await counter.get(f"/applications/{registered.json()['id']}", provider="abai")
        assert details.json()["number"] == "ABA/2019/000001"

    async def test_provider_without_an_english_name_gets_the_russian_one(self, counter: IntakeClient) -> None:
        assert await copy_procedure(counter, name={"kk": "Басқарма", "ru": "Управление"}) == (200, "abai-2019")
        response = await counter.get("/procedures/abai-2019/new-business-ideas")
        assert response.json()["provider_title"]["en"] == "Управление"

    async def test_copied_acts_archive_marks_lines_for_review(self, counter: IntakeClient) -> None:
        await copy_procedure(counter)
        archive = await counter.get("/acts/abai-2019/archive", Role.OPERATOR, provider=None)
        files = ZipFile(io.BytesIO(archive.content))
        assert sorted(files.namelist()) == ["act.yaml", "new-business-ideas.yaml", "words/words.yaml"]
        assert "documents: # taken over" in files.read("new-business-ideas.yaml").decode()
        assert "Дорожная карта" not in files.read("words/words.yaml").decode()

    async def test_copied_procedure_can_be_copied_again(self, counter: IntakeClient) -> None:
        await copy_procedure(counter)
        again = REGION_DETAILS | {"code": "ulytau-2019", "prefix": "ULT"}
        path = "/procedures/abai-2019/new-business-ideas/takeover"
        assert (await counter.post(path, again, Role.OPERATOR, provider=None)).status_code == 200

    async def test_copying_is_idempotent_by_key_and_refuses_an_existing_act(self, counter: IntakeClient) -> None:
        assert await copy_procedure(counter, "once") == await copy_procedure(counter, "once") == (200, "abai-2019")
        assert await copy_procedure(counter) == (422, "act-there")

    async def test_copy_with_another_providers_number_prefix_is_refused(self, counter: IntakeClient) -> None:
        assert await copy_procedure(counter, prefix="KRG") == (422, "letters-taken")
        assert (await counter.client.get(f"{PREFIX}/procedures/abai-2019/new-business-ideas")).status_code == 404

    async def test_copy_whose_code_implies_an_existing_provider_is_refused(self, counter: IntakeClient) -> None:
        await copy_procedure(counter)
        assert await copy_procedure(counter, code="abai-2020", prefix="SOC") == (422, "provider-there")

    async def test_copy_command_is_available_only_to_the_operator(self, counter: IntakeClient) -> None:
        offered = {
            role: await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands", role, provider=None)
            for role in (Role.OPERATOR, Role.HEAD)
        }
        names = {role: [command["name"] for command in response.json()] for role, response in offered.items()}
        assert names == {Role.OPERATOR: ["take-over-act"], Role.HEAD: []}


async def copy_assistance_act(counter: IntakeClient) -> None:
    extra_fields = {
        "also": ["memorial-days"],
        "units": "Ақсуат / Аксуат\r\n\r\nҚызыл кесік",
        "offices": {"akimat": REGION_DETAILS["name"]},
    }
    response = await counter.post(
        "/procedures/sozak-2015/hardship/takeover", REGION_DETAILS | extra_fields, Role.OPERATOR, provider=None
    )
    assert response.status_code == 200, response.text


class TestSocialAssistanceOfAnotherDistrict:
    async def test_copied_district_gets_its_own_settlements_and_akimat(self, counter: IntakeClient) -> None:
        await copy_assistance_act(counter)
        offices = {post["provider"] for post in await get_as_operator(counter, "/posts") if "akim" in post["provider"]}
        offices -= {"akim/ulgi-district-bastau", "akim/sample-district-village"}  # The example and the template
        assert offices == {"akim/abai-aqsuat", "akim/abai-qyzyl-kesik", "abai-akimat"}

    async def test_act_cannot_be_published_with_another_districts_office_codes(
        self, counter: IntakeClient, tmp_path: Path
    ) -> None:
        await copy_assistance_act(counter)
        archive = await counter.get("/acts/abai-2019/archive", Role.OPERATOR, provider=None)
        ZipFile(io.BytesIO(archive.content)).extractall(tmp_path)
        assert (await upload_act(counter, zip_act(tmp_path))).status_code == 201
        replace_in_file(tmp_path / "act.yaml", "abai-aqsuat:", "taukent:")
        refused = (await upload_act(counter, zip_act(tmp_path))).json()
        assert (refused["code"], "akim/taukent" in refused["title"]) == ("office-taken", True)

    async def test_regional_minimum_is_missing_until_entered_and_can_be_corrected(self, counter: IntakeClient) -> None:
        async def get_figures() -> dict[str, tuple[str | None, str | None]]:
            [act] = [act for act in await get_as_operator(counter, "/acts") if act["code"] == "abai-2019"]
            return {f["code"]: (f["tenge"], f["lacking_from"]) for f in act["figures"]}

        await copy_assistance_act(counter)
        assert await get_figures() == {"mci": ("2525.00", None), "regional-minimum": (None, "2019-01-01")}
        for tenge in ("3000", "30000"):
            body = {"figure": "regional-minimum", "since": "2019-01-01", "tenge": tenge, "source": "Статистика"}
            await counter.post(
                "/acts/abai-2019/figures", body | {"change_confirmed": True}, Role.OPERATOR, provider=None
            )
        assert (await get_figures())["regional-minimum"] == ("30000.00", None)


async def test_form_shows_the_previous_figure_and_has_a_large_change_confirmed(counter: IntakeClient) -> None:
    """The MCI of 2019 is 2,525 tenge, and a quarter more is 3,156.25."""

    async def enter(tenge: str, is_confirmed: bool) -> str | None:
        body = {"figure": "mci", "since": "2019-12-01", "tenge": tenge, "source": "-", "change_confirmed": is_confirmed}
        code: str | None = (
            (await counter.post("/acts/sozak-2015/figures", body, Role.OPERATOR, provider=None)).json().get("code")
        )
        return code

    commands = (await counter.get("/procedures/sozak-2015/hardship/commands", Role.OPERATOR, provider=None)).json()
    command = next(command for command in commands if command["item"] == "mci")
    assert command["says"][-1]["value"] == "2525.00"
    assert command["form"]["properties"]["change_confirmed"]["shown_after"] == "large-change-of-figure"
    assert [await enter(tenge, False) for tenge in ("252.50", "3156.26")] == ["large-change-of-figure"] * 2
    assert (await enter("3156.25", False), await enter("25250", True)) == (None, None)


async def test_figure_before_the_first_known_one_is_compared_with_it(counter: IntakeClient) -> None:
    body = {"figure": "mci", "since": "2000-01-01", "tenge": "999999", "source": "-"}
    response = await counter.post("/acts/sozak-2015/figures", body, Role.OPERATOR, provider=None)
    assert response.json()["code"] == "large-change-of-figure"


async def test_figure_needs_a_plausible_year_and_a_source(counter: IntakeClient) -> None:
    for since, source, expected_word in (("0026-01-01", " ", "early"), ("2206-01-01", "x" * 301, "late")):
        body = {"figure": "mci", "since": since, "tenge": "4325", "source": source}
        response = await counter.post("/acts/sozak-2015/figures", body, Role.OPERATOR, provider=None)
        day, text = response.json()["errors"]
        assert (day["what"], text["pointer"]) == (f"The date is too {expected_word}", "/source")
