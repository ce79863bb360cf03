"""Tests of staff administration: the posts that procedures need, searching officials, and commands on accounts."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from services.intake.identity.account import accounts
from services.intake.offices.staff.posts import list_required_staff_positions
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import load_all_editions
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, PREFIX, PROVIDER, IntakeClient

EXECUTOR_GRANT, HEAD_GRANT = (AccountRoleGrant(role=role, provider=PROVIDER) for role in (Role.EXECUTOR, Role.HEAD))
AS_OPERATOR = {"role": Role.OPERATOR, "provider": None}
PASSWORD = "қысқа емес құпиясөз"


async def get_json(
    counter: IntakeClient, path: str, by: Role = Role.OPERATOR, language: str = "en", **params: str
) -> Any:
    headers = counter.auth_headers(by, None) | {"Accept-Language": language}
    response = await counter.client.get(PREFIX + path, headers=headers, params=params)
    assert response.status_code == 200, response.text
    return response.json()


async def open_account(counter: IntakeClient, number: str, name: str, *grants: AccountRoleGrant) -> str:
    body = {"number": number, "name": name, "grants": [grant.model_dump(mode="json") for grant in grants]}
    accepted = (await counter.post("/accounts", body, **AS_OPERATOR)).json()
    await get_json(counter, "/accounts", after=accepted["after"])
    return str(accepted["id"])


async def get_available_commands(counter: IntakeClient, resource_path: str, **options: Any) -> dict[str, Any]:
    return {command["name"]: command for command in await get_json(counter, f"{resource_path}/commands", **options)}


class TestPosts:
    def test_posts_are_the_roles_of_a_procedures_steps_at_its_provider(self) -> None:
        """Karaganda's grant for ideas needs the officials who receive and check it, the commission, and the contract's
        signers.
        """
        required_posts = list_required_staff_positions(
            [load_all_editions()["karaganda-2019/new-business-ideas"].edition]
        )
        assert {post.provider for post in required_posts} == {PROVIDER}
        roles = ["chancellery", "head", "executor", "secretary", "member", "chair", "financial-agency"]
        assert [post.role for post in required_posts] == roles

    def test_posts_include_a_chair_even_if_no_step_belongs_to_the_chair(self) -> None:
        assert Role.CHAIR in {
            post.role for post in list_required_staff_positions([load_all_editions()["sozak-2015/hardship"].edition])
        }

    def test_settlement_posts_exist_in_every_settlement(self) -> None:
        required_posts = list_required_staff_positions([load_all_editions()["sozak-2015/hardship"].edition])
        assert AccountRoleGrant(role=Role.EXECUTOR, provider="site-commission/sozak") in required_posts
        assert len([post for post in required_posts if (post.provider or "").startswith("site-commission/")]) == 12

    async def test_posts_show_their_number_of_holders(self, counter: IntakeClient) -> None:
        await open_account(counter, IIN, "Ерлан Сағатов", EXECUTOR_GRANT)
        posts_by_role = {
            p["role"]: p for p in await get_json(counter, "/posts", language="ru") if p["provider"] == PROVIDER
        }
        assert (posts_by_role["executor"]["people"], posts_by_role["head"]["people"]) == (1, 0)
        assert "Караганд" in posts_by_role["head"]["place"]


class TestOfficials:
    async def test_officials_are_listed_by_name_in_pages(self, counter: IntakeClient) -> None:
        for number, name in ((IIN, "Сағатов Ерлан"), (OTHER_IIN, "ахметов Тимур"), (BIN, "Омарова Гүлнар")):
            await open_account(counter, number, name, EXECUTOR_GRANT)
        first = await get_json(counter, "/accounts", limit="2")
        rest = await get_json(counter, "/accounts", cursor=first["next"])
        assert [o["name"] for o in first["items"] + rest["items"]] == [
            "ахметов Тимур",
            "Омарова Гүлнар",
            "Сағатов Ерлан",
        ]
        assert rest["next"] is None

    async def test_officials_can_be_filtered_by_role_and_provider(self, counter: IntakeClient) -> None:
        await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        await open_account(counter, OTHER_IIN, "Омарова Гүлнар", HEAD_GRANT)
        page = await get_json(counter, "/accounts", role="head", provider=PROVIDER)
        assert [o["name"] for o in page["items"]] == ["Омарова Гүлнар"]

    @pytest.mark.parametrize("search_text", ["ҒАТ", " сағатов  ерлан ", "Ерлан Сагатов", IIN, f"{IIN[:6]} {IIN[6:]}"])
    async def test_officials_are_found_by_part_of_the_name_or_by_iin(
        self, counter: IntakeClient, search_text: str
    ) -> None:
        await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        await open_account(counter, OTHER_IIN, "Омарова Гүлнар", HEAD_GRANT)
        page = (await counter.post("/accounts/searches", {"who": search_text}, **AS_OPERATOR)).json()
        assert [o["name"] for o in page["items"]] == ["Сағатов Ерлан"]

    async def test_search_by_an_invalid_iin_is_refused(self, counter: IntakeClient) -> None:
        refused = (await counter.post("/accounts/searches", {"who": "900101300018"}, **AS_OPERATOR)).json()
        assert (refused["code"], refused["errors"][0]["pointer"]) == ("wrong-check-digit", "/who")

    async def test_head_cannot_list_officials(self, counter: IntakeClient) -> None:
        assert (await counter.get("/accounts", Role.HEAD)).status_code == 403


class TestSearchingApplicants:
    async def test_applicant_is_found_only_by_iin_and_the_access_is_logged(self, counter: IntakeClient) -> None:
        application = await counter.register_application()
        by_name, by_number = [
            (await counter.post("/accounts/searches", {"who": search_text}, Role.AUDITOR, provider=None)).json()[
                "items"
            ]
            for search_text in ("Бейсенов", IIN)
        ]
        assert (by_name, [match["name"] for match in by_number]) == ([], ["Асқар Бейсенов"])
        person = await get_json(counter, f"/accounts/{by_number[0]['account']}", by=Role.AUDITOR)
        assert person["applications"] == [{"id": application, "number": "KRG/2019/000001"}]
        access_log = await get_json(counter, "/openings", by=Role.AUDITOR)
        assert {opening["subject"] for opening in access_log["items"]} == {by_number[0]["account"]}


class TestOperatorAccountCommands:
    async def test_open_account_form_lists_roles_grouped_by_provider(self, counter: IntakeClient) -> None:
        command = (await get_available_commands(counter, "/accounts", language="ru"))["open-account"]
        chosen = command["form"]["properties"]["grants"]["items"]["oneOf"]
        executor = next(c for c in chosen if c["const"] == {"role": "executor", "provider": PROVIDER})
        assert (executor["title"], "Караганд" in executor["group"]) == ("ответственный исполнитель", True)
        assert {"const": {"role": "operator"}, "title": "оператор системы", "group": "Вся система"} in chosen

    async def test_auditor_has_no_account_commands(self, counter: IntakeClient) -> None:
        assert await get_available_commands(counter, "/accounts", by=Role.AUDITOR) == {}

    async def test_roles_form_is_prefilled_with_the_officials_roles(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        offered = await get_available_commands(counter, f"/accounts/{account}")
        assert set(offered) == {"give-password-code", "hold-roles", "name-reporter", "call-otherwise", "give-contact"}
        assert offered["hold-roles"]["form"]["properties"]["grants"]["default"] == [
            {"role": "executor", "provider": PROVIDER}
        ]

    async def test_operator_can_replace_all_roles_at_once(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        path, new_grants = f"/accounts/{account}/grants", [HEAD_GRANT.model_dump(mode="json"), {"role": "auditor"}]
        headers = counter.auth_headers(Role.OPERATOR, None) | {"Idempotency-Key": str(uuid4())}
        response = await counter.client.put(PREFIX + path, json={"grants": new_grants}, headers=headers)
        assert response.status_code == 200, response.text
        current = (await get_json(counter, f"/accounts/{account}"))["offices"]
        assert [(o["role"], o["provider"]) for o in current] == [("head", PROVIDER), ("auditor", None)]

    async def test_operator_cannot_grant_the_applicant_or_representative_role(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        headers = counter.auth_headers(Role.OPERATOR, None) | {"Idempotency-Key": str(uuid4())}
        new_grants = {"grants": [{"role": "applicant"}, {"role": "representative"}, {"role": "auditor"}]}
        await counter.client.put(f"{PREFIX}/accounts/{account}/grants", json=new_grants, headers=headers)
        current = (await accounts.load_account_by_id(await counter.node.begin_unit_of_work(), UUID(account))).grants
        assert [grant.role for grant in current] == [Role.AUDITOR]

    async def test_operator_cannot_revoke_their_own_operator_role(self, counter: IntakeClient) -> None:
        account = UUID(await open_account(counter, IIN, "Ахметов Тимур", AccountRoleGrant(role=Role.OPERATOR)))
        headers = counter.auth_headers(Role.OPERATOR, None, account) | {"Idempotency-Key": str(uuid4())}
        path = f"{PREFIX}/accounts/{account}/grants"
        refused = await counter.client.put(path, json={"grants": []}, headers=headers)
        assert (refused.status_code, refused.json()["code"]) == (409, "own-role")

    async def test_operator_can_issue_a_code_for_setting_a_password(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        assert (await get_json(counter, f"/accounts/{account}"))["has_password"] is False
        code = (await counter.post(f"/accounts/{account}/codes", **AS_OPERATOR)).json()["code"]
        chosen = {"number": IIN, "code": code, "password": PASSWORD}
        assert (await counter.post("/accounts/passwords", chosen)).status_code == 200
        assert (await get_json(counter, f"/accounts/{account}"))["has_password"] is True

    async def test_operator_can_correct_an_officials_name(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сагатов Ерлан", EXECUTOR_GRANT)
        accepted = (await counter.post(f"/accounts/{account}/name", {"name": "Сағатов Ерлан"}, **AS_OPERATOR)).json()
        page = await get_json(counter, "/accounts", after=accepted["after"])
        assert [o["name"] for o in page["items"]] == ["Сағатов Ерлан"]

    async def test_reporter_grant_with_an_invalid_bin_is_refused(self, counter: IntakeClient) -> None:
        account = await open_account(counter, IIN, "Сағатов Ерлан", EXECUTOR_GRANT)
        grant = {"role": "reporter", "provider": "050140000012", "body": str(uuid4())}
        refused = (await counter.post(f"/accounts/{account}/grants", grant, **AS_OPERATOR)).json()
        assert (refused["code"], refused["errors"][0]["pointer"]) == ("wrong-check-digit", "/provider")
