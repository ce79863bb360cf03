"""Chooses the notices about an account that stand on its holder's home page."""

from datetime import datetime, timedelta

from services.portal.api_types import AccountNoticeListItem, AccountSecurityResponse

MAX_ACCOUNT_WARNING_AGE = timedelta(days=14)
MAX_ACCOUNT_WARNINGS = 3
PASSWORD_CHANGES = ("password-set", "counter-password-set")


def select_account_warnings(security: AccountSecurityResponse, now: str | None) -> list[AccountNoticeListItem]:
    """Return the recent changes that an official has made, and a voided password."""
    since = datetime.fromisoformat(now) - MAX_ACCOUNT_WARNING_AGE if now else None
    own_code = _find_first_code(security["notices"]) if security.get("by_password") else None
    return [
        notice
        for notice in security["notices"]
        if (notice["official"] or notice["change"] == "password-voided")
        and notice is not own_code
        and (since is None or datetime.fromisoformat(notice["at"]) > since)
    ][:MAX_ACCOUNT_WARNINGS]


def _find_first_code(notices: list[AccountNoticeListItem]) -> AccountNoticeListItem | None:
    """Return the code with which the account's only password was chosen. Whoever knows that password has used it.

    A code from an office always sets a counter password. Any other password was chosen without that code.
    """
    passwords = [index for index, notice in enumerate(notices) if notice["change"] in PASSWORD_CHANGES]
    earlier = notices[passwords[0] :] if len(passwords) == 1 else []
    code = next((notice for notice in earlier if notice["change"] == "code-issued"), None)
    return None if code and code["office"] and earlier[0]["change"] != "counter-password-set" else code
