"""The head cancels a refusal, and the applicant follows the application into its successor."""

from tests.browser.visitors import Visitors
from tests.journeys.disputes.short_cases import begin_chain
from tests.journeys.installation import Installation
from tests.journeys.successors import build_heard_refusal

REASON = "Табыс екі рет есептелген."


async def test_both_cases_link_to_each_other(installation: Installation, visitors: Visitors) -> None:
    chain = await begin_chain(installation)
    await chain.play(*build_heard_refusal(), {"do": "notify", "at": "2026-03-12 10:00"})
    old = f"/cases/{chain.application}"
    visitors.numbers["refused"] = chain.driver.applicant.number
    page = await visitors.open_plain("head", old, "kk")
    await page.follow("a[href*=cancel-refusal]")
    await page.submit({"reason": REASON})
    assert page.select(f"#anew a[href={old}]")
    await chain.move_to_successor()

    page = await visitors.open_plain("refused", old, "kk")
    assert REASON in page.read("#cancelled")
    assert not page.select("#remedies")
    await page.follow("#cancelled .button")
    assert page.select(f"#anew a[href={old}]")
    assert page.response.url.path.endswith(chain.application)
