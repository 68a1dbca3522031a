"""Helpers that upload filled returns and save their preview."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.workbook import filled_workbook

VOTES = (("满意", 817), ("基本满意", 2), ("不满意", 0))


def naming(office, year, *names, level="district"):
    rows = tuple(NamedResult(office.name, name, level, votes=VOTES, grade="优秀") for name in names)
    return Contents(office.name, year, meetings=1, named=rows)


def drop(client, **files):
    uploads = [SimpleUploadedFile(f"{name}.xlsx", filled_workbook(contents)) for name, contents in files.items()]
    return client.post(reverse("returns_in"), {"returns": uploads}, follow=True)


def save(client, preview, **answers):
    return client.post(reverse("returns_preview"), {"save": preview.context["shown"], **answers}, follow=True)


def evaluation(seat, reader):
    return DutyFile(seat, reader).years[-1].evaluation


def confirmed(people, seat, year):
    stored = store_return(sender=people.town, contents=naming(people.town, year, "石晚晴"), by=people.superior)
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat.pk}, by=people.superior)
    return stored
