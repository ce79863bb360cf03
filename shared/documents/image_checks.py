"""Check the structure of a JPEG or PNG file, in bounded time and memory. Bytes after the image's end are ignored."""

import re
import struct
import zlib
from collections.abc import Iterable, Iterator
from itertools import islice

MAX_SEGMENTS_PER_IMAGE = 100_000
"""No real image has more JPEG segments or PNG chunks."""
DECOMPRESSION_CHUNK_BYTES = 16_000
"""Compressed data is unpacked in pieces of this size. A piece grows at most about a thousandfold."""
MAX_INFLATED_BYTES = 200_000_000
"""Compressed data beyond this unpacked size is not checked."""

JPEG_MARKER_PATTERN = re.compile(rb"\xff[^\x00\xd0-\xd7\xff]")
"""Matches a marker that starts a segment. Escaped bytes and restart markers belong to the picture's data."""
JPEG_FRAME_MARKERS = frozenset(range(0xC0, 0xD0)) - {0xC4, 0xC8, 0xCC}
JPEG_SEGMENT_MARKERS = frozenset(range(0xC0, 0xF0)) - {0xC8, 0xD8} | {0xFE}
JPEG_RESTART_PATTERN = re.compile(rb"\xff[\xd0-\xd7]")
JPEG_SEQUENTIAL_FRAME_MARKERS = frozenset({0xC0, 0xC1})
JPEG_HUFFMAN_TABLES_MARKER = 0xC4
JPEG_START_OF_SCAN = 0xDA
JPEG_END_OF_IMAGE = 0xD9
JPEG_MAX_HUFFMAN_TABLES = 8
JPEG_HUFFMAN_TABLE_HEADER_BYTES = 17
JPEG_FIRST_AC_HUFFMAN_TABLE_ID = 0x10
JPEG_END_OF_BLOCK = 0
ZEROED_DISK_SECTOR = bytes(512)
"""What a failing memory card or an unfinished download leaves in place of data."""

PNG_SIGNATURE_LENGTH_BYTES = 8
PNG_HEADER = struct.Struct(">IIBB3x")
PNG_CHANNELS_BY_COLOUR_TYPE = {0: 1, 2: 3, 3: 1, 4: 2, 6: 4}


def is_complete_jpeg(content: bytes) -> bool:
    """Return whether a JPEG file is complete: it has a frame header, picture data and an end marker.

    A thumbnail is skipped with its segment.
    """
    position, marker, frame, has_picture, may_have_zeros = 2, 0, 0, False, True
    for _ in range(MAX_SEGMENTS_PER_IMAGE):
        if (found := JPEG_MARKER_PATTERN.search(content, position)) is None:
            return False
        if (
            frame
            and marker == JPEG_START_OF_SCAN
            and not has_picture
            and (picture := content[position : found.start()])
        ):
            is_zeroed = frame in JPEG_SEQUENTIAL_FRAME_MARKERS and not may_have_zeros and ZEROED_DISK_SECTOR in picture
            if is_zeroed or _has_lost_jpeg_restart_markers(picture):
                return False
            has_picture = True
        marker = found[0][1]
        if marker == JPEG_END_OF_IMAGE:
            return has_picture
        if marker not in JPEG_SEGMENT_MARKERS:
            return False
        frame = marker if marker in JPEG_FRAME_MARKERS else frame
        position = found.end() + int.from_bytes(content[found.end() : found.end() + 2])
        if marker == JPEG_HUFFMAN_TABLES_MARKER:
            may_have_zeros &= _can_jpeg_encode_blank_area_as_zeros(content[found.end() + 2 : position])
    return False


def _has_lost_jpeg_restart_markers(picture: bytes) -> bool:
    """Return True if some of a JPEG's restart markers are missing, which shows that picture data was lost.

    Many cameras write these markers. They are numbered from 0 to 7 in a repeating cycle.
    """
    markers = islice(JPEG_RESTART_PATTERN.finditer(picture), MAX_SEGMENTS_PER_IMAGE)
    return any(marker[0][1] % 8 != number % 8 for number, marker in enumerate(markers))


def _can_jpeg_encode_blank_area_as_zeros(tables: bytes) -> bool:
    """Return whether a long run of zero bytes can be valid picture data with these JPEG Huffman tables.

    The first symbol of a table has the code of all zeros. Tables that are optimised for a nearly blank page give that
    code to "end of block". With any other first symbol, a run of zeros would decode to noise.
    """
    for _ in range(JPEG_MAX_HUFFMAN_TABLES):
        header, tables = tables[:JPEG_HUFFMAN_TABLE_HEADER_BYTES], tables[JPEG_HUFFMAN_TABLE_HEADER_BYTES:]
        if tables and header[0] == JPEG_FIRST_AC_HUFFMAN_TABLE_ID:
            return tables[0] == JPEG_END_OF_BLOCK
        tables = tables[sum(header[1:]) :]
    return True


def is_complete_png(content: bytes) -> bool:
    """Return whether a PNG file is complete: it has a header, enough picture data for its size, and an end chunk."""
    chunks = list(_iter_critical_png_chunks(memoryview(content)))
    if not chunks or (chunks[0][0], len(chunks[0][1]), chunks[-1][0]) != (b"IHDR", PNG_HEADER.size, b"IEND"):
        return False
    width, height, depth, colour_type = PNG_HEADER.unpack(chunks[0][1])
    row_bytes = (width * depth * PNG_CHANNELS_BY_COLOUR_TYPE.get(colour_type, 0) + 7) // 8
    needed_bytes = min(height * (1 + row_bytes), MAX_INFLATED_BYTES)
    try:
        size = count_inflated_bytes((data for kind, data in chunks if kind == b"IDAT"), needed_bytes)
    except zlib.error:
        return False
    return bool(row_bytes > 0 and size >= needed_bytes > 0)


def count_inflated_bytes(parts: Iterable[memoryview], enough_bytes: int, window_bits: int = zlib.MAX_WBITS) -> int:
    """Return the decompressed size of the data, without storing the output. Stop counting at `enough_bytes`.

    Raise zlib.error if the data is damaged.
    """
    inflater, size = zlib.decompressobj(window_bits), 0
    for part in parts:
        for start in range(0, len(part), DECOMPRESSION_CHUNK_BYTES):
            size += len(inflater.decompress(part[start : start + DECOMPRESSION_CHUNK_BYTES]))
            if size >= enough_bytes or inflater.eof:
                return size
    return size


def _iter_critical_png_chunks(content: memoryview) -> Iterator[tuple[bytes, memoryview]]:
    """Yield the type and data of each chunk that a viewer needs, up to the end chunk or the first damaged one."""
    position = PNG_SIGNATURE_LENGTH_BYTES
    for _ in range(MAX_SEGMENTS_PER_IMAGE):
        kind = bytes(content[position + 4 : position + 8])
        end = position + 8 + int.from_bytes(content[position : position + 4])
        if not kind.isalpha() or end + 4 > len(content):
            return
        if kind[:1].isupper():
            if zlib.crc32(content[position + 4 : end]) != int.from_bytes(content[end : end + 4]):
                return
            yield kind, content[position + 8 : end]
        if kind == b"IEND":
            return
        position = end + 4
