"""Plays a record through the product, and gathers every text that leaves it."""

import html
import io
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date, datetime, time
from zipfile import ZipFile

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from documents.papers import render
from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.roster.models import Congress, Term
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.meeting.actions.attendees import fill_attendees, invite_attendees
from evaluation.cycle.meeting.actions.prepare import create_meeting, make_ready, set_agenda
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.actions.editing import add_step, edit_plan, record_paper_stages
from evaluation.cycle.plan.actions.publishing import publish_plan, record_approval
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.on_paper import possible_on_paper
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.importers import READ
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.review.actions import record_steps, start_review
from evaluation.cycle.review.ratings import ratings_of
from evaluation.cycle.review.states import ReviewStep
from tests.evaluation.cycle.single.typed import answers, confirming, figures_read
from tests.golden.reading_back import lines_of
from tests.people import join, make_deputy, make_user, sign_in
from tests.true_papers import record as facts
from tests.true_papers.poll import hold_poll
from tests.true_papers.record import HELD_ON, PRINTED_ON, TOLD_ON, Box, Record
from tests.true_papers.texts import Played, Text

FOR_THE_HALL = (
    "meeting_notice",
    "agenda",
    "host_script",
    "decision_rules",
    "sign_in_sheet",
    "ballot",
    "tally_sheet",
    "blank_result_sheet",
)
OF_THE_PLAN = ("implementation_plan", "issuing_notice", "mobilisation_notice", "work_plan")
AFTERWARDS = (
    "tally_sheet",
    "result_sheet",
    "zero_report",
    "meeting_record",
    "meeting_summary",
    "comment_summary",
    "feedback_letter",
    "result_bulletin",
    "presidium_report",
    "news_brief",
    "decision_notice",
    "cover_letter",
)
REVIEWS = {"department": "department", "official": "official", "matter": "special_report"}


class Office:
    def __init__(self, record: Record, go_to: Callable[[datetime], None]) -> None:
        self.record, self.case, self.go_to = record, record.case, go_to
        self.texts: list[Text] = []
        self.boxes: dict[str, Box] = {}  # by the code of the meeting

    def play(self) -> Played:
        self._open()
        self._prepare()
        self._on(HELD_ON)
        self._vote()
        self._on(TOLD_ON)
        self._follow_up()
        return Played(self.texts, self._seal() if self.case.is_sealed else {})

    def _on(self, day: date) -> None:
        self.go_to(datetime.combine(day, time(9), SHANGHAI))
        self.clerk = sign_in(self.by)

    def _open(self) -> None:
        record = self.record
        self.go_to(datetime.combine(PRINTED_ON, time(9), SHANGHAI))
        self.congress = Congress(code="office", name=f"{record.office}人大", level=record.level)
        self.congress.higher_body = f"{record.above}人大常委会"
        self.congress.save()
        self.term = Term.objects.create(congress=self.congress, number=15, started_on=date(2024, 11, 1))
        self.by = join(make_user("clerk", "文书"), self.congress, Role.ORGANISER)
        self._on(PRINTED_ON)

    def _ballot(self) -> dict[str, object]:
        record, kind = self.record, self.case.ballot
        weights = facts.WEIGHTS if self.case.boxes == "weighted" else ("", "")
        groups = [f"{box.name} {weight}" for box, weight in zip(record.boxes, weights, strict=False) if box.name]
        return {
            "ballot_kind": kind,
            "criteria": "\n".join(f"{name} {most}" if kind == "score" else name for name, most in facts.MAXIMA.items()),
            "points": "、".join(map(str, facts.POINTS)) if record.has_points else "",
            "bands": "优秀 90以上\n称职 65-90\n不称职 65以下" if record.has_bands else "",
            "seats": record.seats or "",
            "majority": "returned" if kind == "for_against" else "",
            "voter_groups": "\n".join(groups),
        }

    def _prepare(self) -> None:
        """Whoever is added comes after the first print, and the papers for the hall are printed again."""
        record = self.record
        first = [name for name in record.invited if name != record.added]
        if self.case.business == "single":
            confirming(self.clerk, reverse("hold_meeting"), self._one_page(first))
        else:
            self._convene(self._publish(), first)
        wanted = {key: {"value": True, "source": "default", "basis": ""} for key in ("objections", "sign_off")}
        Plan.objects.update(parameters=Plan.objects.get().parameters | wanted)  # so that their sentences are read too
        self.meeting = Meeting.objects.get()
        self.boxes[self.meeting.code] = record.boxes[0]
        if record.added:
            self._print(FOR_THE_HALL[:2])
            self.texts.clear()
            if self.case.business == "single":
                page = reverse("revise_meeting", args=[self.meeting.code])
                confirming(self.clerk, page, self._one_page(record.invited))
            else:
                set_agenda(meeting=self.meeting, assessments=self._listed(record.invited), by=self.by)
        self._print((*OF_THE_PLAN, *FOR_THE_HALL))

    def _voters(self) -> list[str]:
        officers = [facts.CHIEF, facts.SCRUTINEER, *facts.TELLERS]
        return [*officers, *facts.VOTER_NAMES][: self.record.boxes[0].heads.due]

    def _announce(self) -> str:
        return "on_the_spot" if self.case.told == "announced" else "private"

    def _one_page(self, names: list[str]) -> dict[str, object]:
        record, case = self.record, self.case
        scale = {"scale": "own", "own_scale": "、".join(record.grades)} if case.ballot in {"grade", "criteria"} else {}
        return answers(
            title=record.title,
            day=HELD_ON,
            place=facts.PLACE,
            host_name=facts.HOST,
            subjects=case.subject,
            reporting="\n".join(names),
            voters="、".join(self._voters()) if case.has_poll else len(self._voters()),
            rule="majority" if record.has_rule else "votes",
            announce=self._announce(),
            evaluators=case.voters,
            objections="on",
            sign_off="on",
            voting_by={"phone": "phone", "mixed": "both"}.get(case.way, "paper"),
            **scale,
            **self._ballot(),
        )

    def _publish(self) -> Plan:
        record, case, by = self.record, self.case, self.by
        rules = {"announce": self._announce(), "reviewed_by": "office", "grading": {}}
        if case.business == "review":
            names = [TypedName(name) for name in record.invited]
            scheme = REVIEWS[case.subject]
            plan = start_review(congress=self.congress, scheme=scheme, names=names, meeting_on=HELD_ON, by=by)
        else:
            scheme = "town" if case.level == "town" else "county"
            plan = create_plan(congress=self.congress, scheme=scheme, year=HELD_ON.year, by=by)
            rules["reporting_level"] = [record.level]
            if case.told == "private" and scheme == "county":
                rules["stages"] = ["feedback"]
        if case.ballot in {"grade", "criteria"}:
            rules["scale"] = list(record.grades)
            rules["grading"] = KNOWN["majority"].facts(record.grades) if record.has_rule else {}
        plan = self._edit(plan, rules)
        confirming(self.clerk, reverse("edit_ballot", args=[plan.code]), self._ballot() | self._version())
        plan = self._edit(plan, {"evaluators": case.voters})
        if case.business == "yearly":
            mandates = [make_deputy(self.congress, self.term, name, level=record.level) for name in record.invited]
            choose_deputies(plan=plan, mandates=mandates, by=by)
        body = "主席团会议" if case.level == "town" else "主任会议"
        record_approval(plan=plan, body=body, decided_on=PRINTED_ON, by=by)
        return publish_plan(plan=plan, by=by)

    def _version(self) -> dict[str, int]:
        return {"lock_version": Plan.objects.get().lock_version}

    def _edit(self, plan: Plan, rules: dict[str, object]) -> Plan:
        parameters = {key: {"value": value, "basis": ""} for key, value in rules.items()}
        return edit_plan(plan=plan, parameters=parameters, by=self.by, **self._version())

    def _listed(self, names: list[str]) -> list:
        known = {about.subject.name: about for about in Plan.objects.get().assessments.all()}
        return [known[name] for name in names]

    def _convene(self, plan: Plan, names: list[str]) -> None:
        meeting = create_meeting(
            plan=plan,
            title=self.record.title,
            place=facts.PLACE,
            host_name=facts.HOST,
            starts_at=datetime.combine(HELD_ON, time(9), SHANGHAI),
            by=self.by,
        )
        set_agenda(meeting=meeting, assessments=self._listed(names), by=self.by)
        invite_attendees(meeting=meeting, people=[Invitee(name, votes=True) for name in self._voters()], by=self.by)
        if self.case.has_guest:
            invite_attendees(meeting=meeting, people=[Invitee("柏青山")], by=self.by)
        fill_attendees(meeting=meeting, by=self.by)
        make_ready(meeting=meeting, by=self.by)

    def _print(self, kinds: tuple[str, ...], *, counted: bool = False) -> None:
        plan = Plan.objects.get()
        for entry in [entry for entry in entries(plan) if entry.kind in kinds]:
            address = reverse("paper", args=[plan.code, entry.key])
            word = self.clerk.get(address).content if self.case.is_sealed else render(entry.facts())
            about = entry.assessment.subject.name if entry.assessment else ""
            lines = _lines(word)
            self.texts.append(Text(entry.kind, lines, self.boxes.get(entry.meeting_code), about, counted))

    def _vote(self) -> None:
        """The further box is counted first, so that the first hall can announce. A wrong tally is the last one's."""
        record = self.record
        if record.absent and (self.case.has_poll or self.case.business != "single"):
            defer_assessment(assessment=self._listed([record.absent])[0], reason="因故请假", by=self.by)
        for box in record.boxes[1:]:
            self._tally(self._add(box, group=box.name, voters=box.heads.due), box)
        if self.case.has_poll:
            hold_poll(record, Meeting.objects.get(pk=self.meeting.pk), self.by, self._look_at_the_wall)
        else:
            self._tally(self.meeting, record.boxes[0])
            self._look_at_the_wall(table=1)
        if record.tied:
            self._tally(self._add(record.run_off, run_off="yes"), record.run_off)

    def _add(self, box: Box, **typed: object) -> Meeting:
        confirming(self.clerk, reverse("add_vote", args=[self.meeting.code]), {"voting_by": "paper"} | typed)
        added = Meeting.objects.latest("pk")
        self.boxes[added.code] = box
        return added

    def _tally(self, meeting: Meeting, box: Box) -> None:
        record = self.record
        is_typed = box.way == "paper"
        query = {READ: 1} if is_typed and self.case.ballot == "score" else None  # where a table's preview leads
        if self.case.mishap == "corrected" and box is record.boxes[-1]:
            swapped = dict(zip(box.rows, reversed(box.rows.values()), strict=True))
            wrong = self._sheet(meeting, replace(box, rows=swapped), is_typed=is_typed)
            confirming(self.clerk, reverse("record_tally", args=[meeting.code], query=query), wrong)
            address = reverse("correct_tally", args=[meeting.code], query=query)
            right = self._sheet(meeting, box, is_typed=is_typed) | {"reason": facts.REASON}
            confirming(self.clerk, address, right | {"corrects": meeting.tallies.get().pk})
        else:
            confirming(
                self.clerk,
                reverse("record_tally", args=[meeting.code], query=query),
                self._sheet(meeting, box, is_typed=is_typed),
            )

    def _sheet(self, meeting: Meeting, box: Box, *, is_typed: bool) -> dict[str, object]:
        record, heads = self.record, box.heads
        codes = {about.subject.name: about.code for about in meeting.plan.assessments.all()}
        sheet = {
            "title": meeting.title,
            "held_on": HELD_ON,
            "held_at": "09:00",
            "place": facts.PLACE,
            "host_name": facts.HOST,
            "chief": facts.CHIEF,
            "scrutineers": facts.SCRUTINEER,
            "tellers": "、".join(facts.TELLERS),
            "notified": "at_meeting" if self.case.told == "announced" else "not_yet",
            **{name: getattr(heads, name) for name in heads.__slots__},
        }
        if record.absent and self.case.business == "single":
            sheet[f"{codes[record.absent]}-row"] = "not_rated"
        if is_typed and self.case.ballot == "score":
            return sheet | figures_read(self.clerk, meeting, _table_of_scores(record, box))
        if is_typed:
            return sheet | _typed(record, box)
        for name, row in box.rows.items():
            for at, line in enumerate(row.values()):
                if self.case.ballot == "score" and box is not record.run_off:
                    sheet[f"{codes[name]}-{at}"] = sum(line)
                else:
                    key = f"{codes[name]}-c{at}" if len(row) > 1 else codes[name]
                    sheet |= {f"{key}-{column}": votes for column, votes in enumerate(line[:-1])}
                    sheet[f"{key}-blank"] = line[-1]
        return sheet

    def _look_at_the_wall(self, **query: int) -> None:
        """As a stranger in the hall; a recorded tally is put on the wall by the clerk, if it is to be announced."""
        browser = self.clerk if query and self.case.told == "announced" else Client()
        page = browser.get(reverse("wall", args=[self.meeting.code]), query).text
        scene = re.sub(r"\s+", " ", page[page.index('<div id="scene"') : page.index('<p class="outdated"')])
        scene = re.sub(r'<svg.*?</svg>|<td class="b".*?</td>', "", scene)  # the bars
        scene = re.sub(r"</(?:h\d|p|li|tr|caption|dd|div)>", "\n", re.sub(r"</t[dh]>(?! ?</tr>)", " | ", scene))
        lines = (" ".join(html.unescape(line).split()) for line in re.sub(r"<[^>]*>", " ", scene).splitlines())
        self.texts.append(Text("wall", tuple(filter(None, lines)), self.record.boxes[0], counted=True))

    def _follow_up(self) -> None:
        self.meeting.refresh_from_db()
        for result in results_of(self.meeting) if self.case.told == "private" else ():
            feed_back(result=result, text=facts.APPRAISAL, by=self.by)
        plan = Plan.objects.get()
        if self.case.business != "single":  # nobody uses the product for the other stages
            stages = possible_on_paper(rules_of(plan), plan.process)
            at = stages.index("meeting")
            days = dict.fromkeys(stages[:at], PRINTED_ON) | dict.fromkeys(stages[at + 1 :], TOLD_ON)
            plan = record_paper_stages(plan=plan, on_paper=days, by=self.by)
        for step in plan.steps.filter(stage__in=("feedback", "archive", "reporting"), is_taken=False):
            add_step(plan=plan, name=step.name, by=self.by)
        if plan.is_review and self.case.is_sealed:  # sealing waits for a further rating, or the decision against it
            rated = ratings_of(list(plan.assessments.filter(result__isnull=False)))
            failed = [each.first for each in rated if each.needs_another]
            record_steps(subjects=failed, step=ReviewStep.WAIVER, day=TOLD_ON, text="另行督办", by=self.by)
        self._print(AFTERWARDS, counted=True)

    def _seal(self) -> dict[str, tuple[str, ...]]:
        """Filing is slow, and adds only what nobody printed: it is done where that could be a form for the absent."""
        if self.record.absent:
            file_papers(plan=Plan.objects.get(), by=self.by, pdf=False)
        bundle = seal_bundle(plan=Plan.objects.get(), by=self.by, cut_off=True)
        with bundle.file.open("rb") as file, ZipFile(io.BytesIO(file.read())) as archive:
            return dict(_files_in(archive))


def _lines(word: bytes) -> tuple[str, ...]:
    return tuple(line.replace("\u3000", "") for line in lines_of(word))


def _files_in(archive: ZipFile) -> Iterator[tuple[str, tuple[str, ...]]]:
    for name in archive.namelist():
        if name.endswith(".docx"):
            yield name, _lines(archive.read(name))
        elif name.endswith(".csv"):
            yield name, tuple(archive.read(name).decode("utf-8-sig").splitlines())


def _typed(record: Record, box: Box) -> dict[str, object]:
    """Return the ballots one by one, as keys that are typed twice."""
    keys = str.maketrans("012-x", "12309")
    typed = "\n".join(marks.translate(keys) for marks in record.ballots(box))
    return {"ballots": typed, "ballots_again": typed}


def _table_of_scores(record: Record, box: Box) -> SimpleUploadedFile:
    """Return the ballots as a table, in which an impossible score spoils a ballot."""
    rows = [
        ",".join(map(str, (number + 1, name, *(line[number] if number < len(line) else 999 for line in row.values()))))
        for number in range(box.heads.returned)
        for name, row in box.rows.items()
    ]
    table = "\n".join([",".join(("票号", "对象", *record.criteria)), *rows])
    return SimpleUploadedFile("评分.csv", table.encode())
