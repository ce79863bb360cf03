"""The users' guides agree with each other and with the portal, and the portal serves them."""

import re
from collections.abc import AsyncIterator, Iterator
from functools import cache
from html import unescape
from typing import Any
from urllib.parse import urljoin

import httpx
import pytest

from services.portal.help.links import GUIDE_SECTIONS_BY_PATH, find_help_section
from services.portal.help.loading import GUIDE_LANGUAGES, GUIDE_NAMES, GUIDES_DIR, load_guide
from services.portal.visit import TRANSLATIONS
from shared.texts.commands import load_command_texts
from tests.browser.guide_shots import SCREENSHOTS_BY_PERSON
from tests.portal.stubs import portal_browser, refuse_connection


def find_texts(node: Any) -> Iterator[tuple[str, str]]:
    """Yield the Kazakh and the Russian wording of every text in a tree of translations."""
    if isinstance(node, dict) and isinstance(node.get("ru"), str):
        yield normalise_label(node["kk"]), normalise_label(node["ru"])
    elif isinstance(node, dict):
        for child in node.values():
            yield from find_texts(child)


def normalise_label(label: str) -> str:
    """Undo line breaks, and capitalise the first letter as the pages do."""
    words = " ".join(label.split())
    return words[:1].upper() + words[1:]


@cache
def load_portal_texts() -> set[tuple[str, str]]:
    return {text for tree in (TRANSLATIONS, load_command_texts().model_dump()) for text in find_texts(tree)}


def find_unmatched_labels(kazakh_html: str, russian_html: str) -> set[str]:
    """Return the bold labels that are no text of the portal, or whose translation the other language does not quote."""
    kazakh, russian = (
        {normalise_label(unescape(label)) for label in re.findall(r"<strong>(.*?)</strong>", html, re.DOTALL)}
        for html in (kazakh_html, russian_html)
    )
    pairs = [(kk, ru) for kk, ru in load_portal_texts() if kk in kazakh and ru in russian]
    return (kazakh - {kk for kk, _ in pairs}) | (russian - {ru for _, ru in pairs})


def find_targets(html: str) -> list[str]:
    return re.findall(r'(?:href|src)="([^"]+)"', html)


@pytest.fixture
async def reader() -> AsyncIterator[httpx.AsyncClient]:
    """A visitor of a portal whose API is down."""
    api = httpx.AsyncClient(transport=httpx.MockTransport(refuse_connection), base_url="http://interface")
    async with api, portal_browser(api) as client:
        yield client


@pytest.mark.parametrize("name", GUIDE_NAMES)
def test_both_languages_have_the_same_sections_links_pictures_and_labels_of_the_portal(name: str) -> None:
    for kazakh, russian in zip(load_guide("kk", name).sections, load_guide("ru", name).sections, strict=True):
        assert (kazakh.anchor, find_targets(kazakh.html)) == (russian.anchor, find_targets(russian.html))
        assert find_unmatched_labels(kazakh.html, russian.html) == set(), kazakh.anchor
        assert "<h2" not in kazakh.html + russian.html, "a section lacks its anchor"


def test_invented_label_and_label_in_one_language_are_reported() -> None:
    russian = "<strong>Войти</strong> <strong>Выйти</strong> <strong>Улететь</strong>"
    assert find_unmatched_labels("<strong>Кіру</strong>", russian) == {"Выйти", "Улететь"}


@pytest.mark.parametrize(("language", "words"), [("kk", "тілдік модель"), ("ru", "языковой моделью")])
def test_every_guide_says_that_a_model_wrote_it(language: str, words: str) -> None:
    assert {file.stem for file in (GUIDES_DIR / language).glob("*.md")} == set(GUIDE_NAMES)
    assert [name for name in GUIDE_NAMES if words not in load_guide(language, name).introduction] == []


@pytest.mark.parametrize("language", GUIDE_LANGUAGES)
async def test_links_lead_to_sections_and_pictures_are_those_of_the_script(reader, language: str) -> None:
    base = f"/help/{language}/"
    pages = {base + name: (await reader.get(base + name)).text for name in GUIDE_NAMES}
    anchors = {
        f"{path}#{anchor}" for path, html in pages.items() for anchor in re.findall(r'<section id="(.+?)"', html)
    }
    articles = {path: html.partition("<article")[2].partition("</article>")[0] for path, html in pages.items()}
    targets = {urljoin(path, target) for path, html in articles.items() for target in find_targets(html)}
    targets |= {base + section for sections in GUIDE_SECTIONS_BY_PATH.values() for section in sections.values()}
    pictures = {f"{shot.name}.webp" for shots in SCREENSHOTS_BY_PERSON.values() for shot in shots}
    assert targets - anchors == {base + picture for picture in pictures}
    assert {file.name for file in (GUIDES_DIR / language).glob("*.webp")} == pictures
    for picture in pictures:
        assert (await reader.get(base + picture)).content[8:12] == b"WEBP"


@pytest.mark.parametrize(
    ("path", "roles", "section"),
    [
        ("/my-work", ["applicant", "chancellery"], "clerk#forward"),
        ("/cases/1", ["applicant"], "applicant#follow"),
        ("/cases/1", ["executor"], "executor#case"),
        ("/cases/1/satisfy-complaint", ["head"], "head#complaints"),
        ("/cases/complaints", ["head"], "head#complaints"),
        ("/cases/1/record-objection", ["chancellery"], "clerk#objections"),
        ("/payments/district/set-budget", ["head"], "head#budget"),
        ("/sittings/1/record-paper-signatures", ["secretary"], "commission#sign"),
        ("/selection/notify", ["executor"], "executor#notify"),
        ("/cases/print", ["executor"], "clerk#find"),
        ("/services/act/grant", [], "applicant#choose"),
        ("/cases/1", ["auditor"], None),
        ("/evaluations", ["evaluator"], "evaluator#board"),
        ("/evaluations/1", ["evaluated-body"], "evaluator#body"),
    ],
)
def test_section_depends_on_the_page_and_the_role(path: str, roles: list[str], section: str | None) -> None:
    assert find_help_section(path, roles) == section


@pytest.mark.parametrize(("language", "offered"), [("kk", ["kk"]), ("ru", ["ru"]), ("en", ["kk", "ru"])])
async def test_reader_is_offered_their_language_or_else_both(reader, language: str, offered: list[str]) -> None:
    page, index = [(await reader.get(path, params={"lang": language})).text for path in ("/cabinet", "/help")]
    assert re.findall(r'href="/help/(\w+)/applicant#log-in"', page) == offered
    assert re.findall(r'href="/help/(\w+)/clerk"', index) == offered
    assert ("in Kazakh and Russian only" in index) == (language == "en")


async def test_language_switch_opens_the_other_version(reader) -> None:
    assert (await reader.get("/help/ru/head?lang=kk")).headers["location"] == "/help/kk/head"
    assert "in Kazakh and Russian only" in (await reader.get("/help/ru/head?lang=en")).text


@pytest.mark.parametrize("path", ["en/head", "ru/nobody", "ru/head.md", "ru/nothing.webp", "%2E%2E/overview.webp"])
async def test_unknown_guide_or_picture_is_not_found(reader, path: str) -> None:
    assert (await reader.get(f"/help/{path}")).status_code == 404


@pytest.mark.parametrize("path", ["/help/", "/help/ru", "/help/ru/"])
async def test_shortened_url_leads_to_the_list_of_guides(reader, path: str) -> None:
    assert (await reader.get(path)).headers["location"] == "/help"
