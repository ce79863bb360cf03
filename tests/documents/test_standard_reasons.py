"""Reasons that Reglament wrote are printed in each language, and typed ones are left alone."""

from shared.texts.standard_reasons import translate_standard_reasons


def test_reasons_of_a_competition_are_translated_with_their_numbers() -> None:
    reasons = translate_standard_reasons("Өтініш 9,67 балл жинап, 4-орын алды. Бұл өту балынан (10) төмен.")
    assert reasons is not None
    assert reasons["ru"] == "Заявление набрало 9,67 балла и заняло 4-е место. Это ниже проходного балла (10)."
    assert "9.67" in reasons["en"]


def test_reasons_stored_in_a_former_wording_are_translated_into_the_current_one() -> None:
    kazakh = translate_standard_reasons("Өтінім 12 балл жинап, 1-орын алды. Ол конкурс жеңімпазы деп танылды.")
    russian = translate_standard_reasons(
        "Заявка набрала 12 балла и заняла 1-е место. Она признана победителем конкурса."
    )
    assert kazakh is not None
    assert kazakh == russian
    assert kazakh["ru"] == "Заявление набрало 12 балла и заняло 1-е место. Оно признано победителем конкурса."


def test_typed_reasons_are_not_translated() -> None:
    assert translate_standard_reasons("Поддержано единогласно на основании материалов дела. Но смета завышена.") is None
    assert translate_standard_reasons(None) is None
