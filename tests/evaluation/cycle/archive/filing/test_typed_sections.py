"""Judgement is typed beside the paper, and stays text."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.archive.actions.seal_bundle import correct_upward, report_upward
from evaluation.cycle.archive.actions.wording import type_sections
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.errors import NoSuchSection
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.forms.upward import UpwardEntryForm
from evaluation.cycle.archive.models import KeptCopy, TypedSection, UpwardReport
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.archive.test_report_upward import rule
from tests.factories import make_plan
from tests.golden.reading_back import lines_of
from tests.people import sign_in


def report():
    return lines_of(render(find(Plan.objects.get(year=2026), "upward").facts()))


def headings():
    return [line for line in report() if line[1:2] == "、"]


def page_of(plan):
    return reverse("write_paper", args=[plan.code, "upward"])


@pytest.mark.slow
def test_a_box_starts_with_its_draft_and_an_empty_one_leaves_no_heading(finished, people):
    clerk, page = sign_in(people.insider), page_of(finished.plan)
    form = clerk.get(page).context["form"]
    drafts = {field.name: field.value() for field in form}
    assert "审核了全部述职报告" in drafts["methods"]
    assert headings() == ["一、主要做法", "二、测评结果"]
    clerk.post(page, drafts | {"effects": " 代表进村多了。\r\n\r\n群众有地方说话了。", "methods": ""})
    assert headings() == ["一、测评结果", "二、取得的成效"]
    assert "群众有地方说话了。" in report()
    assert sorted(TypedSection.objects.values_list("section", flat=True)) == ["effects", "methods"]
    clerk.post(page, {"methods": "", "reset": "methods"})
    assert headings()[0] == "一、主要做法"


@pytest.mark.slow
def test_a_typed_section_stays_text(finished, people):
    typed = ["{{收回票数}}{{#测评情况}}", "# 标题", "[table 1 1]", "~ 签名", "<script>甲&乙</script>", "</w:t></w:p>"]
    clerk = sign_in(people.insider)
    shown = clerk.post(page_of(finished.plan), {"effects": "\n".join(typed) + "\x07"}, follow=True)
    lines = list(report())
    assert lines[lines.index("三、取得的成效") + 1 :][: len(typed)] == typed
    assert "<script>甲" not in shown.text
    refused = clerk.post(page_of(finished.plan), {"effects": "长" * 20_001})
    assert (refused.status_code, "长" * 20_001 in refused.text) == (422, True)


@pytest.mark.slow
def test_no_section_holds_a_certified_figure(finished, people):
    paper = find(finished.plan, "upward").facts()
    before = [line for line in report() if "优秀 |" in line or "收回" in line]
    type_sections(
        plan=finished.plan, key="upward", texts={each.key: "" for each in paper.sections()}, by=people.insider
    )
    assert [line for line in report() if "优秀 |" in line or "收回" in line] == before != []
    with pytest.raises(NoSuchSection):
        type_sections(plan=finished.plan, key="upward", texts={"results": "全票"}, by=people.insider)


@pytest.mark.slow
def test_the_page_offers_last_years_text_and_tells_of_changed_records(finished, people):
    earlier = make_plan(people.town, year=2025)
    type_sections(plan=earlier, key="upward", texts={"effects": "去年的成效。"}, by=people.insider)
    type_sections(plan=finished.plan, key="upward", texts={"methods": "自己写的。"}, by=people.insider)
    clerk = sign_in(people.insider)
    shown = clerk.get(page_of(finished.plan)).text
    assert ("去年的成效。" in shown, "去年的成效。" in report(), "记录有变动" in shown) == (True, False, False)
    type(finished.report).objects.update(state="submitted")
    assert "记录有变动" in clerk.get(page_of(finished.plan)).text


@pytest.mark.slow
def test_typing_outdates_what_was_reported(finished, people):
    report_upward(plan=finished.plan, by=people.insider)
    type_sections(plan=finished.plan, key="upward", texts={"effects": "成效明显。"}, by=people.insider)
    run_comparisons()
    assert KeptCopy.objects.get().outdated_digest


@pytest.mark.slow
def test_the_report_is_kept_as_sent_with_what_was_typed(finished, people):
    def kept():
        run_comparisons()
        assert not KeptCopy.objects.filter(is_replaced=False).exclude(outdated_digest="").exists()
        return list(lines_of(content_of(UpwardReport.objects.get().paper)))

    plan, by = finished.plan, people.insider
    type_sections(plan=plan, key="upward", texts={"effects": "成效明显。"}, by=by)
    day = report_upward(plan=plan, by=by).reported_on
    assert "成效明显。" in kept()
    type_sections(plan=plan, key="upward", texts={"effects": "代表进村多了。"}, by=by)
    correct_upward(plan=plan, addressee="", reported_on=day, refile=True, by=by)
    assert "代表进村多了。" in kept()


@pytest.mark.slow
def test_correcting_the_record_proposes_to_file_no_text_that_was_typed_since(finished, people):
    def is_proposed(**query):
        page = sign_in(people.insider).get(reverse("correct_upward", args=[finished.plan.code]), query)
        return page.context["form"]["refile"].value()

    report_upward(plan=finished.plan, by=people.insider)
    assert is_proposed()
    type_sections(plan=finished.plan, key="upward", texts={"effects": "尚未报出。"}, by=people.insider)
    assert (is_proposed(), is_proposed(correct=1)) == (False, True)


def test_a_poor_private_result_is_named_to_the_own_body_and_to_no_other(finished):
    Result.objects.update(grade="不称职")
    name = finished.subject.name
    assert f"被评为“不称职”的有：{name}。" in "".join(report())
    rule(Plan.objects.get(), report_to_name="临江市人大常委会")
    assert [line for line in report() if name in line or "“不称职”的" in line or "附件" in line] == []


@pytest.mark.parametrize("has_changed", [False, True])
def test_recording_the_report_asks_about_a_section_that_the_records_have_overtaken(finished, people, has_changed):
    type_sections(plan=finished.plan, key="upward", texts={"methods": "收集意见33条。"}, by=people.insider)
    if has_changed:
        TypedSection.objects.update(draft="记录变动之前的草稿")
    form = UpwardEntryForm({"reported_on": timezone.localdate()}, plan=finished.plan, initial={})
    form.is_valid()
    assert ("“主要做法”撰写之后记录有变动" in str(form)) == has_changed
