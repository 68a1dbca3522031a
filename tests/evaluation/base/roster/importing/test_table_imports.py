"""The preview, the questions and the undoing that every importer has."""

from decimal import Decimal

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.models import Deputy, TableImport
from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal, finalise_appraisal
from evaluation.outcomes.appraisal.models import Rating, YearOutcome
from evaluation.work.duty.models import DutyYear
from tests.factories import make_activity


def upload(browser, address, field, text):
    """The address of the preview."""
    return browser.post(address, {field: SimpleUploadedFile("表.csv", text.encode())}).url


def confirm(browser, preview):
    return browser.post(preview, {"confirm": browser.get(preview).context["page"].digest}, follow=True)


def undo(browser):
    return browser.post(reverse("undo_table_import", args=[TableImport.objects.filter(undone_at=None).first().pk]))


@pytest.mark.slow
def test_a_sign_is_asked_once_and_the_import_is_undone(people, signed_in):
    activity, browser = make_activity(people.insider, days=-1), signed_in(people.insider)
    address = reverse("import_attendance", args=[activity.code])
    text = "签到表\n姓名,考勤,天气\n唐小溪,√,晴\n苏映荷,△,\n温向阳,△,\n阿依古丽,×,\n合计,4人,"
    preview = upload(browser, address, "table", text)
    page = browser.get(preview).context["page"]
    assert [question.key for question in page.value_questions] == ["value:presence:△"]
    assert page.as_read.unrecognised == ["天气"]
    assert [place for place, _text, _why in page.account.skipped] == [1, 7]
    assert signed_in(people.deputy).get(preview).status_code == 404
    answers = {"value:presence:△": "请假", "column:天气": "", "cell:6:name": "阿依古丽·买买提"}
    browser.post(preview, {**answers, "confirm": page.digest})
    assert not activity.attendances.exclude(presence="").exists(), "what was typed is seen first"
    assert preview in confirm(browser, preview).content.decode(), "the way to undo it"
    assert sorted(activity.attendances.values_list("presence", "answer")) == [
        ("absent", ""),
        ("absent", "excused"),
        ("absent", "excused"),
        ("present", ""),
    ]
    assert (bytes(TableImport.objects.get().data), DutyYear.objects.filter(came=1).count()) == (b"", 1)
    assert browser.get(preview).status_code == 200
    assert undo(browser).status_code == 302
    activity.refresh_from_db()
    assert (activity.state, activity.came, DutyYear.objects.filter(came=1).count()) == ("planned", 0, 0)
    assert set(activity.attendances.values_list("presence", "answer")) == {("", "")}

    again = upload(browser, address, "table", text.replace("阿依古丽", "阿依古丽·买买提"))
    assert not browser.get(again).context["page"].reading.findings.all
    confirm(browser, again)
    activity.attendances.update(presence="present")
    assert undo(browser).status_code == 409


@pytest.mark.slow
def test_earlier_results_are_mended_and_undone_until_an_appraisal_rests_on_them(people, signed_in):
    browser, address = signed_in(people.insider), reverse("take_earlier_years")
    for outcome in ("88,优秀", "40,不称职"):
        confirm(browser, upload(browser, address, "earlier-table", f"姓名,年度,总分,考核等次\n唐小溪,2024,{outcome}"))
    assert list(YearOutcome.objects.values_list("points", "is_poor")) == [(Decimal(40), True)]
    undo(browser)
    assert list(YearOutcome.objects.values_list("points", "is_poor")) == [(Decimal(88), False)]
    appraisal = begin_appraisal(congress=people.town, year=2025, scheme="tianhuangping", by=people.insider)
    text = "姓名,主席团打分,互评\n唐小溪、苏映荷、温向阳、阿依古丽·买买提,90,70"
    confirm(browser, upload(browser, reverse("take_ratings", args=[appraisal.code]), "table", text))
    assert Rating.objects.count() == 8
    undo(browser)
    assert not Rating.objects.exists()
    confirm(browser, upload(browser, reverse("take_ratings", args=[appraisal.code]), "table", text))
    finalise_appraisal(appraisal=appraisal, by=people.insider)
    for done in TableImport.objects.filter(undone_at=None):
        assert browser.post(reverse("undo_table_import", args=[done.pk])).status_code == 409


def test_a_rosters_unknown_value_is_asked_once(people, signed_in):
    browser, text = signed_in(people.insider), "姓名,性别,党派\n柳承安,1,群众\n霍知远,1,群众"
    preview = upload(browser, reverse("import_roster"), "table", text)
    [question] = browser.get(preview).context["page"].value_questions
    browser.post(preview, {question.key: "男"})
    again = browser.get(upload(browser, reverse("import_roster"), "table", text)).context["preview"]
    assert [step.row.sex for step in again.steps] == ["male", "male"]


@pytest.mark.slow
def test_a_preview_names_what_it_replaces_and_who_may_be_meant(people, signed_in):
    activity, browser = make_activity(people.insider, days=-1), signed_in(people.insider)
    address = reverse("import_attendance", args=[activity.code])
    confirm(browser, upload(browser, address, "table", "姓名,考勤,发言\n唐小溪,出席,是\n苏映荷,出席,是"))
    preview = upload(browser, address, "table", "姓名,考勤\n唐小溪,出席\n苏映荷,缺席\n温向洋,出席")
    page = browser.get(preview).context["page"]
    assert [error.reason for error in page.errors] == ["名册中没有温向洋。相近的姓名：温向阳。"]
    page = browser.post(preview, {"cell:4:name": "温向阳"}, follow=True).context["page"]
    assert [(row.name, row.after[-1]) for row in page.overwritten] == [("苏映荷", ("无故缺席", True))]
    confirm(browser, upload(browser, address, "table", "姓名,考勤\n唐小溪,迟到"))
    assert activity.attendances.get(presence="partly").spoke, "a list without 发言 says nothing about it"
    assert "预览已经没有了" in browser.get(preview).content.decode()


def test_a_roster_is_undone_on_the_page_of_any_import_by_whoever_may_import_one(people, signed_in):
    browser, administrator = signed_in(people.insider), signed_in(people.administrator)
    preview = upload(browser, reverse("import_roster"), "table", "镇人大代表名册\n姓名,性别,党派\n柳承安,男,群众")
    saved = browser.post(preview, {"confirm": browser.get(preview).context["preview"].digest}, follow=True)
    assert preview in saved.text
    listing = administrator.get(reverse("import_roster")).text
    assert (preview in listing, "replace/" in listing) == (True, False)
    assert Deputy.objects.filter(name="柳承安").exists()
    assert undo(administrator).status_code == 302
    assert not Deputy.objects.filter(name="柳承安").exists()
    assert "已撤销" in browser.get(preview).text


def test_a_roster_preview_without_a_list_says_what_to_do(people, signed_in):
    browser, address = signed_in(people.insider), reverse("import_roster")
    earlier = upload(browser, address, "table", "今天下午开会，请准时参加。")
    assert "每行一个姓名" in browser.get(earlier).content.decode()
    later = upload(browser, address, "table", "姓名,性别,出生年月,党派\n柳承安,男,68.05,群众")
    assert {"男", "1968-05"} <= {*browser.get(later).context["page"].created[0].what}
    gone = browser.get(earlier)
    assert (gone.status_code, "预览已经没有了" in gone.content.decode()) == (404, True)


def test_a_roster_s_preview_names_the_deputies_that_it_lacks(people, signed_in):
    browser = signed_in(people.insider)
    preview = browser.get(
        upload(browser, reverse("import_roster"), "table", "代表花名册\n姓名,性别,代表小组\n柳承安,男,第一代表小组")
    )
    assert "唐小溪" in preview.context["page"].absent
    assert preview.context["page"].absent in preview.text
