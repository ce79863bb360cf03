"""The commands that a user may be offered on the reviews of a grant's obligations."""

from collections.abc import Mapping
from dataclasses import replace

from services.intake.cases.obligation import handlers
from services.intake.cases.obligation.answers import check_report_for_breach
from shared.case.case import Case
from shared.case.obligations.reviews import ObligationReview, list_reviews
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.answers import unpack_answers
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.obligation_calculation import BreachFinding
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import upload_field
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.typed_fields import add_answers_of_step


async def list_obligation_commands(
    work: UnitOfWork, case: Case, caller: Caller, language: Language
) -> list[CandidateCommand]:
    """Of an obligation's closed reviews, only the last is offered for reopening."""
    latest = {(review.obligation.code, review.is_closed): review for review in list_reviews(case)}
    commands = []
    for review in latest.values():
        path = {"application": case.application, "review": review.id}
        if review.is_closed:
            offers = [CandidateCommand("reopen-obligation", handlers.reopen_obligation, path)]
        elif can_act_for_applicant(case, caller, work.now):
            hand_in = CandidateCommand("hand-in-report", handlers.report_on_obligation, path)
            offers = [_add_report_fields(hand_in, review, language)]
        else:
            offers = await _list_officials_commands(work, review, path, language)
        summary = {"which_obligation": getattr(review.obligation.title, language)}
        commands += [replace(one, item=review.id, summary_values={**summary, **one.summary_values}) for one in offers]
    return commands


async def _list_officials_commands(
    work: UnitOfWork, review: ObligationReview, path: Mapping[str, object], language: Language
) -> list[CandidateCommand]:
    enter = CandidateCommand("enter-report", handlers.report_on_obligation, path, required_fields=("text",))
    later = {"until": handlers.find_earliest_extension(review, work.now).isoformat()}
    last_day = {"present_last_day": review.case.calendar.to_local_date(review.due)} if review.due else {}
    return [
        CandidateCommand(
            "accept-report", handlers.accept_obligation_report, path, {"version_seen": len(review.events)}
        ),
        _offer_breach(review, await check_report_for_breach(work, review), path),
        CandidateCommand("return-report", handlers.return_obligation_report, path),
        _add_report_fields(enter, review, language),
        CandidateCommand("extend-obligation", handlers.extend_obligation, path, example=later, summary_values=last_day),
        CandidateCommand("excuse-obligation", handlers.excuse_obligation, path),
    ]


def _offer_breach(review: ObligationReview, finding: BreachFinding, path: Mapping[str, object]) -> CandidateCommand:
    """The executor is asked whether the breach goes beyond the calculation only while that asks money back."""
    offer = CandidateCommand("record-breach", handlers.record_obligation_breach, path)
    if finding.is_breached is False or review.is_made_good(finding.repay):
        return replace(offer, preset_fields={"beyond_calculation": True}, required_fields=("beyond_calculation",))
    if finding.repay is None:
        return replace(offer, omitted_fields=("beyond_calculation",))
    return replace(offer, summary_values={"to_repay": f"{finding.repay:.2f}"})


def _add_report_fields(offer: CandidateCommand, review: ObligationReview, language: Language) -> CandidateCommand:
    offer = add_answers_of_step(offer, review.case, review.obligation.code, language)
    title = get_display_name_for_code("obligations", "more-files" if review.report else "files", language)
    scans = upload_field(review.case, "files", title, is_needed=False, is_optional=True)
    present = {"answers": unpack_answers(review.report.answers)} if review.report else {}
    return replace(offer, schema={**offer.schema, "scans": scans}, present_values=present)
