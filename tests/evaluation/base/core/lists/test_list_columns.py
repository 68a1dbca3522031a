"""An office chooses, names and orders the columns of a list's Excel file."""

import io
from datetime import timedelta

import openpyxl
import pytest
from django.core.files.storage import default_storage
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.lists import long_exports as long_lists
from evaluation.base.core.lists.columns import FileColumn, save_columns
from evaluation.base.core.models import Job, ListColumns
from evaluation.work.suggestion.actions.departments import answer, give_opinion
from evaluation.work.suggestion.actions.office import confine
from evaluation.work.suggestion.actions.raisers import rate, submit
from evaluation.work.suggestion.figures.particulars import HEADINGS
from tests.factories import hand_over, make_department, make_plan, make_suggestion
from tests.people import sign_in
from workflows.jobs.runners.lists import make_list
from workflows.jobs.work import Work

SUGGESTIONS = "suggestion.suggestions"


def cells(content):
    return [list(row) for row in openpyxl.load_workbook(io.BytesIO(content)).active.iter_rows(values_only=True)]


def form_of(clerk, name, *args, **query):
    return clerk.get(reverse(name, args=args), {"format": "xlsx", "columns": "choose", **query})


def choose(clerk, page, **columns):
    """column=(heading, position)"""
    posted = {"offer": page.context["offer"].signed()}
    for name, (heading, place) in columns.items():
        posted |= {f"take-{name}": "on", f"heading-{name}": heading, f"place-{name}": place}
    return clerk.post(reverse("save_list_columns"), posted, follow=True)


@pytest.mark.slow
def test_the_file_has_the_chosen_columns_for_this_office_and_keeps_the_search(people):
    clerk = sign_in(people.insider)
    usual = cells(clerk.get(reverse("deputies"), {"format": "xlsx"}).content)
    assert "columns=choose" in clerk.get(reverse("deputies")).text
    chosen = {"name": ("代表姓名", 2), "phone": ("", 1), "1": ("身份证号", 3), "level": ("层次", "")}
    file = choose(clerk, form_of(clerk, "deputies", q="唐小溪"), **chosen)
    assert cells(file.content) == [
        ["联系电话", "代表姓名", "身份证号", "层次"],
        ["13900000000", "唐小溪", None, "乡镇人大代表"],
    ]
    remembered = [
        (take.initial, heading.initial) for take, heading, _place in form_of(clerk, "deputies").context["form"].rows()
    ]
    assert remembered[:5] == [
        (True, "联系电话"),
        (True, "代表姓名"),
        (True, "身份证号"),
        (True, "层次"),
        (False, "序号"),
    ]
    assert cells(clerk.get(reverse("deputies"), {"format": "xlsx"}).content) == usual
    elsewhere = sign_in(people.stranger).get(reverse("deputies"), {"format": "xlsx", "columns": "chosen"})
    assert cells(elsewhere.content)[0] == usual[0]


def test_a_moved_column_precedes_the_one_whose_position_it_takes(people):
    clerk = sign_in(people.insider)
    file = choose(clerk, form_of(clerk, "deputies"), number=("甲", 1), name=("乙", 2), phone=("丙", 2))
    assert cells(file.content)[0] == ["甲", "丙", "乙"]


def test_a_bad_choice_comes_back_as_typed(people):
    clerk = sign_in(people.insider)
    for columns, words in (({"1": ("只有空列", 1)}, "至少勾选"), ({"name": ("只有空列", "第一")}, "数字")):
        page = choose(clerk, form_of(clerk, "deputies"), **columns)
        assert (page.status_code, words in page.text, "只有空列" in page.text) == (422, True, True)
    assert clerk.post(reverse("save_list_columns"), {"offer": "made up"}).status_code == 404
    assert not ListColumns.objects.exists()


def test_a_list_without_a_table_can_be_shaped_too(people):
    clerk = sign_in(people.insider)
    page = form_of(clerk, "export_coverage", make_plan(people.town).code)
    group, deputy, *_rest = page.context["offer"].usual
    rows = cells(choose(clerk, page, **{deputy: ("姓名", 1), group: ("团组", 2)}).content)
    assert rows[0] == ["姓名", "团组"]
    assert ["唐小溪", "第一代表小组"] in rows


@pytest.mark.slow
def test_only_the_office_gets_the_particulars_of_suggestions_also_from_a_worker(people, monkeypatch):
    roads, power = make_department(people.insider), make_department(people.insider, "供电所", "田亮")
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    hand_over(suggestion, people.insider, roads, power)
    give_opinion(suggestion=suggestion, by=power, text="同意。")
    answer(suggestion=suggestion, by=roads, text="已经修好。", contact="路平", answer_class="solved")
    rate(suggestion=suggestion, by=people.deputy, process="satisfied", result="satisfied")
    save_columns(people.town.pk, SUGGESTIONS, [FileColumn(name, name) for name in ("number", *HEADINGS)])
    asked = {"format": "xlsx", "columns": "chosen", "show": "all"}
    clerk = sign_in(people.insider)
    heading, row = cells(clerk.get(reverse("suggestions"), asked).content)
    expected = {
        "number": 1,
        "term_number": 15,
        "lead_phone": "13900000000",
        "supporting": "供电所",
        "signer_count": 1,
        "reply_text": "已经修好。",
        "rated_result": "满意",
        "situation_text": suggestion.situation,
    }
    assert expected.items() <= dict(zip(heading, row, strict=True)).items()
    for reader, query in ((people.insider, {"columns": ""}), (people.other_deputy, {}), (roads, {"columns": "choose"})):
        usual = cells(sign_in(reader).get(reverse("suggestions"), asked | query).content)
        assert (len(usual[0]), "13900000000" in usual[1]) == (8, False)

    monkeypatch.setattr(long_lists, "AT_ONCE", 0)
    assert form_of(clerk, "suggestions", show="all").status_code == 200
    clerk.get(reverse("suggestions"), asked)
    job = Job.objects.get(kind=long_lists.MAKE_LIST)
    make_list(Work(job))()
    with default_storage.open(job.facts["file"]) as file:
        assert cells(file.read()) == [heading, row]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["suggestions", "promises"])
def test_an_export_for_another_platform_leaves_out_confidential_suggestions_and_says_how_many(people, name):
    roads, clerk = make_department(people.insider), sign_in(people.insider)
    for number, title in enumerate(("关于修路的建议", "关于某局账目的建议"), 1):
        suggestion = submit(suggestion=make_suggestion(people.deputy, title=title), by=people.deputy)
        hand_over(suggestion, people.insider, roads, number=number)
        promise = {"promise": "年内办理", "due_on": timezone.localdate() + timedelta(days=60)}
        answer(suggestion=suggestion, by=roads, text="已列入计划。", contact="路平", answer_class="planned", **promise)
    confine(suggestion=suggestion, by=people.insider, is_confidential=True)

    def asked(**query):
        return clerk.get(reverse(name), {"format": "xlsx", "show": "all", **query})

    assert "有1条记录限定了知悉范围" in asked(columns="choose").text
    for_platform, for_the_office = (str(cells(file.content)) for file in (asked(columns="chosen"), asked()))
    assert ("修路" in for_platform, "账目" in for_platform, "账目" in for_the_office) == (True, False, True)
