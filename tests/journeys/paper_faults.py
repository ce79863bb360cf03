"""The kinds of fault that an addressee can find in a paper or a message. Each check reads only the printed text."""

import re
from collections.abc import Iterable
from typing import Literal, NamedTuple

CLAIM_PATTERN = re.compile(
    r"Вы должны вернуть|Осталось вернуть|Долг: |[Пп]одлежит возврату:? \d|вам предъявляется|нужно вернуть \d"
)
BARE_COMPARISON_PATTERN = re.compile(r"[×÷+−] [\d ,…]+ = [\d ,…]+; [\d ,…]+ [<>≤≥] \d")
ANNEX_OF_A_GROUND_PATTERN = re.compile("есть основание для отказа|условия помощи не выполнены|отступает от расчёта")
REPEATED_TIME_PATTERN = re.compile(r"(\d+ \w+ \d{4} г\., \d\d:\d\d).*Последний срок: \1", re.DOTALL)


class Sent(NamedTuple):
    """`kind` is a paper's kind, or a message's template. The text is in Kazakh and Russian. A message's is its e-mail."""

    way: Literal["paper", "letter", "hand-over", "message", "sms"]
    kind: str
    text: str


def calls_its_act_assumed(sent: Sent) -> bool:
    return "допущение" in sent.text or "болжам" in sent.text


def denies_its_own_refusal(sent: Sent) -> bool:
    is_refusal = sent.kind in ("refusal", "preliminary-decision")
    return is_refusal and "Приложение. Расчёт" in sent.text and not ANNEX_OF_A_GROUND_PATTERN.search(sent.text)


def calls_an_intention_a_decision(sent: Sent) -> bool:
    return "не окончательное решение" in sent.text and "Решение принято" in sent.text


def claims_money_without_saying_how_to_pay(sent: Sent) -> bool:
    has_purpose = "Назначение платежа" in sent.text and "Төлем мақсаты" in sent.text
    return bool(CLAIM_PATTERN.search(sent.text)) and not has_purpose


def compares_numbers_without_names(sent: Sent) -> bool:
    return bool(BARE_COMPARISON_PATTERN.search(sent.text))


def may_expire_before_its_hand_over(sent: Sent) -> bool:
    """A hearing's paper and a demand are signed before anybody knows whether a channel will deliver them."""
    may_be_late = sent.way == "hand-over" or sent.kind in ("preliminary-decision", "grant-announcement", "demand")
    return may_be_late and bool(re.search("Последний срок|Последний день возврата", sent.text))


def gives_no_day_for_the_answer(sent: Sent) -> bool:
    return (sent.way, sent.kind) == ("message", "registered") and "Ответим не позднее" not in sent.text


def demands_a_sum_without_its_origin(sent: Sent) -> bool:
    has_origin = "Как определена сумма" in sent.text and "Сома қалай анықталды" in sent.text
    return "Сумма к возврату" in sent.text and not has_origin


def cites_the_act_in_english(sent: Sent) -> bool:
    return bool(re.search(r"annex \d|article §", sent.text))


def gives_points_in_one_language(sent: Sent) -> bool:
    """A protocol keeps the words that its signers saw."""
    return not sent.kind.startswith("protocol") and ("балл жинап" in sent.text) != ("Заявление набрало" in sent.text)


def names_a_clerk_who_took_nothing(sent: Sent) -> bool:
    return sent.kind == "receipt" and "Сотрудник канцелярии Қолхат" in sent.text


def repeats_itself(sent: Sent) -> bool:
    has_repeated_line = re.search(r"^(.+)\n\1$", sent.text, re.MULTILINE)
    return sent.way == "message" and bool(has_repeated_line or REPEATED_TIME_PATTERN.search(sent.text))


def continues_the_typed_reasons(sent: Sent) -> bool:
    """What an official typed may end without a full stop, so the office's next words need their own paragraph."""
    return sent.way == "message" and bool(re.search("Причины: .*Если вы не согласны с решением", sent.text))


def list_faults(everything: Iterable[Sent], *, is_filed_on_paper: bool, has_total_limit: bool) -> list[str]:
    checks = [
        calls_its_act_assumed,
        denies_its_own_refusal,
        calls_an_intention_a_decision,
        claims_money_without_saying_how_to_pay,
        compares_numbers_without_names,
        demands_a_sum_without_its_origin,
        cites_the_act_in_english,
        gives_points_in_one_language,
        names_a_clerk_who_took_nothing,
        repeats_itself,
        continues_the_typed_reasons,
        *([may_expire_before_its_hand_over] if is_filed_on_paper else []),
        *([gives_no_day_for_the_answer] if has_total_limit else []),
    ]
    return [f"{sent.way} {sent.kind} {check.__name__}" for sent in everything for check in checks if check(sent)]
