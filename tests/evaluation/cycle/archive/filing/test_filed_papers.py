"""Papers of the year and the kit of a meeting, made in the background and kept once."""

import io
import zipfile
from collections.abc import Callable
from datetime import UTC, datetime

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.core.models import Job
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.copies import keep_printed
from evaluation.cycle.archive.actions.filing import file_paper, file_papers, store_kit
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.letters.issuing import make_draft
from evaluation.cycle.archive.models import Kit
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from tests.people import People
from workflows.jobs.run import run

SignIn = Callable[[Membership], Client]


def test_the_same_paper_is_kept_once(plan: Plan, people: People) -> None:
    one = file_paper(plan=plan, kind="ballot", file_name="票.docx", data=b"PK1", by=people.insider)
    assert file_paper(plan=plan, kind="ballot", file_name="票.docx", data=b"PK1", by=people.insider) == one
    with pytest.raises(NotAllowed):
        file_paper(plan=plan, kind="ballot", file_name="票.docx", data=b"PK1", by=people.stranger)


@pytest.mark.slow
def test_all_papers_of_the_year_are_kept_with_progress(
    finished: Assessment, people: People, monkeypatch: pytest.MonkeyPatch
) -> None:
    heard: list[tuple[int, int]] = []
    made = file_papers(
        plan=finished.plan, by=people.insider, pdf=False, progress=lambda done, of: heard.append((done, of))
    )
    assert {paper.kind for paper in made} == {
        "implementation_plan",
        "duty_report",
        "feedback_letter",
    }
    assert heard[-1][0] == heard[-1][1] == len(made)
    assert file_papers(plan=finished.plan, by=people.insider, pdf=False) == []


@pytest.fixture
def meeting(finished: Assessment, people: People) -> Meeting:
    """A meeting of the first group with the finished deputy on its agenda."""
    made = create_meeting(
        plan=finished.plan,
        title="第一小组述职评议会",
        place="镇政府",
        starts_at=datetime(2026, 11, 28, 1, tzinfo=UTC),
        group=people.first_group,
        by=people.insider,
    )
    set_agenda(meeting=made, assessments=[finished], by=people.insider)
    return made


@pytest.mark.slow
def test_meetings_of_one_title_each_keep_their_papers(meeting: Meeting, people: People) -> None:
    """Every group holds its own 代表述职大会, and a meeting may be held again."""
    for group in (people.second_group, people.second_group):
        create_meeting(
            plan=meeting.plan,
            title=meeting.title,
            place="村委会",
            starts_at=meeting.starts_at,
            group=group,
            by=people.insider,
        )
    printed = [make_draft(people.town, entry) for entry in entries(meeting.plan) if entry.kind == "agenda"]
    keep_printed(meeting.plan, printed, people.insider)
    agendas = [paper for paper in papers(meeting.plan) if paper.kind == "agenda"]
    assert {paper.meeting_code for paper in agendas} == set(meeting.plan.meetings.values_list("code", flat=True))
    assert len({row.title for row in index_rows(meeting.plan) if "议程" in row.title}) == len(agendas) == 3


@pytest.mark.slow
def test_the_kit_of_a_meeting_is_made_in_the_background(
    meeting: Meeting, people: People, signed_in: SignIn, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    browser = signed_in(people.insider)
    page = f"{reverse('list_papers', args=[meeting.plan.code])}?meeting={meeting.code}"
    for _press in range(2):
        assert browser.post(reverse("make_kit", args=[meeting.code])).url == page  # type: ignore[attr-defined]  # a redirect has one
    job = Job.objects.get(kind="archive.make_kit")  # one work at a time
    assert run(job.pk)
    job.refresh_from_db()
    assert (job.state, job.done, job.of) == ("done", 8, 8)
    download = browser.get(reverse("kit", args=[meeting.code]))
    names = zipfile.ZipFile(io.BytesIO(download.getvalue())).namelist()
    for close in download._resource_closers:  # type: ignore[attr-defined]  # as above
        close()
    assert [name[:8] for name in names] == [f"Word/{number:02d}-" for number in range(1, 9)]
    assert names[0].startswith("Word/01-会议通知")
    assert names[-1].startswith("Word/08-述职报告（唐小溪）")
    assert reverse("kit", args=[meeting.code]) in browser.get(page).content.decode()
    live = browser.get(reverse("kit_progress", args=[meeting.code]), headers={"HX-Request": "true"})
    assert live.status_code == 200
    store_kit(meeting=meeting, data=b"PK", by=people.insider)
    assert Kit.objects.count() == 1


@pytest.mark.slow
def test_a_leader_sees_the_papers_of_the_own_group_only(meeting: Meeting, people: People, signed_in: SignIn) -> None:
    plan = meeting.plan
    for who, status in ((people.colleague, 200), (people.other_leader, 404)):
        leader = signed_in(who)
        assert leader.get(reverse("paper", args=[plan.code, f"agenda-{meeting.code}"])).status_code == status
        assert leader.get(reverse("list_papers", args=[plan.code]), {"meeting": meeting.code}).status_code == status
        assert leader.get(reverse("paper", args=[plan.code, "plan"])).status_code == 200
        assert leader.get(reverse("paper", args=[plan.code, "upward"])).status_code == 404  # names every result
