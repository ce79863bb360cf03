"""Tests of adding officials from a table."""

from datetime import UTC, datetime, timedelta
from io import BytesIO
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response
from openpyxl import load_workbook

from reglament.demo.people import make_valid_iin_or_bin
from services.intake.offices.staff.importing.directory import OfficeDirectory, build_office_directory
from services.intake.offices.staff.importing.table import (
    StaffRow,
    build_blank_staff_spreadsheet,
    validate_staff_spreadsheet,
)
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import PublishedEdition
from shared.tables.check import read_validated_rows
from shared.texts.languages import LANGUAGES
from tests.intake.intake_client import IIN, PREFIX, PROVIDER, IntakeClient

IN_2015 = datetime(2015, 11, 23, tzinfo=UTC)
IINS = [make_valid_iin_or_bin(f"8503{day:02}45001") for day in range(1, 21)]
HEADINGS = "ИИН;ФИО;Роль;Учреждение\n"
SECURITY_ENTRIES_SQL = "select kind, count(*) from security_log group by kind"


@pytest.fixture(scope="module")
def offices(procedures: dict[str, PublishedEdition]) -> OfficeDirectory:
    return build_office_directory([published.edition for published in procedures.values()], IN_2015)


def read_table(content: bytes, offices: OfficeDirectory, folder: Path) -> list[tuple[Any, Any]]:
    """Return the cell and code of each error, or else the role and office of each grant."""
    (folder / "table").write_bytes(content)
    if problems := validate_staff_spreadsheet(folder / "table", offices, folder / "rows").problems:
        return [(problem.cell, problem.code) for problem in problems]
    return [(g.role, g.provider) for row in read_validated_rows(folder / "rows", StaffRow) for g in row.grants]


def build_table(*cells: str) -> bytes:
    return (
        HEADINGS + "".join(f"{iin};Сәуле Ахметова;{text}\n" for iin, text in zip(IINS, cells, strict=False))
    ).encode()


async def send_table(
    counter: IntakeClient, content: bytes, key: str = "", caller: UUID | None = None, **data: str
) -> Response:
    headers = counter.auth_headers(Role.OPERATOR, None, caller) | {"Idempotency-Key": key or str(uuid4())}
    files = {"file": ("staff.csv", content)}
    return await counter.client.post(f"{PREFIX}/accounts/imports", files=files, data=data, headers=headers)


class TestReading:
    def test_roles_and_offices_are_read_by_code_or_title_in_any_language(
        self, offices: OfficeDirectory, tmp_path: Path
    ) -> None:
        table = build_table(
            "head;sozak-social",
            "Жауапты орындаушы;Учаскелік комиссия, Шу ауылдық округі",
            "канцелярия, руководитель;поселок Таукент",
            "Исполнитель;Taukent",
            "member of the body;Authorised body of Sozak district (district department)",
            "АУДИТОР;–",
        )
        assert read_table(table, offices, tmp_path) == [
            ("head", "sozak-social"),
            ("executor", "site-commission/shu"),
            ("chancellery", "akim/taukent"),
            ("head", "akim/taukent"),
            ("executor", "site-commission/taukent"),
            ("member", "sozak-social"),
            ("auditor", None),
        ]

    @pytest.mark.parametrize(
        ("cells", "expected"),
        [
            ("руководитель;Шу", [("head", "akim/shu")]),
            ("канцелярия;пос. Кыземшек", [("chancellery", "akim/kyzemshek")]),
            ("басшы;Аппарат акима Тастинского сельского округа", [("head", "akim/tasty")]),
            ("Аким;Сызган с/о", [("head", "akim/syzgan")]),
            ("ауыл әкімі;Жартытөбе", [("head", "akim/zhartytobe")]),
            ("аким Шуского сельского округа;", [("head", "akim/shu")]),
            ("участковая комиссия;Таукент", [("executor", "site-commission/taukent")]),
            ("участковая комиссия, Созак;", [("executor", "site-commission/sozak")]),
            ("исполнитель;Участковая комиссия с. Кумкент", [("executor", "site-commission/kumkent")]),
            (
                '"исполнитель\nсекретарь\nкомиссии";sozak-social',
                [("executor", "sozak-social"), ("secretary", "sozak-social")],
            ),
            ("аким и канцелярия;Шу", [("head", "akim/shu"), ("chancellery", "akim/shu")]),
            ("аким;sozak-social", [("D2", "post-needs-its-settlement")]),
            ("аким Таукент;Шу", [("D2", "post-needs-its-settlement")]),
            ("әкім орынбасары;Шу", [("D2", "post-needs-its-settlement")]),
            ("заместитель акима;Шу", [("C2", "unknown-staff-role")]),
            ("руководитель;сельский округ", [("D2", "unknown-staff-office")]),
        ],
    )
    def test_posts_and_settlements_are_read_as_offices_write_them(
        self, offices: OfficeDirectory, tmp_path: Path, cells: str, expected: list[tuple[str, str]]
    ) -> None:
        assert read_table(build_table(cells), offices, tmp_path) == expected

    def test_initials_do_not_join_two_different_names(self, offices: OfficeDirectory, tmp_path: Path) -> None:
        rows = (f"{IIN};Ахметова {name};head;Шу\n" for name in ("С.", "Сәуле Болат қызы", "Сәуле Болатқызы", "Сара"))
        assert read_table((HEADINGS + "".join(rows)).encode(), offices, tmp_path) == [
            ("A5", "iin-repeated-with-other-name")
        ]

    def test_all_wrong_cells_are_listed_together(self, offices: OfficeDirectory, tmp_path: Path) -> None:
        rows = (
            "оператор системы;",
            "applicant;",
            "дворник;нигде",
            "head;",
            "auditor;sozak-social",
            "head;site-commission/shu",
        )
        table = build_table(*rows) + f"{IINS[0]};Болат Ахметов;head;akimat\n1;-;-;akimat\n".encode()
        assert read_table(table, offices, tmp_path) == [
            ("C2", "role-not-importable"),
            ("C3", "role-not-importable"),
            ("C4", "unknown-staff-role"),
            ("D4", "unknown-staff-office"),
            ("D5", "staff-office-missing"),
            ("D6", "role-has-no-office"),
            ("D7", "role-unused-at-office"),
            ("A8", "iin-repeated-with-other-name"),
            ("A9", "not-twelve-digits"),
            ("C9", "empty-cell"),
            ("B9", "empty-cell"),
        ]

    def test_title_of_two_offices_is_not_guessed(self, procedures: dict[str, PublishedEdition], tmp_path: Path) -> None:
        edition = procedures["sozak-2015/hardship"].edition
        twin = edition.model_copy(
            update={"act": edition.act.model_copy(update={"units": {"shu-2": edition.act.units["shu"]}})}
        )
        offices = build_office_directory([edition, twin], IN_2015)
        assert read_table(build_table("head;Шуский сельский округ"), offices, tmp_path) == [
            ("D2", "ambiguous-staff-office")
        ]

    def test_office_of_an_act_that_a_later_edition_ended_is_not_current(self, procedures) -> None:
        edition = procedures["sozak-2015/hardship"].edition
        in_force = edition.act.in_force.model_copy(update={"until": IN_2015.date()})
        ended = edition.model_copy(update={"act": edition.act.model_copy(update={"in_force": in_force})})
        assert "akim/shu" in build_office_directory([edition], IN_2015).current
        assert not build_office_directory([edition, ended], IN_2015).current

    def test_template_is_read_back_with_the_choices_that_it_offers(
        self, procedures: dict[str, PublishedEdition], offices: OfficeDirectory, tmp_path: Path
    ) -> None:
        for language in LANGUAGES:
            book = load_workbook(
                BytesIO(build_blank_staff_spreadsheet([procedures["sozak-2015/hardship"].edition], language))
            )
            sheet, help_sheet = book.worksheets
            roles, places = (help_sheet[v.formula1.partition("!")[2]] for v in sheet.data_validations.dataValidation)
            sheet.append([IIN, "Сәуле Ахметова", roles[0][0].value, places[1][0].value])
            book.save(filled := BytesIO())
            assert read_table(filled.getvalue(), offices, tmp_path) == [("chancellery", "akim/karakur")]


class TestImporting:
    async def test_account_gets_the_fullest_name_of_its_rows(self, counter: IntakeClient) -> None:
        rows = (f"{IINS[0]}.0;{name};head;{PROVIDER}\n" for name in ("Ким Я.С.", "Ким Ян", "Ким Я."))
        response = await send_table(counter, (HEADINGS + "".join(rows) + "1;2;3;4").encode())
        assert [one["name"] for one in response.json()["accounts"]] == ["Ким Ян"]
        assert response.json()["remarks"][0].startswith("5-жол өткізіліп")

    async def test_import_is_logged_and_repeating_it_changes_nothing(self, counter: IntakeClient) -> None:
        auditor = await counter.create_official(IINS[0], AccountRoleGrant(role=Role.AUDITOR))
        table = build_table(f"head;{PROVIDER}", f"executor, secretary;{PROVIDER}")
        refused = (await send_table(counter, table)).json()
        assert [(error["pointer"], error["code"]) for error in refused["errors"]] == [("/file/B2", "name-differs")]
        first = (await send_table(counter, table, "once", same_people=IINS[0])).json()
        known, new = first["accounts"]
        assert (known["account"], known["name"], known["change"]) == (str(auditor), "Official", "updated")
        assert ([office["role"] for office in known["offices"]], new["change"]) == (["auditor", "head"], "created")
        assert (await send_table(counter, table, "once", same_people=IINS[0])).json() == first
        again = (await send_table(counter, table, same_people=IINS[0])).json()
        assert (again["unchanged"], again["after"], [one["code"] for one in again["accounts"]]) == (2, "", [None, None])
        logged = dict(map(tuple, await counter.node.store.pool.fetch(SECURITY_ENTRIES_SQL)))
        assert logged == {"role-granted": 4, "code-issued": 2}
        body = {"number": IINS[1], "code": new["code"], "password": "жеті өзен бір көпір"}
        assert (await counter.post("/accounts/passwords", body)).is_success
        renewed = (await send_table(counter, table, same_people=IINS[0], new_codes="true")).json()["accounts"]
        assert (renewed[0]["code"] not in (None, known["code"]), renewed[1]["code"]) == (True, None)

    async def test_codes_printed_in_advance_work_on_the_first_working_day(self, counter: IntakeClient) -> None:
        table, today = build_table(f"executor;{PROVIDER}"), counter.node.clock.at.date()
        too_far = await send_table(counter, table, first_day=str(today + timedelta(days=40)))
        assert too_far.json()["code"] == "first-day-too-far"
        await send_table(counter, table)
        first_day = str(today + timedelta(days=8))
        [person], [again] = [(await send_table(counter, table, first_day=first_day)).json()["accounts"] for _ in "12"]
        assert (person["code_until"], again["code"]) == (str(today + timedelta(days=15)), None)
        counter.node.clock.at += timedelta(days=8)
        body = {"number": IINS[0], "code": person["code"], "password": "жеті өзен бір көпір"}
        assert (await counter.post("/accounts/passwords", body)).is_success

    @pytest.mark.real_subprocess
    async def test_self_grant_refuses_the_whole_table(self, counter: IntakeClient) -> None:
        operator = await counter.create_official(IINS[1], AccountRoleGrant(role=Role.OPERATOR))
        table = build_table(f"head;{PROVIDER}", f"executor;{PROVIDER}")
        refused = (await send_table(counter, table, caller=operator, same_people=IINS[1])).json()
        assert [(error["pointer"], error["code"]) for error in refused["errors"]] == [("/file/C3", "self-grant")]
        found = await counter.post("/accounts/searches", {"who": IINS[0]}, Role.OPERATOR, provider=None)
        assert found.json()["items"] == []

    async def test_citizen_under_another_name_gets_no_role_until_confirmed(self, counter: IntakeClient) -> None:
        await counter.register_application()
        table = f"{HEADINGS}{IIN};Сәуле Ахметова;head;{PROVIDER}".encode()
        [one] = (await send_table(counter, table)).json()["accounts"]
        assert (one["name"], one["name_differs"], one["code"], one["offices"]) == (None, True, None, [])
        [one] = (await send_table(counter, table, caller=uuid4(), same_people=IIN)).json()["accounts"]
        assert (one["name"], [office["role"] for office in one["offices"]]) == ("Асқар Бейсенов", ["head"])
        assert one["code"] is None, "it would open the citizen's cabinet to the operator"
