import os
import re
from datetime import date
from functools import cache
from pathlib import Path

import polib
import pytest
from django.utils.formats import date_format, get_format
from django.utils.translation import gettext, ngettext, npgettext, override, pgettext

from config.catalogues import catalogues
from documents.facts import PAPERS, OfRound
from documents.speaking import in_chinese, plain_language, speaking_of
from documents.vocabulary import other_subjects, reword
from documents.wording import wording
from evaluation.cycle.opinion.forms import ListForm
from evaluation.cycle.opinion.sheets.columns import OPINIONS
from tests.documents.reworded import as_golden_text, dead_phrases, shown
from tests.evaluation.cycle.review.words import about_deputies

OF_A_PLAN = [kind for kind, facts in PAPERS.items() if issubclass(facts, OfRound) or kind == "archive_index"]
PLACEHOLDER = re.compile(r"\{\{[^{}]*\}\}")
FOR_DEPUTIES = re.compile(r"\{\{\?评议代表\}\}.*?\{\{/评议代表\}\}", re.DOTALL)
WIDTHS = re.compile(r"^\[table [\d ]+", re.MULTILINE)
REWORDED = Path(__file__).parents[1] / "golden" / "reworded"


def test_no_branch_of_any_paper_has_a_word_that_differs_with_the_subjects():
    fixed = {kind: PLACEHOLDER.sub("", FOR_DEPUTIES.sub("", wording(kind))) for kind in OF_A_PLAN}
    left = {kind: about_deputies(text, "代表|述职|测评") for kind, text in fixed.items()}
    assert {kind: places for kind, places in left.items() if places} == {}


@pytest.mark.parametrize("subjects", other_subjects())
def test_the_source_of_a_wording_is_the_same_for_all_subjects(subjects):
    for kind in PAPERS:
        assert WIDTHS.sub("", wording(kind, subjects)) == WIDTHS.sub("", wording(kind)), kind


@pytest.mark.slow
def test_every_phrase_matches_something():
    assert dead_phrases() == []


@pytest.mark.parametrize("language", ["zh", "en"])
def test_reworded_messages_say_what_was_read(language):
    """After a deliberate change: GOLDEN_WRITE=1 pytest tests/documents/test_vocabulary.py, and read the difference."""
    kept, said = REWORDED / f"{language}.txt", as_golden_text(language)
    if os.environ.get("GOLDEN_WRITE"):
        kept.write_text(said, encoding="utf-8")
    assert said.splitlines() == kept.read_text(encoding="utf-8").splitlines()


@pytest.mark.parametrize("subjects", ["deputy", *other_subjects()])
@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_the_opinion_import_reads_the_columns_that_its_page_asks_for(language, subjects):
    with override(language), speaking_of(subjects):
        asked = re.findall("[一-龥]+", re.split("[:：]", str(ListForm.base_fields["file"].help_text))[1])[:4]
    assert [[word in column.words for column in OPINIONS.columns].count(True) for word in asked] == [1] * 4


def test_a_role_keeps_its_name():
    with speaking_of("department"):
        assert gettext("Switch to deputy role") == "切换到代表身份"


def test_placeholders_and_other_deputies_stay():
    text = "{{述职代表}}%(deputy)s：每名代表听取人大代表和选民代表的意见"
    assert reword(text, "department") == "{{述职代表}}%(deputy)s：每个单位听取人大代表和选民代表的意见"


def test_messages_are_reworded_in_both_languages_and_only_inside():
    with speaking_of("department"):
        assert gettext("Duty report") == "工作报告"
    with override("en"), speaking_of("department"):
        assert gettext("Duty report") == "Work report"
        with in_chinese():
            assert gettext("Duty report") == "工作报告"
    assert gettext("Duty report") == "述职报告"


@pytest.mark.parametrize("subjects", other_subjects())
@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_every_message_is_reworded_and_nothing_else_changes(language, subjects):
    def messages():
        for entry in entries():
            key = entry.msgctxt, entry.msgid
            if not entry.msgid_plural:
                yield key, pgettext(*key) if entry.msgctxt else gettext(entry.msgid)
                continue
            context = [entry.msgctxt] if entry.msgctxt else []
            for count in (1, 2):
                yield key, (npgettext if context else ngettext)(*context, entry.msgid, entry.msgid_plural, count)

    def others():
        required = gettext("This field is required.")  # Django's own
        return required, date_format(date(2026, 3, 5)), get_format("DATE_INPUT_FORMATS"), plain_language()

    reworded = {(message.context, message.id[0] if message.pluralizable else message.id) for message in shown()}
    with override(language):
        expected = [reword(text, subjects) if key in reworded else text for key, text in messages()]
        unchanged = others()
        with speaking_of(subjects):
            assert [text for _key, text in messages()] == expected
            assert others() == unchanged


@cache
def entries():
    return [entry for file in catalogues() for entry in polib.pofile(str(file))]


def test_a_table_has_wider_columns_for_long_names():
    assert "[table 9 25 66" in "".join(map(wording, OF_A_PLAN))
    assert "[table 9 25 66" not in "".join(wording(kind, "department") for kind in OF_A_PLAN)
