"""Several handled together, key ones with their supervisor, and who may read what."""

import pytest

from documents.papers import render
from evaluation.base.core.models import Notice
from evaluation.work.duty.queries import verified
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import accept, confine, merge, name_key, publish
from evaluation.work.suggestion.actions.raisers import rate, submit, withdraw
from evaluation.work.suggestion.errors import NotNow, NotTogether
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.papers.suggestions import suggestion_reply, suggestion_sheet
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.states import State
from evaluation.work.suggestion.wording import CONFINED
from tests.factories import hand_over, make_department, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import People


@pytest.mark.slow
def test_a_paper_says_when_its_text_was_not_entered(people: People) -> None:
    roads = make_department(people.insider)
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    suggestion = hand_over(suggestion, people.insider, roads, number=1)
    suggestion = answer(suggestion=suggestion, by=roads, text="已换。", contact="路平", answer_class="solved")
    suggestion.replies.update(text="", contact="")  # as a list of suggestions leaves them
    suggestion.situation = suggestion.proposal = ""
    for paper in (suggestion_reply(suggestion), suggestion_sheet(suggestion)):
        text = "".join(lines_of(render(paper)))
        assert "正文未录入" in text
        assert "联系人和电话" not in text


@pytest.mark.slow
def test_whoever_signed_a_merged_suggestion_is_answered_and_rates(people: People) -> None:
    roads = make_department(people.insider)
    main = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    main = hand_over(main, people.insider, roads, number=1)
    second = submit(suggestion=make_suggestion(people.other_deputy), by=people.other_deputy)
    second = accept(suggestion=second, series=main.series, number=2, by=people.insider)
    with pytest.raises(NotTogether):
        merge(suggestion=second, into=2, by=people.insider)
    second = merge(suggestion=second, into=1, by=people.insider)
    assert (second.state, second.merged_into_id) == (State.MERGED, main.pk)

    main = answer(suggestion=main, by=roads, text="已更换。", contact="路平", answer_class="solved")
    letter = suggestion_reply(second)
    assert letter is not None
    assert (letter.suggestion_number, letter.answer) == ("2", ("已更换。",))
    good = {"process": "satisfied", "result": "satisfied"}
    assert rate(suggestion=main, by=people.deputy, **good).state == State.ANSWERED
    assert rate(suggestion=main, by=people.other_deputy, **good).state == State.SOLVED


def test_a_key_suggestion_has_a_supervisor_and_counts_for_its_deputy(people: People) -> None:
    key = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    key = hand_over(key, people.insider, make_department(people.insider))
    key = name_key(suggestion=key, supervision="chair", supervisor="祝溪", by=people.insider)
    day = key.accepted_on
    assert day
    assert {fact.kind for fact in verified(people.town, day, day)} == {"suggestion", "key_suggestion"}
    withdraw(suggestion=key, by=people.insider)
    assert not list(verified(people.town, day, day))


@pytest.mark.slow
def test_what_is_confidential_is_not_published(people: People) -> None:
    roads = make_department(people.insider)
    one = hand_over(submit(suggestion=make_suggestion(people.deputy), by=people.deputy), people.insider, roads)
    one = answer(suggestion=one, by=roads, text="已更换。", contact="路平", answer_class="solved")
    one = confine(suggestion=one, is_confidential=True, by=people.insider)
    assert not visible_to(people.presidium).exists()
    assert Notice.objects.filter(text=CONFINED).count() == 2, "the deputy and the department"
    with pytest.raises(NotNow):
        publish(suggestion=one, by=people.insider)
    one = confine(suggestion=one, is_confidential=False, by=people.insider)
    assert publish(suggestion=one, by=people.insider).published_on
    assert Suggestion.objects.get().state == State.ANSWERED
