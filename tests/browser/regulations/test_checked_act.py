"""The operator looks at the diagrams of an amended act on a phone, and publishes it without JavaScript."""

from pathlib import Path
from random import Random

from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import Visitors
from tests.intake.archives import copy_act, replace_in_file, zip_act


async def test_checked_act_is_published_and_its_amendment_is_marked(
    visitors: Visitors, layout: LayoutChecker, tmp_path: Path
) -> None:
    act = copy_act(tmp_path)
    (act / ".DS_Store").write_bytes(Random(0).randbytes(1_000_000))  # Too much for a form parser's default limit.
    form = await visitors.open_plain("operator", "/acts")
    await form.submit({"file": ("act.zip", zip_act(act))}, form.read("[name=check]"))
    assert form.select(".diagram")
    await form.submit(button="Publish this archive")
    assert form.response.url.path == "/acts/tobyl-2021"

    replace_in_file(act / "startups.yaml", "term: {working_days: 5}", "term: {working_days: 7}")
    await form.goto("/acts")
    await form.submit({"file": ("act.zip", zip_act(act))}, form.read("[name=check]"))
    assert [box.get("data-steps") for box in form.select(".in-column g[data-state=changed]")] == ["examine"]
    assert "Earlier time limit: 5 working days" in form.read(".panel ul.plain")
    await layout.assert_fits_and_is_accessible(form)
