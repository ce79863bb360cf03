"""Tests that sub-items are counted the way an act's text numbers them."""

from tests.intake.regulations.lint.sub_items import SubItemCount, count_sub_items

SAMPLE_ACT_TEXT = """
1. Осы қаулы бекітілсін.

2. Мыналар:

1) біріншісі;

- 2) екіншісі.

## 1-тарау. Жалпы ережелер

1. Іс-қимылдардың мазмұны:

1-іс-қимыл - тіркеу. Орындалу ұзақтығы
20 минут;

2-іс-қымыл - тексеру, оның барысы келесі

бетте аяқталады;

3-іс-қимыл - жауап.

2. Бірінші тізім:

1) бір;

2) екі;

Екінші тізім:

1) бір;

2) екі;

3) үш.

3. Бірінші іс-қимылдың нәтижесі тіркеу болып табылады.

Екінші іс-қимылдың нәтижесі жауап болып табылады.

4. Портал арқылы көрсету тәртібі:

Алушы порталда тіркеледі;

1-үдеріс - авторизациялау;

1-шарт - деректердің түпнұсқалығы;

2-процесс - жауап.

Диаграмма қосымшада келтірілген.
"""


class TestCountSubItems:
    def test_sub_items_are_counted_per_part_and_paragraph(self) -> None:
        assert count_sub_items(SAMPLE_ACT_TEXT) == [
            SubItemCount(0, 1, 1),
            SubItemCount(0, 2, 2),
            SubItemCount(1, 1, 3),  # numbered as actions; a page break does not split an item
            SubItemCount(1, 2, 2),  # two lists in one paragraph
            SubItemCount(1, 2, 3),
            SubItemCount(1, 3, 2),  # no numbers: each block of text counts
            SubItemCount(1, 4, 4),  # the portal flow, without the text after it
        ]
