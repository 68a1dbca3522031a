"""A count has no heading of its own, and what the office chose is worded once."""

from dataclasses import replace

import pytest

from documents.samples import sample
from documents.statements.feedback import opinions
from documents.statements.parts import numbered
from documents.statements.substance import Cited, examples
from evaluation.cycle.meeting.attendees.guests import guests_in


def test_a_part_that_only_gives_a_count_joins_what_stands_before_it():
    parts = [("甲", "到会25人。"), ("乙", "逐一述职。"), ("丙", "共提出问题1项。"), ("丁", "安排其余6名代表述职。")]
    assert [(row.heading, row.paragraphs) for row in numbered(parts)] == [
        ((), ("到会25人。",)),
        (("一、乙",), ("逐一述职。", "共提出问题1项。")),
        (("二、丁",), ("安排其余6名代表述职。",)),
    ]


def test_a_voters_words_keep_their_heading_although_they_end_in_a_count():
    letter = replace(sample("feedback_letter", "town"), praise=("办事认真",), problems=("村里缺医生1名",))
    *_others, last = opinions(letter)
    assert (last.heading[0][2:], last.paragraphs) == ("选民提出的问题和建议", ("村里缺医生1名。",))


def test_an_example_names_its_deputy_once():
    cited = [Cited("陈立新", "建成市场。"), Cited("许丽娟", "今年，许丽娟走访了6所学校"), Cited("孙建平", "", "走访少")]
    assert examples(sample("agenda").round, cited) == "陈立新代表建成市场。今年，许丽娟走访了6所学校。"


@pytest.mark.parametrize(
    ("passages", "quoted"),
    [
        (["今年我推动修通了通村公路3.2公里。"], "“今年我推动修通了通村公路3.2公里。”"),
        (["我母亲住院期间，我也没有缺席会议"], "“我母亲住院期间，我也没有缺席会议”。"),
        (["村民老周说：“路通了。我出门方便了！”"], "“村民老周说：‘路通了。我出门方便了！’”"),
        (["我修了桥。", "走访46户；"], "“我修了桥。”“走访46户”。"),
    ],
)
def test_a_marked_passage_is_quoted_word_for_word_with_the_deputys_name(passages, quoted):
    cited = [Cited("白玉山", example_passages=tuple(passages))]
    assert examples(sample("agenda").round, cited) == f"白玉山代表在述职报告中说：{quoted}"


@pytest.mark.parametrize(
    ("line", "guests"),
    [
        ("陆文彬 市人大常委会副主任", [("陆文彬", "市人大常委会副主任", False)]),
        ("县委副书记：夏清和", [("夏清和", "县委副书记", False)]),
        ("乔　本 记者", [("乔本", "记者", False)]),
        ("陆文彬、夏清和", [("陆文彬", "", False), ("夏清和", "", False)]),
        ("阿依古丽：妇联主席", [("阿依古丽", "妇联主席", False)]),
        ("阿依古丽·买买提", [("阿依古丽·买买提", "", False)]),
        ("县委领导", [("县委领导", "", True)]),
        ("部分国、省、市、县代表", [("部分国、省、市、县代表", "", True)]),
    ],
)
def test_a_line_of_guests_is_a_person_or_a_body(line, guests):
    assert [(guest.name, guest.title, guest.is_body) for guest in guests_in(line)] == guests
