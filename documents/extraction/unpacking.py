"""Takes the documents out of an uploaded zip. It is opened by `documents.sandbox.unpacking`, in a separate process."""

import json
import sys
from io import BytesIO
from typing import Final

from documents import isolation
from documents.extraction.errors import REFUSALS, OtherArchive, TooDemanding
from documents.extraction.reader import SANDBOX_TIMEOUT
from documents.sandbox.kinds import ARCHIVES, kind_of
from documents.sandbox.unpacking import OWN_PARTS

SANDBOX: Final = (sys.executable, "-m", "documents.sandbox.unpacking")


def unpack(data: bytes, name: str = "") -> list[tuple[str, bytes]] | None:
    """The names and contents of the files in a zip; None for anything else, a .docx too. Raises a FileRefused.

    A document that has the `name` of one starts no process: three hundred may come at once.
    """
    kind = kind_of(data)
    if name.lower().endswith((".rar", ".7z")) and kind in ARCHIVES:
        raise OtherArchive(kind=kind)
    is_named_as_document = name.lower().endswith((".docx", ".doc", ".wps", ".odt", ".ofd", ".xlsx", ".ods"))
    if kind != "ZIP" or (is_named_as_document and any(part.encode() in data for part in OWN_PARTS)):
        return None
    try:
        status, output = isolation.run((*isolation.isolated(), *SANDBOX), stdin=data, seconds=SANDBOX_TIMEOUT)
    except TimeoutError as error:
        raise TooDemanding from error
    if status != 0:  # ended by its limits
        raise TooDemanding
    contents = BytesIO(output)
    answer = json.loads(contents.readline())
    if "error" in answer:
        raise REFUSALS[answer["error"]](**answer["facts"])
    return None if answer["files"] is None else [(inner, contents.read(size)) for inner, size in answer["files"]]
