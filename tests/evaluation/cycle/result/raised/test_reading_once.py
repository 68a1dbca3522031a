"""What many deputies or many parts of a page share is read once."""

from unittest.mock import Mock, patch

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from evaluation.base.core.models import AuditEvent
from evaluation.base.core.signals import event_logged
from evaluation.cycle.archive import catalogue
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.proceedings.paper_facts import reporting
from evaluation.cycle.opinion.closing import close_all
from evaluation.cycle.opinion.transitions import CLOSE
from evaluation.cycle.result.tally.doubts import rated_poorly
from tests.evaluation.cycle.result.raised.town import Town
from tests.loading import rows_loaded

pytestmark = pytest.mark.slow


@pytest.fixture
def town(people, signed_in):
    return Town(people, signed_in)


def test_closing_all_collections_logs_each_and_is_followed_once(town):
    receiver = Mock()
    event_logged.connect(receiver)
    close_all([town.tang, town.other], town.by)
    event_logged.disconnect(receiver)
    assert [call.kwargs["targets"] for call in receiver.call_args_list] == [[town.tang, town.other]]
    assert AuditEvent.objects.filter(action=CLOSE.name).count() == 2


def test_a_letter_reads_no_other_deputys_turn(town):
    town.meets()
    with rows_loaded() as loaded:
        town.facts(town.tang)
    assert loaded[AgendaItem] == 1


def test_all_letters_together_ask_once_for_the_steps_of_their_meeting(town, signed_in):
    clerk = signed_in(town.meets().by)
    with CaptureQueriesContext(connection) as asked:
        assert clerk.get(reverse("papers_of_kind", args=[town.plan.code, "feedback_letter"])).status_code == 200
    assert sum(query["sql"].startswith('SELECT "meeting_stepdone"') for query in asked) == 1


def test_the_rows_of_an_agenda_and_a_tallys_poor_results_cost_no_query_for_each_deputy(town, django_assert_num_queries):
    meeting = town.meets().plan.meetings.select_related("plan").get()
    tally = meeting.tallies.get()
    with django_assert_num_queries(1):
        assert all(row.group for row in reporting(meeting))
    with django_assert_num_queries(2):
        assert rated_poorly(tally) == set()


def test_the_page_of_a_letter_gathers_its_facts_once(town, signed_in):
    clerk = signed_in(town.meets().by)
    with patch.object(catalogue, "presidium_report", wraps=catalogue.presidium_report) as gathered:
        assert clerk.get(reverse("letter", args=[town.plan.code, "upward"])).status_code == 200
    assert gathered.call_count == 1
