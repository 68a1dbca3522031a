"""Choosing a ballot, for a plan and for a single meeting."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.prepare import set_agenda
from evaluation.cycle.meeting.errors import BallotDoesNotFit
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.ballots.known_ballots import KNOWN_BALLOTS
from evaluation.cycle.plan.ballots.known_rules import KNOWN
from evaluation.cycle.plan.forms.ballot import BallotFields
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.validation import rule_errors
from evaluation.cycle.single.outline import outline_of
from tests.evaluation.cycle.ballots.counted import hold_with, names, page_text
from tests.evaluation.cycle.single.typed import answers, revise
from voting.count.kinds import BallotSpec

THREE = ("满意", "基本满意", "不满意")
SCORES = {"ballot_kind": "score", "criteria": "履职 100"}


def chosen(typed, subjects=None):
    form = BallotFields(typed)
    form.is_valid()
    return form.chosen_ballot(THREE, subjects), form.errors


@pytest.mark.parametrize("known", KNOWN_BALLOTS.values(), ids=list(KNOWN_BALLOTS))
def test_a_ready_made_ballot_is_valid_and_is_shown_as_it_was_saved(known):
    ballot, errors = chosen(known.typed, 37)
    assert (errors, ballot.spec.is_plain) == ({}, False)
    assert chosen(ballot.typed) == (ballot, {})


@pytest.mark.parametrize(
    ("typed", "field", "said"),
    [
        (SCORES | {"bands": "优秀 ≥90\n称职 70-90\n不称职 <60"}, "bands", "65"),
        (SCORES | {"bands": "优秀 90-100分\n称职 60-89分\n不称职 60分以下"}, "bands", "89.5"),
        (SCORES | {"bands": "优秀"}, "bands", "无法识别"),
        (SCORES | {"criteria": "履职"}, "criteria", "依法履职 25"),
        (SCORES | {"criteria": "履职 1000"}, "criteria", "999"),
        (SCORES | {"voter_groups": "代表 70\n群众"}, "voter_groups", "权重"),
        (SCORES | {"voter_groups": "代表 100"}, "voter_groups", "2至20"),
        ({"voter_groups": "代表70、群众30"}, "voter_groups", "分"),
        ({"bands": "好 0以上"}, "bands", "折算"),
        ({"ballot_kind": "criteria"}, "criteria", "10"),
        ({"ballot_kind": "choose"}, "seats", ""),
        ({"ballot_kind": "choose", "seats": 4}, "seats", "4"),
    ],
)
def test_a_mistake_is_said_at_its_field(typed, field, said):
    _ballot, errors = chosen(typed, 3)
    assert list(errors) == [field]
    assert said in errors[field][0]


def test_lines_are_read_as_offices_write_them_and_fields_of_other_kinds_are_ignored():
    typed = {"criteria": "依法履职（３０分）、12345热线：满分70", "voter_groups": "主会场\n分会场2", "points": "x"}
    ballot, errors = chosen(SCORES | typed)
    assert errors == {}
    assert [(each.name, each.maximum) for each in ballot.spec.criteria] == [("依法履职", 30), ("12345热线", 70)]
    assert [(group.name, group.weight) for group in ballot.groups] == [("主会场", 0), ("分会场2", 0)]


@pytest.mark.slow
def test_a_draft_changes_its_ballot_and_back(clerk, people):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)

    def choose(**typed):
        clerk.post(reverse("edit_ballot", args=[plan.code]), {"lock_version": plan.lock_version} | typed)
        plan.refresh_from_db()
        assert rule_errors(rules_of(plan)) == []
        return rules_of(plan)

    assert "拱墅" in page_text(clerk, "edit_ballot", plan.code)
    assert choose(**KNOWN_BALLOTS["banded_scores"].typed, basis="本办法第五条").scale[0] == "优秀"
    assert "本办法第五条" in page_text(clerk, "plan", plan.code)
    assert "90分及以上为“优秀”" in page_text(clerk, "edit_grading", plan.code)
    paper = implementation_plan(plan)
    assert "德（满分20分）" in paper.round.marking
    assert "不满60分为“不称职”" in paper.rule
    assert choose(ballot_kind="for_against").scale == ("赞成", "反对")
    assert (choose(ballot_kind="grade").is_plain_vote, rules_of(plan).scale) == (True, THREE)


@pytest.mark.slow
def test_a_single_meeting_changes_its_ballot(clerk):
    meeting = hold_with(clerk, "eight_projects", 10, rule="majority")
    assert (outline_of(meeting).ballot.spec.seats, rules_of(meeting.plan).grading) == (8, None)
    assert "<details open" in page_text(clerk, "revise_meeting", meeting.code)
    assert rules_of(revise(clerk, meeting).plan).is_plain_vote


@pytest.mark.slow
@pytest.mark.parametrize(("subjects", "status"), [(36, 302), (37, 422)])
def test_the_page_says_how_many_names_fit(clerk, subjects, status):
    typed = {"ballot_kind": "criteria", "criteria": "、".join("一二三四五六七八九十"), "overall": "on"}
    page = clerk.post(reverse("hold_meeting"), answers(reporting="、".join(names(subjects)), **typed))
    assert page.status_code == status
    assert status == 302 or "36" in page.context["form"].errors["ballot_kind"][0]


def test_an_agenda_that_does_not_fit_the_ballot_is_refused(hall):
    here = hall("county", 5, ballot=BallotSpec(seats=2).as_json())
    with pytest.raises(BallotDoesNotFit):
        set_agenda(meeting=here.meeting, assessments=here.assessments[:1], by=here.by)
    assert len(set_agenda(meeting=here.meeting, assessments=here.assessments, by=here.by)) == 2


@pytest.mark.slow
def test_grades_by_score_switch_off_the_rule_by_votes(clerk, people):
    plan = create_plan(congress=people.town, scheme="town", year=2026, by=people.insider)
    plan.parameters["scale"]["value"] = list(THREE)
    plan.parameters["grading"]["value"] = KNOWN["majority"].facts(THREE)
    plan.save()
    typed = {"ballot_kind": "grade", "points": "100、70、40", "bands": "满意 85以上\n基本满意 70-85\n不满意 70以下"}
    saved = clerk.post(reverse("edit_ballot", args=[plan.code]), typed | {"lock_version": plan.lock_version})
    assert saved.status_code == 302
    assert "只公布票数" not in page_text(clerk, "plan", plan.code)
    assert "只报票数" not in page_text(clerk, "single_meeting", hold_with(clerk, None, 2, **typed).code)
