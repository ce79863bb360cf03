"""The manual works from a disk. These tests build only the users' guides; `make docs` checks the whole site."""

from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import PluginError
from playwright.async_api import Page

from docs.builder.hooks import GUIDES, ROOT, on_post_build
from tests.browser.chromium import launch_chromium


def build_site(pages: Path, site: Path) -> None:
    config = load_config(str(ROOT / "mkdocs.yml"), docs_dir=str(pages), site_dir=str(site), hooks=[])
    config.nav = None
    build(config)
    on_post_build(config)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("page.md", "# Page\n![A picture](https://other.invalid/file)"),
        ("page.md", '# Page\n<script src="//other.invalid/file"></script>'),
        ("page.md", '# Page\n<link rel="stylesheet" href="https://other.invalid/file">'),
        ("fonts.css", "@font-face { src: url('https://other.invalid/file') }"),
    ],
)
def test_resource_from_another_host_fails_the_build(tmp_path: Path, name: str, text: str) -> None:
    (pages := tmp_path / "pages").mkdir()
    (pages / name).write_text(text)
    with pytest.raises(PluginError, match=r"other\.invalid/file"):
        build_site(pages, tmp_path / "site")


@pytest.fixture(scope="module")
async def tab(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Page]:
    build_site(GUIDES, site := tmp_path_factory.mktemp("manual"))
    async with launch_chromium() as browser:
        page = await browser.new_page(offline=True)
        await page.goto((site / "kk" / "head.html").as_uri())
        yield page


async def search(tab: Page, query: str) -> None:
    await tab.get_by_role("searchbox").fill(query)
    async with tab.expect_event("load"):
        await tab.get_by_role("searchbox").press("Enter")


@pytest.mark.server
class TestSearch:
    @pytest.mark.parametrize("query", ["ӨТІНІШ қабылдау", "отиниш кабылдау"])
    async def test_first_result_opens_the_section_with_that_heading(self, tab: Page, query: str) -> None:
        await search(tab, query)
        await tab.locator("#results a").first.click()
        assert (await tab.locator(":target").inner_text()).strip() == "Өтініш қабылдау"

    @pytest.mark.parametrize(("query", "inflected"), [("шағымдар", "шағымды"), ("жалобами", "жалобу")])
    async def test_word_is_found_with_another_ending(self, tab: Page, query: str, inflected: str) -> None:
        await search(tab, query)
        assert inflected in await tab.locator("mark").all_inner_texts()

    @pytest.mark.parametrize("query", ["жалоба zebra", "(*["])
    async def test_query_without_a_match_says_so(self, tab: Page, query: str) -> None:
        await search(tab, query)
        assert "Nothing matches" in await tab.get_by_role("status").inner_text()
