"""A department adapts the grant template, and its contracts state the deal and carry its own terms."""

import hashlib
import re
from dataclasses import replace

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import make_valid_iin_or_bin
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.documents.embedded_signatures import verify_embedded_signatures
from shared.documents.rendering import render_sample_pdf
from shared.documents.samples import build_sample_document
from shared.documents.seal import verify_pdf_system_signature
from shared.procedure.editions import load_all_editions
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation

TEMPLATE = "example-grants-2026/innovation"
OWN_VALUES = {
    "title/name.kk": "Туризмге грант",
    "title/name.ru": "Грант на туризм",
    "first_call/opens": "2026-03-02T09:00",
    "first_call/closes": "2026-03-31T18:00",
    "first_call/tenge": "30 000 000",
    "rules/ceiling/value": "3 000 000",
    "rules/least_own_percent/value": "12,5",
    "rules/report_months/value": "3",
    "terms/report-on-use:repay/term.count": "30",
    "expertise/novelty/drop": "on",
    "scores/need/most": "20",
    "pass_mark/value": "40",
    "quorum/comparison": "more_than",
    "quorum/share": "1/2",
}


def read_pdf(content: bytes) -> str:
    return " ".join(extract_pdf_text(content).split())


async def upload_terms(page: PlainPage, words: str) -> None:
    """Any document with these words stands for the terms."""
    paper = build_sample_document(load_all_editions()[TEMPLATE].edition, "extract")
    await page.submit(
        {"file": ("terms.pdf", render_sample_pdf(replace(paper, values=paper.values | {"project": words})))}
    )


@pytest.mark.typesets
async def test_department_adapts_the_template_without_yaml(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    await installation.set_clock("2026-03-02 10:00")
    page = await visitors.open_plain("operator", "/acts", "ru")
    await page.follow(f"a[href=/services/{TEMPLATE}/take-over-act]")
    act = {"code": "jetisu-2026", "prefix": "JET", "number": "7", "adopted": "2026-02-02", "since": "2026-02-02"}
    await page.submit(act | {"name.kk": "Туризм басқармасы", "name.ru": "Управление туризма"})
    await page.press(page.find("button[value=innovation/scores]"), {})
    added = page.find("[value=new]").attrib["name"].removesuffix("row")
    typed = {f"innovation/{name}": text for name, text in OWN_VALUES.items()}
    await page.submit(typed | {f"{added}title.ru": "Число гостей", f"{added}most": "5", "compared": "yes"}, status=422)
    assert "критериям комиссии: 35" in page.read("[id='innovation/pass_mark'] .why")  # 20 + 10 + 5
    await page.submit({"innovation/pass_mark/value": "17,5", "_contacts/telephone": "спросите"}, status=422)
    assert re.search("телефон с кодом города.*часы приёма", page.read("[id='innovation/requisites/provider'] .why"))
    await page.submit({"_contacts/telephone": ""})
    assert "Прежнее название осталось на языке: English" in page.read("#changes")
    await page.submit({"innovation/title/name.en": ""})
    await layout.assert_fits_and_is_accessible(page)
    await page.submit()
    assert page.select("main a[href=/offices/jetisu]")
    await page.follow("a", "Изменить суммы и сроки")
    await page.submit({"innovation/scores/plan/most": "15"})
    assert "на отдельном заседании" in page.read("#changes")
    await page.submit()

    own = (await installation.get(installation.operator, "/api/intake/v1/procedures/jetisu-2026/innovation"))[
        "procedure"
    ]
    assert [criterion["code"] for criterion in own["expertise"]["criteria"]] == ["feasibility", "costs"]
    assert [criterion["most"] for criterion in own["body"]["scores"]["criteria"]] == [20, 15, 5]
    assert (own["body"]["scores"]["at_least"], own["body"]["rules"]["quorum"]["more_than"]) == ("17.5", "0.5")
    assert [call["tenge"] for call in own["calls"]["announced"]] == ["30000000"]
    await page.follow("a", "Текст договора")
    sample = read_pdf(await page.download("a", "Открыть образец договора"))
    # The sample project takes 12 months.
    for words in ("Текст договора вымышлен", "Грант на туризм", "через 15 мес.", "30 рабочих дней"):
        assert words in sample
    await page.submit({"file": ("terms.pdf", b"%PDF-1.7 cut off")}, status=422)
    public = await visitors.open_plain("", "/services/jetisu-2026/innovation", "ru")
    assert re.search("получите одноразовый код.*тенге: 3 000 000.*сметы: 12,5", public.read())


@pytest.mark.typesets
async def test_signatures_cover_the_deal_and_the_terms_of_their_day(
    installation: Installation, visitors: Visitors
) -> None:
    published, example = load_example_case(TEMPLATE, "granted")
    stage = await installation.get_stage(TEMPLATE, parse_local_time(example.acts[0].at, published.edition.act.zone))
    driver = ExampleCaseDriver(await stage.prepare_for_case(example), example.model_copy(update={"rivals": ()}))
    driver.applicant = replace(driver.applicant, kind="legal-entity", number=make_valid_iin_or_bin("12054000731"))
    operator = await visitors.open_plain("operator", f"/acts/{TEMPLATE}/contract-text")
    await upload_terms(operator, "First terms")
    first, last = (act for act in example.acts if act.do == "sign-contract")
    for act in example.acts[: example.acts.index(first)]:
        await driver.perform_action(act)
    case = f"/cases/{driver.application}"
    clerk = await visitors.open_plain("clerk", f"{case}/complete-contract")
    await clerk.submit(
        {
            "requisites.applicant.account": "KZ86125KZT5004100100",
            "requisites.applicant.signatory": "директор Аскар Оспанов",
        }
    )
    await upload_terms(operator, "Second terms")
    reader = await stage.get_client("head")
    paper = f"{driver.results.contract_path}/paper"
    assert "First terms" in read_pdf((await reader.file(paper))[1])
    await (await visitors.open_plain("head", f"{case}/update-contract-terms")).submit()
    await driver.perform_action(first)
    await operator.submit(button="Stop joining them")
    assert "No terms are joined" in operator.read()
    await driver.perform_action(last)

    _, signed = await reader.file(paper)
    verify_pdf_system_signature(signed)
    assert verify_embedded_signatures(signed).covers_pages
    assert re.search("Second terms.*Подписи", read_pdf(signed))
    digest = (await reader.get(driver.results.contract_path))["terms"]["file"]
    revisions = (signed[: end.end()] for end in re.finditer(b"%%EOF", signed))
    covered = read_pdf(next(part for part in revisions if hashlib.sha256(part).hexdigest() == digest))
    for words in (
        "Second terms",
        "Дата составления: 28 апреля 2026",
        "Орталық алаң, 2",
        "в лице: директор Аскар Оспанов",
        "Жабдық 3 200 000",
        "Собственный вклад, тенге 1 000 000",  # 300,000 + 700,000
        "через 7 мес. со дня выплаты гранта",  # The project's 6 months, and 1 for the report
    ):
        assert words in covered

    await installation.set_clock("2026-04-07 10:00")
    visitors.numbers["applicant"] = driver.applicant.number
    await apply_from_estimate(visitors)


async def apply_from_estimate(visitors: Visitors) -> None:
    page = await visitors.open_plain("", f"/services/{TEMPLATE}/estimate")
    await page.submit({"answers.budget.1.from_grant": "800000", "answers.budget.1.own_funds": "200000"}, "Estimate")
    await page.press(page.find("#estimate button"), {})
    await page.submit(visitors.get_credentials("applicant"))
    await page.follow("[data-command=give-project]")
    assert re.sub(r"\s", "", page.find("[name='project.budget.1.own_funds']").attrib["value"]).startswith("200000")
