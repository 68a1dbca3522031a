"""A county seals the plan that its towns carried out, with its report on their returns."""

import zipfile
from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from documents import zipping
from documents.bundle.verify import verify
from documents.finals import lines_of_draft
from documents.layout.plain_text import text_as_word
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions import filing
from evaluation.cycle.archive.actions.filing import file_paper, file_papers
from evaluation.cycle.archive.actions.final_versions import upload_final, withdraw_final
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, seal_bundle
from evaluation.cycle.archive.actions.supplements import file_supplement
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.writing import sealed_index
from evaluation.cycle.archive.errors import NothingToCorrect, NothingToSupplement, Sealed
from evaluation.cycle.archive.models import Supplement
from evaluation.cycle.archive.queries import bundles_visible_to
from evaluation.cycle.plan.actions.creating import copy_plan
from evaluation.cycle.plan.actions.publishing import unpublish_plan
from evaluation.cycle.plan.errors import InUse
from evaluation.cycle.plan.models import Plan, SchemeText
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.models import UnsentDownloads
from evaluation.outcomes.figures.returns.contents import LevelFigures, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import County, did_not_pass_on, votes
from tests.factories import make_plan
from tests.people import join, make_user, sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    county = County(people)
    county.plan = make_plan(people.district, year=county.year)
    county.plan.steps.all().delete()
    Plan.objects.filter(pk=county.plan.pk).update(state=PlanState.SENT_DOWN)
    county.plan.refresh_from_db()
    county.gets(people.town, LevelFigures("district", 6, 2))
    return county


def seal(county):
    file_papers(plan=county.plan, by=county.people.superior, pdf=False)
    return seal_bundle(plan=county.plan, by=county.people.superior)


def text_in(bundle, word):
    with zipfile.ZipFile(bundle.file.path) as sealed:
        (name,) = (name for name in sealed.namelist() if word in name.rpartition("/")[2] and name.endswith(".docx"))
        return "".join(lines_of_draft(sealed.read(name)))


def test_the_pages_lead_from_the_plan_to_sealing(county):
    archive, sealing = (reverse(name, args=[county.plan.code]) for name in ("archive", "seal_bundle"))
    for page in (reverse("plan", args=[county.plan.code]), reverse("list_archives")):
        assert archive in county.browser.get(page).text
    assert sealing in county.browser.get(archive).text
    Tab(county.browser, sealing).press("封存")
    assert "seal_bundle" in county.browser.get(archive).context["job"].kind


def test_the_bundle_holds_plan_and_report_and_the_sum_still_knows_the_plan(county, people):
    bundle = seal(county)
    assert "青禾镇" in text_in(bundle, "汇总报告")
    assert text_in(bundle, "实施方案")
    assert county.account.sent_down == county.plan
    page = county.browser.get(reverse("archive", args=[county.plan.code]))
    assert (page.context["seals"], reverse("bundle", args=[bundle.pk]) in page.text) == (False, True)
    with pytest.raises(Sealed):
        seal(county)
    with pytest.raises(InUse):
        unpublish_plan(plan=county.plan, reason="误发", by=people.superior)
    assert county.plan.papers.filter(kind="county_report").exists()
    assert copy_plan(plan=county.plan, year=county.year + 1, by=people.superior)


def test_a_late_return_makes_a_correction_and_a_late_final_version_a_supplement(county, people):
    bundle, by = seal(county), people.superior
    with pytest.raises(NothingToCorrect):
        correct_bundle(bundle=bundle, reason="补报", by=by)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    correction = correct_bundle(bundle=bundle, reason="补报", by=by)
    assert text_in(correction, "汇总报告") != text_in(bundle, "汇总报告")
    files = [("定稿.docx", text_as_word("实施方案\n定稿。"))]
    upload_final(congress=people.district, plan=county.plan, key="plan", files=files, by=by)
    assert Supplement.objects.get().bundle == correction
    upload_final(congress=people.district, key=f"county_report-{county.year}", files=files, by=by)
    assert text_in(correct_bundle(bundle=correction, reason="定稿", by=by), "汇总报告") == "实施方案定稿。"


def test_the_bundle_is_kept_from_a_clerk_whose_own_result_is_untold(county, people):
    bundle = seal(county)
    assert bundle in bundles_visible_to(people.superior)
    Membership.objects.filter(pk=people.superior.pk).update(deputy=county.seats[0].deputy)
    assert bundle not in bundles_visible_to(Membership.objects.get(pk=people.superior.pk))


@pytest.mark.parametrize("is_signed", [False, True])
def test_the_bundle_holds_the_summary_as_it_stands_and_lists_it(county, people, is_signed):
    if is_signed:
        files = [("定稿.docx", text_as_word("汇总报告\n定稿。"))]
        upload_final(congress=people.district, key=f"county_report-{county.year}", files=files, by=people.superior)
    bundle = seal(county)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    correction = correct_bundle(bundle=bundle, reason="补报", by=people.superior)
    assert sum("报告" in row.title for row in index_rows(county.plan)) == 1
    assert {row.date for row in index_rows(county.plan) if "汇总" in row.file_name} == {
        f"{timezone.localdate():%Y%m%d}"
    }
    (listed,) = (row.file_name for row in index_rows(county.plan) if "汇总表" in row.title)
    with zipfile.ZipFile(correction.file.path) as sealed:
        (name,) = (name for name in sealed.namelist() if name.endswith(listed))
        assert sealed.read(name) == county.browser.get(reverse("returns_summary"), {"year": county.year}).content


def test_the_report_for_the_city_is_addressed_to_it(county, people):
    Congress.objects.filter(pk=people.district.pk).update(parent=None, higher_body="临江市人大常委会")
    assert "to=higher" in county.browser.get(reverse("own_return"), {"year": county.year}).text
    own, upward = (
        words_in(county.browser.get(reverse("county_report"), {"year": county.year, "to": to})) for to in ("", "higher")
    )
    assert ["临江市人大常委会：" in text for text in (own, upward)] == [False, True]
    assert ["云岚区人大常委会关于" in text for text in (own, upward)] == [False, True]


def test_the_bundle_holds_what_was_last_downloaded_for_the_city(county, people):
    def downloads():
        asked = {"year": county.year, "to": "higher", "format": "xlsx", "warned": "yes"}
        return {county.browser.get(reverse(page), asked).content for page in ("county_report", "own_return")}

    earlier = downloads()
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    sent = downloads()
    with zipfile.ZipFile(seal(county).file.path) as sealed:
        assert set(map(sealed.read, sealed.namelist())) & (earlier | sent) == sent
    pdf = {"file_name": "上报-述职评议汇总报告.pdf", "data": b"%PDF", "written_on": timezone.localdate()}
    file_paper(plan=county.plan, kind="county_report", by=people.superior, **pdf)
    titles = [row.title for row in index_rows(county.plan) if row.remark == "上报件，下载时留存"]
    assert sorted(title[-3:] for title in titles) == ["的报告", "统计表"]


def test_the_home_page_leads_to_sealing_and_then_to_the_next_year(county):
    Plan.objects.exclude(pk=county.plan.pk).update(state=PlanState.CANCELLED)
    archive, copying = (reverse(name, args=[county.plan.code]) for name in ("archive", "copy_plan"))
    assert archive in county.browser.get(reverse("subordinates"), {"year": county.year}).text
    seal(county)
    assert copying in county.browser.get("/").text


@pytest.mark.parametrize("role", [Role.PRESIDIUM, Role.ORGANISER])
def test_whoever_is_refused_the_sum_gets_it_neither_sealed_nor_as_a_paper(county, people, role):
    county.gets(people.town, LevelFigures("district", 6, 3), names=(3, 4, 5), rated=votes(20))
    bundle = seal(county)
    addresses = [reverse("bundle", args=[bundle.pk]), reverse("returns_summary", query={"year": county.year})]
    if role == Role.ORGANISER:
        addresses += [
            reverse(page, args=["office", f"county_report-{county.year}"]) for page in ("paper", "final_version")
        ]

    def answers(name, seat):
        member = join(make_user(name, seat.deputy.name), people.district, role)
        Membership.objects.filter(pk=member.pk).update(deputy=seat.deputy)
        browser = sign_in(member)
        return [bool(answer.getvalue()) and answer.status_code for answer in map(browser.get, addresses)]

    assert answers("other", county.seats[6]) == [200] * len(addresses)
    assert answers("rated", county.seats[3]) == [403] * len(addresses)
    county.gets(people.town, LevelFigures("district", 6, 3))  # the bundle still holds the return that this replaces
    assert answers("replaced", county.seats[4])[:2] == [403, 200]


def test_the_index_names_whoever_signs_each_report(county, people):
    reports = [
        lines_of_draft(county.browser.get(reverse("county_report"), {"year": county.year, "to": to}).content)
        for to in ("higher", "")
    ]
    seal(county)
    rows = sorted(
        (row for row in index_rows(county.plan) if "报告" in row.title), key=lambda row: "上报" not in row.remark
    )
    assert rows[0].author != rows[1].author
    assert [row.author in lines for row, lines in zip(rows, reports, strict=True)] == [True, True]


def files_in(bundle):
    with zipfile.ZipFile(bundle.file.path) as sealed:
        return set(map(sealed.read, sealed.namelist()))


@pytest.mark.parametrize("page", ["county_report", "own_return"])
def test_what_goes_to_the_city_after_sealing_is_in_the_correction(county, people, page):
    asked = {"year": county.year, "to": "higher", "format": "xlsx", "warned": "yes"}
    first, bundle = county.browser.get(reverse(page), asked).content, seal(county)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    later = county.browser.get(reverse(page), asked).content
    assert "上报-" in county.browser.get(reverse("archive", args=[county.plan.code])).text
    assert files_in(correct_bundle(bundle=bundle, reason="补报", by=people.superior)) & {first, later} == {later}


def test_the_report_for_the_city_has_a_final_version_of_its_own(county, people):
    def report(to):
        return county.browser.get(reverse("county_report"), {"year": county.year, "to": to}).content

    key, draft, signed = f"county_report-{county.year}-higher", report("higher"), text_as_word("上报的报告\n定稿。")
    page = county.browser.get(reverse("own_return"), {"year": county.year}).text
    assert reverse("final_version", args=["office", key]) in page
    upload_final(congress=people.district, key=key, files=[("定稿.docx", signed)], by=people.superior)
    assert files_in(seal(county)) & {draft, signed} == {signed}
    assert [report(to) == signed for to in ("", "higher")] == [False, True]
    assert [row.remark for row in index_rows(county.plan) if "上报" in row.remark] == ["上报件，定稿"]


def test_a_sealed_plan_is_not_offered_for_taking_back(county):
    address = reverse("plan", args=[county.plan.code])
    assert "撤回发布" in county.browser.get(address).text
    seal(county)
    assert "撤回发布" not in county.browser.get(address).text


def sign(county, tail):
    signed, by = text_as_word(f"报告\n定稿{tail}。"), county.people.superior
    upload_final(congress=by.congress, key=f"county_report-{county.year}{tail}", files=[("定稿.docx", signed)], by=by)
    return signed


@pytest.mark.parametrize(("tail", "page"), [("", "subordinates"), ("-higher", "own_return")])
def test_a_final_version_that_a_return_has_overtaken_says_so_at_its_button_and_before_sealing(
    county, people, tail, page
):
    pages = [reverse(name, args=[county.plan.code]) for name in ("archive", "seal_bundle")]
    pages += [reverse(page, query={"year": county.year})]

    def warnings():
        return [county.browser.get(address).text.count("有关情况已有变化") for address in pages]

    with time_machine.travel(timezone.now() + timedelta(days=3)):
        sign(county, tail)
    assert warnings() == [0, 0, 0]
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    assert warnings() == [1, 1, 1]


@pytest.mark.parametrize("tail", ["", "-higher"])
def test_a_report_that_is_signed_after_sealing_is_a_supplement_under_its_title(county, tail):
    seal(county)
    assert sign(county, tail) in files_in(Supplement.objects.get())
    (row,) = (row for row in index_rows(county.plan) if "定稿" in row.remark)
    assert ("工作情况的报告" in row.title, "上报件" in row.title) == (True, bool(tail))
    assert row.date == f"{timezone.localdate():%Y%m%d}"


def test_a_supplement_holds_no_pdf_of_an_older_text(county, people):
    asked, by = {"year": county.year, "to": "higher"}, people.superior
    county.browser.get(reverse("county_report"), asked)
    seal(county)
    file_paper(plan=county.plan, kind="county_report", file_name="上报-述职评议汇总报告.pdf", data=b"%PDF", by=by)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    later = county.browser.get(reverse("county_report"), asked).content
    assert files_in(file_supplement(plan=county.plan, reason="补报", by=by)) & {later, b"%PDF"} == {later}
    with pytest.raises(NothingToSupplement):
        file_supplement(plan=county.plan, reason="再补", by=by)


def test_the_archive_names_what_is_older_than_the_last_return(county, people):
    def download(page):
        county.browser.get(reverse(page), {"year": county.year, "to": "higher", "format": "xlsx", "warned": "yes"})

    def named():
        page = county.browser.get(reverse("archive", args=[county.plan.code])).text
        notice = page.partition("又收到下级统计表")[2].partition("</ul>")[0]
        return [word for word in (".docx", ".xlsx", "档案包") if word in notice]

    download("own_return")
    download("county_report")
    bundle = seal(county)
    assert named() == []
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    assert named() == [".docx", ".xlsx", "档案包"]
    download("own_return")
    sign(county, "-higher")
    assert named() == ["档案包"]
    correct_bundle(bundle=bundle, reason="补报", by=people.superior)
    assert named() == []


@pytest.mark.parametrize("tail", ["", "-higher"])
def test_a_sealed_final_version_is_not_withdrawn(county, people, tail):
    key = f"county_report-{county.year}{tail}"

    def is_offered():
        page = county.browser.get(reverse("final_version", args=["office", key])).text
        return reverse("withdraw_final", args=["office", key]) in page

    sign(county, tail)
    assert is_offered()
    seal(county)
    assert not is_offered()
    with pytest.raises(Sealed):
        withdraw_final(congress=people.district, key=key, reason="误传", by=people.superior)


def test_the_index_counts_the_pages_of_the_report_as_it_is_sealed(county, people, monkeypatch):
    def pages():
        return [row.pages for row in sealed_index(county.plan) if "报告" in row.title]

    pdfs = [b"/Type /Page " * count for count in (2, 3)]
    monkeypatch.setattr(filing, "why_no_archival_pdf", str)
    monkeypatch.setattr(filing, "to_pdf", Mock(side_effect=[[pdf] for pdf in pdfs]))
    bundle, by = seal(county), people.superior
    assert pages() == [2]
    with pytest.raises(NothingToCorrect):
        correct_bundle(bundle=bundle, reason="补报", by=by)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    bundle = correct_bundle(bundle=bundle, reason="补报", by=by)
    assert (pages(), files_in(bundle) & {*pdfs}) == ([3], {pdfs[1]})
    sign(county, "")
    bundle = correct_bundle(bundle=bundle, reason="定稿", by=by)
    assert (pages(), files_in(bundle) & {*pdfs}) == ([None], set())


def test_a_plan_that_only_towns_carried_out_is_sealed_without_empty_tables(county):
    path = Path(seal(county).file.path)
    assert verify(path) == []
    with zipfile.ZipFile(path) as sealed:
        assert [name for name in sealed.namelist() if "数据表" in name] == []


def test_the_sealed_report_bears_its_day_in_the_index_until_its_text_changes(county, people):
    def check_is_of_today(bundle):
        today = timezone.localdate()
        assert f"{today.year}年{today.month}月{today.day}日" in text_in(bundle, "汇总报告")
        assert [row.date for row in index_rows(county.plan) if "报告" in row.title] == [f"{today:%Y%m%d}"]

    check_is_of_today(bundle := seal(county))
    with time_machine.travel(timezone.now() + timedelta(1)):
        with pytest.raises(NothingToCorrect):
            correct_bundle(bundle=bundle, reason="补报", by=people.superior)
        county.gets(people.neighbour, LevelFigures("district", 3, 1))
        check_is_of_today(correct_bundle(bundle=bundle, reason="补报", by=people.superior))


@pytest.mark.parametrize(
    ("ending", "day"), [("2026年10月9日", "1009"), ("2026年10月9日前报送。", "0000"), ("2026年2月30日", "0000")]
)
def test_a_scheme_without_a_recorded_day_is_listed_by_the_day_under_it(county, ending, day):
    SchemeText.objects.create(plan=county.plan, text=f"实施方案\n区人大常委会\n{ending}", is_of_record=True)
    seal(county)
    assert [row.date[4:] for row in index_rows(county.plan) if row.remark == "上传原件"] == [day]


def test_a_report_that_another_release_packed_differently_is_nothing_to_correct(county, people, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(zipping, "ZIP_DEFLATED", zipfile.ZIP_STORED)
        bundle = seal(county)
    with time_machine.travel(timezone.now() + timedelta(1)), pytest.raises(NothingToCorrect):
        correct_bundle(bundle=bundle, reason="补报", by=people.superior)


def test_a_missing_return_that_grows_later_is_nothing_to_correct(county, people):
    with time_machine.travel(timezone.now() + timedelta(400)):
        assert county.account.days_late
        bundle = seal(county)
    with time_machine.travel(timezone.now() + timedelta(401)), pytest.raises(NothingToCorrect):
        correct_bundle(bundle=bundle, reason="补报", by=people.superior)


@pytest.mark.parametrize("downloads_again", [False, True])
def test_what_was_not_passed_on_is_not_sealed_as_sent(county, people, downloads_again):
    def gets(count):
        total = UnnamedTotal(people.town.name, "town", count, votes(count))
        county.gets(people.town, LevelFigures("town", 40, count, count, 0, 9), unnamed=(total,))

    def downloads():
        asked = {"year": county.year, "to": "higher", "format": "xlsx", "warned": "yes"}
        return {county.browser.get(reverse(name), asked).content for name in ("county_report", "own_return")}

    gets(6)
    county.browser.get(reverse("county_report"), {"year": county.year})
    gets(5)
    unsent = downloads()
    did_not_pass_on(county.browser)
    sent = downloads() if downloads_again else set()
    sealing = county.browser.get(reverse("seal_bundle", args=[county.plan.code])).text
    assert files_in(seal(county)) & (unsent | sent) == sent
    assert sealing.count("：不再归档") == (0 if downloads_again else 2)


@pytest.mark.parametrize("is_overtaken", [False, True])
def test_a_download_from_before_the_last_return_is_not_listed_as_what_was_sent(county, people, is_overtaken):
    county.gets(people.town, LevelFigures("town", 40, 6))
    county.browser.get(reverse("county_report"), {"year": county.year, "to": "higher", "warned": "yes"})
    if is_overtaken:
        county.gets(people.neighbour, LevelFigures("town", 30, 5))
    seal(county)
    (remark,) = [row.remark for row in index_rows(county.plan) if "上报" in row.remark]
    assert remark == ("供上报下载，其后又收到下级统计表" if is_overtaken else "上报件，下载时留存")


def test_files_that_were_not_passed_on_hold_nothing_back_afterwards(county, people):
    for count in (6, 9, 10):
        total = UnnamedTotal(people.town.name, "town", count, votes(count))
        county.gets(people.town, LevelFigures("town", 40, count, count, 0, count), unnamed=(total,))
        county.browser.get(reverse("county_report"), {"year": county.year})
    assert county.account.held_back
    did_not_pass_on(county.browser)
    assert not county.account.held_back
    total = UnnamedTotal(people.town.name, "town", 7, votes(7))
    county.gets(people.town, LevelFigures("town", 40, 7, 7, 0, 7), unnamed=(total,))
    assert not county.account.held_back, "it differs by one only from a file that nobody got"


def test_a_download_is_sealed_as_sent_once_its_mark_is_taken_back(county, people):
    total = UnnamedTotal(people.town.name, "town", 6, votes(6))
    county.gets(people.town, LevelFigures("town", 40, 6, 6, 0, 9), unnamed=(total,))
    sent = county.browser.get(reverse("county_report"), {"year": county.year, "to": "higher"}).content
    did_not_pass_on(county.browser)
    county.browser.post(reverse("take_back", args=["figures.unmark_unsent", UnsentDownloads.objects.get().pk]))
    assert sent in files_in(seal(county))
