"""What somebody logs in with, so that they know it again in the list of their sessions; no more of it is kept."""

import re
from typing import NamedTuple

from shared.texts.languages import Language
from shared.texts.texts import display_name

# Browsers also name those that they want to be taken for, so the first that fits is it.
DEVICE_BY_PATTERN = {
    "iPhone": "iphone",
    "iPad": "ipad",
    "Android.*Mobile": "android-phone",
    "Android": "android-tablet",
    "Windows": "windows",
    "Macintosh": "mac",
    "Linux|CrOS": "linux",
    "": "other",
}
BROWSER_BY_PATTERN = {
    "YaBrowser": "Yandex",
    "Edg": "Edge",
    "OPR": "Opera",
    "SamsungBrowser": "Samsung Internet",
    "Firefox|FxiOS": "Firefox",
    "Chrome|CriOS": "Chrome",
    "Safari": "Safari",
    "": "",
}


class Device(NamedTuple):
    """A device by its code among the names, and the name of a browser, or nothing."""

    device: str
    browser: str

    def describe(self, language: Language) -> str:
        name = display_name("devices", self.device, language)
        return f"{name}, {self.browser}" if self.browser else name


def parse_user_agent(user_agent: str) -> Device:
    """By the header that browsers send."""
    return Device(_first_match(DEVICE_BY_PATTERN, user_agent), _first_match(BROWSER_BY_PATTERN, user_agent))


def _first_match(names_by_pattern: dict[str, str], text: str) -> str:
    return next(name for pattern, name in names_by_pattern.items() if re.search(pattern, text))
