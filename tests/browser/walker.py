"""A simulated user who knows no procedure: opens their work list, presses the offered button and fills in the form.

It reads only the pages. Everything that a page offers must work, so it can also play an unknown procedure to its end.
"""

import re
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit

from playwright.async_api import FilePayload, Locator, Page, Response

from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.input_methods import PointerInput
from tests.browser.visitors import DisplaySettings, Visitors

ACTION_BUTTON_PATTERN = re.compile(r'class="(button|ballot)\b')
"""Matches a button or ballot. A work list also shows items that wait for other people, and those have neither."""
READ_FORM_FIELDS_JS = """form => [...form.querySelectorAll('input, select, textarea')]
  .filter(e => e.checkVisibility()).map(e => ({
  name: e.name, value: e.value, ticked: e.checked, needed: e.required, label: e.closest('label')?.innerText ?? '',
  kind: e.type === 'text' ? e.inputMode || 'text' : e.type, options: [...e.options ?? []].map(o => o.value),
  paper: e.closest('.paper') && !e.closest('.paper').querySelector('.quiet') ? e.closest('.paper').innerText : null }))"""
"""A script that lists a form's visible fields. A document counts as required unless it has an "if you have it" note."""
DEFAULT_ANSWERS = {"number": "2", "text": "Наубайхана", "textarea": "Жоба шарттарға сәйкес келеді."}
"""The value to type into each kind of field. An applicant adds their own IIN, phone and email address."""
FormField = dict[str, Any]


class WalkerStuck(AssertionError):
    """A page refused a command that it had offered, or offered nothing although the user had work to do."""


@dataclass
class PageWalker:
    """A simulated user who completes tasks by reading the pages and filling in their forms.

    `case` identifies the application. `preferred_choices` are the option values or labels to pick; if none is offered,
    the first option is picked.
    """

    visitors: Visitors
    look: DisplaySettings
    input_method: PointerInput
    answers: dict[str, str] = field(default_factory=dict)
    preferred_choices: tuple[str, ...] = ()
    optional_fields: tuple[str, ...] = ()
    """The names of the optional fields that the user fills in too."""
    is_backdated: bool = False
    """Whether the step was done on paper earlier, so that the user enters that earlier time."""
    table: bytes = b""
    """The content of the table of people to upload."""
    case: str = ""

    async def find_task(self, handle: str, kind: str) -> str | None:
        """Return the URL at which this user can do a step of this kind for the case, or None.

        It may be a sitting's page.
        """
        http = await self.visitors.get_client(handle)
        start = (await http.get("/work")).text
        rows: list[str] = re.findall(rf'href="([^"]+)"[^>]*data-kind="{kind}"', start)
        for url in rows:
            page = (await http.get(url)).text
            if self.case in url + page and ACTION_BUTTON_PATTERN.search(page):
                return url
        return None

    async def do_task(self, handle: str, url: str, button: int = 0) -> str:
        """Run the command that the page offers first, or the alternative at index `button`.

        Return the resulting page's path.
        """
        async with self.visitors.page(handle, self.look) as page:
            await page.goto(url)
            if not await (form := page.locator(".now form")).count():
                offered = page.locator(".now a.button:not([data-command=send-back]), main > .actions a.button")
                if not (count := await offered.count()):
                    raise WalkerStuck(f"{handle} finds nothing to press: {await page.locator('main').inner_text()}")
                await self.input_method.press(offered.nth(min(button, count - 1)))
                form = page.locator("main form").last
            await self.submit(page, form)
            return urlsplit(page.url).path

    async def run_named_command(self, handle: str, command: str) -> None:
        """Run an optional command that is not a step, finding it by name on the case's page."""
        async with self.visitors.page(handle, self.look) as page:
            await page.goto(self.case)
            await self.input_method.press(page.locator(f'[data-command^="{command}"]').first)
            await self.submit(page, page.locator("main form").last)

    async def submit(self, page: Page, form: Locator) -> None:
        await self.fill(form)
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

    async def fill(self, form: Locator) -> None:
        """Fill in the form's required empty fields, its choices, and its date and time fields."""
        if self.is_backdated:
            await self.input_method.press(form.locator("details:not([open]) > summary").first)
        form_fields: list[FormField] = await form.evaluate(READ_FORM_FIELDS_JS)
        required_documents = {q["paper"] for q in form_fields if q["paper"]}
        for name in dict.fromkeys(q["name"] for q in form_fields):
            same_name = [q for q in form_fields if q["name"] == name]
            if same_name[0]["kind"] in ("radio", "checkbox"):
                await self._tick_choices(form, same_name)
            elif same_name[0]["paper"] in required_documents:
                required_documents.remove(same_name[0]["paper"])
                await self._fill_field(form, same_name[0])
            elif self._should_fill(same_name[0]):
                await self._fill_field(form, same_name[0])

    def _should_fill(self, form_field: FormField) -> bool:
        is_wanted = form_field["needed"] or form_field["name"] in self.optional_fields
        return form_field["kind"] == "datetime-local" or (is_wanted and not form_field["value"])

    async def _tick_choices(self, form: Locator, choices: list[FormField]) -> None:
        is_radio = choices[0]["kind"] == "radio"
        if is_radio and any(c["ticked"] for c in choices):
            return
        preferred = [c for c in choices if self._is_preferred(c["value"], c["label"])] or choices
        for choice in [c for c in choices if c["ticked"] and c not in preferred and c["name"] == "agenda"]:
            await form.locator(f'[name="agenda"][value="{choice["value"]}"]').uncheck()
        for choice in preferred[:1] if is_radio else preferred:
            locator = form.locator(f'[name="{choice["name"]}"][value="{choice["value"]}"]')
            await self.input_method.tick(locator)

    async def _fill_field(self, form: Locator, form_field: FormField) -> None:
        locator = form.locator(f'[name="{form_field["name"]}"]')
        if form_field["kind"] == "file":
            if form_field["name"] == "table":
                file = FilePayload(name="list.csv", mimeType="text/csv", buffer=self.table)
            else:
                scan = make_sample_scan_pdf(f"{self.case} {form_field['name']}")
                file = FilePayload(name="scan.pdf", mimeType="application/pdf", buffer=scan)
            await locator.set_input_files(file)
        elif form_field["kind"] == "select-one":
            values = [value for value in form_field["options"] if value]
            await self.input_method.choose(locator, next((v for v in values if self._is_preferred(v)), values[0]))
        else:
            await self.input_method.write(locator, {**DEFAULT_ANSWERS, **self.answers}[form_field["kind"]])

    def _is_preferred(self, *words: str) -> bool:
        return any(
            preference == word or (len(preference) > 9 and preference in word)
            for preference in self.preferred_choices
            for word in words
        )


def _answers_submission(response: Response) -> bool:
    return response.request.method == "POST" and not response.url.endswith(("?check", "?text"))
