"""Reads an uploaded Word file. Its content is not trusted."""

import io
import re
import zipfile
import zlib

from django.utils.translation import gettext as _
from lxml import etree

from documents.sandbox.fields import FETCHING
from documents.sandbox.kinds import kind_of, other_kind
from documents.sandbox.limits import MEGABYTE
from documents.templates.comments import without_comments
from documents.templates.errors import NotATemplate
from documents.templates.links import without_linked_pictures

MAIN = "word/document.xml"
_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")  # the name of the part in a file with a password
MAX_TEMPLATE = 10 * MEGABYTE
MAX_TAGS = 200_000
_MAX_UNPACKED, _MAX_PARTS = 40_000_000, 500


def read_parts(data: bytes, *, is_new: bool = False) -> dict[str, bytes]:
    """The parts of a .docx by name, in the order of the file. Raises NotATemplate.

    Every paper is as long as its template, so a new one is measured first. Those that are stored stay usable.
    """
    check_kind(data)
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            parts = _unpacked(archive)
    except (zipfile.BadZipFile, NotImplementedError, zlib.error, RuntimeError, ValueError, EOFError, OSError) as error:
        raise NotATemplate(why=_("It is not a Word file (.docx), or it is encrypted or damaged.")) from error
    tags = (part.count(b"<") for name, part in parts.items() if name.lower().endswith((".xml", ".rels")))
    if is_new and sum(tags) > MAX_TAGS:
        why = _("A template can have up to %(limit)s XML tags. This one is much longer than a document needs.")
        raise NotATemplate(why=why, limit=MAX_TAGS)
    _refuse_active_content(parts)
    parts = without_linked_pictures(without_comments(parts, parse_xml), parse_xml)
    _refuse_fetching(parts)
    return parts


def check_kind(data: bytes) -> None:
    """What size and first bytes show, without parsing anything. Raises NotATemplate."""
    if len(data) > MAX_TEMPLATE:
        raise NotATemplate(why=_("The file is larger than 10 MB."))
    if reason := _other_kind(data):
        raise NotATemplate(why=reason)


def _other_kind(data: bytes) -> str:
    """A sentence that says what the file is, if its first bytes show that it is not a .docx; else ""."""
    if not data:
        return _("The file is empty. Copying or uploading was probably interrupted.")
    if kind_of(data) == "OLE":
        if _ENCRYPTED in data:
            return _("The file is password protected. Remove the password in Word first.")
        return _("The file is in the old Word format (.doc).")
    kind = other_kind(data)
    return _("The actual file type is %(kind)s, regardless of its name.") % {"kind": kind} if kind else ""


def _unpacked(archive: zipfile.ZipFile) -> dict[str, bytes]:
    files = [info for info in archive.infolist() if not info.is_dir()]
    if len(files) > _MAX_PARTS or sum(info.file_size for info in files) > _MAX_UNPACKED:
        raise NotATemplate(why=_("Uncompressed, the file is too large for a template."))
    return {info.filename: archive.read(info) for info in files}  # zipfile reads no more than the listed size


def _refuse_active_content(parts: dict[str, bytes]) -> None:
    if MAIN not in parts or "[Content_Types].xml" not in parts:
        raise NotATemplate(why=_("It is not a Word file (.docx), or it is encrypted or damaged."))
    if any("vbaproject" in name.lower() or "activex" in name.lower() for name in parts):
        raise NotATemplate(why=_("The file contains macros."))
    for part, data in parts.items():
        name = part.lower()  # Word ignores the case
        if name.endswith((".xml", ".rels")) and (
            b"<!DOCTYPE" in data or b"\0" in data
        ):  # NUL: UTF-16 could hide a DOCTYPE
            raise NotATemplate(why=_("The file contains definitions that do not belong in a Word file."))


def _refuse_fetching(parts: dict[str, bytes]) -> None:
    for part, data in parts.items():
        name = part.lower()
        if name.endswith(".rels") and _has_external_content(data):
            raise NotATemplate(why=_("The file loads content from an external source."))
        if name.endswith(".xml") and _has_fetching_field(data):
            raise NotATemplate(why=_("The file contains a field that loads other files or runs a program."))


_FETCHING = re.compile(rf"(?<![A-Z])(?:{'|'.join(FETCHING)})(?![A-Z])")


def _has_fetching_field(data: bytes) -> bool:
    """Whether a field would fetch a file or start a program when Word opens the paper or LibreOffice prints it.

    Word may split the code of a field over several runs, so everything between two field characters is joined.
    """
    if b"instr" not in data:
        return False
    codes = []
    for element in parse_xml(data).iter():
        match etree.QName(element).localname:
            case "instrText":
                codes.append(element.text or "")
            case "fldSimple":
                codes += [" ", *map(str, element.attrib.values()), " "]
            case "fldChar":
                codes.append(" ")
    return _FETCHING.search("".join(codes).upper()) is not None


def _has_external_content(rels: bytes) -> bool:
    """Hyperlinks are allowed; content that is loaded automatically is not."""
    return any(
        element.get("TargetMode") == "External" and not (element.get("Type") or "").endswith("/hyperlink")
        for element in parse_xml(rels)
    )


def parse_xml(data: bytes) -> etree._Element:
    """The XML of one part. Raises NotATemplate."""
    try:
        parser = etree.XMLParser(resolve_entities=False, no_network=True, remove_pis=True, remove_comments=True)
        return etree.fromstring(data, parser)
    except etree.XMLSyntaxError as error:
        raise NotATemplate(why=_("It is not a Word file (.docx), or it is encrypted or damaged.")) from error
