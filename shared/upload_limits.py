"""The size limits of uploaded files. A megabyte is 1,000,000 bytes.

A route applies its limit with `declare_upload_size_limit`. The portal also limits the size of a whole form, in
`services/portal/form_limits.py`.
"""

MAX_DOCUMENT_MEGABYTES = 20
"""The limit for one file of a document, such as a scan that is attached to an application."""
MAX_CONTRACT_SCAN_MEGABYTES = 60
"""The limit for all files of a signed contract's scan together. `MAX_DOCUMENT_MEGABYTES` also applies to each file."""
MAX_STANDARD_TERMS_MEGABYTES = 2
"""The limit for an office's standard terms. Every contract stores a copy."""
MAX_PROTOCOL_SCAN_MEGABYTES = 60
"""The limit for all scanned files that one request adds to a sitting's protocol."""
MAX_ACT_ARCHIVE_MEGABYTES = 5
"""The limit for the ZIP archive of an act."""
MAX_UNPACKED_ACT_MEGABYTES = 10
"""The limit for the files in an act's archive together, after unpacking."""
MAX_RECIPIENT_SPREADSHEET_MEGABYTES = 60
"""The limit for a list of benefit recipients."""
MAX_CIRCUMSTANCE_SPREADSHEET_MEGABYTES = 60
"""The limit for a table of circumstances that stop people's benefits."""
MAX_STAFF_SPREADSHEET_MEGABYTES = 5
"""The limit for a table from which officials' accounts are imported."""
MAX_TAKEOVER_SPREADSHEET_MEGABYTES = 5
"""The limit for the tables with which an office moves in."""
MAX_SCORING_SPREADSHEET_MEGABYTES = 60
"""The limit for a table of data that is imported into the scoring service."""
