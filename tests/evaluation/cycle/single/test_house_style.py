"""The house style, the number series, and what the pack adds for the hall."""

import io
import re
import zipfile

import pypdf
import pytest
from django.urls import reverse

from evaluation.base.roster.actions.mandates import add_deputy
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.models import KeptCopy, LetterNumber
from evaluation.cycle.archive.style import house_style
from tests.evaluation.cycle.single.typed import confirming, day, hold, pack, sheet, words_in
from tests.tools import need

OWN = {
    "body_font": "方正仿宋简体",
    "line_spacing": "28",
    "masthead_document": "青禾人大文件",
    "code_document": "青人发",
}


def set_style(clerk, **fields):
    return clerk.post(reverse("house_style"), {"name_order": "pinyin"} | fields)


def part(response, name):
    return zipfile.ZipFile(io.BytesIO(response.content)).read(f"word/{name}.xml").decode()


def issue(clerk, code, key, /, **changed):
    """With the number that the page proposes; returns the download."""
    form = clerk.get(reverse("letter", args=[code, key])).context["form"]
    typed = {name: form[name].value() for name in ("code", "year", "number")}
    typed |= {"signed_by": "周明远", "signed_on": day(0), "printed_on": day(0)}
    assert clerk.post(reverse("issue_letter", args=[code, key]), typed | changed).status_code == 302
    return clerk.get(reverse("paper", args=[code, key]))


@pytest.mark.slow
def test_the_style_reaches_the_pack_and_the_template_to_edit(clerk):
    meeting = hold(clerk)
    assert set_style(clerk, **OWN).status_code == 302
    for address in (reverse("meeting_pack", args=[meeting.code]), reverse("download_template", args=["agenda"])):
        body = re.search(r'styleId="Body".*?</w:style>', part(clerk.get(address), "styles"))[0]
        assert 'w:eastAsia="方正仿宋简体"' in body
        assert 'w:line="560"' in body
    assert "青禾人大文件" in words_in(clerk.get(reverse("house_style") + "?sample=document"))
    assert clerk.get(reverse("house_style") + "?sample=other").status_code == 404


@pytest.mark.slow
def test_a_new_style_outdates_no_copy_and_changes_no_issued_letter(clerk):
    meeting = hold(clerk)
    pack(clerk, meeting)
    address = reverse("paper", args=[meeting.plan.code, f"meeting_notice-{meeting.code}"])
    issued = issue(clerk, meeting.plan.code, f"meeting_notice-{meeting.code}", code="青人发").content
    set_style(clerk, **OWN, name_order="strokes")
    copies = KeptCopy.objects.filter(is_replaced=False)
    assert len(copies) > 3
    assert [copy for copy in copies if compare_copy(copy)] == []
    assert clerk.get(address).content == issued


@pytest.mark.slow
def test_each_form_has_its_masthead_and_its_series(clerk):
    set_style(clerk, **OWN)
    year, texts = day(0).year, []
    for meeting in (hold(clerk, reporting=name, day=day(0)) for name in ("乔本", "石晚晴")):
        texts.append(words_in(issue(clerk, meeting.plan.code, f"meeting_notice-{meeting.code}")))
        confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2)))
        texts.append(words_in(issue(clerk, meeting.plan.code, f"meeting_summary-{meeting.code}")))
    assert texts[2].startswith(f"青禾人大文件\n青人发〔{year}〕2号")
    assert texts[3].startswith(f"青禾镇人大主席团会议纪要\n{year}年第2期")
    assert f"纪要{year}年第1期" in clerk.get(reverse("letters")).text


@pytest.mark.slow
def test_a_changed_prefix_is_proposed_in_place_of_the_last_one(clerk):
    first, second = hold(clerk), hold(clerk)
    issue(clerk, first.plan.code, f"meeting_notice-{first.code}", code="青人发")
    set_style(clerk, code_document="青人大")
    issue(clerk, second.plan.code, f"meeting_notice-{second.code}")
    assert str(LetterNumber.objects.latest("pk")) == f"青人大〔{day(0).year}〕1号"


@pytest.mark.parametrize(
    "wrong",
    [{"line_spacing": "1.5"}, {"line_spacing": "NaN"}, {"body_font": '仿宋"/><w:b'}, {"code_letter": "青人函〔2026〕"}],
)
def test_bad_input_is_refused_at_its_field_and_nothing_is_saved(clerk, people, wrong):
    page = set_style(clerk, **OWN | wrong)
    people.town.refresh_from_db()
    assert (page.status_code, set(page.context["form"].errors), people.town.house_style) == (422, set(wrong), {})


def test_a_missing_font_and_an_unknown_character_are_named(clerk, people, monkeypatch):
    monkeypatch.setattr(house_style, "chinese_fonts", lambda: frozenset({"方正小标宋简体", "黑体", "楷体_GB2312"}))
    monkeypatch.setattr(house_style, "latin_fonts", lambda: frozenset({"Times New Roman"}))
    add_deputy(congress=people.town, name="陈㛃", level="town", by=people.insider)
    set_style(clerk, **OWN, name_order="strokes")
    page = clerk.get(reverse("house_style"))
    assert "缺少以下字体：“方正仿宋简体”<" in page.text
    assert "陈㛃（㛃）" in page.text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("chair", "is_rated"),
    [("乔本", True), ("镇人大主席乔本", True), ("乔本副主席", True), ("乔本初", False), ("", False)],
)
def test_a_chair_who_is_rated_is_warned_of(clerk, chair, is_rated):
    meeting = hold(clerk, host_name=chair)
    for page in ("single_meeting", "meeting"):
        assert ("主持人乔本也是测评对象" in clerk.get(reverse(page, args=[meeting.code]), follow=True).text) is is_rated


@pytest.mark.slow
def test_the_pdf_of_a_pack_repeats_one_ballot_with_spare_ones(clerk):
    need("libreoffice")
    meeting = hold(clerk)
    assert "其中3张为备用票" in clerk.get(reverse("single_meeting", args=[meeting.code])).text
    pages = pypdf.PdfReader(
        io.BytesIO(clerk.get(reverse("meeting_pack", args=[meeting.code]) + "?as=pdf").content)
    ).pages
    ballots = [page for page in pages if "填写说明" in "".join(page.extract_text().split())]
    assert len(ballots) == 33
    assert len({page.raw_get("/Contents").idnum for page in ballots}) == 1
