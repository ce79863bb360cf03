"""Reads pages, follows links and submits forms over plain HTTP, for tests that need neither layout nor scripts."""

import re
from collections.abc import Mapping
from html.parser import HTMLParser
from typing import Any
from xml.etree.ElementTree import Element, TreeBuilder

import httpx

VOID_TAGS = {"br", "col", "hr", "img", "input", "link", "meta", "source", "wbr"}
CONDITION_PATTERN = re.compile(r"([.#]?)([\w-]+)|\[([\w-]+)(?:(\*?=)'?([^\]']*)'?)?\]")
"""Matches the supported parts of a CSS selector: `tag`, `.class`, `#id`, `[name]`, `[name=value]` and `[name*=value]`."""


class _TreeParser(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.builder = TreeBuilder()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.builder.start(tag, {name: value or "" for name, value in attrs})
        if tag in VOID_TAGS:
            self.builder.end(tag)

    def handle_endtag(self, tag: str) -> None:
        if tag not in VOID_TAGS:
            closed = self.builder.end(tag)
            assert closed.tag == tag, f"</{tag}> closes <{closed.tag}> {closed.attrib}"

    def handle_data(self, data: str) -> None:
        self.builder.data(data)


def parse_html(markup: str) -> Element:
    parser = _TreeParser()
    parser.feed(markup)
    return parser.builder.close()


def read_text(element: Element) -> str:
    """Return the text outside `hidden` elements, with one space in place of each tag and each run of white space."""
    if "hidden" in element.attrib:
        return ""
    parts = [element.text or "", *(f"{read_text(child)} {child.tail or ''}" for child in element)]
    return " ".join(" ".join(parts).split())


def select_elements(root: Element, selector: str) -> list[Element]:
    found = [root]
    for part in selector.split():
        assert not CONDITION_PATTERN.sub("", part), f"unsupported selector: {part}"
        conditions = CONDITION_PATTERN.findall(part)
        descendants = dict.fromkeys(element for parent in found for element in parent.iterfind(".//*"))
        found = [element for element in descendants if all(_matches(element, *each) for each in conditions)]
    return found


def _matches(element: Element, sign: str, word: str, attribute: str, operator: str, value: str) -> bool:
    if word:
        return word in {"": element.tag, ".": element.get("class", ""), "#": element.get("id", "")}[sign].split()
    actual = element.get(attribute)
    return actual is not None and (actual == value if operator == "=" else value in actual)


class PlainPage:
    """One user's current page. A response with an unexpected status fails the test."""

    response: httpx.Response
    root: Element

    def __init__(self, http: httpx.AsyncClient) -> None:
        self.http = http

    def select(self, selector: str, text: str = "") -> list[Element]:
        return [element for element in select_elements(self.root, selector) if not text or text in read_text(element)]

    def find(self, selector: str, text: str = "") -> Element:
        """Return the first match, preferring one that has exactly this text."""
        found = self.select(selector, text)
        assert found, f"no {selector} {text!r} in: {read_text(self.root)}"
        return next((element for element in found if text and read_text(element) == text), found[0])

    def read(self, selector: str = "main") -> str:
        return read_text(self.find(selector))

    def read_row(self, address: str) -> str:
        """Return the text of the table's row that links to this address."""
        [row] = [row for row in self.select("tr") if select_elements(row, f"a[href={address}]")]
        return read_text(row)

    async def goto(self, address: str | httpx.URL, status: int = 200) -> None:
        self.show(await self.http.get(address), status)

    async def follow(self, selector: str = "a", text: str = "") -> None:
        await self.goto(self.response.url.join(self.find(selector, text).attrib["href"]))

    async def download(self, selector: str = "a", text: str = "") -> bytes:
        response = await self.http.get(self.response.url.join(self.find(selector, text).attrib["href"]))
        return response.raise_for_status().content

    async def reload(self) -> None:
        """Repeat the last request, even if it posted a form."""
        self.show(await self.http.send(self.response.request))

    async def submit(self, answers: Mapping[str, Any] = {}, button: str = "", status: int = 200) -> None:
        """Press a button, by default the first, after answering the fields with these names. The others keep their values.

        An answer is a text, a file as `(name, content)`, or a list of either.
        """
        buttons = [each for each in self.select("main form button", button) if each.get("type") != "button"]
        assert buttons, f"no button {button!r} in: {self.read()}"
        await self.press(buttons[0], answers, status)

    async def press(self, pressed: Element, answers: Mapping[str, Any], status: int = 200) -> None:
        form = next(form for form in self.root.iter("form") if pressed in form.iter())
        fields = [*select_elements(form, "[name]"), *self.select(f"[name][form={form.get('id')}]")]
        is_validated = "formnovalidate" not in pressed.attrib
        values = _fill_fields([f for f in fields if f is pressed or not _is_button(f)], answers, is_validated)
        assert "action" in form.attrib or not select_elements(form, "[data-resends]"), (
            "portal.js needs the form's action"
        )
        url = self.response.url.join(form.get("action", ""))
        if form.get("method") != "post":
            response = await self.http.get(url, params=values)
        elif form.get("enctype") == "multipart/form-data":
            parts = [(name, (None, v) if isinstance(v, str) else v) for name in values for v in values[name]]
            response = await self.http.post(url, files=parts)
        else:
            response = await self.http.post(url, data=values)
        self.show(response, status)

    def show(self, response: httpx.Response, status: int = 200) -> None:
        self.response, self.root = response, parse_html(response.text)
        assert response.status_code == status, f"{response.status_code} from {response.url}: {self.read()}"


def _is_button(field: Element) -> bool:
    return field.tag == "button" or field.get("type") in ("submit", "button")


def _fill_fields(fields: list[Element], answers: Mapping[str, Any], is_validated: bool) -> dict[str, list[Any]]:
    """Return what a browser would send. Fail on an answer that the form does not offer, or on an empty required field."""
    values: dict[str, list[Any]] = {}
    choices: dict[str, list[str]] = {}
    fields = [field for field in fields if "disabled" not in field.attrib]
    for field in fields:
        name = field.attrib["name"]
        values.setdefault(name, []).extend(read_initial_values(field))
        for choice in [field] if field.get("type") in ("radio", "checkbox") else field.iter("option"):
            choices.setdefault(name, []).append(choice.get("value", "on"))
    for name, answer in answers.items():
        assert name in values, f"{name} is not among {list(values)}"
        values[name] = answer if isinstance(answer, list) else [answer]
        assert name not in choices or set(values[name]) <= set(choices[name]), f"{name} offers {choices[name]}"
    empty = [f.attrib["name"] for f in fields if "required" in f.attrib and not any(values[f.attrib["name"]])]
    assert not (empty and is_validated), f"required: {empty}"
    return values


def read_initial_values(field: Element) -> list[str]:
    if field.tag == "textarea":
        return [field.text or ""]
    if field.tag == "select":
        options = field.findall(".//option[@selected]") or field.findall(".//option")[:1]
        return [option.get("value", read_text(option)) for option in options]
    if field.get("type") in ("radio", "checkbox"):
        return [field.get("value", "on")] if "checked" in field.attrib else []
    return [] if field.get("type") == "file" else [field.get("value", "")]
