"""The System page says how old the last backup is, and never claims more than the installation knows."""

import pytest

from tests.portal.stubs import HEALTHY_SYSTEM_RESPONSES, NAMES, operator_browser


def build_status(hours: int, is_overdue: bool = False, is_encrypted: bool = True) -> dict[str, object]:
    last = {"taken_at": "2026-12-01T21:30:00Z", "age_seconds": hours * 3600 + 59}
    return {"last": last | {"is_overdue": is_overdue, "is_encrypted": is_encrypted}}


@pytest.mark.parametrize(
    ("status", "shown", "hidden"),
    [
        ({"last": None}, "Нет сведений ни об одной копии", "назад"),
        (503, "Система не ответила", "Нет сведений"),
        (build_status(0, is_encrypted=False), "02:30 · не зашифрована", "Нужно внимание"),
        (build_status(22), "22 часа назад", "Нужно внимание"),
        (build_status(5 * 24, is_overdue=True), "5 дней назад", "Всё работает"),
        (build_status(27, is_overdue=True), "Нужно внимание: 1", "не зашифрована"),
    ],
)
async def test_system_page_shows_the_last_backup(status: object, shown: str, hidden: str) -> None:
    operator, _ = operator_browser(**HEALTHY_SYSTEM_RESPONSES | {"backups": status})
    text = (await operator.get("/system", headers={"Accept-Language": "ru"})).text
    assert (shown in text, hidden in text) == (True, False)


@pytest.mark.parametrize(("has_act", "headline"), [(True, "Нужно внимание: 1"), (False, "Настройка не закончена")])
async def test_missing_backup_needs_attention_once_an_act_is_in_force(has_act: bool, headline: str) -> None:
    procedure = {
        "code": "abai-2027/ideas",
        "provider": "abai",
        "short": NAMES,
        "provider_title": NAMES,
        "in_force": True,
        "interval": {},
    }
    acts = [{"procedures": [procedure], "figures": []}] if has_act else []
    operator, _ = operator_browser(**HEALTHY_SYSTEM_RESPONSES | {"acts": acts})
    text = (await operator.get("/system", headers={"Accept-Language": "ru"})).text
    assert f"<h2>{headline}</h2>" in text
    assert text.count('id="backup"') == 1
