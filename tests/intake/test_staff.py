"""The operator's people: posts that procedures need, officials by name, and what can be done with an account."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from services.intake.account import accounts
from services.intake.staff.posts import posts
from shared.identity.roles import Grant, Role
from shared.procedure.editions import load_all
from tests.intake.counter import BIN, IIN, OTHER_IIN, PREFIX, PROVIDER, Counter

EXECUTOR, HEAD = (Grant(role=role, provider=PROVIDER) for role in (Role.EXECUTOR, Role.HEAD))
OPERATOR = {"role": Role.OPERATOR, "provider": None}
PASSWORD = "қысқа емес құпиясөз"


async def read(counter: Counter, path: str, by: Role = Role.OPERATOR, language: str = "en", **asked: str) -> Any:
    headers = counter.bearer(by, None) | {"Accept-Language": language}
    answer = await counter.client.get(PREFIX + path, headers=headers, params=asked)
    assert answer.status_code == 200, answer.text
    return answer.json()


async def opened(counter: Counter, number: str, name: str, *grants: Grant) -> str:
    told = {"number": number, "name": name, "grants": [grant.model_dump(mode="json") for grant in grants]}
    done = (await counter.post("/accounts", told, **OPERATOR)).json()
    await read(counter, "/accounts", after=done["after"])
    return str(done["id"])


async def commands(counter: Counter, about: str, **who: Any) -> dict[str, Any]:
    return {command["name"]: command for command in await read(counter, f"{about}/commands", **who)}


class TestPosts:
    def test_are_the_roles_of_a_procedures_steps_where_each_is_held(self) -> None:
        """Karaganda's grant for an idea: who takes and checks it, the commission, and who signs the contract."""
        found = posts([load_all()["karaganda-2019/new-business-ideas"].edition])
        assert {post.provider for post in found} == {PROVIDER}
        roles = ["chancellery", "head", "executor", "secretary", "member", "chair", "financial-agency"]
        assert [post.role for post in found] == roles

    def test_have_a_chair_for_a_body_also_where_no_step_is_the_chairs(self) -> None:
        assert Role.CHAIR in {post.role for post in posts([load_all()["sozak-2015/hardship"].edition])}

    def test_of_settlements_are_in_each_of_them(self) -> None:
        found = posts([load_all()["sozak-2015/hardship"].edition])
        assert Grant(role=Role.EXECUTOR, provider="site-commission/sozak") in found
        assert len([post for post in found if (post.provider or "").startswith("site-commission/")]) == 12

    async def test_say_which_of_them_nobody_holds(self, counter: Counter) -> None:
        await opened(counter, IIN, "Ерлан Сағатов", EXECUTOR)
        ours = {p["role"]: p for p in await read(counter, "/posts", language="ru") if p["provider"] == PROVIDER}
        assert (ours["executor"]["people"], ours["head"]["people"]) == (1, 0)
        assert "Караганд" in ours["head"]["place"]


class TestOfficials:
    async def test_stand_in_a_list_by_name_page_after_page(self, counter: Counter) -> None:
        for number, name in ((IIN, "Сағатов Ерлан"), (OTHER_IIN, "ахметов Тимур"), (BIN, "Омарова Гүлнар")):
            await opened(counter, number, name, EXECUTOR)
        first = await read(counter, "/accounts", limit="2")
        rest = await read(counter, "/accounts", cursor=first["next"])
        assert [o["name"] for o in first["items"] + rest["items"]] == [
            "ахметов Тимур",
            "Омарова Гүлнар",
            "Сағатов Ерлан",
        ]
        assert rest["next"] is None

    async def test_are_found_by_their_office(self, counter: Counter) -> None:
        await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        await opened(counter, OTHER_IIN, "Омарова Гүлнар", HEAD)
        found = await read(counter, "/accounts", role="head", provider=PROVIDER)
        assert [o["name"] for o in found["items"]] == ["Омарова Гүлнар"]

    @pytest.mark.parametrize("who", ["ҒАТ", " сағатов  ерлан ", "Ерлан Сагатов", IIN, f"{IIN[:6]} {IIN[6:]}"])
    async def test_are_looked_up_by_a_part_of_the_name_or_the_whole_number(self, counter: Counter, who: str) -> None:
        await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        await opened(counter, OTHER_IIN, "Омарова Гүлнар", HEAD)
        found = (await counter.post("/accounts/searches", {"who": who}, **OPERATOR)).json()
        assert [o["name"] for o in found["items"]] == ["Сағатов Ерлан"]

    async def test_arent_looked_up_by_a_number_that_there_cant_be(self, counter: Counter) -> None:
        refused = (await counter.post("/accounts/searches", {"who": "900101300018"}, **OPERATOR)).json()
        assert (refused["code"], refused["errors"][0]["pointer"]) == ("wrong-check-digit", "/who")

    async def test_are_nobody_elses_to_list(self, counter: Counter) -> None:
        assert (await counter.get("/accounts", Role.HEAD)).status_code == 403


class TestAnApplicant:
    async def test_is_found_by_number_alone_and_that_is_noted(self, counter: Counter) -> None:
        application = await counter.registered()
        by_name, by_number = [
            (await counter.post("/accounts/searches", {"who": who}, Role.AUDITOR, provider=None)).json()["items"]
            for who in ("Бейсенов", IIN)
        ]
        assert (by_name, [found["name"] for found in by_number]) == ([], ["Асқар Бейсенов"])
        shown = await read(counter, f"/accounts/{by_number[0]['account']}", by=Role.AUDITOR)
        assert shown["applications"] == [{"id": application, "number": "KRG/2019/000001"}]
        noted = await read(counter, "/openings", by=Role.AUDITOR)
        assert {opening["subject"] for opening in noted["items"]} == {by_number[0]["account"]}


class TestWhatTheOperatorMayDo:
    async def test_with_nobody_yet_is_to_add_somebody_with_roles_by_place(self, counter: Counter) -> None:
        command = (await commands(counter, "/accounts", language="ru"))["open-account"]
        chosen = command["form"]["properties"]["grants"]["items"]["oneOf"]
        executor = next(c for c in chosen if c["const"] == {"role": "executor", "provider": PROVIDER})
        assert (executor["title"], "Караганд" in executor["group"]) == ("ответственный исполнитель", True)
        assert {"const": {"role": "operator"}, "title": "оператор системы", "group": "Вся система"} in chosen

    async def test_is_offered_to_nobody_else(self, counter: Counter) -> None:
        assert await commands(counter, "/accounts", by=Role.AUDITOR) == {}

    async def test_with_an_official_begins_with_the_roles_held(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        offered = await commands(counter, f"/accounts/{account}")
        assert set(offered) == {"give-password-code", "hold-roles", "name-reporter", "call-otherwise", "give-contact"}
        assert offered["hold-roles"]["form"]["properties"]["grants"]["default"] == [
            {"role": "executor", "provider": PROVIDER}
        ]

    async def test_is_to_say_all_roles_at_once(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        path, wanted = f"/accounts/{account}/grants", [HEAD.model_dump(mode="json"), {"role": "auditor"}]
        headers = counter.bearer(Role.OPERATOR, None) | {"Idempotency-Key": str(uuid4())}
        answer = await counter.client.put(PREFIX + path, json={"grants": wanted}, headers=headers)
        assert answer.status_code == 200, answer.text
        held = (await read(counter, f"/accounts/{account}"))["offices"]
        assert [(o["role"], o["provider"]) for o in held] == [("head", PROVIDER), ("auditor", None)]

    async def test_isnt_to_make_anybody_an_applicant(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        headers = counter.bearer(Role.OPERATOR, None) | {"Idempotency-Key": str(uuid4())}
        wanted = {"grants": [{"role": "representative"}, {"role": "auditor"}]}
        await counter.client.put(f"{PREFIX}/accounts/{account}/grants", json=wanted, headers=headers)
        held = (await accounts.by_id(await counter.node.work(), UUID(account))).grants
        assert [grant.role for grant in held] == [Role.AUDITOR]

    async def test_isnt_to_lock_oneself_out(self, counter: Counter) -> None:
        account = UUID(await opened(counter, IIN, "Ахметов Тимур", Grant(role=Role.OPERATOR)))
        headers = counter.bearer(Role.OPERATOR, None, account) | {"Idempotency-Key": str(uuid4())}
        path = f"{PREFIX}/accounts/{account}/grants"
        refused = await counter.client.put(path, json={"grants": []}, headers=headers)
        assert (refused.status_code, refused.json()["code"]) == (409, "own-role")

    async def test_is_to_give_a_code_with_which_a_password_is_chosen(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        assert (await read(counter, f"/accounts/{account}"))["has_password"] is False
        code = (await counter.post(f"/accounts/{account}/codes", **OPERATOR)).json()["code"]
        chosen = {"number": IIN, "code": code, "password": PASSWORD}
        assert (await counter.post("/accounts/passwords", chosen)).status_code == 200
        assert (await read(counter, f"/accounts/{account}"))["has_password"] is True

    async def test_is_to_put_a_name_right(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сагатов Ерлан", EXECUTOR)
        done = (await counter.post(f"/accounts/{account}/name", {"name": "Сағатов Ерлан"}, **OPERATOR)).json()
        found = await read(counter, "/accounts", after=done["after"])
        assert [o["name"] for o in found["items"]] == ["Сағатов Ерлан"]

    async def test_isnt_to_name_a_reporter_of_an_organisation_that_there_cant_be(self, counter: Counter) -> None:
        account = await opened(counter, IIN, "Сағатов Ерлан", EXECUTOR)
        grant = {"role": "reporter", "provider": "050140000012", "body": str(uuid4())}
        refused = (await counter.post(f"/accounts/{account}/grants", grant, **OPERATOR)).json()
        assert (refused["code"], refused["errors"][0]["pointer"]) == ("wrong-check-digit", "/provider")
