"""Officials find an application by where it stands, by who has it, by its term, and by what somebody tells at the counter."""

from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import pytest

from services.intake.finding import views
from services.intake.finding.words import query_of, words_of
from shared.identity.roles import Grant, Role
from tests.intake.counter import BIN, IDEAS, IIN, MONDAY, OTHER_IIN, PROVIDER, applicant, package

BAKERY, SMITHY, SCHOOL = "Наубайхана", "Ұста шеберханасы", "IT-мектеп «Қадам»"
WEDNESDAY = datetime(2019, 11, 27, 6, tzinfo=UTC)
"""Noon in Almaty. What was registered on Monday is to be checked by 18:30, what came on Tuesday a day later."""


@pytest.fixture
async def register(counter):
    """By title: the bakery and the smithy of one applicant, registered on Monday, and the school of another on Tuesday. The
    smithy was withdrawn."""
    found = {}
    for title, who, day in (
        (BAKERY, applicant(), 25),
        (SMITHY, applicant(), 25),
        (SCHOOL, applicant(number=OTHER_IIN, name="Алия Серікқызы"), 26),
    ):
        counter.node.clock.at = MONDAY + timedelta(days=day - 25, minutes=len(found))
        documents = [{**paper, "sheets": len(title)} for paper in package()["documents"]]
        given = {"receipt": f"2019-11-{day}T10:0{len(found)}:00+06:00", "documents": documents, "applicant": who}
        found[title] = await counter.registered(project={**package()["project"], "title": title}, **given)
    await counter.post(f"/applications/{found[SMITHY]}/withdrawal")
    await shown(counter, found[SMITHY])
    return found


async def shown(counter, application):
    """The register tells of all that was done to it."""
    last = len(await counter.node.log.stream(f"intake:{application}"))
    answer = await counter.get("/applications", after=f"intake:{application}@{last}")
    while "reglament-behind" in answer.headers:
        answer = await counter.get("/applications", after=f"intake:{application}@{last}")


async def listed(counter, role=Role.CHANCELLERY, provider=PROVIDER, **asked):
    answer = await counter.get("/applications", role, provider=provider, **asked)
    assert answer.status_code == 200, answer.text
    return [line["about"] for line in answer.json()["items"]]


async def found(counter, sought, role=Role.CHANCELLERY, **asked):
    answer = await counter.post("/applications/searches", {"sought": sought, **asked}, role)
    assert answer.status_code == 200, answer.text
    return [line["about"] for line in answer.json()["items"]]


class TestTheRegister:
    async def test_has_the_newest_first(self, counter, register):
        assert await listed(counter) == [SCHOOL, SMITHY, BAKERY]

    async def test_says_of_each_what_is_due_next_and_until_when(self, counter, register):
        counter.node.clock.at = WEDNESDAY + timedelta(hours=7)
        [school, smithy, bakery] = (await counter.get("/applications")).json()["items"]
        said = ("doing", "due", "overdue", "state_name", "service")
        service = "Grant for a new business idea"
        running = "Under consideration"
        checking = "Checking the documents"
        assert [bakery[name] for name in said] == [checking, "2019-11-27T18:30:00+06:00", True, running, service]
        assert [school[name] for name in said] == [checking, "2019-11-28T18:30:00+06:00", False, running, service]
        assert [smithy[name] for name in said] == [None, None, False, "The application was withdrawn", service]

    async def test_is_filtered_by_state_and_procedure(self, counter, register):
        assert await listed(counter, state="running") == [SCHOOL, BAKERY]
        assert await listed(counter, state="withdrawn", procedure=IDEAS) == [SMITHY]
        assert await listed(counter, procedure="karaganda-2019/infrastructure") == []

    async def test_is_filtered_by_the_executor_whom_it_names(self, counter, register):
        erlan = await counter.official(BIN, Grant(role=Role.EXECUTOR, provider=PROVIDER))
        await counter.post(f"/applications/{register[BAKERY]}/admission", {}, Role.EXECUTOR, account=erlan)
        await shown(counter, register[BAKERY])
        assert await listed(counter, executor=str(erlan)) == [BAKERY]
        assert await listed(counter, executor=str(uuid4())) == []
        lines = (await counter.get("/applications")).json()["items"]
        assert [line["executor"] for line in lines] == [None, None, {"account": str(erlan), "name": "Official"}]

    async def test_is_filtered_by_what_is_due(self, counter, register):
        counter.node.clock.at = WEDNESDAY
        assert [await listed(counter, term=term) for term in ("today", "overdue")] == [[BAKERY], []]
        counter.node.clock.at = WEDNESDAY + timedelta(hours=7)
        assert [await listed(counter, term=term) for term in ("today", "overdue")] == [[], [BAKERY]]

    async def test_is_sorted_by_what_is_due_first(self, counter, register):
        assert await listed(counter, sort="due") == [BAKERY, SCHOOL]
        assert (await counter.get("/applications/counts", sort="due")).json()["all"] == 2
        assert await listed(counter, sort="due", state="withdrawn") == [SMITHY]

    @pytest.mark.parametrize("sort", ["received", "due"])
    async def test_comes_in_pages(self, counter, register, sort):
        asked, pages = {"sort": sort, "limit": "1"}, []
        while asked.get("cursor", "first"):
            page = (await counter.get("/applications", **asked)).json()
            pages.append([line["about"] for line in page["items"]])
            asked["cursor"] = page["next"]
        assert pages == ([[SCHOOL], [SMITHY], [BAKERY]] if sort == "received" else [[BAKERY], [SCHOOL]])

    async def test_is_counted_without_being_read(self, counter, register, monkeypatch):
        counter.node.clock.at = WEDNESDAY
        assert (await counter.get("/applications/counts")).json() == {"all": 3, "overdue": 0, "today": 1}
        assert (await counter.get("/applications/counts", state="withdrawn")).json()["all"] == 1
        monkeypatch.setattr(views, "MOST_COUNTED", 2)
        assert (await counter.get("/applications/counts")).json()["all"] == 2

    async def test_is_another_one_for_each_provider_and_whole_for_the_auditor(self, counter, register):
        assert await listed(counter, provider="shymkent-city") == []
        assert await listed(counter, Role.AUDITOR, None) == [SCHOOL, SMITHY, BAKERY]

    @pytest.mark.parametrize(
        "wrong", [{"state": "\0"}, {"procedure": "\0"}, {"sought": "\0"}, {"executor": "x"}, {"cursor": "x"}]
    )
    async def test_what_it_cant_be_asked_is_refused(self, counter, wrong):
        answers = [await counter.get("/applications", **wrong)] if "sought" not in wrong else []
        answers.append(await counter.post("/applications/searches", {"sought": "а", **wrong}))
        assert {answer.status_code for answer in answers} <= {400, 422}

    async def test_knows_a_number_however_it_is_typed(self, counter, register):
        assert await listed(counter, Role.OPERATOR, None, number="krg-2019-3") == [SCHOOL]

    async def test_names_no_applicant(self, counter, register):
        assert "Асқар" not in (await counter.get("/applications")).text


class TestASearch:
    @pytest.mark.parametrize(
        ("sought", "titles"),
        [
            ("Серікқызы", [SCHOOL]),
            ("алия сериккызы", [SCHOOL]),
            ("АСКАР", [SMITHY, BAKERY]),
            ("наубай", [BAKERY]),
            ("аскар уста", [SMITHY]),
            ("Асқар Қадам", []),
            ("000001", [BAKERY]),
            ("KRG/2019/000003", [SCHOOL]),
            ("крг/2019/000003", []),
            (" krg / 2019 / 000003", [SCHOOL]),
            (IIN, [SMITHY, BAKERY]),
            ("900101 800019", [SCHOOL]),
            ("900101300018", []),
            (f"ЖСН: {IIN}", [SMITHY, BAKERY]),
            ("№ KRG-2019-3", [SCHOOL]),
            ("№2", [SMITHY]),
            ("%_\\?!", []),
            ("'a' | 'b':*", []),
        ],
    )
    async def test_finds_what_somebody_tells(self, counter, register, sought, titles):
        assert await found(counter, sought) == titles

    async def test_is_filtered_and_sorted_as_the_register(self, counter, register):
        assert await found(counter, IIN, state="running") == [BAKERY]
        assert await found(counter, "а", sort="due") == [BAKERY, SCHOOL]

    async def test_tells_the_name_and_is_recorded_for_the_auditor(self, counter, register):
        answer = await counter.post("/applications/searches", {"sought": "Серікқызы"})
        assert [line["applicant"] for line in answer.json()["items"]] == ["Алия Серікқызы"]
        last = (await counter.get("/openings", Role.AUDITOR, provider=None)).json()["items"][-1]
        assert (last["subject"], last["route"]) == (register[SCHOOL], "/api/intake/v1/applications/searches")

    async def test_sees_no_more_than_the_register(self, counter, register):
        answer = await counter.post("/applications/searches", {"sought": IIN}, provider="shymkent-city")
        assert answer.json()["items"] == []
        assert (await counter.post("/applications/searches", {"sought": IIN}, Role.OPERATOR)).status_code == 403

    async def test_for_what_too_many_have_asks_for_another_word(self, counter, register, monkeypatch):
        monkeypatch.setattr(views, "MOST_FOUND", 1)
        refused = await counter.post("/applications/searches", {"sought": "аскар"})
        assert (refused.status_code, refused.json()["code"]) == (422, "too-many-found")

    async def test_finds_nobody_who_was_erased(self, counter, register):
        account = (await counter.shown(register[SCHOOL]))["applicant"]["account"]
        await counter.post(f"/applications/{register[SCHOOL]}/withdrawal")
        counter.node.clock.at = MONDAY + timedelta(days=6 * 366)
        erased = await counter.post(f"/persons/{account}/erasure", {}, Role.OPERATOR, provider=None)
        assert erased.status_code == 200, erased.text
        await shown(counter, account)
        assert (await found(counter, "Серікқызы"), await found(counter, OTHER_IIN)) == ([], [])
        assert await found(counter, "Қадам") == [SCHOOL]
        kept = await counter.node.log.pool.fetchrow("select * from views.applications where person = $1", UUID(account))
        assert "Алия" not in str(kept)
        assert "алия" not in kept["words"]


def test_a_word_is_the_same_from_any_keyboard():
    assert words_of(["Серікқызы", None, "сериккызы СЕРIККЫЗЫ"]) == ["сериккызы"]


@pytest.mark.parametrize(
    ("written", "typed"),
    [
        ("Нұрсейіт", "Нурсеит"),
        ("Айгүл", "Аи\N{COMBINING BREVE}гүл"),
        ("Әлия", "\N{LATIN CAPITAL LETTER SCHWA}лия"),
        ("Сапар", "\N{LATIN CAPITAL LETTER C}апа\N{LATIN SMALL LETTER P}"),
        ("Наубайхана", "Наубай\N{SOFT HYPHEN}хана"),
        ("Школа №5", "школа 5"),
    ],
)
def test_a_word_is_the_same_wherever_it_was_copied_from(written, typed):
    assert words_of([typed]) == words_of([written])


def test_a_search_is_for_every_word_or_its_beginning():
    assert query_of("Нан, пісіру!") == "'нан':* & 'писиру':*"
