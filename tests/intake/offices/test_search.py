"""Tests of how officials find applications: by state, executor, deadline, or what a visitor says at the counter."""

from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import pytest

from services.intake.offices.search import projections
from services.intake.offices.search.normalization import (
    build_tsquery,
    extract_search_words,
    extract_words_for_search_index,
)
from shared.identity.roles import AccountRoleGrant, Role
from tests.intake.intake_client import (
    BIN,
    IDEAS_PROCEDURE,
    IIN,
    MONDAY,
    OTHER_IIN,
    PROVIDER,
    applicant_body,
    package_body,
)
from tests.intake.offices.searching import list_titles, search_titles, wait_for_register

BAKERY = "Наубайхана"
SMITHY = "Ұста шеберханасы"
SCHOOL = "IT-мектеп «Қадам»"
WEDNESDAY = datetime(2019, 11, 27, 6, tzinfo=UTC)
"""Noon in Almaty. Applications registered on Monday must be checked by 18:30, and those from Tuesday a day later."""


@pytest.fixture
async def sample_applications(counter):
    """The ids of three applications, by title.

    One applicant registered the bakery and the smithy on Monday, and withdrew the smithy. Another registered the school
    on Tuesday.
    """
    ids_by_title = {}
    for title, applicant_data, day in (
        (BAKERY, applicant_body(), 25),
        (SMITHY, applicant_body(), 25),
        (SCHOOL, applicant_body(number=OTHER_IIN, name="Алия Серікқызы"), 26),
    ):
        counter.node.clock.at = MONDAY + timedelta(days=day - 25, minutes=len(ids_by_title))
        documents = [{**document, "sheets": len(title)} for document in package_body()["documents"]]
        overrides = {
            "receipt": f"2019-11-{day}T10:0{len(ids_by_title)}:00+06:00",
            "documents": documents,
            "applicant": applicant_data,
        }
        ids_by_title[title] = await counter.register_application(
            project={**package_body()["project"], "title": title}, **overrides
        )
    await counter.post(f"/applications/{ids_by_title[SMITHY]}/withdrawal")
    await wait_for_register(counter, ids_by_title[SMITHY])
    return ids_by_title


class TestRegister:
    async def test_register_lists_the_newest_application_first(self, counter, sample_applications):
        assert await list_titles(counter) == [SCHOOL, SMITHY, BAKERY]

    async def test_register_shows_the_next_action_and_its_deadline(self, counter, sample_applications):
        counter.node.clock.at = WEDNESDAY + timedelta(hours=7)
        [school, smithy, bakery] = (await counter.get("/applications")).json()["items"]
        field_names = ("doing", "due", "overdue", "state_name", "service")
        service = "Grant for a new business idea"
        running = "Under consideration"
        checking = "Checking the documents"
        assert [bakery[name] for name in field_names] == [checking, "2019-11-27T18:30:00+06:00", True, running, service]
        assert [school[name] for name in field_names] == [
            checking,
            "2019-11-28T18:30:00+06:00",
            False,
            running,
            service,
        ]
        assert [smithy[name] for name in field_names] == [None, None, False, "The application was withdrawn", service]

    async def test_register_filters_by_state_and_procedure(self, counter, sample_applications):
        assert await list_titles(counter, state="running") == [SCHOOL, BAKERY]
        assert await list_titles(counter, state="withdrawn", procedure=IDEAS_PROCEDURE) == [SMITHY]
        assert await list_titles(counter, procedure="karaganda-2019/infrastructure") == []

    async def test_register_filters_by_executor_and_shows_their_name(self, counter, sample_applications):
        erlan = await counter.create_official(BIN, AccountRoleGrant(role=Role.EXECUTOR, provider=PROVIDER))
        await counter.post(f"/applications/{sample_applications[BAKERY]}/admission", {}, Role.EXECUTOR, account=erlan)
        await wait_for_register(counter, sample_applications[BAKERY])
        assert await list_titles(counter, executor=str(erlan)) == [BAKERY]
        assert await list_titles(counter, executor=str(uuid4())) == []
        lines = (await counter.get("/applications")).json()["items"]
        assert [line["executor"] for line in lines] == [None, None, {"account": str(erlan), "name": "Official"}]

    async def test_register_filters_by_due_today_and_overdue(self, counter, sample_applications):
        counter.node.clock.at = WEDNESDAY
        assert [await list_titles(counter, term=term) for term in ("today", "overdue")] == [[BAKERY], []]
        counter.node.clock.at = WEDNESDAY + timedelta(hours=7)
        assert [await list_titles(counter, term=term) for term in ("today", "overdue")] == [[], [BAKERY]]

    async def test_register_sorts_by_deadline(self, counter, sample_applications):
        assert await list_titles(counter, sort="due") == [BAKERY, SCHOOL]
        assert (await counter.get("/applications/counts", sort="due")).json()["all"] == 2
        assert await list_titles(counter, sort="due", state="withdrawn") == [SMITHY]

    @pytest.mark.parametrize("sort", ["received", "due"])
    async def test_register_is_paginated(self, counter, sample_applications, sort):
        params, pages = {"sort": sort, "limit": "1"}, []
        while params.get("cursor", "first"):
            page = (await counter.get("/applications", **params)).json()
            pages.append([line["about"] for line in page["items"]])
            params["cursor"] = page["next"]
        assert pages == ([[SCHOOL], [SMITHY], [BAKERY]] if sort == "received" else [[BAKERY], [SCHOOL]])

    async def test_register_counts_applications_up_to_a_limit(self, counter, sample_applications, monkeypatch):
        counter.node.clock.at = WEDNESDAY
        assert (await counter.get("/applications/counts")).json() == {"all": 3, "overdue": 0, "today": 1}
        assert (await counter.get("/applications/counts", state="withdrawn")).json()["all"] == 1
        monkeypatch.setattr(projections, "MAX_COUNTED_APPLICATIONS", 2)
        assert (await counter.get("/applications/counts")).json()["all"] == 2

    async def test_register_is_scoped_by_provider_except_for_the_auditor(self, counter, sample_applications):
        assert await list_titles(counter, provider="shymkent-city") == []
        assert await list_titles(counter, Role.AUDITOR, None) == [SCHOOL, SMITHY, BAKERY]

    @pytest.mark.parametrize(
        "invalid_params", [{"state": "\0"}, {"procedure": "\0"}, {"sought": "\0"}, {"executor": "x"}, {"cursor": "x"}]
    )
    async def test_invalid_register_filters_are_refused(self, counter, invalid_params):
        responses = [await counter.get("/applications", **invalid_params)] if "sought" not in invalid_params else []
        responses.append(await counter.post("/applications/searches", {"sought": "а", **invalid_params}))
        assert {response.status_code for response in responses} <= {400, 422}

    async def test_register_finds_a_loosely_typed_application_number(self, counter, sample_applications):
        assert await list_titles(counter, Role.AUDITOR, None, number="krg-2019-3") == [SCHOOL]
        assert await list_titles(counter, Role.OPERATOR, None, number="krg-2019-3") == [None]

    async def test_register_list_contains_no_applicant_names(self, counter, sample_applications):
        assert "Асқар" not in (await counter.get("/applications")).text


class TestSearch:
    async def test_search_finds_applications_by_name_title_or_number(self, counter, sample_applications):
        expected = {
            "Серікқызы": [SCHOOL],
            "алия сериккызы": [SCHOOL],
            "АСКАР": [SMITHY, BAKERY],
            "наубай": [BAKERY],
            "аскар уста": [SMITHY],
            "Асқар Қадам": [],
            "000001": [BAKERY],
            "KRG/2019/000003": [SCHOOL],
            "крг/2019/000003": [SCHOOL],
            "XYZ/2019/000003": [],
            "Заявление № 3 от 25.11.2019": [SCHOOL],
            " krg / 2019 / 000003": [SCHOOL],
            IIN: [SMITHY, BAKERY],
            "900101 800019": [SCHOOL],
            "900101300018": [],
            f"ЖСН: {IIN}": [SMITHY, BAKERY],
            "№ KRG-2019-3": [SCHOOL],
            "№2": [SMITHY],
            "Шағым KRG/2019/000002-C1, 28.11.2019": [SMITHY],
            "от 2019/000001 и KRG 2019 3": [SCHOOL, BAKERY],
            "SZK 2019 000001": [],
            f"ИИН {IIN} от 28.11.2019": [SMITHY, BAKERY],
            f"ИИН {IIN} вх. № 2019/1": [SMITHY, BAKERY],
            "Алия Серик кызы": [SCHOOL],
            "Асқар қызы": [],
            "%_\\?!": [],
            "'a' | 'b':*": [],
        }
        assert {text: await search_titles(counter, text) for text in expected} == expected

    async def test_search_supports_the_registers_filters_and_sorting(self, counter, sample_applications):
        assert await search_titles(counter, IIN, state="running") == [BAKERY]
        assert await search_titles(counter, "а", sort="due") == [BAKERY, SCHOOL]

    async def test_search_returns_names_and_is_written_to_the_access_log(self, counter, sample_applications):
        response = await counter.post("/applications/searches", {"sought": "Серікқызы"})
        assert [line["applicant"] for line in response.json()["items"]] == ["Алия Серікқызы"]
        last = (await counter.get("/openings", Role.AUDITOR, provider=None)).json()["items"][-1]
        assert (last["subject"], last["route"]) == (sample_applications[SCHOOL], "/api/intake/v1/applications/searches")

    async def test_search_is_scoped_by_provider_and_refused_to_the_operator(self, counter, sample_applications):
        response = await counter.post("/applications/searches", {"sought": IIN}, provider="shymkent-city")
        assert response.json()["items"] == []
        assert (await counter.post("/applications/searches", {"sought": IIN}, Role.OPERATOR)).status_code == 403

    async def test_search_with_too_many_matches_is_refused(self, counter, sample_applications, monkeypatch):
        monkeypatch.setattr(projections, "MAX_SEARCH_MATCHES", 1)
        refused = await counter.post("/applications/searches", {"sought": "аскар"})
        assert (refused.status_code, refused.json()["code"]) == (422, "too-many-found")

    async def test_search_does_not_find_an_erased_applicant(self, counter, sample_applications):
        account = (await counter.get_application(sample_applications[SCHOOL]))["applicant"]["account"]
        await counter.post(f"/applications/{sample_applications[SCHOOL]}/withdrawal")
        counter.node.clock.at = MONDAY + timedelta(days=6 * 366)
        erased = await counter.post(f"/persons/{account}/erasure", {}, Role.OPERATOR, provider=None)
        assert erased.status_code == 200, erased.text
        await wait_for_register(counter, account)
        assert (await search_titles(counter, "Серікқызы"), await search_titles(counter, OTHER_IIN)) == ([], [])
        assert await search_titles(counter, "Қадам") == [SCHOOL]
        row = await counter.node.store.pool.fetchrow(
            "select * from views.applications where person = $1", UUID(account)
        )
        assert "Алия" not in str(row)
        assert "алия" not in row["words"]


def test_search_words_are_the_same_from_any_keyboard_layout():
    assert extract_search_words(["Серікқызы", None, "сериккызы СЕРIККЫЗЫ"]) == ["серикизи"]


@pytest.mark.parametrize(
    ("written", "typed"),
    [
        ("Нұрсейіт", "Нурсеит"),
        ("Айгүл Жұмабаева", "Айгуль Жумабаева"),
        ("Әсел Гүлнар", "АСЕЛЬ Гульнар"),
        ("Подъячев", "Подьячев"),
        ("Семён", "Семен"),
        ("Ысмайыл Бақыт", "Исмаил Бахыт"),
        ("Елмира Әбдірахман", "Эльмира Абдиррахман"),
        ("Айгүл", "Аи\N{COMBINING BREVE}гүл"),
        ("Әлия", "\N{LATIN CAPITAL LETTER SCHWA}лия"),
        ("Сапар", "\N{LATIN CAPITAL LETTER C}апа\N{LATIN SMALL LETTER P}"),
        ("Наубайхана", "Наубай\N{SOFT HYPHEN}хана"),
        ("Школа №5", "школа 5"),
    ],
)
def test_search_words_ignore_lookalike_and_invisible_characters(written, typed):
    assert extract_search_words([typed]) == extract_search_words([written])


@pytest.mark.parametrize(("written", "typed"), [("Ілияс", "Ильяс"), ("Наталья", "Наталия"), ("Әлия", "Алия")])
def test_name_is_indexed_with_and_without_the_vowel_that_a_soft_sign_replaces(written, typed):
    assert set(extract_search_words([typed])) <= set(extract_words_for_search_index([written]))


@pytest.mark.parametrize(
    ("written", "typed"), [("Жұмабаев", "Джумабаев"), ("Джумабаев", "Жумабаев"), ("Гүлнар", "Гульнара")]
)
def test_name_is_found_by_its_other_usual_form(written, typed):
    assert set(extract_search_words([typed])) <= set(extract_words_for_search_index([written]))


@pytest.mark.parametrize(
    ("written", "typed"),
    [("Серік қызы", "Сериккызы"), ("Болат-ұлы", "Болатулы"), ("Али оглы", "Алиоглы"), ("Джума уулу", "Жумауулу")],
)
def test_patronymic_that_is_written_apart_is_indexed_as_one_word_too(written, typed):
    assert set(extract_search_words([typed])) <= set(extract_words_for_search_index([written]))


def test_doubled_digits_are_kept():
    assert extract_search_words(["1100"]) == ["1100"]


def test_tsquery_requires_every_word_as_a_prefix():
    assert build_tsquery("Нан, пісіру!") == "'нан':* & 'писиру':*"
    assert build_tsquery("Заявление № 295 от 28.04.2016").endswith(" | '000295'")
