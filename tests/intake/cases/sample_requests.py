"""Procedures and request bodies that several tests of cases share."""

REFUSAL_BODY = {"ground": "incomplete-package", "reasons": "Бизнес-жоспарда бюджет жоқ: Асқар Бейсенов"}
INNOVATION_PROCEDURE = "shymkent-2019/innovation-projects"
HARDSHIP_PROCEDURE = "sozak-2015/hardship"
