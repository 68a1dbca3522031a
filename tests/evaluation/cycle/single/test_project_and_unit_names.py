"""A project or a unit is called what was typed: no rule for a person's name touches it."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.proceedings.spelling import correction_note
from evaluation.cycle.meeting.queries import agenda_of, rules_of
from evaluation.cycle.opinion.importers import OpinionsImporter
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.subjects import as_lines, subjects_in
from evaluation.cycle.plan.schemes.shipped import review_presets
from evaluation.cycle.result.tally.upload import read_tally
from tests.evaluation.cycle.review.reviews import running_review
from tests.evaluation.cycle.single.typed import answers, confirming, day, hold, pack, revise, sheet

THINGS = [
    "居家养老、助餐服务点建设",
    "农村公路提档 30 公里",
    "新建公办幼儿园2所",
    "120 急救站（二期）",
    "一、二级公路养护",
    "1:500地形图测绘",
    "安居房，一期",
    "审核窗口改造",
    "安置房（一期）",
    "安置房（二期）",
    "安置房（2027年，续建）",
]


def listed(meeting):
    return [item.subject.name for item in agenda_of(meeting)]


@pytest.mark.parametrize("serial", ["", "{}.", "{} ", "{}、", "{}\t"])
def test_a_line_is_one_thing_with_or_without_its_number(serial):
    read = subjects_in("\n".join(f"{serial.format(at)}{name}：住建局" for at, name in enumerate(THINGS, 1)))
    assert read == [(name, "住建局") for name in THINGS]
    assert subjects_in(as_lines(read)) == read


@pytest.mark.slow
@pytest.mark.parametrize("subjects", ["matter", "department"])
def test_things_keep_their_names_when_typed_revised_uploaded_and_corrected(clerk, subjects):
    meeting = hold(clerk, subjects=subjects, reporting="\n".join(THINGS[1:]), day=day(0))
    assert listed(meeting) == THINGS[1:]
    meeting = revise(clerk, meeting, reporting="\n".join(THINGS), day=day(0))
    assert listed(meeting) == THINGS
    assert THINGS[0] in pack(clerk, meeting)

    table = "\n".join(["名称,满意,不满意,基本满意", *(f"{name},28,0,0" for name in THINGS)])
    reading = read_tally(table.encode(), dict(zip("abcdefghijk", THINGS, strict=True)), rules_of(meeting), "", {})
    assert [record.values["name"] for record in reading.records] == THINGS

    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, *[(28,)] * len(THINGS)))
    address = reverse("correct_name", args=[meeting.code])
    confirming(clerk, address, {"was": THINGS[2], "now": "新建、改建幼儿园 3 所"})
    confirming(clerk, address, {"was": "安置房（二期）", "now": "安置房（三期）"})
    assert (listed(meeting)[2], listed(meeting)[9]) == ("新建、改建幼儿园 3 所", "安置房（三期）")
    assert correction_note(meeting).startswith("名称更正：新建、改建幼儿园 3 所，原误作“新建公办幼儿园2所”")


@pytest.mark.slow
def test_a_list_of_opinions_names_things_as_they_are(people):
    plan = running_review(people.insider, names=[TypedName(name) for name in THINGS[:3]])
    table = "\n".join(["评议对象,方式,日期,意见", *(f"{name},座谈,{day(0)},进度偏慢" for name in THINGS[:3])])
    reading = OpinionsImporter(people.insider, plan.code).read(table.encode())
    assert ([record.values["name"] for record in reading.records], reading.errors) == (THINGS[:3], [])


@pytest.mark.parametrize(("subjects", "line"), [("department", "县教育局 局长 胡军"), ("matter", "甲路改造　县交通局")])
def test_words_after_a_space_join_a_name_only_when_confirmed(clerk, subjects, line):
    names = "\n".join([line, "城乡 供水：水利局", *THINGS])
    scheme = next(key for key, preset in review_presets().items() if preset.subjects == subjects)
    for route, typed in {
        "hold_meeting": answers(subjects=subjects, reporting=names, evaluators=""),
        "start_review": {"scheme": scheme, "names": names, "meeting_on": day(90)},
    }.items():
        page = clerk.post(reverse(route), typed)
        assert page.content.decode().count("整行都是名称") == 1
        assert f"“{' '.join(line.split())}”整行都是名称" in page.content.decode()
        confirming(clerk, reverse(route), typed)
