"""Steps that the tests of corrected files share."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.models import TableImport
from tests.tables import csv_of


class Preview:
    """A file on its preview page."""

    def __init__(self, client, address, rows, field="table", name="表.csv", **sent):
        self.client = client
        self.url = client.post(address, {field: SimpleUploadedFile(name, csv_of(*rows)), **sent}).url
        self.page = client.get(self.url).context["page"]
        self.choices = ()

    def post(self, **sent):
        self.page = self.client.post(self.url, sent, follow=True).context["page"]
        return self

    def answer(self, *choices):
        """Give each open question the first of these answers that it offers."""
        self.choices += choices
        while answers := {
            question.key: offered[0]
            for question in self.page.value_questions
            if (offered := [choice for choice in choices if (choice, choice) in question.choices])
        }:
            self.post(**answers)
        return self

    def replacing(self, *imports):
        """Choose these imports to replace: by default the one that most rows came from, or else all."""
        if not imports and self.page.replacement:
            return self
        if not imports and (sources := self.page.addition.sources):
            imports = [max(sources, key=lambda source: source[1])[0]]
        imports = imports or self.page.addition.other_imports
        return self.post(replaces=["", *(done.pk for done in imports)]).answer(*self.choices)

    @property
    def changes(self):
        """What replacing would do."""
        return [(row.what, row.name) for row in self.replacing().page.changes.rows]

    def add(self):
        assert self.page.can_add, self.page.reading.findings.all
        return self._save(confirm=self.page.digest)

    def replace(self):
        assert self.replacing().page.replacement.is_ready, self.page.reading.findings.all
        return self._save(replace=self.page.replacement.digest)

    def _save(self, **sent):
        response = self.client.post(self.url, sent)
        assert response.status_code == 302, response.text
        return TableImport.objects.get(pk=self.url.split("/")[-2])


def undo(client, done):
    return client.post(reverse("undo_table_import", args=[done.pk])).status_code


def import_file(client, address, file, button="confirm"):
    """Upload a file, press this button of its preview, and return the answer to that."""
    preview = client.post(address, {"file": file}).url
    return replace_all(client, preview) if button == "replace" else confirm(client, preview)


def confirm(client, preview):
    return client.post(preview, {"confirm": client.get(preview).context["page"].digest})


def choose_all(client, preview):
    """Choose every earlier import to be replaced, and return the preview's page."""
    saved = TableImport.objects.exclude(saved_at=None).values_list("pk", flat=True)
    return client.post(preview, {"replaces": list(saved)}, follow=True).context["page"]


def replace_all(client, preview):
    return client.post(preview, {"replace": choose_all(client, preview).replacement.digest})
