"""The preview's tables and questions, reasons in the sum, names by telephone, and files kept with a return."""

import io
import zipfile
from dataclasses import replace
from datetime import date, timedelta

import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy, ReturnFile
from evaluation.outcomes.figures.returns.actions import store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from evaluation.outcomes.figures.returns.workbook import filled_workbook
from tests.evaluation.outcomes.figures.returns.test_way_in import drop, meetings, naming, save, seat, year  # noqa: F401
from tests.factories import make_plan
from tests.people import join, make_deputy, make_user, sign_in
from tests.table_habits import word_file, xlsx

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
# ruff: noqa: F811 - imported fixtures
REASON = "=1名代表<b>辞职</b>"


def upload(client, name, data):
    return client.post(reverse("returns_in"), {"returns": [SimpleUploadedFile(name, data)]}, follow=True)


def too_many(year, deputies=8):
    return Contents("青禾镇", year, 2, levels=(LevelFigures("town", deputies, 9),))


def test_the_preview_shows_each_figure_and_marks_the_unknown(people, year):
    preview = drop(sign_in(people.superior), 青禾=Contents("青禾镇", year, 2, problems_raised=6, problems_solved=0))
    assert "<tr><td>2</td><td><mark>未填</mark></td><td>6</td><td>0</td></tr>" in preview.text


def test_an_impossible_figure_stops_its_return_until_it_has_a_reason_which_the_sum_shows(people, year):
    client = sign_in(people.superior)
    waiting = save(client, drop(client, 青禾=too_many(year), 白石=Contents("白石镇", year, 3)))
    (question,) = waiting.context["page"].questions
    assert "本年述职人数9多于代表总数8" in question.label
    save(client, waiting, **{question.key: "  "})
    assert f'value="{"长" * 201}"' in save(client, waiting, **{question.key: "长" * 201}).text
    assert meetings(people, year) == {people.neighbour: 3}
    page = save(client, waiting, **{question.key: REASON})
    assert "多于代表总数8。原因：=1名代表&lt;b&gt;辞职" in page.text
    summary = openpyxl.load_workbook(io.BytesIO(client.get(reverse("returns_summary")).content))
    assert any(REASON in str(cell) for line in summary.active.values for cell in line)
    corrected = drop(client, 青禾=replace(too_many(year), meetings=3)), drop(client, 青禾=too_many(year, 7))
    assert [preview.context["page"].questions[0].answer for preview in corrected] == [REASON, ""]


def test_a_return_stored_without_a_reason_says_so_in_the_sum(people, year):
    store_return(sender=people.town, contents=too_many(year), by=people.superior)
    assert "多于代表总数8。原因：未说明" in sign_in(people.superior).get(reverse("subordinates")).text


def test_typed_figures_have_the_same_checks(people, year):
    client = sign_in(people.superior)
    typed = {"sender": "qinghe", "received_on": timezone.localdate(), "town_deputies": 8, "town_reported": 9}
    (field,) = client.post(reverse("return_typed"), typed).context["form"].reason_fields
    assert client.post(reverse("return_typed"), typed | {field.name: "长" * 201}).status_code == 422
    assert client.post(reverse("return_typed"), typed | {field.name: REASON}).status_code == 302
    assert OfficeReturn.objects.get().accepted[0].endswith(REASON)


def test_a_town_on_the_same_site_has_the_same_checks_and_gives_its_reason_once(people, year):
    client, address = sign_in(people.insider), f"{reverse('own_return')}?year={year}"
    state_figures(
        congress=people.town, year=year, figures={"problems_raised": 3, "problems_solved": 4}, by=people.insider
    )
    seen = {"seen": client.get(address).context["seen"]}
    refused = client.post(address, seen)
    (field,) = refused.context["form"].reason_fields
    assert (f'name="{field.name}"' in refused.text, OfficeReturn.objects.count()) == (True, 0)
    client.post(address, seen | {field.name: REASON})
    client.post(address, seen)
    assert [stored.accepted[0].endswith(REASON) for stored in OfficeReturn.objects.all()] == [True, True]


def test_a_file_is_kept_from_a_reader_whom_it_names_even_if_no_result_was_read(people, seat, year):
    client = sign_in(people.superior)
    rows = [[f"青禾镇{year}年统计表"], ["姓名", "层级", "满意", "不满意", "备注"], ["石晚晴", "区级", 9, 8, "不予公开"]]
    save(client, upload(client, "青禾.xlsx", xlsx(rows)))
    address = reverse("office_return", args=[OfficeReturn.objects.get().code])
    herself = sign_in(join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER))
    assert [reader.get(address, {"as": "file"}).status_code for reader in (client, herself)] == [200, 404]


@pytest.mark.parametrize(("days", "is_asked"), [(4, True), (3, False), (2, False)])
def test_a_file_dated_before_the_one_that_counts_is_a_question(people, year, days, is_asked):
    def dated(count, days_ago):
        day = timezone.localdate() - timedelta(days=days_ago)
        return upload(client, "青禾.xlsx", filled_workbook(Contents("青禾镇", year, count), filled_on=day))

    client = sign_in(people.superior)
    save(client, dated(3, 3))
    save(client, dated(2, days))
    assert meetings(people, year) == {people.town: 3 if is_asked else 2}


@pytest.mark.parametrize(("choice", "counting"), [("保留原来的", 3), ("以这一份替换", 2)])
def test_figures_that_were_replaced_come_back_only_if_the_clerk_says_so(people, year, choice, counting):
    client = sign_in(people.superior)
    for count in (2, 3, 2):
        waiting = save(client, drop(client, 青禾=Contents("青禾镇", year, count)))
    (question,) = waiting.context["page"].questions
    save(client, waiting, **{question.key: choice})
    assert meetings(people, year) == {people.town: counting}
    assert not ReturnFile.objects.exclude(waits_for=None).exists()


def test_names_given_by_telephone_are_counted_and_matched_to_the_roster(people, seat, year):
    client, address = sign_in(people.superior), f"{reverse('return_typed')}?office=qinghe"
    typed = {"sender": "qinghe", "received_on": timezone.localdate(), "votes_0": 50}
    for names in ("石晚晴、石晚晴", "石晚晴、3人"):
        assert client.post(address, typed | {"district_names": names}).status_code == 422
    page = client.post(address, typed | {"district_names": "石晚晴，霍知远\n柳 承安"}, follow=True)
    assert [field.value() for field in page.context["form"].open] == [str(seat.pk), "", ""]
    contents = OfficeReturn.objects.get().contents
    assert (contents.levels, contents.unnamed[0].deputies) == ((LevelFigures("district", reported=3),), 3)
    shown = {field.name: field.value() for field in client.get(address).context["form"] if field.value() is not None}
    assert (shown["district_names"], shown["votes_0"]) == ("石晚晴、霍知远、柳承安", 50)
    client.post(address, shown | {"district_names": "石晚晴、邵文清、柳承安"})
    assert [result.name for result in OfficeReturn.objects.last().contents.named] == ["石晚晴", "柳承安", "邵文清"]


def test_a_summary_is_kept_with_the_offices_returns_until_the_last_is_withdrawn(people, seat, year):
    client, packed, summary = sign_in(people.superior), io.BytesIO(), word_file([["活动总结"], ["共召开2场评议会。"]])
    with zipfile.ZipFile(packed, "w") as bundle:
        bundle.writestr("附件1.docx", summary)
        bundle.writestr("附件2.xlsx", filled_workbook(naming(people.town, year, "石晚晴")))
    for _again in range(2):
        preview = upload(client, "材料.zip", packed.getvalue())
        assert preview.context["page"].errors == []
        save(client, preview)
    ReturnFile.objects.update(made_at=timezone.now() - timedelta(days=9))
    preview = drop(client, 青禾=Contents("青禾镇", year, 5))
    save(client, preview, **{preview.context["page"].questions[0].key: "以这一份替换"})
    address = reverse("office_return", args=[OfficeReturn.objects.last().code])
    assert client.get(address, {"enclosure": 1}).content == summary
    assert client.get(address, {"enclosure": 2}).status_code == 404
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    assert sign_in(herself).get(address, {"enclosure": 1}).status_code == 404
    for left in (2, 0):
        withdraw_return(office_return=OfficeReturn.objects.last(), by=people.superior)
        assert ReturnFile.objects.count() == left


def test_a_misheard_name_can_be_confirmed_as_any_deputy_of_its_level(people, year):
    term = Term.objects.create(congress=people.district, number=9, started_on=date(year - 1, 1, 1))
    meant = make_deputy(people.district, term, "郑庚峰", level="district")
    named = NamedResult("青禾镇", "郑更丰", "district"), NamedResult("青禾镇", "闻书远", "city")
    store_return(sender=people.town, contents=Contents("青禾镇", year, named=named), by=people.superior)
    client = sign_in(people.superior)
    form = client.get(reverse("returned_deputies")).context["form"]
    (field,) = form.open
    assert (field.value(), form.unknown) == ("", ["闻书远（青禾镇）"])
    client.post(reverse("returned_deputies"), {field.name: meant.pk})
    assert ReturnedDeputy.objects.get().mandate == meant


def test_the_preview_queries_a_grade_that_the_rule_sent_down_does_not_give(people, year):
    step = {"grade": "满意", "counts": ["满意", "基本满意"], "op": ">=", "share": "4/5"}
    grading = {"base": "present", "steps": [step], "otherwise": "基本满意"}
    plan = make_plan(people.district, "county", year, grading=grading)
    row = NamedResult("青禾镇", "郑庚峰", "district", voters=50, grade="满意")
    row = replace(row, votes=(("满意", 30), ("基本满意", 8), ("不满意", 12)))
    others = replace(row, name="闻书远", grade="基本满意"), replace(row, name="陆青", voters=None)
    contents = Contents("青禾镇", year, levels=(LevelFigures("district", 5, 3),), named=(row, *others))
    client = sign_in(people.superior)
    assert not drop(client, 青禾=contents).context["page"].warnings
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    ((_place, _column, reason),) = drop(client, 青禾=contents).context["page"].warnings
    assert reason == "郑庚峰的等次报为“满意”，按下发方案的等次评定办法应为“基本满意”，请向报送单位核实。"


def test_a_stored_return_folds_its_results_below_warnings_figures_and_actions(people, year):
    named = (NamedResult("", "闻书远", "town", votes=(("满意", 9), ("不满意", 1))),)
    contents = Contents("", year, 1, 30, (LevelFigures("town", 9, 1),), named, missing=("东湖乡",))
    stored, client = store_return(sender=people.town, contents=contents, by=people.superior), sign_in(people.superior)
    page = client.get(reverse("office_return", args=[stored.code])).text.partition("<main")[2]
    shown, _tag, folded = page.partition("<details>")
    assert shown.index("东湖乡") < shown.index("二、代表述职")
    assert (reverse("return_typed") in shown, "闻书远" in shown, "闻书远" in folded) == (True, False, True)
    assert "有缺项" in folded.partition("</summary>")[0]
    assert "<details>" not in upload(client, "青禾镇.xlsx", filled_workbook(contents)).text.partition("<main")[2]


@pytest.mark.parametrize("grade", ["", "满意"])
def test_the_names_field_says_that_those_it_does_not_show_stay(people, year, grade):
    named = (NamedResult("青禾镇", "王伟", "district", grade=grade),)
    store_return(sender=people.town, contents=Contents("青禾镇", year, named=named), by=people.superior)
    page = sign_in(people.superior).get(reverse("return_typed"), {"office": "qinghe"})
    assert page.text.count("不必重填") == bool(grade)
