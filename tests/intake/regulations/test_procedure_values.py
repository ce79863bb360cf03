"""Tests of confirming and amending a region's own amounts, time limits, documents and requisites."""

import io
import json
import re
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest
from httpx import Response

from services.intake.regulations.act.commands import CopyLegalActForRegion
from services.intake.regulations.act.regional_copy import write_regional_copy_of_act
from services.intake.regulations.act.values.changes import (
    apply_requested_values_to_procedure,
    drop_keys_specific_to_original_act,
)
from services.intake.regulations.act.values.commands import ProcedureValues, SettlementsValue
from services.intake.regulations.act.values.current import dump_editable_settings
from services.intake.regulations.act.values.files import write_regional_values_into_copied_act
from services.intake.regulations.act.values.settlements import update_settlements
from services.intake.regulations.act.yaml_files import update_yaml_text
from shared.documents.published import load_act_document_settings
from shared.identity.roles import Role
from shared.procedure.basics import TrilingualName
from shared.procedure.editions import PublishedEdition, list_procedure_files
from shared.texts.strict_yaml import load_yaml
from tests.intake.archives import copy_act, zip_act
from tests.intake.intake_client import BIN, IDEAS_PROCEDURE, IntakeClient, package_body
from tests.intake.regulations.publishing import REGION_DETAILS, count_published_events, get_as_operator, upload_act

HARDSHIP = "sozak-2015/hardship"
TEMPLATES = sorted(path.parent for path in (Path(__file__).parents[3] / "shared/regulations").glob("*/act.yaml"))
TEMPLATES_PLACES_AND_DECISIONS = re.compile(
    "sozak|соза[кқ]|karaganda|[кқ]ара[гғ]анд|atyrau|атырау|shymkent|шымкент|ulgi|улги|үлгі (ауд|обл|қал)|south.kazakh"
    "|южно-каз|maslikhat|м[аә]слихат|taukent|таукент|bastau|село бастау|1995",
    re.IGNORECASE,
)
TITLE = {"kk": "Көмір", "ru": "Уголь", "en": "Coal"}


async def post(counter: IntakeClient, path: str, body: dict[str, Any], **headers: str) -> Response:
    return await counter.post(f"/procedures/{path}", body, Role.OPERATOR, provider=None, **headers)


async def read_file(counter: IntakeClient, act: str, name: str) -> str:
    archive = await counter.get(f"/acts/{act}/archive", Role.OPERATOR, provider=None)
    return ZipFile(io.BytesIO(archive.content)).read(name).decode()


def test_confirming_every_value_of_a_bundled_procedure_changes_nothing(procedures: dict[str, PublishedEdition]) -> None:
    for published in procedures.values():
        data = json.loads(published.text)["procedure"]
        apply_requested_values_to_procedure(
            data, ProcedureValues(**dump_editable_settings(published.edition.procedure, {}))
        )
        assert data == json.loads(published.text)["procedure"]
        drop_keys_specific_to_original_act(data)
        assert apply_requested_values_to_procedure(data, ProcedureValues()).contradictions == ()


def test_other_paragraphs_that_agreed_with_a_time_limit_follow_it(procedures: dict[str, PublishedEdition]) -> None:
    published = procedures[IDEAS_PROCEDURE]
    code = published.edition.procedure.actions[1].code
    values = ProcedureValues(terms={code: {"term": {"days": 4}}})
    action = apply_requested_values_to_procedure(json.loads(published.text)["procedure"], values).actions[1]
    assert {place.term.days for place in action.legal_descriptions if place.term} == {4}


@pytest.mark.parametrize(
    "template", [path for path in TEMPLATES if path.name != "evaluation-2022"], ids=lambda p: p.name
)
def test_own_act_does_not_quote_its_templates_district(template: Path, tmp_path: Path) -> None:
    """Pages and documents take an act's texts from these files. The request has only what the page requires."""
    first, *others = (load_yaml(path.read_text())["code"] for path in list_procedure_files(template))
    own = {"also": others, "units": "Ақсуат", "offices": {"akimat": TITLE}}
    command = CopyLegalActForRegion(**REGION_DETAILS, **own)
    write_regional_copy_of_act(template, first, command, tmp_path)
    write_regional_values_into_copied_act(tmp_path, first, command)
    texts = {path.name: path.read_text() for path in tmp_path.rglob("*.*")}
    assert [
        (name, line)
        for name, text in texts.items()
        for line in text.splitlines()
        if TEMPLATES_PLACES_AND_DECISIONS.search(line)
    ] == []


def test_renamed_settlement_keeps_its_code_and_a_new_one_never_takes_it() -> None:
    current = {"abai-shu": TrilingualName(kk="Шу", ru="Чу", en="Chu"), "abai-old": TrilingualName(**TITLE)}
    typed = SettlementsValue(names="Шу!\nЖаңа Шу / Новый Чу / Chu\nАқсуат")
    assert {code: names.kk for code, names in update_settlements(current, typed, "abai").items()} == {
        "abai-shu-2": "Шу!",
        "abai-shu": "Жаңа Шу",
        "abai-aqsuat": "Ақсуат",
    }


class TestEditingYaml:
    TEXT = """# The district's act
gives: # by category
  - {code: a, mci: "15"} # §1
  # the second is disputed
  - code: b
    mci: 1.5
  - code: c
    title: |
      long

total: {days: 3}
"""

    def test_only_changed_entries_are_rewritten(self) -> None:
        data = {"gives": [{"code": "a", "mci": "20"}, {"code": "b", "tenge": "7"}, {"code": "d"}], "asks": {"mci": "3"}}
        assert update_yaml_text(self.TEXT, data) == (
            "# The district's act\ngives: # by category\n  - {code: a, mci: '20'} # §1\n  # the second is disputed\n"
            "  - code: b\n    tenge: '7'\n  - {code: d}\nasks: {mci: '3'}\n"
        )

    def test_changing_an_anchored_value_leaves_its_aliases_as_they_were(self) -> None:
        data = {"a": {"days": 5}, "b": {"days": 3}}
        assert load_yaml(update_yaml_text("a: &term {days: 3}\nb: *term\n", data)) == data


class TestChecking:
    async def test_values_are_shown_in_words_with_tenge_and_findings(self, counter: IntakeClient) -> None:
        shown = await get_as_operator(counter, f"/procedures/{HARDSHIP}/values")
        assert (shown["amendable"], shown["values"]["gives"]["low-income"]["mci"]) == (False, "15")
        assert shown["lines"]["gives/low-income"]["tenge"] == "37875.00"  # 15 × 2,525 in 2019
        values = {
            "gives": {"low-income": {"mci": "20,5", "paragraph": "п. 7.2"}},
            "total": {"term": {"working_days": 8}},
        }
        body = {"values": values, "takeover": True, "since": "2026-02-01"}
        checked = (await post(counter, f"{HARDSHIP}/values/checks", body)).json()
        line = checked["lines"]["gives/low-income"]
        assert (line["says"], line["tenge"]) == ("20.5\xa0MCI, per family", "88662.50")  # 20.5 × 4,325
        assert checked["values"]["gives"]["low-income"]["paragraph"] == "§7.2"
        assert "add up to 11–31 working days" in checked["lines"]["total"]["findings"][0]

    async def test_wrong_values_are_refused_at_their_fields(self, counter: IntakeClient) -> None:
        current = (await get_as_operator(counter, f"/procedures/{HARDSHIP}/values"))["values"]
        benefits, grounds = current["gives"], current["refusal_grounds"]
        for values, pointer, code in (
            ({"gives": {"cattle": {"mci": "1,500"}}}, "gives/cattle/mci", "ambiguous-multiple"),
            ({"gives": {"cattle": {"mci": "0"}}}, "gives/cattle/mci", None),
            ({"gives": {"cattle": {"mci": "NaN"}}}, "gives/cattle/mci", "invalid-multiple"),
            ({"gives": {"catle": None}}, "gives/catle", "value-not-in-procedure"),
            ({"means": {"paragraph": "2026"}}, "means/paragraph", "invalid-paragraph"),
            ({"gives": {"cattle": {"mci": "1", "tenge": "5"}}}, "gives/cattle", "value-needs-one-amount"),
            ({"gives": {"cattle": {"times": 3}}}, "gives/cattle", "value-contradicts-procedure"),
            ({"gives": {"catle": {"mci": "1"}}}, "gives/catle/title", "value-needs-title"),
            ({"gives": dict.fromkeys(benefits)}, "gives", "last-benefit-removed"),
            ({"refusal_grounds": dict.fromkeys(grounds)}, "refusal_grounds", "last-ground-removed"),
            ({"refusal_grounds": {"own": {}}}, "refusal_grounds/own/title", "value-needs-title"),
            ({"units": {"names": " "}}, "units", "last-settlement-removed"),
            ({"asks": {"mci": "1"}}, "asks", "value-not-in-procedure"),
            ({"terms": {"register": {"term": {"days": 1}}}}, "terms/register", "value-not-in-procedure"),
            ({"means": {"paragraph": "nine"}}, "means/paragraph", "invalid-paragraph"),
            (
                {"requisites": {"complaints": {"signatory": "A"}}},
                "requisites/complaints/signatory",
                "value-not-in-procedure",
            ),
            ({"requisites": {"provider": {"bin": "100140000004"}}}, "requisites/provider/bin", "wrong-check-digit"),
        ):
            [error] = (await post(counter, f"{HARDSHIP}/values/checks", {"values": values})).json()["errors"]
            assert (error["pointer"], error.get("code")) == (f"/values/{pointer}", code)

    async def test_built_in_act_cannot_be_amended(self, counter: IntakeClient) -> None:
        refused = await post(counter, f"{HARDSHIP}/amendments", {"values": {"gives": {"cattle": {"mci": "1"}}}})
        assert (refused.status_code, refused.json()["code"]) == (409, "act-not-amendable")


async def test_takeover_publishes_the_regions_values_without_the_originals_contradictions(
    counter: IntakeClient,
) -> None:
    values = (await get_as_operator(counter, f"/procedures/{HARDSHIP}/values"))["values"]
    values["gives"] |= {"hiv": None, "coal": {"title": TITLE, "tenge": "50 000", "paragraph": "41.2"}}
    values["gives"]["low-income"]["mci"] = "20"
    values["documents"] |= {"proof": None}
    values["terms"]["decision:inquire.asked"]["term"] = {"working_days": 15}
    values["means"]["percent"] = 70
    values["stops"]["death"]["due"] = True
    others = {"also": ["memorial-days"], "also_values": {"memorial-days": {"gives": {"mothers": {"mci": "4"}}}}}
    response = await post(counter, f"{HARDSHIP}/takeover", REGION_DETAILS | others | {"values": values})
    assert response.status_code == 200, response.text
    shown = await get_as_operator(counter, "/procedures/abai-2019/hardship/values")
    tenge = {key: line["tenge"] for key, line in shown["lines"].items()}
    assert (tenge["gives/low-income"], tenge["gives/coal"], "gives/hiv" in tenge) == ("50500.00", "50000.00", False)
    assert (shown["values"]["terms"], shown["values"]["means"]) == (values["terms"], values["means"])
    assert shown["values"]["stops"] == values["stops"]
    text = await read_file(counter, "abai-2019", "hardship.yaml")
    assert ("contradictions" in text, "\ngives:\n" in text, "body: # taken over" in text) == (
        False,
        True,
        True,
    )
    [act] = [act for act in await get_as_operator(counter, "/acts") if act["code"] == "abai-2019"]
    assert not [note for note in act["undecided"] if "§41.2" in note["what"]]
    listed = await get_as_operator(counter, "/procedures/abai-2019/memorial-days/values")
    assert (listed["values"]["gives"]["mothers"]["mci"], "gives" in listed["uncompared"]) == ("4", True)


class TestAmending:
    async def test_texts_grounds_settlements_and_channels_start_a_new_edition(self, counter: IntakeClient) -> None:
        own, text = "abai-2019/hardship", dict.fromkeys(TITLE, "Жители района.\n\nИ их дети: «все» # до 18 лет")
        await post(counter, f"{HARDSHIP}/takeover", REGION_DETAILS | {"units": "Ақсуат / Аксуат / Aksuat\nКиндикти"})
        before = (await counter.get(f"/procedures/{own}", on="2019-12-31")).json()
        ground = {"title": TITLE, "paragraph": "§44.2"}
        values = {
            "refusal_grounds": {"not-resident": None, "no-need": ground, "own": ground},
            "channels": {"online": True},
            "eligibility": {"text": text},
            "units": {"names": "Жаңа Ақсуат / Аксуат / Aksuat\nОйшилик"},
        }
        amended = await post(counter, f"{own}/amendments", {"values": values, "since": "2020-01-01"})
        assert amended.status_code == 200, amended.text
        shown = (await get_as_operator(counter, f"/procedures/{own}/values"))["values"]
        assert [shown["refusal_grounds"].get(code) for code in values["refusal_grounds"]] == [None, ground, ground]
        assert (shown["channels"], shown["eligibility"]) == (values["channels"], values["eligibility"])
        assert [*load_yaml(await read_file(counter, "abai-2019", "act.yaml"))["units"]] == [
            "abai-aqsuat",
            "abai-oishilik",
        ]
        earlier = (await counter.get(f"/procedures/{own}", on="2019-12-31")).json()
        assert (earlier["edition"], earlier["procedure"]) == (before["edition"], before["procedure"])
        assert (await post(counter, f"{own}/amendments", {"values": {"eligibility": None}})).status_code == 200
        assert (await get_as_operator(counter, f"/procedures/{own}/values"))["values"]["eligibility"] is None

    async def test_diagnosis_stays_on_the_public_page(self, counter: IntakeClient) -> None:
        own, diabetes = "abai-2019/hardship", {"kk": "Диабет", "ru": "Диабет", "en": "Diabetes"}
        cited = {"public_title": diabetes, "mci": "5", "paragraph": "9.13"}
        added = {"a": cited, "b": cited, "c": cited | {"paragraph": None}, "d": {"title": diabetes, "mci": "5"}}
        await post(counter, f"{HARDSHIP}/takeover", REGION_DETAILS | {"values": {"gives": added}})
        assert (await get_as_operator(counter, f"/procedures/{own}/values"))["lines"]["gives/d"]["title"] == "Diabetes"

        changes = {"d": {"title": None}, "a": {"mci": "6"}, "hiv": {"mci": "6"}}
        assert (await post(counter, f"{own}/amendments", {"values": {"gives": changes}})).status_code == 200
        shown = await get_as_operator(counter, f"/procedures/{own}/values")
        assert [
            (shown["lines"][f"gives/{code}"]["title"], shown["lines"][f"gives/{code}"]["hint"]) for code in added
        ] == [
            (title, "Diabetes") for title in ("Category of §9.13", "Category no. 1", "Category no. 2", "Category no. 3")
        ]
        assert "Diabetes" not in await read_file(counter, "abai-2019", "hardship.yaml")
        assert shown["values"]["gives"]["hiv"]["public_title"]
        assert (await post(counter, f"{own}/amendments", {"values": shown["values"]})).status_code == 200
        assert (await get_as_operator(counter, f"/procedures/{own}/values"))["lines"] == shown["lines"]

    async def test_new_ceiling_binds_new_cases_while_a_running_case_keeps_its_edition(
        self, counter: IntakeClient
    ) -> None:
        own = "abai-2019/new-business-ideas"
        await post(counter, f"{IDEAS_PROCEDURE}/takeover", REGION_DETAILS)
        running = (await counter.post("/applications", package_body(procedure=own), provider="abai")).json()["id"]
        before = (await counter.get(f"/applications/{running}", provider="abai")).json()["edition"]
        version = (await get_as_operator(counter, f"/procedures/{own}/values"))["version"]
        body = {"values": {"asks": {"mci": "400"}, "compared": True}}  # 1,010,000 tenge; the package asks for 3,000,000
        assert (await post(counter, f"{own}/amendments", body, If_Match=f'"{version}"')).status_code == 200
        assert (await post(counter, f"{own}/amendments", body, If_Match=f'"{version}"')).status_code == 412
        assert (await counter.post("/applications", package_body(procedure=own), provider="abai")).status_code == 422
        assert (await counter.get(f"/applications/{running}", provider="abai")).json()["edition"] == before
        assert (await get_as_operator(counter, f"/procedures/{own}"))["edition"] != before
        assert (await get_as_operator(counter, f"/procedures/{own}/values"))["uncompared"] == {}
        published = await count_published_events(counter)
        assert (await post(counter, f"{own}/amendments", body)).json()["after"] == ""
        assert await count_published_events(counter) == published

    async def test_amendment_keeps_templates_other_requisites_and_comments(
        self, counter: IntakeClient, tmp_path: Path
    ) -> None:
        act = copy_act(tmp_path)
        provider = load_yaml((act / "startups.yaml").read_text())["provider"]["code"]
        (act / "papers").mkdir(exist_ok=True)
        (act / "papers/extract.typ").write_text('#import "house.typ": *\n#show: paper.with("Үзінді")\n= Тобыл\n')
        requisites = f"# from the charter\nproviders:\n  {provider}:\n    provider: {{address: Тобыл 1}}\n"
        (act / "papers/requisites.yaml").write_text(requisites)
        uploaded = await upload_act(counter, zip_act(act))
        assert uploaded.status_code == 201, uploaded.text
        edition = (await get_as_operator(counter, "/procedures/tobyl-2021/startups"))["edition"]
        complaints = {"to": {"kk": "Әкімдік", "ru": "Акимат", "en": "Akimat"}, "address": "Тобыл 2"}
        values = {"requisites": {"provider": {"bin": BIN}, "complaints": complaints}}
        assert (await post(counter, "tobyl-2021/startups/amendments", {"values": values})).status_code == 200
        settings = await load_act_document_settings(await counter.node.begin_unit_of_work(), "tobyl-2021")
        assert settings.requisites[provider]["complaints"].model_dump(exclude_none=True) == complaints
        details = settings.requisites[provider]["provider"]
        assert (details.bin, details.address, "papers/extract.typ" in settings.templates) == (BIN, "Тобыл 1", True)
        assert (await read_file(counter, "tobyl-2021", "papers/requisites.yaml")).startswith("# from the charter")
        assert (await get_as_operator(counter, "/procedures/tobyl-2021/startups"))["edition"] == edition

    async def test_amendment_waits_for_its_first_day_and_keeps_announced_calls(self, counter: IntakeClient) -> None:
        own = "abai-2019/new-business-ideas"
        await post(counter, "shymkent-2019/new-business-ideas/takeover", REGION_DETAILS)
        await post(counter, f"{own}/calls", {"opens": "2019-11-20T09:00+06:00", "closes": "2020-01-20T18:00+06:00"})
        body = {"values": {"asks": {"tenge": "1000"}}}
        early = await post(counter, f"{own}/amendments", body | {"since": "2019-10-31"})
        assert early.json()["code"] == "amendment-outside-act"
        assert (await post(counter, f"{own}/amendments", body | {"since": "2020-01-01"})).status_code == 200
        for day, ceiling in (("2019-12-31", None), ("2020-01-01", "1000")):
            procedure = (await counter.get(f"/procedures/{own}", on=day)).json()["procedure"]
            assert ((procedure.get("asks") or {}).get("tenge"), len(procedure["calls"]["announced"])) == (ceiling, 1)
