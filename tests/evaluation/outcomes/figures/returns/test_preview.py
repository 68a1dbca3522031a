"""A return comes in as a file or by telephone, and is checked and shown before it is stored."""

import io
import zipfile
from dataclasses import replace
from datetime import timedelta

import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.seats.reported import reported_years
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.models import OfficeReturn, ReturnFile
from evaluation.outcomes.figures.returns.actions import store_return, withdraw_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.queries import current_returns
from evaluation.outcomes.figures.returns.workbook import filled_workbook
from tests.evaluation.outcomes.figures.returns.uploads import confirmed, drop, naming, save
from tests.factories import make_plan
from tests.people import join, make_user, sign_in
from tests.table_habits import word_file, xlsx

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
REASON = "=1名代表<b>辞职</b>"


def upload(client, name, data):
    return client.post(reverse("returns_in"), {"returns": [SimpleUploadedFile(name, data)]}, follow=True)


def too_many(year, deputies=8):
    return Contents("青禾镇", year, 2, levels=(LevelFigures("town", deputies, 9),))


def meetings(people, year):
    return {each.sender: each.contents.meetings for each in current_returns(people.district, year)}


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


def test_good_files_go_in_and_the_bad_stay_in_the_preview(people, year):
    client = sign_in(people.superior)
    preview = drop(client, 青禾=Contents("青禾镇", year, 2), 白石=Contents("白石镇", year - 1, 3))
    assert not OfficeReturn.objects.exists()
    assert "白石.xlsx" in preview.context["page"].errors[0][0]
    after = save(client, preview)
    assert meetings(people, year) == {people.town: 2}
    assert [file.name for file in after.context["page"].files] == ["白石.xlsx"]
    client.post(reverse("returns_preview"), {"discard": after.context["shown"]})
    assert [(file.name, file.waits_for) for file in ReturnFile.objects.all()] == [("青禾.xlsx", None)]


def test_a_correction_replaces_the_earlier_return_and_the_same_file_changes_nothing(people, year):
    client = sign_in(people.superior)
    for count in (2, 3, 3):
        save(client, drop(client, 青禾=Contents("青禾镇", year, count)))
    assert (meetings(people, year), OfficeReturn.objects.count()) == ({people.town: 3}, 2)
    original = client.get(reverse("office_return", args=[OfficeReturn.objects.last().code]), {"as": "file"})
    assert original.content == filled_workbook(Contents("青禾镇", year, 3))


def test_the_preview_asks_whose_return_it_is_and_which_of_two_counts(people, year):
    client = sign_in(people.superior)
    preview = drop(
        client, 原=Contents("青禾镇", year, 2), 改=Contents("青禾镇", year, 3), 错=Contents("白右镇", year, 4)
    )
    whose, which = preview.context["page"].questions
    assert whose.choices[0][0] == people.neighbour.name
    save(client, preview, **{whose.key: people.neighbour.name, which.key: which.choices[1][0]})
    assert meetings(people, year) == {people.town: 3, people.neighbour: 4}
    assert not ReturnFile.objects.exclude(waits_for=None).exists()


def test_a_preview_that_was_left_open_saves_no_later_files(people, year):
    client = sign_in(people.superior)
    earlier = drop(client, 青禾=Contents("青禾镇", year, 2))
    drop(client, 白石=Contents("白石镇", year, 3))
    save(client, earlier)
    assert not OfficeReturn.objects.exists()


def test_totals_by_telephone_are_typed_and_what_is_empty_stays_unknown(people, year):
    client, today = sign_in(people.superior), timezone.localdate()
    typed = {"sender": "baishi", "received_on": today, "voters": 20, "town_reported": 3, "votes_0": 61, "votes_1": 2}
    assert client.post(reverse("return_typed"), typed).status_code == 422
    assert client.post(reverse("return_typed"), {"sender": "baishi", "received_on": today}).status_code == 422
    assert client.post(reverse("return_typed"), typed | {"votes_0": 50}).status_code == 302
    name, votes = people.neighbour.name, (("满意", 50), ("基本满意", 2), ("不满意", 0))
    assert current_returns(people.district, year).get().contents == Contents(
        name,
        year,
        voters=20,
        levels=(LevelFigures("town", reported=3),),
        unnamed=(UnnamedTotal(name, "town", 3, votes),),
    )
    assert client.get(reverse("return_typed"), {"office": "baishi"}).context["form"]["votes_0"].value() == 50


def test_typed_totals_replace_a_file_only_when_that_is_confirmed(people, year):
    client = sign_in(people.superior)
    save(client, drop(client, 青禾=Contents("青禾镇", year, 2)))
    typed = {"sender": "qinghe", "received_on": timezone.localdate(), "meetings": 5}
    asked = client.post(reverse("return_typed"), typed)
    assert meetings(people, year) == {people.town: 2}
    client.post(reverse("return_typed"), typed | {"confirmed": asked.context["form"].fields["confirmed"].choices[0][0]})
    assert meetings(people, year) == {people.town: 5}


def test_a_file_with_the_readers_own_result_is_not_handed_to_them(people, seat, year):
    client = sign_in(people.superior)
    save(client, drop(client, 青禾=naming(people.town, year, "石晚晴")))
    address = reverse("office_return", args=[OfficeReturn.objects.get().code]) + "?as=file"
    herself = join(make_user("shiwanqing", "石晚晴"), people.district, Role.ORGANISER)
    assert (client.get(address).status_code, sign_in(herself).get(address).status_code) == (200, 404)


def test_a_replaced_return_takes_its_results_along_and_confirmations_that_hold_stay(people, seat, year):
    confirmed(people, seat, year)
    store = {"sender": people.town, "by": people.superior}
    moved = store_return(contents=naming(people.town, year, "霍知远", "石晚晴"), **store)
    assert list(moved.deputies.values_list("position", "mandate")) == [(1, seat.pk)]
    for names in (["霍知远"], ["石晚晴", "石晚晴"]):
        later = store_return(contents=naming(people.town, year, *names), **store)
        assert reported_years([seat])[seat.pk] == set()
        withdraw_return(office_return=later, by=people.superior)
        assert reported_years([seat])[seat.pk] == {year}
