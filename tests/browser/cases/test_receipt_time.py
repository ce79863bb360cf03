"""The registration form asks for one date, and whether an earlier receipt was registered on paper."""

import pytest

from tests.browser.sample_pages import TICKED_AT_COUNTER, TYPED_AT_COUNTER
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.support.whole_system import PROCEDURE


@pytest.mark.parametrize(("answer", "year"), [("yes", "2019"), ("no", "2020")])
async def test_number_takes_its_year_from_the_registration_on_paper(
    installation: Installation, visitors: Visitors, answer: str, year: str
) -> None:
    await installation.set_clock("2020-01-06 10:00")
    page = await visitors.open_plain("clerk", f"/services/{PROCEDURE}/register")
    assert not page.select("[name=at]")
    assert not page.select("[name=on-paper]")
    typed = {
        "documents.identity.sheets": "1",
        "applicant.number": installation.new_iin(),
        "receipt": "2019-12-27T11:00",
    }
    await page.submit({**TYPED_AT_COUNTER, **TICKED_AT_COUNTER, **typed}, status=422)
    await page.submit({"on-paper": answer})
    state = await installation.get("clerk", f"/api/intake/v1/applications/{page.response.url.path.split('/')[2]}")
    assert (state["number"].split("/")[1], state["received_at"][:10]) == (year, "2019-12-27")
