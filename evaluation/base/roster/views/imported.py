"""What the clerk is told once a table is saved."""

from django.contrib import messages
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _

from evaluation.base.roster.models import TableImport


def say_saved(request: HttpRequest, table: TableImport, message: str, *, can_be_undone: bool) -> None:
    """Show the message, with a link to the page on which the import is undone."""
    link = reverse("table_import", args=[table.pk])
    with_link = format_html('{} <a href="{}">{}</a>', message, link, _("Undo import"))
    messages.success(request, with_link if can_be_undone else message)
