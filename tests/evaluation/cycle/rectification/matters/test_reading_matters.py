"""Each public entry that was passed on is in one matter or is loose, and counts once."""

from datetime import date

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.matters.queries import public_matters, standing_rows
from evaluation.cycle.rectification.models import MatterEntry, PublicMatter
from evaluation.cycle.result.models import VoterRemark
from evaluation.cycle.result.raised.gathering import raised_in


def said(text, **fields):
    return Opinion.objects.create(text=text, channel="visit", heard_on=date(2027, 5, 1), is_public=True, **fields)


def test_entries_are_in_a_matter_or_loose(assessment, django_assert_num_queries):
    plan = assessment.plan
    water = said("自来水发黄", assessment=assessment, joint_code="a", place="东河村")
    said("自来水发黄", assessment=assessment, joint_code="a", place="东河村")
    pressure = said("水压低", in_plan=plan, place="西坪村")
    said("还没有读", in_plan=plan, state="unread")
    VoterRemark.objects.create(assessment=assessment, text="路灯不亮", state="passed_on", is_public=True)
    row = PublicMatter.objects.create(plan=plan, congress=plan.congress, own_wording="水发黄，水压低")
    MatterEntry.objects.bulk_create(MatterEntry(matter=row, opinion=opinion) for opinion in (water, pressure))

    with django_assert_num_queries(4):
        found = public_matters([plan.pk])
    (matter,) = found.matters
    assert (matter.count, matter.wording, matter.villages) == (2, "水发黄，水压低", "东河村、西坪村")
    assert [raised.wording for raised in found.loose] == ["路灯不亮"]
    assert [found.matter_of(raised) for raised in raised_in(plan)] == [matter, matter, None, matter, None]

    Opinion.objects.filter(pk=pressure.pk).update(state="referred")
    (matter,) = public_matters([plan.pk]).matters
    assert (matter.count, matter.wording, matter.villages) == (1, "自来水发黄", "东河村")
    assert list(standing_rows(plan)) == [row]

    Opinion.objects.filter(joint_code="a").update(is_public=False, is_problem=True)
    found = public_matters([plan.pk])
    assert (found.matters, [lapsed.row for lapsed in found.lapsed]) == ([], [row])
    assert not standing_rows(plan)
