"""Whose report a file is: from its name, title and signature, and asked where that is not certain."""

import pytest

from evaluation.cycle.report.matching import Candidate, Doubt, match_file, match_files

PEOPLE = (
    Candidate(1, "张伟", ("石桥村", "第一代表小组")),
    Candidate(2, "张伟", ("柳湾小学", "第二代表小组")),
    Candidate(3, "张伟明"),
    Candidate(4, "唐小溪"),
    Candidate(5, "阿依古丽·买买提"),
    Candidate(6, "李𬀩"),
)
BODY = "一年来，我走访选民四十二户，和唐小溪代表一起视察三次，主张伟大事业从小事做起。"


@pytest.mark.parametrize(
    ("name", "text", "who"),
    [
        ("唐小溪述职报告.docx", "", 4),
        ("2026年述职报告（唐 小 溪）定稿.doc", BODY, 4),
        ("青禾镇人大代表唐小溪.docx", BODY, 4),
        ("述职报告.docx", f"述职报告\n唐　小　溪\n{BODY}", 4),
        ("新建文档(3).docx", f"述职报告\n{BODY}\n述职人：唐小溪\n2026年11月", 4),
        ("a.docx", f"我是青禾镇人大代表唐小溪，现在述职。\n{BODY}", 4),
        ("报告/张伟明.docx", BODY, 3),
        ("阿依古丽•买买提.docx", "", 5),
        ("李𬀩同志履职报告.wps", "", 6),
        ("张伟（石桥村）.docx", BODY, 1),
        ("张伟.docx", f"述职报告\n柳湾小学　张伟\n{BODY}", 2),
    ],
)
def test_a_file_finds_its_deputy(name: str, text: str, who: int) -> None:
    match = match_file(name, text, PEOPLE)
    assert (match.candidates, match.doubt) == ((who,), None)


@pytest.mark.parametrize(
    ("name", "text", "doubt", "among"),
    [
        ("述职报告.docx", "一年来走访选民。", Doubt.NO_NAME, ()),
        ("张伟.docx", BODY, Doubt.NAMESAKES, (1, 2)),
        ("述职报告.docx", BODY, Doubt.ONLY_MENTIONED, (4,)),
        ("唐小溪.docx", f"{BODY}\n述职人：张伟明", Doubt.CONTRADICTION, (3, 4)),
        ("唐小溪.docx", f"{BODY}\n述职人：王春生", Doubt.CONTRADICTION, (4,)),
        ("唐小溪、张伟明.docx", BODY, Doubt.SEVERAL, (3, 4)),
        ("唐小溪莲述职报告.docx", "", Doubt.ONLY_MENTIONED, (4,)),  # of another person, who is not on the list
    ],
)
def test_what_is_doubtful_is_asked(name: str, text: str, doubt: Doubt, among: tuple[int, ...]) -> None:
    match = match_file(name, text, PEOPLE)
    assert match.doubt == doubt
    assert set(among) <= set(match.candidates)


def test_two_files_of_one_deputy_are_both_asked_about() -> None:
    found = match_files([("唐小溪.docx", ""), ("唐小溪（改）.docx", ""), ("张伟明.docx", "")], PEOPLE)
    assert [match.doubt for match in found] == [Doubt.TWO_FILES, Doubt.TWO_FILES, None]
