"""The refusals of uploaded files. `documents.sandbox` names them by their codes."""

from typing import Final

from django.utils.text import format_lazy
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.sandbox import limits


class FileRefused(Refusal):
    """The file was not stored."""

    code = "reading.refused"
    status = 422


class Empty(FileRefused):
    code = "reading.empty"
    what = _("The file is empty.")
    why = _("It contains no data. Copying or uploading was probably interrupted.")
    now = _("Open the file on your computer, check that the text is there, save it and upload it again.")


class TooLarge(FileRefused):
    code = "reading.too_large"
    what = _("The file is too large: %(megabytes)s MB.")
    why = _("The limit is %(limit)s MB. Larger files usually contain a lot of photos.")
    now = _("Remove or compress the images, save the file and upload it again.")


class NotADocument(FileRefused):
    code = "reading.not_a_document"
    what = _("This is not a text document, regardless of its name.")
    why = _("Files are identified by their content, and this content was not recognised.")
    now = _("Open it in Word or WPS, save it as a Word document (.docx) and upload that.")


class WrongKind(FileRefused):
    code = "reading.wrong_kind"
    what = _("This is not a text document. Its file type is %(kind)s.")
    why = _("Files are identified by their content, not their name.")
    now = _("Open it in Word or WPS, save it as a Word document (.docx) and upload that, or paste the text.")


class OtherArchive(WrongKind):
    code = "reading.archive"
    what = _("This is a %(kind)s archive.")
    why = _("Only zip archives are opened here.")
    now = _("Extract it on your computer and upload the files in it, or pack them as a zip.")


class FixedPages(WrongKind):
    code = "reading.fixed_pages"
    what = _("The text of an %(kind)s file cannot be read.")
    why = _("Like a PDF, it holds finished pages.")
    now = _("Upload the Word file that it was made from, or paste the text.")


class Encrypted(FileRefused):
    code = "reading.encrypted"
    what = _("The file is password protected.")
    why = _("Its text cannot be read or counted without the password.")
    now = _("Remove the password in Word or WPS (save without encryption) and upload the file again.")


class Macros(FileRefused):
    code = "reading.macros"
    what = _("The file contains macros or other programs.")
    why = _("Reports do not need them, and they are a common way for viruses to spread.")
    now = _("Save it as a Word document without macros (.docx) and upload that.")


class External(FileRefused):
    code = "reading.external"
    what = _("The file links to external content: %(address)s.")
    why = _("External content could change after review, or reveal to others who opened the file.")
    now = _("Break the link or paste the content into the file itself, save it and upload it again.")


class Bomb(FileRefused):
    code = "reading.bomb"
    what = _("The file is too large when uncompressed.")
    why = format_lazy(
        _("The limits are {megabytes} MB when uncompressed, {parts} parts, and a compression of {ratio} to 1."),
        megabytes=limits.MAX_UNPACKED >> 20,
        parts=limits.MAX_ENTRIES,
        ratio=limits.MAX_RATIO,
    )
    now = _("Copy the text into a new document, save it as .docx and upload that.")


class HostileXml(FileRefused):
    code = "reading.hostile_xml"
    what = _("The file's internal structure is not allowed.")
    why = _("It declares entities or nests its parts far deeper than any word processor does.")
    now = _("Copy the text into a new document, save it as .docx and upload that.")


class Damaged(FileRefused):
    code = "reading.damaged"
    what = _("The file is damaged and cannot be read.")
    why = _("Parts of it are missing or inconsistent. Copying or uploading may have been interrupted.")
    now = _("Open it in Word or WPS, save it under a new name and upload the new file.")


class TooDemanding(FileRefused):
    code = "reading.too_demanding"
    what = _("The file needed too much time or memory to read, so reading was stopped.")
    why = format_lazy(
        _("A file gets {seconds} seconds and {memory} MB of memory, and no part of it may unpack to over {part} MB."),
        seconds=limits.PARSER_SECONDS,
        memory=limits.PARSER_MEMORY >> 20,
        part=limits.MAX_PART >> 20,
    )
    now = _("Copy the text into a new document without images or drawings, and upload that.")


class TooLong(TooDemanding):
    code = "reading.too_long"
    what = _("The text in the file is too long.")
    why = _("The limit is %(characters)s characters.")
    now = _("Split the text into several files.")


REFUSALS: Final = {
    refusal.code: refusal
    for refusal in (
        Empty,
        TooLarge,
        NotADocument,
        WrongKind,
        OtherArchive,
        FixedPages,
        Encrypted,
        Macros,
        External,
        Bomb,
        HostileXml,
        Damaged,
        TooDemanding,
        TooLong,
    )
}
