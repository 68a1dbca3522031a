"""What a final version is warned of, and what is only shown as a change."""

import re

import pytest

from documents.facts import KINDS
from documents.finals import MAX_FILES, changed_lines, check, lines_of_draft, read_upload
from documents.finals.reading import UnfitUpload
from documents.papers import render
from documents.samples import sample
from documents.sandbox.limits import MAX_FILE
from evaluation.cycle.archive.comparing.uploads import CERTIFIED, TITLES

NAMES = {"苏晚亭", "欧阳𠮷", "陈㛃", "罗春生", "唐小溪"}
PDF, JPEG = b"%PDF-1.4\n", b"\xff\xd8\xff\xe0"


def text_of(kind):
    return "\n".join(lines_of_draft(render(sample(kind, "town"))))


def checked(draft, final):
    grades = ("优秀", "称职", "基本称职", "不称职")
    return check(draft.split("\n"), final.split("\n"), names=NAMES, grades=grades, certified=True, titles=TITLES)


@pytest.mark.parametrize(
    ("old", "new", "warning"),
    [
        ("现将有关情况报告如下", "现报告如下，请审议", ""),
        ("特此报告。", "下一步将在3个月内开展“回头看”。\n特此报告。", ""),
        ("2026年12月8日", "2026年12月18日", ""),
        ("到会121人次。", "到会１２１ 人次；", ""),
        ("接受评议。现将", "接受评议，现将", ""),
        ("收回119张", "收回120张", "figures"),
        ("收回119张，其中有效票118张", "收回118张，其中有效票119张", "figures"),
        ("，其中有效票118张", "", "figures"),
        ("\t20\t7\t", "\t7\t20\t", "figures"),
        ("\t1\t称职\t", "\t1\t不称职\t", "figures"),
        ("\t优秀\t称职\t", "\t称职\t优秀\t", "figures"),
        ("特此报告。", "苏晚亭被评为不称职。", "figures"),
        ("罗春生", "罗春升", "names_missing"),
        ("特此报告。", "唐小溪列席。", "names_added"),
        ("关于2026年", "关于2025年", "other_year"),
    ],
)
def test_only_figures_grades_names_and_the_year_are_warned_of(old, new, warning):
    draft = text_of("presidium_report")
    final = draft.replace(old, new, 1)
    checks = checked(draft, final)
    warned = [name for name in ("figures", "names_missing", "names_added", "other_year") if getattr(checks, name)]
    assert (final != draft, warned, checks.other_paper) == (True, [warning] if warning else [], False)


@pytest.mark.parametrize("kind", sorted(CERTIFIED))
def test_each_count_of_each_certified_paper_is_watched(kind):
    draft = text_of(kind)
    assert not checked(draft, draft)
    for figure in re.finditer(r"(?<![\d.])\d+(?=[票张人])|(?<=\t)\d+(?=\t)", draft):
        changed = f"{draft[: figure.start()]}{int(figure[0]) + 1}{draft[figure.end() :]}"
        assert checked(draft, changed).figures, draft[max(figure.start() - 20, 0) : figure.end() + 5]


def test_exchanged_names_and_other_papers_are_noticed():
    draft = text_of("result_sheet")
    assert checked(draft, draft.replace("苏晚亭", "_").replace("欧阳𠮷", "苏晚亭").replace("_", "欧阳𠮷")).figures
    for kind, other in (("result_sheet", "tally_sheet"), ("meeting_record", "meeting_summary"), ("agenda", "ballot")):
        assert checked(text_of(kind), text_of(other)).other_paper, KINDS[other].name


def test_a_change_is_shown_within_its_paragraph():
    lines, count = changed_lines(["标题", "收回119张，有效118张。", "落款"], ["标 题", "收回120张，有效118张。"])
    assert count == 2
    assert lines == [
        [("same", "收回"), ("removed", "119"), ("added", "120"), ("same", "张，有效118张。")],
        [("removed", "落款")],
    ]


def test_files_are_known_by_content_within_the_limits():
    upload = read_upload([("1.docx", PDF), ("2", JPEG)] * (MAX_FILES // 2))
    assert (upload.files[:2], upload.lines) == ((("pdf", PDF), ("jpg", JPEG)), None)
    largest = PDF.ljust(MAX_FILE)
    assert read_upload([("a.pdf", largest)])
    for files in (
        [],
        [("a.pdf", b"")],
        [("a.pdf", b"MZ\0\0")],
        [("a.csv", "定稿".encode())],
        [("a.pdf", PDF), ("b.docx", b"PK\3\4")],
        [("a.jpg", JPEG)] * (MAX_FILES + 1),
        [("a.pdf", largest + b" ")],
        [("a.pdf", largest)] * 3,
    ):
        with pytest.raises(UnfitUpload):
            read_upload(files)
