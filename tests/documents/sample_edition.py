"""The edition whose documents the tests render."""

from shared.procedure.editions import load_all_editions

EDITION = load_all_editions()["karaganda-2019/new-business-ideas"].edition
