"""Describe a procedure's amounts, time limits and other settings in plain words for the operator.

Each description also gives the amount in tenge, if there is one, and the linter's findings about the setting.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from functools import cached_property

from babel.dates import format_date

from services.intake.regulations.act.values.commands import format_plain_number
from services.intake.regulations.act.values.current import TimeLimitEntry, Values, list_time_limits
from services.intake.regulations.act.values.review_marks import ACTION_YAML_PATH_PREFIX
from services.intake.regulations.act.values.schemas import ValueLineResponse
from services.intake.regulations.act.values.settlements import Settlements
from services.intake.regulations.lint.durations import convert_time_limit_to_duration
from services.intake.regulations.lint.finding import ProcedureLintInput
from services.intake.regulations.lint.ranking import find_early_ranking_limit
from services.intake.regulations.lint.report import lint_procedure
from shared.calendar.reason import BABEL_LOCALES
from shared.calendar.term import Term
from shared.procedure.act import RegulationEdition
from shared.procedure.basics import TimeLimitStartPoint
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE, NON_LEAP_YEAR, BenefitDefinition, StatedAmount
from shared.procedure.calculator import Calculator
from shared.procedure.display_names import format_time_limit, get_custom_display_names, get_participant_title
from shared.procedure.explanation import format_decimal
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    find_reference_amount,
    get_reference_amount_title,
)
from shared.procedure.format import PrescribedAction, Procedure
from shared.procedure.obligations import Obligation
from shared.procedure.stated_amounts import find_amount_in_tenge, find_income_limit
from shared.texts.amounts import format_money
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.sentences import message_in_language
from shared.texts.texts import load_display_names

REVIEW_HEADING_BY_YAML_KEY = {
    **{
        key: key for key in ("gives", "asks", "means", "total", "documents", "title", "form", "refusal_grounds", "body")
    },
    **{key: key for key in ("expertise", "offices", "working_time", "eligibility", "obligations", "rules")},
    **dict.fromkeys(("applicants", "channels", "calls", "portal", "people", "originals", "fee"), "filing"),
    **dict.fromkeys(("result", "given", "ends", "withdrawal", "corrections", "suspension", "extension"), "steps"),
}
"""Groups the YAML keys that still need review under the headings that the operator sees. Unlisted keys go under `other`."""


@dataclass(frozen=True)
class ProcedureValuesDescriber:
    """Describes the amounts, time limits and other settings of one edition of a procedure, in one language.

    Amounts are converted to tenge at the rates that are valid on `day`.
    """

    edition: RegulationEdition
    entered: OperatorEnteredReferenceAmounts
    day: date
    language: Language

    def describe_each_setting(self, values: Values, former_units: Settlements) -> dict[str, ValueLineResponse]:
        """Return a readable description of each setting of the procedure, keyed by the setting's path in `values`.

        `values` must have been read from `self.edition`.
        """
        procedure = self.edition.procedure
        lines = {
            f"gives/{b.code}": self._describe_benefit(b) for b in (procedure.gives.what if procedure.gives else ())
        }
        lines |= self._describe_max_requested_amount() if "asks" in values else {}
        lines |= self._describe_income_threshold() | self._describe_numbers_of_rules()
        lines["title"] = ValueLineResponse(
            title=self._render_text("title"), says=values["title"]["name"][self.language]
        )
        lines |= self._describe_selection(values)
        lines |= self._describe_stops() if "stops" in values else {}
        if "first_call" in values:
            lines["first_call"] = self._describe_first_call(values["first_call"])
        lines |= {
            f"terms/{key}": self._describe_time_limit(limit) for key, limit in list_time_limits(procedure).items()
        }
        lines["total"] = ValueLineResponse(
            title=self._render_text("total"),
            says=self._format_time_limit(procedure.total.term) if procedure.total else self._render_text("not-set"),
            hint=self._describe_time_limit_start(procedure.total.runs_from if procedure.total else None),
        )
        for document in procedure.documents:
            says = self._render_text("required" if document.required else "optional")
            lines[f"documents/{document.code}"] = ValueLineResponse(
                title=getattr(document.title, self.language), says=says
            )
        lines |= self._describe_refusal_grounds() | self._describe_filing(values)
        lines |= {"units": self._describe_settlements(former_units)} if "units" in values else {}
        for party, details in values["requisites"].items():
            texts = [text[self.language] if isinstance(text, dict) else text for text in details.values() if text]
            title = self._render_text(party) if party in ("provider", "complaints") else self._get_party_title(party)
            lines[f"requisites/{party}"] = ValueLineResponse(
                title=title, says=", ".join(texts) or self._render_text("blank")
            )
        for key, finding in self._iter_time_limit_lint_findings():
            if key in lines:
                lines[key].findings.append(finding)
        return lines

    def warn_of_divided_ranking(self, lines: dict[str, ValueLineResponse], before: Procedure) -> None:
        """Call it while a call is open. One sitting ranks only applications that have the same rules of the body."""
        if before.scores and before.body != self.edition.procedure.body:
            lines["pass_mark"].findings.append(self._render_text("divided-ranking"))

    def build_headings_of_settings_to_review(self, marked: Iterable[str]) -> dict[str, str]:
        parts = (
            "steps" if key.startswith(ACTION_YAML_PATH_PREFIX) else REVIEW_HEADING_BY_YAML_KEY.get(key, "other")
            for key in marked
        )
        return {part: self._render_text(f"part-{part}") for part in sorted(parts, key=lambda part: part == "other")}

    @cached_property
    def calculator(self) -> Calculator:
        return Calculator(self.edition, {}, self.day, entered=self.entered)

    def find_calculation_index(self) -> str | None:
        index = find_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, self.day, self.entered)
        return f"{index.tenge:.2f}" if index else None

    def _describe_amount(self, stated: StatedAmount | None) -> tuple[str, str | None]:
        """Return an amount of money as display text, and its value in tenge if that is known."""
        if stated and stated.amount is not None:
            return self._render_text("calculated"), None
        tenge = find_amount_in_tenge(self.calculator, stated)
        if stated and stated.mci:
            says = self._render_text("mci", number=self._format_number(stated.mci))
        else:
            says = f"{format_money(str(tenge))}\N{NO-BREAK SPACE}₸" if tenge else self._render_text("not-set")
        return says, None if tenge is None else f"{tenge:.2f}"

    def _format_number(self, number: Decimal) -> str:
        return format_plain_number(number).replace(".", "." if self.language == "en" else ",")

    def _describe_numbers_of_rules(self) -> dict[str, ValueLineResponse]:
        return {
            f"rules/{rule.code}": ValueLineResponse(
                title=getattr(rule.title, self.language), says=format_decimal(Decimal(rule.value or 0), self.language)
            )
            for rule in self.edition.procedure.rules
            if rule.is_plain_number
        }

    def _describe_selection(self, values: Values) -> dict[str, ValueLineResponse]:
        lines = {
            f"{part}/{code}": ValueLineResponse(
                title=criterion["title"][self.language], says=self._render_text("points", most=criterion["most"])
            )
            for part in ("expertise", "scores")
            for code, criterion in values.get(part, {}).items()
        }
        if scores := self.edition.procedure.scores:
            lines["pass_mark"] = ValueLineResponse(
                title=self._render_text("pass-mark"),
                says=self._format_number(scores.at_least),
                hint=self._render_text("pass-mark-of", most=scores.most),
            )
        if quorum := values.get("quorum"):
            says = self._render_text(f"quorum-{quorum['comparison']}", share=quorum["share"])
            lines["quorum"] = ValueLineResponse(title=self._render_text("quorum"), says=says)
        return lines

    def _describe_first_call(self, call: Values | None) -> ValueLineResponse:
        title = self._render_text("first-call")
        if call is None:
            return ValueLineResponse(title=title, says=self._render_text("no-call"))
        period = " – ".join(f"{datetime.fromisoformat(call[end]):%d.%m.%Y %H:%M}" for end in ("opens", "closes"))
        return ValueLineResponse(title=title, says=period, tenge=call["tenge"] and f"{Decimal(call['tenge']):.2f}")

    def _describe_benefit(self, benefit: BenefitDefinition) -> ValueLineResponse:
        amount, tenge = self._describe_amount(benefit)
        day = benefit.day and date.fromisoformat(f"{NON_LEAP_YEAR}-{benefit.day}")
        phrases = (
            self._render_text("valid", term=self._format_time_limit(benefit.valid))
            if benefit.valid
            else self._render_text("up-to", amount=amount)
            if benefit.up_to
            else amount,
            benefit.every and self._render_text(f"every-{benefit.every}"),
            benefit.times and self._render_text("times", times=benefit.times),
            benefit.family and self._render_text("family"),
            benefit.within and self._render_text("within", term=self._format_time_limit(benefit.within)),
            day and format_date(day, "d MMMM", locale=BABEL_LOCALES[self.language]),
        )
        says = ", ".join(str(phrase) for phrase in phrases if phrase)
        title = getattr(benefit.title, self.language)
        return ValueLineResponse(
            title=title, says=says, hint=self._find_benefit_text_on_public_page(benefit), tenge=tenge
        )

    def _find_benefit_text_on_public_page(self, benefit: BenefitDefinition) -> str | None:
        """Return the custom name and hint that the service's public page shows for a benefit, if any."""
        if (name := get_custom_display_names(self.edition).benefits.get(benefit.code)) is None:
            return None
        return ". ".join(getattr(text, self.language) for text in (name.title, name.hint) if text)

    def _describe_refusal_grounds(self) -> dict[str, ValueLineResponse]:
        return {
            f"refusal_grounds/{ground.code}": ValueLineResponse(
                title=getattr(ground.title, self.language),
                says=format_paragraph_reference(ground.paragraph, self.language)
                if ground.paragraph
                else self._render_text("no-paragraph"),
            )
            for ground in self.edition.procedure.refusal_grounds
        }

    def _describe_stops(self) -> dict[str, ValueLineResponse]:
        gives = self.edition.procedure.gives
        return {
            f"stops/{stop.code}": ValueLineResponse(
                title=getattr(stop.title, self.language),
                says=self._render_text("from-next-month" if stop.is_own_month_due else "from-own-month"),
                hint=self._render_text("assumed") if stop.own_month and stop.own_month.assumed else None,
            )
            for stop in (gives.stops if gives else ())
        }

    def _describe_filing(self, values: Values) -> dict[str, ValueLineResponse]:
        text = values["eligibility"]["text"][self.language] if values["eligibility"] else self._render_text("no-text")
        lines = {"eligibility": ValueLineResponse(title=self._render_text("eligibility"), says=text)}
        if channels := values.get("channels"):
            says = self._render_text("online" if channels["online"] else "counter-only")
            lines["channels"] = ValueLineResponse(title=self._render_text("channels"), says=says)
        return lines

    def _describe_settlements(self, former: Settlements) -> ValueLineResponse:
        units = self.edition.act.units
        changes = {
            "units-removed": [getattr(names, self.language) for code, names in former.items() if code not in units],
            "units-added": [getattr(names, self.language) for code, names in units.items() if code not in former],
        }
        return ValueLineResponse(
            title=self._render_text("units"),
            says=", ".join(getattr(names, self.language) for names in units.values()),
            findings=[self._render_text(text, names=", ".join(names)) for text, names in changes.items() if names],
        )

    def _describe_max_requested_amount(self) -> dict[str, ValueLineResponse]:
        asks = self.edition.procedure.asks
        says, tenge = self._describe_amount(asks)
        findings = [] if asks else [self._render_text("no-ceiling")]
        return {"asks": ValueLineResponse(title=self._render_text("asks"), says=says, tenge=tenge, findings=findings)}

    def _describe_income_threshold(self) -> dict[str, ValueLineResponse]:
        if (means := self.edition.procedure.means) is None:
            return {}
        limit, period = means.at_most, self._format_time_limit(Term(months=means.months))
        tenge = find_income_limit(self.calculator, means)
        line = ValueLineResponse(
            title=self._render_text("means"),
            says=self._render_text("threshold", percent=limit.percent, period=period),
            hint=getattr(get_reference_amount_title(limit.of), self.language),
            tenge=None if tenge is None else f"{tenge:.2f}",
        )
        return {"means": line}

    def _describe_time_limit(self, limit: TimeLimitEntry) -> ValueLineResponse:
        says = self._format_time_limit(limit.term)
        if isinstance(limit.rule, Obligation):
            return ValueLineResponse(
                title=self._render_text("repay"), says=says, hint=getattr(limit.rule.title, self.language)
            )
        if limit.action is None:
            return ValueLineResponse(title=self._render_text("corrections"), says=says)
        title = getattr(limit.action.title, self.language)
        if limit.outcome and limit.outcome.outcome:
            office = self.edition.act.offices.get(limit.outcome.outcome)
            title = self._render_text(
                "for-outcome", action=title, outcome=office.title if office else limit.outcome.outcome
            )
        return ValueLineResponse(
            title=title, says=says, hint=self._describe_time_limit_start(limit.runs_from, limit.action)
        )

    def _describe_time_limit_start(
        self, start: TimeLimitStartPoint | None, action: PrescribedAction | None = None
    ) -> str:
        """Return a phrase that says when a time limit starts. Without `start`, it starts when the application is received."""
        if start and (step := start.first or start.latest):
            earlier = self.edition.procedure.steps[step][0]
            return (
                self._render_text("from-ready")
                if earlier == action
                else self._render_text("from-step", action=earlier.title)
            )
        return self._render_text(f"from-{start.moment if start else 'receipt'}")

    def _iter_time_limit_lint_findings(self) -> Iterator[tuple[str, str]]:
        """Yield (setting's key, message) for each linter finding that the operator can fix by changing a time limit."""
        if early := find_early_ranking_limit(self.edition.procedure):
            yield f"terms/{early.action.code}", self._render_text(f"ranking-before-{early.before}")
        report = lint_procedure(ProcedureLintInput(self.edition.act, self.edition.procedure))
        for finding in report.undeclared_lint_findings:
            match finding.rule:
                case "sum":
                    yield (
                        "total",
                        self._format_time_limit_sum_mismatch_warning(
                            [int(number) for number in finding.numbers.split("/")[1:]]
                        ),
                    )
                case "no-total" if finding.numbers:
                    message = message_in_language(self.language, finding.message)
                    yield "total", f"{message[0].upper()}{message[1:]}."
                case "total-and-call":
                    yield "total", self._render_text(finding.rule)
                case "two-terms" | "untimed-outcome":
                    yield f"terms/{finding.subject}", self._render_text(finding.rule, paragraphs=finding.paragraphs)

    def _format_time_limit_sum_mismatch_warning(self, sums: list[int]) -> str:
        """Return the warning that the steps' time limits do not add up to the limit for the whole service.

        `sums` has one sum for each way of counting that disagrees with that limit.
        """
        assert self.edition.procedure.total
        unit = convert_time_limit_to_duration(self.edition.procedure.total.term).scale
        longest = self._format_time_limit(Term.model_construct(None, **{unit: max(1, *sums)}))
        return self._render_text("sum", sum=longest if len(sums) == 1 else f"{min(sums)}–{longest}")

    def _get_party_title(self, party: str) -> str:
        title: str = getattr(get_participant_title(self.edition, party), self.language)
        return title[0].upper() + title[1:]

    def _format_time_limit(self, term: Term) -> str:
        return str(getattr(format_time_limit(term), self.language))

    def _render_text(self, name: str, **params: object) -> str:
        return load_display_names("values")[name].render(self.language, params)
