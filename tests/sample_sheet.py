"""A sheet with every kind of cell, for the tests of the component: a note on each deputy, and further ones."""

from django.shortcuts import redirect
from django.urls import path

from config.urls import urlpatterns as real
from documents.errors import Refusal
from evaluation.base.core.recording import happened_on
from evaluation.base.core.views import answer
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import taking_part
from evaluation.cycle.plan.sheets.cells import ChoiceCell, DayCell, DeadlineCell, SubjectCell, TextCell
from evaluation.cycle.plan.sheets.forms import Sheet, SheetRow
from evaluation.cycle.plan.states import SubjectKind
from tests.factories import make_plan

NAMES = ("闻书远", "张伟（石桥村）", "张伟（柳湾村）", "岑雨禾（一组）")


class NoteRow(SheetRow):
    about = SubjectCell()
    text = TextCell(label="内容", longest=100)
    kind = ChoiceCell(
        label="类别", choices=[("praise", "表扬"), ("problem", "问题")], synonyms={"肯定": "praise"}, required=False
    )
    day = DayCell(required=False)
    due = DeadlineCell(label="时限", required=False)

    def prepare(self):
        if self.item:
            self.show(about=self.item.subject.name)
            self.initial["text"] = self.item.post

    def save(self, by):
        typed = self.cleaned_data
        if typed["text"] == "拒绝":
            raise Refusal(what="不能这样写。")
        about = self.item or typed["about"]
        line = f"{about.subject.name}|{typed['text']}|{typed['kind']}|{happened_on(self.recorder(by))}|{typed['due']}"
        about.plan.content_items.create(order=about.plan.content_items.count() + 1, text=line)
        if self.item:
            taking_part(about.plan).filter(pk=about.pk).update(post=typed["text"])


class NoteSheet(Sheet):
    row_class, blank_rows = NoteRow, 2

    def prepare(self):
        self.columns["about"].offer(taking_part(self.plan))


def notes(request):
    plan = Plan.objects.get()
    sheet = NoteSheet(request, plan, taking_part(plan).order_by("order"))
    return answer(request, sheet.save, sheet, template="plan/sheet.html", then=redirect("/notes/"), message="已保存")


def make_sheet(people, names=NAMES):
    plan = make_plan(people.town)
    plan.content_items.all().delete()
    for order, name in enumerate(names, 1):
        plan.assessments.create(kind=SubjectKind.NAME, name=name, order=order)
    return plan


def saved(plan):
    return [item.text for item in plan.content_items.all()]


handler400 = "config.web.views.bad_request"
urlpatterns = [*real, path("notes/", notes)]
