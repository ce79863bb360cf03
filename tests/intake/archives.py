"""Test helpers that pack acts into ZIP archives the way users do."""

import io
import shutil
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

TOBYL_ACT_DIR = Path(__file__).parents[1] / "reglament" / "tobyl-2021"
"""The act of a fictional region, in force since 2021."""


def copy_act(target: Path, source: Path = TOBYL_ACT_DIR) -> Path:
    return Path(shutil.copytree(source, target / source.name, ignore=shutil.ignore_patterns("cases")))


def zip_act(folder: Path, folder_prefix: str = "") -> bytes:
    """Return a ZIP archive of the folder. `folder_prefix` is put before each file's name in the archive."""
    buffer = io.BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED) as archive:
        for path in sorted(path for path in folder.rglob("*") if path.is_file()):
            archive.write(path, f"{folder_prefix}{path.relative_to(folder)}")
    return buffer.getvalue()


def zip_act_like_windows(folder: Path) -> bytes:
    """Return a ZIP archive as Windows makes it: a folder named «Регион», backslashes, and names in undeclared cp866."""
    buffer = io.BytesIO()
    with ZipFile(buffer, "w") as archive:
        for path in sorted(path for path in folder.rglob("*") if path.is_file()):
            archive.writestr(ZipInfo("REGION\\" + str(path.relative_to(folder)).replace("/", "\\")), path.read_bytes())
    return buffer.getvalue().replace(b"REGION", "Регион".encode("cp866"))


def replace_in_file(path: Path, old: str, new: str) -> None:
    text = path.read_text()
    assert old in text
    path.write_text(text.replace(old, new, 1))
