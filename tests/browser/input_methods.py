"""The ways in which a test user operates a page: with a mouse or finger, or with the keyboard only."""

from playwright.async_api import Locator

NEXT_KEYS_JS = """target => {
  const focused = document.activeElement, precedes = (a, b) => a.compareDocumentPosition(b) & a.DOCUMENT_POSITION_FOLLOWING;
  if (target === focused) return [];
  if (target.type === 'radio' && focused.name === target.name) return ['ArrowDown'];
  if (focused === document.body) return ['Tab'];
  const stops = [...document.querySelectorAll('a[href], button, input:not([type=radio]), select, textarea, summary')].filter(
    e => precedes(focused, e) && precedes(e, target) && e.tabIndex >= 0 && !e.disabled
      && e.checkVisibility({visibilityProperty: true}));
  return Array(stops.length + 1).fill('Tab');
}"""
"""A script that lists keys which bring the focus nearer to the target, and never past it."""


class PointerInput:
    """Operates a page with a mouse or a finger."""

    async def press(self, target: Locator) -> None:
        await target.click()

    async def write(self, target: Locator, text: str) -> None:
        await target.fill(text)

    async def toggle(self, target: Locator) -> None:
        await target.click()

    async def choose(self, target: Locator, value: str) -> None:
        await target.select_option(value)


class KeyboardInput(PointerInput):
    """Operates a page with the keyboard only, pressing Tab until the target has the focus."""

    async def press(self, target: Locator) -> None:
        await self._move_focus_to(target)
        await target.page.keyboard.press("Enter")

    async def write(self, target: Locator, text: str) -> None:
        await self._move_focus_to(target)
        if await target.get_attribute("type") == "datetime-local":
            await self._type_datetime(target, text)
        else:
            await target.page.keyboard.press("Control+A")
            await target.page.keyboard.insert_text(text)

    async def _type_datetime(self, target: Locator, text: str) -> None:
        """Type a date and time in the order of the browser's locale, which may put the month first and use AM and
        PM.
        """
        day, hour = text.split("T")
        (year, month, date), half = day.split("-"), "a" if hour < "12" else "p"
        for order in ((month, date), (date, month)):
            for part in (*order, year, "ArrowRight", *hour.split(":"), half):  # a year may have six digits
                await (target.page.keyboard.press(part) if part == "ArrowRight" else target.page.keyboard.type(part))
            if await target.input_value() == text:
                return
            for _ in range(6):
                await target.page.keyboard.press("ArrowLeft")
        raise AssertionError(f"{text} can't be typed: {await target.input_value()}")

    async def toggle(self, target: Locator) -> None:
        await self._move_focus_to(target)
        await target.page.keyboard.press("Space")

    async def choose(self, target: Locator, value: str) -> None:
        await self._move_focus_to(target)
        while await target.input_value() != value:
            await target.page.keyboard.press("ArrowDown")

    async def _move_focus_to(self, target: Locator) -> None:
        """Move the focus to the target with Tab, or with the arrow keys inside a group of radio buttons."""
        element = await target.element_handle()
        for _ in range(200):
            if not (keys := await element.evaluate(NEXT_KEYS_JS)):
                return
            for key in keys:
                await target.page.keyboard.press(key)
        raise AssertionError(f"no key leads to {target}")
