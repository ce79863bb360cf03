"""Pack and unpack the ZIP archive of an act.

Unpacking accepts an enclosing folder, file names in a Windows encoding, and junk files from other systems. The declared
file sizes can be trusted, because no more than the declared size is ever unpacked.
"""

import zlib
from collections.abc import Collection
from io import BytesIO
from lzma import LZMAError
from pathlib import Path, PurePath, PurePosixPath
from zipfile import ZIP_DEFLATED, ZIP_ZSTANDARD, BadZipFile, ZipFile, ZipInfo

from services.intake.regulations.act.refusals import (
    ArchiveContainsSeveralLegalActs,
    ArchiveIsPasswordProtected,
    ArchiveTooLarge,
    BrokenArchive,
    FileIsNotZipArchive,
    LegalActFileMissingFromArchive,
)
from shared.procedure.editions import require_readable_subfolders
from shared.upload_limits import MAX_UNPACKED_ACT_MEGABYTES

ACT_FILE_NAME = "act.yaml"
ACT_FILE_SUFFIXES = (".yaml", ".yml", ".typ")
"""The file types that make up an act. Other files in the archive are ignored."""
MAX_FILES_IN_ARCHIVE = 1000
ZIP_UTF8_FLAG = 0x800
ZIP_ENCRYPTED_FLAG = 0x1

MAX_FILE_NAMES_IN_ERROR = 10


def pack_act_archive(folder: Path) -> bytes:
    """Return a ZIP archive of the act's files in this folder. Raises InvalidRegulation."""
    require_readable_subfolders(folder)
    buffer = BytesIO()
    with ZipFile(buffer, "w", ZIP_DEFLATED, strict_timestamps=False) as archive:
        for name in sorted(path.relative_to(folder) for path in folder.rglob("*") if path.is_file()):
            if _is_act_definition_file(name) and not _is_junk_file(name):
                archive.write(folder / name, name)
    return buffer.getvalue()


def unpack_act_archive(archive: Path, target: Path) -> None:
    """Extract the act's files into a folder, with `act.yaml` at the top. Raise a refusal if the archive is invalid."""
    try:
        with ZipFile(archive) as zip_file:
            named_entries = (
                (_decode_zip_entry_name(entry), entry) for entry in zip_file.infolist() if not entry.is_dir()
            )
            files = {name: entry for name, entry in named_entries if not _is_junk_file(name)}
            root = _find_act_folder(files)
            wanted = {
                name: p for name, p in files.items() if _is_act_definition_file(name) and name.is_relative_to(root)
            }
            _validate_zip_entries(wanted.values())
            for name, entry in wanted.items():
                path = target / name.relative_to(root)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(_read_zip_entry(zip_file, entry))
    except BadZipFile as error:
        raise (BrokenArchive if archive.read_bytes().startswith(b"PK") else FileIsNotZipArchive) from error
    except (NotImplementedError, EOFError, OSError, ValueError, LZMAError, zlib.error) as error:
        raise BrokenArchive from error


def unpack_act_bytes(archive: bytes, temp_dir: Path) -> Path:
    """Unpack an archive's content in a temporary folder, and return the folder that holds `act.yaml`."""
    (temp_dir / "act.zip").write_bytes(archive)
    unpack_act_archive(temp_dir / "act.zip", temp_dir / "act")
    return temp_dir / "act"


def _is_act_definition_file(name: PurePath) -> bool:
    """Return whether a file has one of the extensions used to define a legal act (`.yaml`, `.yml`, `.typ`).

    An extra `.txt`, which Notepad may add, is ignored here. So `grant.yaml.txt` is unpacked and later reported as an
    error, instead of being skipped silently.
    """
    return name.name.lower().removesuffix(".txt").endswith(ACT_FILE_SUFFIXES)


def _is_junk_file(name: PurePath) -> bool:
    """Return whether the file is a hidden or temporary file left by macOS, Git or an editor."""
    return any(segment.startswith((".", "~$", "__MACOSX")) for segment in name.parts)


def _decode_zip_entry_name(entry: ZipInfo) -> PurePosixPath:
    """Return a ZIP entry's path. Without the UTF-8 flag, try UTF-8 first and then the Windows encoding cp866."""
    name = entry.filename
    if not entry.flag_bits & ZIP_UTF8_FLAG:
        raw_name = name.encode("cp437")  # undo the decoding that zipfile applied
        try:
            name = raw_name.decode()
        except UnicodeDecodeError:
            name = raw_name.decode("cp866")
    return PurePosixPath(*(segment for segment in name.replace("\\", "/").split("/") if segment not in ("", ".", "..")))


def _find_act_folder(names: Collection[PurePosixPath]) -> PurePosixPath:
    """Return the shallowest folder that contains `act.yaml`.

    Raise LegalActFileMissingFromArchive or ArchiveContainsSeveralLegalActs.
    """
    acts = sorted(
        (name.parent for name in names if name.name == ACT_FILE_NAME), key=lambda folder: (len(folder.parts), folder)
    )
    if not acts:
        raise LegalActFileMissingFromArchive(
            file=ACT_FILE_NAME, found=[str(name) for name in sorted(names)[:MAX_FILE_NAMES_IN_ERROR]]
        )
    top_level_acts = [folder for folder in acts if len(folder.parts) == len(acts[0].parts)]
    if len(top_level_acts) > 1:
        raise ArchiveContainsSeveralLegalActs(
            found=[str(folder) for folder in top_level_acts[:MAX_FILE_NAMES_IN_ERROR]]
        )
    return acts[0]


def _validate_zip_entries(entries: Collection[ZipInfo]) -> None:
    """Raise ArchiveTooLarge if the files exceed the limits, or ArchiveIsPasswordProtected if any file is encrypted."""
    if (
        len(entries) > MAX_FILES_IN_ARCHIVE
        or sum(entry.file_size for entry in entries) > MAX_UNPACKED_ACT_MEGABYTES * 1_000_000
    ):
        raise ArchiveTooLarge(files=MAX_FILES_IN_ARCHIVE, megabytes=MAX_UNPACKED_ACT_MEGABYTES)
    if any(entry.flag_bits & ZIP_ENCRYPTED_FLAG for entry in entries):
        raise ArchiveIsPasswordProtected


def _read_zip_entry(zip_file: ZipFile, entry: ZipInfo) -> bytes:
    """Read at most the declared size of a ZIP entry. Raise BrokenArchive if its checksum does not match."""
    if entry.compress_type == ZIP_ZSTANDARD:  # Only some builds of Python have its module and its class of errors.
        raise BrokenArchive
    with zip_file.open(entry) as stream:
        content = stream.read(entry.file_size)
    if zlib.crc32(content) != entry.CRC:
        raise BrokenArchive
    return content
