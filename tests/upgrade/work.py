"""How the office goes on in each stored folder: one function for each name in `stored.FOLDERS`."""

from collections import Counter
from datetime import timedelta
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from random import Random

from django.contrib.auth import authenticate
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client, RequestFactory
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from documents.bundle.verify import verify as verify_bundle
from documents.samples import sample
from evaluation.base.cases.models import Step
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import todos_in
from evaluation.base.roster.actions.table_imports import undo_table_import
from evaluation.base.roster.models import Membership, TableImport
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.comparing.outdated import compare_copy
from evaluation.cycle.archive.filing.finals import current_final
from evaluation.cycle.archive.models import KeptCopy, OwnTemplate
from evaluation.cycle.archive.style.templating import render_own
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin, certify_vote, count_vote, end_vote
from evaluation.cycle.meeting.models import Meeting, Remark
from evaluation.cycle.meeting.queries import open_step, poll_of
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import released, released_about, waiting
from evaluation.cycle.plan.actions.editing import add_step
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification.actions.items import hand_in_item, sign_off_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import open_items, overdue
from evaluation.cycle.report.models import ReportOriginal, ReportVersion
from evaluation.cycle.result.actions import announce_results, keep_results_private
from evaluation.cycle.result.letters import letters_of
from evaluation.cycle.result.models import Result, VoterRemark
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.result.raised.gathering import RaisedState
from evaluation.cycle.result.raised.settling import Settlement, settle
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import withdraw_return
from evaluation.outcomes.points.ledger.posting import count_year
from evaluation.outcomes.points.models import YearScore
from tests.people import sign_in
from tests.tabs import Tab
from tests.upgrade import automatic_copies, ways_back
from tests.walker.walker import undone
from voting.queries.results import book_bytes, totals_bytes
from voting.verify import verify as verify_book
from workflows.management.commands.demo import PASSWORD
from workflows.overview.home import HomePage
from workflows.processes import cycle_of
from workflows.rehearsal import ballots
from workflows.rehearsal.departments import FAILS
from workflows.rehearsal.paper_meeting import hold_on_paper
from workflows.rehearsal.play import play
from workflows.rehearsal.world import Office, World
from workflows.rehearsal.year import PLAYERS  # noqa: F401 - importing them registers who answers what


def demonstration(known, clock, out):
    """Each of the three offices does what its home page asks for next."""
    ways_back.take(ways_back.undo_a_roster)
    assert authenticate(RequestFactory().post("/"), username="yunlan-organiser", password=PASSWORD)

    if connection.vendor == "sqlite":  # it takes long, and on PostgreSQL the vote left open goes the same way
        county = _world("yunlan", clock, out)
        play(county, most=1)
        assert not county.plan.assessments.filter(result=None), "the meeting has left somebody without a result"
        assert "cycle.meeting" not in _asked(county.plan)

    drafting = _world("qinghe", clock, out)
    assert {"report.revise", "report.review"} <= _asked(drafting.plan), _asked(drafting.plan)
    play(drafting, until="cycle.opinions")
    assert not {"report.revise", "report.review"} & _asked(drafting.plan), _asked(drafting.plan)
    assert play(drafting, most=1)

    rectifying = _world("baishi", clock, out)
    play(rectifying, until="cycle.archive")
    assert "cycle.archive" in _asked(rectifying.plan), _asked(rectifying.plan)
    assert not Item.objects.filter(assessment__plan=rectifying.plan).exclude(state="closed")


def sealed_year(known, clock, out):
    """The bundle verifies, the office's own templates still make papers, the year is reported, open items close."""
    world = _world("qinghe", clock, out)
    plan, bundle = world.plan, world.plan.bundles.get()
    assert not (errors := verify_bundle(Path(bundle.file.path))), errors
    ways_back.take(ways_back.undo_a_change_of_term, ways_back.withdraw_a_sealed_meeting)
    poor = Result.objects.get(assessment=known["poor"]["assessment"])
    assert poor.grade == known["poor"]["grade"]
    assert poor.grades.last().count > poor.valid / 2
    assert poor.objections.get().answer
    assert {"under_way", "handed_in", "closed"} <= set(Item.objects.values_list("state", flat=True))

    kinds = list(OwnTemplate.objects.values_list("kind", flat=True))
    assert kinds
    for kind in kinds:
        assert render_own(world.congress, sample(kind)).startswith(b"PK"), kind

    assert "cycle.report_upward" in _asked(plan), _asked(plan)
    report_upward(plan=plan, by=world.organiser)
    assert "cycle.report_upward" not in _asked(plan)
    assert cycle_of(plan).finished, "the stored process has not ended"

    assert {"rectification.carry_out", "rectification.sign_off"} <= _asked(plan), _asked(plan)
    for item in Item.objects.filter(assessment=poor.assessment).exclude(state="closed"):
        if item.state != "handed_in":
            hand_in_item(item=item, text="措施已经落实。", by=world.as_deputy(poor.assessment))
        sign_off_item(item=item, by=world.as_reviewer(poor.assessment))
    assert {item.state for item in poor.assessment.items.all()} == {"closed"}


def meetings(known, clock, out):
    """Results and the final version stand as they were, the review is sealed, and an opinion nobody read waits."""
    ways_back.take(ways_back.undo_a_roster)
    review, single, joint = (known[name] for name in ("review", "single", "joint"))
    single, joint = Meeting.objects.get(code=single), Meeting.objects.get(code=joint)
    assert [result.summary for result in results_of(single)] == ["满意", "不满意"]
    assert [result.standing.score for result in results_of(joint)][::11] == ["88.20", "82.15"]
    final = current_final(single.plan.congress, single.plan, f"result_sheet-{single.code}")
    assert final.files.get().file.read().startswith(b"PK")

    ways_back.take(ways_back.add_a_deputy, ways_back.undo_a_change_of_term, ways_back.withdraw_a_tally)

    county = _world("yunlan", clock, out, code=review)
    failed = county.plan.assessments.get(name=FAILS)
    assert Result.objects.filter(assessment__repeats=failed).count() == 1
    for plan in (single.plan, joint.plan):
        add_step(plan=plan, name="archive", by=county.organiser)
    for plan in (county.plan, single.plan, joint.plan):
        file_papers(plan=plan, by=county.organiser, pdf=False)
        assert not (errors := verify_bundle(Path(seal_bundle(plan=plan, by=county.organiser).file.path))), errors
    ways_back.take(ways_back.correct_a_sealed_tally, ways_back.withdraw_a_sealed_meeting)

    opinions = {name: Opinion.objects.get(pk=pk) for name, pk in known["opinions"].items()}
    assert list(released_about(opinions["unread"].assessment)) == [opinions["grouped"]]
    assert opinions["unread"].is_waiting
    assert opinions["set_aside"].state == "set_aside"


def running_year(known, clock, out):
    """Reports, opinions, the corrected count and the ledger stand as they were, and the year goes on to its seal."""
    world = _world("qinghe", clock, out)
    imported = {str(version.report_id): version.text for version in ReportVersion.objects.filter(number=1)}
    assert imported == known["reports"] != {}
    assert {str(opinion.pk): opinion.text for opinion in released()} == known["released"] != {}
    _check_correction(known["corrected"])

    def points():
        count_year(world.congress, world.plan.year)
        return {str(score.mandate_id): str(score.points) for score in YearScore.objects.exclude(points=0)}

    assert points() == known["ledger"]["points"] != {}
    with undone():
        undo_table_import(done=TableImport.objects.get(kind="kept-ledger"), by=world.organiser)
        assert sorted(points().values()) == ["10.00"] * 3, "not only the points for reporting at the meeting are left"

    play(world, until="cycle.report_upward")
    assert not world.plan.assessments.filter(result=None)
    assert not (errors := verify_bundle(Path(world.plan.bundles.get().file.path))), errors


def corrected_year(known, clock, out):
    """Both bundles verify, the second names the first, and a further correction is sealed as a third."""
    first, second = _world("qinghe", clock, out).plan.bundles.order_by("pk")
    assert (second.corrects, second.reason) == (first, known["corrected"]["reason"])
    assert not (errors := verify_bundle(Path(first.file.path)) + verify_bundle(Path(second.file.path))), errors
    _check_correction(known["corrected"])
    ways_back.take(ways_back.correct_a_sealed_tally)


def running_measures(known, clock, out):
    """What was raised, told and promised stands as it was, and the year goes on to its seal."""
    world = _world("qinghe", clock, out)
    _check_what_was_raised(known)
    assert sorted(waiting().values_list("pk", flat=True)) == sorted(known["waiting"]) != []

    _check_letters_stay_right(world, known)
    _answer_for_earlier_measures(world, known, all_done=False)
    play(world, until="cycle.report_upward")
    assert not (errors := verify_bundle(Path(world.plan.bundles.get().file.path))), errors


def _check_letters_stay_right(world, known):
    """What is passed on after the upgrade outdates no letter that a deputy has. It goes into a further one."""
    letters, late = KeptCopy.objects.filter(pk__in=known["letters"]), waiting().earliest("pk")
    settlement = Settlement(RaisedState.PASSED_ON, "problem", "村口的路灯又坏了")
    settle(assessment=late.assessment, origin=late, settlement=settlement, by=world.organiser)
    assert [copy.title for copy in letters if compare_copy(copy)] == []
    first, further = letters_of(Result.objects.get(assessment=late.assessment))
    assert first.told
    assert [told.key for told in further.told if told.key.startswith("opinion")] == [f"opinion-{late.pk}"]


def sealed_measures(known, clock, out):
    """The same stands in a sealed year, whose bundle verifies."""
    _check_what_was_raised(known)
    _answer_for_earlier_measures(_world("qinghe", clock, out), known, all_done=True)
    assert not (errors := verify_bundle(Path(_world("qinghe", clock, out).plan.bundles.get().file.path))), errors


def _answer_for_earlier_measures(world, known, *, all_done):
    """They are open again. Until the office has answered, nobody is reminded and nothing is late."""
    today, clerk, address = timezone.localdate(), Client(), reverse("unconfirmed_sheet")
    assert open_items(world.plan).count() == len(known["measures"])
    assert (overdue(today).count(), Todo.objects.filter(kind="rectification.carry_out").count()) == (0, 0)
    assert not Item.objects.exclude(escalated_at=None).exists()
    assert [line.url for line in HomePage(world.organiser, [], today).todos].count(address) == 1
    clerk.force_login(world.organiser.user)
    steps = Step.objects.count()
    assert Tab(clerk, address).press("全部记为已办结" if all_done else "保存").status == 302
    assert (Step.objects.count(), address in clerk.get("/").text) == (steps, False)
    assert open_items(world.plan).count() == (0 if all_done else len(known["measures"]))
    assert sorted(overdue(today).values_list("pk", flat=True)) == ([] if all_done else sorted(known["past_due"]))


def _check_what_was_raised(known):
    measures = {str(item.pk): [item.measure, item.due_on and item.due_on.isoformat()] for item in Item.objects.all()}
    assert measures == known["measures"]
    assert {str(remark.pk): remark.text for remark in Remark.objects.all()} == known["hall_remarks"]
    assert {str(comment.pk): comment.text for comment in VoterRemark.objects.all()} == known["ballot_comments"]
    shown = dict(released().values_list("pk", "shows_wording"))
    assert {shown[pk] for pk in known["title_alone"]} == {False}
    assert {shown[pk] for pk in known["with_wording"]} == {True}
    assert KeptCopy.objects.filter(pk__in=known["letters"]).count() == len(known["letters"])
    originals = {str(kept.pk): sha256(kept.file.read()).hexdigest() for kept in ReportOriginal.objects.all()}
    assert originals == known["originals"]


def county_returns(known, clock, out):
    """Each return reads as it was stored, the sum names its towns, and a stored file is read again."""
    ways_back.take(ways_back.undo_a_roster)
    county = _world("yunlan", clock, out)
    _check_returns(county, known)
    assert ReturnedDeputy.objects.get().mandate.deputy.congress == county.congress

    clerk, year = sign_in(county.organiser), {"year": county.plan.year}
    sent = OfficeReturn.objects.filter(replaced_at=None, way="file").latest("pk")
    upload = SimpleUploadedFile(sent.file.name, bytes(sent.file.data))
    withdraw_return(office_return=sent, by=county.organiser)
    preview = clerk.post(reverse("returns_in", query=year), {"returns": [upload]}, follow=True)
    assert sent.sender.name[:3] in preview.text


def _check_returns(county, known):
    counting = OfficeReturn.objects.filter(replaced_at=None)
    assert {row.sender.name for row in counting} == known["returns"].keys()
    for row in counting:
        stored = known["returns"][row.sender.name]
        assert (row.contents.voters, row.contents.problems_solved) == (stored["voters"], stored["problems_solved"])
        assert [named.name for named in row.contents.named] == [named["name"] for named in stored["named"]]

    clerk, year = sign_in(county.organiser), {"year": county.plan.year}
    summary = load_workbook(BytesIO(clerk.get(reverse("returns_summary", query=year)).content))
    cells = " ".join(str(cell) for sheet in summary for line in sheet.values for cell in line)
    assert all(name[:3] in cells for name in known["returns"]), cells
    assert clerk.get(reverse("county_report", query=year)).content.startswith(b"PK")


def county_ledgers(known, clock, out):
    """The returns read as they were stored. The town's opinions still wait, and the office passes one on."""
    _check_returns(_world("yunlan", clock, out), known)
    assert sorted(waiting().values_list("pk", flat=True)) == sorted(known["waiting"])

    opinion, town = waiting().earliest("pk"), _world("qinghe", clock, out)
    settlement = Settlement(RaisedState.PASSED_ON, "problem", "村口的路灯又坏了")
    settle(assessment=opinion.assessment, origin=opinion, settlement=settlement, by=town.organiser)
    assert released().filter(pk=opinion.pk).exists()


def published_year(known, clock, out):
    """The bundle verifies, the results are still published, and the signed plan is still the final version."""
    plan = _world("qinghe", clock, out).plan
    assert not (errors := verify_bundle(Path(plan.bundles.get().file.path))), errors
    assert plan.publications.get().results.count() == len(known["unchanged"]["public_results"])
    assert plan.final_versions.get().files.get().uploaded


def running_groups(known, clock, out):
    """The automatic copies open. The last group meets, and the office passes on the opinion that waits."""
    if connection.vendor == "sqlite":  # a server keeps no such copies
        automatic_copies.check(known["automatic_copies"], out / "stick")
    world, opinion = _world("qinghe", clock, out), waiting().get()
    settlement = Settlement(RaisedState.PASSED_ON, "problem", "村口的路灯又坏了")
    settle(assessment=opinion.assessment, origin=opinion, settlement=settlement, by=world.organiser)
    assert released().filter(pk=opinion.pk).exists()

    hold_on_paper(world, world.plan.meetings.latest("starts_at"))
    assert not world.plan.assessments.filter(result=None)
    assert "cycle.meeting" not in _asked(world.plan), "the stored process still waits for the meeting"


def sealed_groups(known, clock, out):
    """The bundle verifies, and a measure that was open at the sealing is carried out and signed off."""
    world = _world("qinghe", clock, out)
    assert not (errors := verify_bundle(Path(world.plan.bundles.get().file.path))), errors
    item = open_items(world.plan).filter(state="under_way").earliest("pk")
    hand_in_item(item=item, text="措施已经落实。", by=world.as_deputy(item.assessment))
    sign_off_item(item=item, by=world.as_reviewer(item.assessment))
    assert open_items(world.plan).count() == len(known["year"]["open_measures"]) - 1


def _check_correction(known):
    meeting = Meeting.objects.get(code=known["meeting"])
    assert [tally.reason for tally in meeting.tallies.all()] == ["", known["reason"]]
    assert [[grade.count for grade in result.grades.all()] for result in results_of(meeting)] == known["votes"]


def vote_left_open(known, clock, out):
    """The slips in pockets cast, a used one does not, and the count holds the old ballots and the new ones."""
    world, meeting = _world("yunlan", clock, out), Meeting.objects.get(code=known["meeting"])
    poll, by = poll_of(meeting), world.organiser
    second_best = "1" * len(known["cast"][0])
    for secret in known["unused"]:
        ballots._cast(Client(), poll.code, secret, second_best, {})
    try:
        ballots._cast(Client(), poll.code, known["used"][0], second_best, {})
    except ballots.NotCounted:
        pass
    else:
        raise AssertionError("a slip that was used before the upgrade has cast again")

    first, second = (OfficerPin(*officer) for officer in known["officers"][:2])
    clock.wait(timedelta(minutes=5))
    steps = {
        "close_vote": lambda: end_vote(meeting=meeting, first=first, by=by),
        "count": lambda: (
            ballots.destroy_the_rest(world, poll_of(meeting)),
            count_vote(meeting=meeting, first=first, second=second, by=by),
        ),
        "certify": lambda: certify_vote(meeting=meeting, first=first, second=second, by=by),
        "announce": lambda: announce_results(meeting=meeting, by=by),
        "private": lambda: keep_results_private(meeting=meeting, by=by),
    }
    while step := open_step(meeting):
        steps.get(step.kind, lambda: None)()
        if (still := open_step(meeting)) and still.key == step.key:
            do_step(meeting=meeting, step=step.key, by=by)
        meeting.refresh_from_db()

    poll = poll_of(meeting)
    assert not (errors := verify_book(book_bytes(poll), totals_bytes(poll))), errors
    cast = known["cast"] + [second_best] * len(known["unused"])
    items = meeting.deputies.order_by("order")
    for item, marks in zip(items, zip(*cast, strict=True), strict=True):
        counted = Counter({str(place): row.count for place, row in enumerate(item.assessment.result.grades.all())})
        assert counted == Counter(marks), f"{counted} were counted, {Counter(marks)} cast"
    assert "cycle.meeting" not in _asked(world.plan), "the stored process still waits for the meeting"


def _world(office_code, clock, out, **which):
    plan = Plan.objects.get(congress__code=office_code, **which)
    congress, members = plan.congress, Membership.objects.filter(congress=plan.congress)
    office = Office("county" if congress.level == "county" else "town", office_code, congress.name, congress.level)
    organiser = members.filter(role=Role.ORGANISER).earliest("pk")
    world = World(office, clock, Random(1), out, congress, organiser)  # noqa: S311 - no secret
    world.plan = plan
    world._deputies.update({member.deputy_id: member for member in members.filter(role=Role.DEPUTY)})
    return world


def _asked(plan):
    return set(todos_in(period_of(plan)).values_list("kind", flat=True))
