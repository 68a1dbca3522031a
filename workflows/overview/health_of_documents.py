"""Health checks for making PDFs. They appear on the status page but cause no notices, since PDFs are optional."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from documents.conversion.libreoffice import find_libreoffice
from documents.conversion.pdf_support import (
    OLDEST_LIBREOFFICE,
    chinese_fonts,
    libreoffice_version,
    missing_official_fonts,
)
from evaluation.base.core.wording import join_words
from workflows.health import HealthCheck


def document_checks() -> Iterator[HealthCheck]:
    yield _libreoffice_check()
    installed = chinese_fonts()
    missing = {"fonts": join_words(missing_official_fonts(installed))}
    if not installed:
        message = _("No Chinese font is installed, so no PDFs are made. Missing: “%(fonts)s”.") % missing
    elif missing["fonts"]:
        message = _("PDFs use similar fonts in place of these, which are not installed: “%(fonts)s”.") % missing
    else:
        message = _("All fonts for official documents are installed.")
    yield HealthCheck("fonts", bool(installed), message, _("Install these fonts for all users, or fonts-noto-cjk."))


def _libreoffice_check() -> HealthCheck:
    program = find_libreoffice()
    version = libreoffice_version(program) if program else None
    is_old = version is not None and version < OLDEST_LIBREOFFICE
    shown = {"version": ".".join(map(str, version or ()))}
    if program is None:
        message = _("LibreOffice is not installed. Documents are available and archived as Word files only.")
    elif is_old:
        message = _("LibreOffice %(version)s is too old to make PDFs for the archive.") % shown
    else:
        message = _("LibreOffice %(version)s is installed.") % shown
    remedy = _("Install LibreOffice %(version)s or later.") % {"version": ".".join(map(str, OLDEST_LIBREOFFICE))}
    return HealthCheck("libreoffice", program is not None and not is_old, message, remedy)
