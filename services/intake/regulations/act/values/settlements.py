"""Change an act's settlements from a typed list. Roles are granted by a settlement's code, so codes are kept."""

from collections.abc import Mapping

from services.intake.regulations.act.refusals import InvalidSettlementListLine
from services.intake.regulations.act.units import parse_towns_and_villages
from services.intake.regulations.act.values.commands import SettlementsValue
from services.intake.regulations.act.values.refusals import LastSettlementRemoved, ValueNotInProcedure
from shared.procedure.basics import TrilingualName
from shared.texts.languages import LANGUAGES

SETTLEMENTS_POINTER = "/values/units"
Settlements = Mapping[str, TrilingualName]


def format_settlements(units: Settlements) -> str:
    return "\n".join(" / ".join(getattr(names, language) for language in LANGUAGES) for names in units.values())


def update_settlements(current: Settlements, given: SettlementsValue | None, provider: str) -> Settlements:
    """Return the typed settlements by code. Each keeps its present code if it keeps a name in some language."""
    if given is None or given.names.splitlines() == format_settlements(current).splitlines():
        return current
    if not current:
        raise ValueNotInProcedure().attach_to_field(SETTLEMENTS_POINTER)
    try:
        typed = {f"{provider}-{code}": names for code, names in parse_towns_and_villages(given.names).items()}
    except InvalidSettlementListLine as error:
        raise error.attach_to_field(SETTLEMENTS_POINTER) from None
    if not typed:
        raise LastSettlementRemoved().attach_to_field(SETTLEMENTS_POINTER)
    kept = _match_present_codes(current, typed)
    updated = {}
    for code, names in typed.items():
        own_code = kept.get(code, code)
        while code not in kept and (own_code in kept.values() or own_code in updated):
            own_code += "-2"
        updated[own_code] = names
    return updated


def _match_present_codes(current: Settlements, typed: Settlements) -> dict[str, str]:
    """Return the present code of each typed settlement that has one. Those with more names in common match first."""
    pairs = [(_count_common_names(typed[new], current[old]), new, old) for new in typed for old in current]
    kept = dict[str, str]()
    for common, new, old in sorted(pairs, reverse=True):
        if common and new not in kept and old not in kept.values():
            kept[new] = old
    return kept


def _count_common_names(first: TrilingualName, second: TrilingualName) -> int:
    return len(set(first.model_dump().values()) & set(second.model_dump().values()))
