"""Steps that the tests of corrected files share."""

import re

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

    def post(self, **sent):
        self.page = self.client.post(self.url, sent, follow=True).context["page"]
        return self

    def answer(self, *choices):
        """Give each open question the first of these answers that it offers."""
        while answers := {
            question.key: offered[0]
            for question in self.page.value_questions
            if (offered := [choice for choice in choices if (choice, choice) in question.choices])
        }:
            self.post(**answers)
        return self

    @property
    def changes(self):
        return [(row.what, row.name) for row in self.page.changes.rows]

    def add(self):
        assert self.page.can_add, self.page.reading.findings.all
        return self._save(confirm=self.page.digest)

    def replace(self):
        assert self.page.replacement.is_ready, self.page.reading.findings.all
        return self._save(replace=self.page.replacement.digest)

    def hurry(self):
        """Press the red button until the file is saved."""
        while red := re.search(r'<button class="primary" name="(\w+)" value="(\w+)"', self.client.get(self.url).text):
            self.client.post(self.url, {red[1]: red[2]})

    def _save(self, **sent):
        response = self.client.post(self.url, sent)
        assert response.status_code == 302, response.text
        return TableImport.objects.get(pk=self.url.split("/")[-2])


def undo(client, done):
    return client.post(reverse("undo_table_import", args=[done.pk])).status_code


def import_file(client, address, file, button="confirm"):
    """Upload a file, press this button of its preview, and return the answer to that."""
    preview = client.post(address, {"file": file}).url
    page = client.get(preview).context["page"]
    return client.post(preview, {button: page.replacement.digest if button == "replace" else page.digest})
