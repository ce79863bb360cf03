"""The part of `reglament check` that warns about published benefit amounts that may be a thousand times too small."""

from collections.abc import Iterable
from decimal import Decimal

from deploy.requirements import ServerRequirement
from shared.procedure.act import RegulationEdition
from shared.texts.amounts import TENGE_DECIMAL_PLACES

MIN_PLAUSIBLE_TENGE_AMOUNT_WITH_DECIMALS = 1000


def check_published_benefit_amounts(editions: Iterable[RegulationEdition]) -> list[ServerRequirement]:
    """Warn about each benefit amount in a procedure's newest edition that may be a thousand times too small.

    Earlier releases read `tenge: 150.000` as 150. A published edition keeps that value, so only a new edition corrects
    it. Pass the editions in order of publication.
    """
    newest = {edition.code: edition.procedure for edition in editions}
    return [
        ServerRequirement(
            "Acts",
            f"{code}, {benefit.code}",
            True,
            f"pays {benefit.tenge:.2f} tenge; if its file has a point between the thousands, publish a corrected edition",
            to_start=False,
            warning=True,
        )
        for code, procedure in sorted(newest.items())
        for benefit in (procedure.gives.what if procedure.gives else ())
        if benefit.tenge and _may_be_misread_thousands_separator(benefit.tenge)
    ]


def _may_be_misread_thousands_separator(tenge: Decimal) -> bool:
    decimals = len(str(tenge).partition(".")[2])
    return decimals > TENGE_DECIMAL_PLACES or (decimals > 0 and tenge < MIN_PLAUSIBLE_TENGE_AMOUNT_WITH_DECIMALS)
