"""A simulated user who knows no procedure: opens their work list, presses the offered button and fills in the form.

It reads only the pages. Everything that a page offers must work, so it can also play an unknown procedure to its end.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit
from xml.etree.ElementTree import Element

import httpx
from playwright.async_api import FilePayload, Locator, Page, Response

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.input_methods import PointerInput
from tests.browser.plain_page import PlainPage, parse_html, read_initial_values, read_text, select_elements
from tests.browser.visitors import DisplaySettings, Visitors

ACTION_BUTTON_PATTERN = re.compile(r'class="button\b|id="ballot"')
"""Matches a button or ballot. A work list also shows items that wait for other people, and those have neither."""
DEFAULT_ANSWERS = {
    "number": "2",
    "date": "1995-05-05",
    "text": "Наубайхана",
    "textarea": "Жоба шарттарға сәйкес келеді.",
}
"""The value to type into each kind of field. An applicant adds their own IIN, phone and email address."""
MEDIA_TYPE_BY_FILE_NAME = {"list.csv": "text/csv", "scan.pdf": "application/pdf"}


class WalkerStuck(AssertionError):
    """A page refused a command that it had offered, or offered nothing although the user had work to do."""


@dataclass
class FormFiller:
    """Chooses the answers to a form from its markup.

    `preferred_choices` are the option values or labels to pick; if none is offered, the first option is picked.
    """

    answers: dict[str, str] = field(default_factory=dict)
    preferred_choices: tuple[str, ...] = ()
    optional_fields: tuple[str, ...] = ()
    """The names of the optional fields that the user fills in too."""
    is_backdated: bool = False
    """Whether the step was done on paper earlier, so that the user enters that earlier time."""
    table: bytes = b""
    """The content of the table of people to upload."""

    def choose_answers(self, form: Element) -> dict[str, Any]:
        """Answer the required empty fields, the choices and the times, in the format of `PlainPage.submit`."""
        fields_by_name: dict[str, list[Element]] = {}
        for each in self._list_visible_fields(form):
            fields_by_name.setdefault(each.attrib["name"], []).append(each)
        # A document is required unless it has an "if you have it" note.
        documents = [d.find(".//input") for d in select_elements(form, ".paper") if not select_elements(d, ".quiet")]
        labels = {box: read_text(label) for label in form.iter("label") for box in label.iter("input")}
        answers: dict[str, Any] = {}
        for name, fields in fields_by_name.items():
            if fields[0].get("type") in ("radio", "checkbox"):
                answers[name] = [box.get("value") for box in self._choose_boxes(fields, labels)]
            elif fields[0] in documents or self._should_fill(fields[0]):
                answers[name] = self._choose_value(fields[0])
        return answers

    def _list_visible_fields(self, form: Element) -> list[Element]:
        closed = [details for details in form.iter("details") if "open" not in details.attrib]
        folded = {each for details in (closed[1:] if self.is_backdated else closed) for each in details.iter()}
        return [each for each in form.iterfind(".//*[@name]") if each not in folded and each.get("type") != "hidden"]

    def _should_fill(self, control: Element) -> bool:
        is_wanted = "required" in control.attrib or control.get("name") in self.optional_fields
        return control.get("type") == "datetime-local" or (is_wanted and not any(read_initial_values(control)))

    def _choose_boxes(self, boxes: list[Element], labels: dict[Element, str]) -> list[Element]:
        ticked = [box for box in boxes if "checked" in box.attrib]
        preferred = [box for box in boxes if self._is_preferred(box.attrib["value"], labels.get(box, ""))] or boxes
        if boxes[0].get("type") == "radio":
            return ticked or preferred[:1]
        return preferred if boxes[0].get("name") == "agenda" else [box for box in boxes if box in ticked + preferred]

    def _choose_value(self, control: Element) -> str | tuple[str, bytes]:
        kind = control.get("type", control.get("inputmode", "text")) if control.tag == "input" else control.tag
        if kind == "file":
            name = control.attrib["name"]
            return ("list.csv", self.table) if name == "table" else ("scan.pdf", make_sample_scan_pdf(name))
        if kind == "select":
            values = [value for option in control.iter("option") if (value := option.get("value"))]
            return next(filter(self._is_preferred, values), values[0])
        return (DEFAULT_ANSWERS | self.answers)[kind]

    def _is_preferred(self, *words: str) -> bool:
        return any(
            preference == word or (len(preference) > 9 and preference in word)
            for preference in self.preferred_choices
            for word in words
        )


@dataclass
class PageWalker:
    """Completes the tasks of the case whose page is at `case`: in Chromium if it has an input method, else over HTTP."""

    visitors: Visitors
    look: DisplaySettings
    input_method: PointerInput | None = None
    filler: FormFiller = field(default_factory=FormFiller)
    case: str = ""
    _found: dict[tuple[str, str], httpx.Response] = field(default_factory=dict)
    """The page of the task that was found last, by user and URL. Doing the task need not fetch it again."""

    async def find_task(self, handle: str, kind: str) -> str | None:
        """Return the URL at which this user can do a step of this kind for the case, or None.

        It may be a sitting's page.
        """
        http = (await self.visitors.open_blank(handle, self.look.language)).http
        start = (await http.get("/work")).text
        rows: list[str] = re.findall(rf'href="([^"]+)"[^>]*data-kind="{kind}"', start)
        for url in rows:
            page = await http.get(url)
            if self.case in url + page.text and ACTION_BUTTON_PATTERN.search(page.text):
                self._found = {(handle, url): page}
                return url
        return None

    async def do_task(self, handle: str, url: str, button: int = 0) -> str:
        """Run the command that the page offers first, or the alternative at index `button`.

        Return the resulting page's path.
        """

        def choose_link(root: Element) -> Element | None:
            if select_elements(root, ".now form"):
                return None
            places = select_elements(root, ".now") + root.findall(".//main/*[@class='actions']")
            links = [link for place in places for link in select_elements(place, "a.button")]
            if not (offered := [link for link in links if link.get("data-command") != "send-back"]):
                raise WalkerStuck(f"{handle} finds nothing to press: {read_text(root)}")
            return offered[min(button, len(offered) - 1)]

        return await self._run_command(handle, url, choose_link)

    async def run_named_command(self, handle: str, command: str) -> None:
        """Run an optional command that is not a step, finding it by name on the case's page."""
        await self._run_command(handle, self.case, lambda root: select_elements(root, f"[data-command*={command}]")[0])

    async def _run_command(self, handle: str, url: str, choose_link: Callable[[Element], Element | None]) -> str:
        """Follow the chosen link and submit its form. If no link is chosen, submit the form on the page itself."""
        found, self._found = self._found.get((handle, url)), {}
        if self.input_method is None:
            plain = await self.visitors.open_blank(handle, self.look.language)
            plain.show(found or await plain.http.get(url))
            if (link := choose_link(plain.root)) is not None:
                await plain.goto(link.attrib["href"])
            await self.submit_plain(plain, ".now form" if link is None else "main form")
            return plain.response.url.path
        async with self.visitors.page(handle, self.look) as page:
            response = await page.goto(url)
            if (link := choose_link(parse_html(await response.text()))) is not None:
                async with page.expect_navigation(url=re.compile(re.escape(urlsplit(link.attrib["href"]).path))):
                    await self.input_method.press(page.locator(f'main a[href="{link.get("href")}"]:visible').first)
            await self.submit(page, page.locator(".now form" if link is None else "main form").last)
            return urlsplit(page.url).path

    async def submit_plain(self, page: PlainPage, selector: str = "main form") -> None:
        form = page.select(selector)[-1]
        await page.press(form.findall(".//button")[-1], self.filler.choose_answers(form))
        assert page.select("p.done"), page.read()

    async def submit(self, page: Page, form: Locator) -> None:
        await self._fill(form)
        await form.evaluate("form => { form.dataset.submitted = '' }")
        async with page.expect_response(_answers_submission) as answer:
            await self.input_method.press(form.locator("button").last)
        await page.locator("main:not(:has([data-submitted]))").wait_for()
        # A live page drops its confirmation when the turn passes on, so look for it in the redirect first.
        response = await answer.value
        if "done=" not in response.headers.get("location", ""):
            if not response.ok:
                raise WalkerStuck(f"{response.status} from {response.url}: {await page.inner_text('main')}")
            await page.locator("p.done").wait_for()

    async def _fill(self, form: Locator) -> None:
        markup = parse_html(await form.evaluate("form => form.outerHTML"))
        if self.filler.is_backdated:
            await self.input_method.press(form.locator("details:not([open]) > summary").first)
        for name, answer in self.filler.choose_answers(markup).items():
            controls, target = markup.findall(f".//*[@name='{name}']"), form.locator(f'[name="{name}"]')
            if isinstance(answer, list):
                for place, box in enumerate(controls):
                    if ("checked" in box.attrib) != (box.get("value") in answer):
                        await self.input_method.toggle(target.nth(place))
            elif isinstance(answer, tuple):
                file, content = answer
                await target.set_input_files(
                    FilePayload(name=file, mimeType=MEDIA_TYPE_BY_FILE_NAME[file], buffer=content)
                )
            elif controls[0].tag == "select":
                await self.input_method.choose(target, answer)
            else:
                await self.input_method.write(target, answer)


def _answers_submission(response: Response) -> bool:
    return response.request.method == "POST" and not response.url.endswith(("?check", "?text"))
