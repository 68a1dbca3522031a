"""One plain grade becomes a result in the same way as every other ballot."""

from dataclasses import replace

import pytest

from evaluation.cycle.meeting.count.joint import joint_count
from evaluation.cycle.meeting.queries import rules_of
from evaluation.cycle.plan.kinds import ResultWarning
from evaluation.cycle.result.actions import make_results
from evaluation.cycle.result.grading.from_count import make_result
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.ballots.counted import hold_with, record
from tests.evaluation.cycle.single.conftest import clerk
from voting.count.rules import Threshold
from voting.errors import ResultAltered

pytestmark = pytest.mark.slow
__all__ = ["clerk"]


def test_a_result_stored_without_its_sources_is_checked_and_kept(clerk, people):
    meeting = hold_with(clerk, "", 1)
    record(clerk, meeting, 30, (20, 7, 3))
    Result.objects.update(counts_used="", rule_text="原有规则")
    (result,) = make_results(meeting=meeting, by=people.insider)
    assert (result.rule_text, result.standing, result.counts_used) == ("原有规则", None, "")
    assert list(make_results(meeting=meeting, by=people.insider)) == [result]
    result.grades.filter(order=1).update(count=21)
    with pytest.raises(ResultAltered):
        make_results(meeting=meeting, by=people.insider)


@pytest.mark.django_db
def test_the_results_of_a_poll_are_made_once(hall):
    here = hall("county").to_certified(*["00"] * 6)
    meeting = here.fresh()
    results = list(make_results(meeting=meeting, by=here.by))
    assert list(make_results(meeting=meeting, by=here.by)) == results
    assert Result.objects.count() == len(results) == 2


def test_a_warning_leaves_out_of_its_base_whoever_was_recused(clerk, people):
    meeting = hold_with(clerk, "ranked_grades", 1)
    record(clerk, meeting, 30, (15, 0, 15))
    joint, assessment = joint_count(meeting), Result.objects.get().assessment
    counted = joint.counted[assessment.code]
    without_one = replace(counted, bases=({**counted.bases[0], "due": 29},))
    joint = replace(joint, sources="another", counted={assessment.code: without_one})
    most = Threshold.of({"op": ">", "share": "1/2", "base": "due"})
    rules = replace(rules_of(meeting), warnings=(ResultWarning(counts=("不满意",), threshold=most, words="予以告诫"),))
    assert "予以告诫" in make_result(assessment, joint, rules, (None, None), people.insider)[0].warnings
