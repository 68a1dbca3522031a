import re
from datetime import date
from functools import cache

import polib
import pytest
from django.utils.formats import date_format, get_format
from django.utils.translation import gettext, ngettext, npgettext, override, pgettext

from config.catalogues import catalogues, messages_about_subjects
from documents.facts import PAPERS, OfRound
from documents.speaking import in_chinese, plain_language, speaking_of
from documents.vocabulary import _tables, other_subjects, reword
from documents.wording import wording
from tests.evaluation.review.words import about_deputies

OF_A_PLAN = [kind for kind, facts in PAPERS.items() if issubclass(facts, OfRound) or kind == "archive_index"]
PLACEHOLDER = re.compile(r"\{\{[^{}]*\}\}")


@pytest.mark.parametrize(
    ("subjects", "never"), [("department", "代表|述职"), ("matter", "代表|述职"), ("official", "代表")]
)
def test_no_branch_of_any_paper_calls_another_subject_a_deputy(subjects, never):
    left = {kind: about_deputies(PLACEHOLDER.sub("", wording(kind, subjects)), never) for kind in OF_A_PLAN}
    assert {kind: places for kind, places in left.items() if places} == {}


def test_every_phrase_for_a_paper_still_stands_in_it():
    """A sentence that was edited would otherwise be reworded word by word."""
    papers = {kind: phrases for kind, phrases in _tables()["papers"].items() if kind in PAPERS}
    gone = [phrase for kind, phrases in papers.items() for phrase in phrases if phrase not in wording(kind)]
    assert gone == []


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
def shown():
    return messages_about_subjects(catalogues())


@cache
def entries():
    return [entry for file in catalogues() for entry in polib.pofile(str(file))]


def test_a_table_has_wider_columns_for_long_names():
    assert "[table 9 25 66" in "".join(map(wording, OF_A_PLAN))
    assert "[table 9 25 66" not in "".join(wording(kind, "department") for kind in OF_A_PLAN)
