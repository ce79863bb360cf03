"""Detect the device and browser of a login, so that users can recognise their sessions in a list.

Nothing else from the User-Agent header is stored.
"""

import re
from typing import NamedTuple

from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

# User-Agent headers also name the browsers they imitate, so order matters: the first match wins.
DEVICE_BY_USER_AGENT_PATTERN = {
    "iPhone": "iphone",
    "iPad": "ipad",
    "Android.*Mobile": "android-phone",
    "Android": "android-tablet",
    "Windows": "windows",
    "Macintosh": "mac",
    "Linux|CrOS": "linux",
    "": "other",
}
BROWSER_BY_USER_AGENT_PATTERN = {
    "YaBrowser": "Yandex",
    "Edg": "Edge",
    "OPR": "Opera",
    "SamsungBrowser": "Samsung Internet",
    "Firefox|FxiOS": "Firefox",
    "Chrome|CriOS": "Chrome",
    "Safari": "Safari",
    "": "",
}


class LoginDevice(NamedTuple):
    """The device type and browser from which a user logged in.

    The device type is a key for looking up its translated name. The browser's name may be empty.
    """

    device: str
    browser: str

    def describe_device(self, language: Language) -> str:
        name = get_display_name_for_code("devices", self.device, language)
        return f"{name}, {self.browser}" if self.browser else name


def parse_user_agent(user_agent: str) -> LoginDevice:

    return LoginDevice(
        _find_name_by_first_matching_pattern(DEVICE_BY_USER_AGENT_PATTERN, user_agent),
        _find_name_by_first_matching_pattern(BROWSER_BY_USER_AGENT_PATTERN, user_agent),
    )


def _find_name_by_first_matching_pattern(names_by_pattern: dict[str, str], text: str) -> str:
    return next(name for pattern, name in names_by_pattern.items() if re.search(pattern, text))
