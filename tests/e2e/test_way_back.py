"""A clerk presses the wrong button, and puts it right from the page on which she sees it."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.outcomes.appraisal.actions.appraising import begin_appraisal
from evaluation.outcomes.appraisal.models import Appraisal
from evaluation.work.suggestion.actions.office import treat_as_letter
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import make_suggestion


@pytest.mark.parametrize("screen", ["desk", "phone"])
def test_a_wrong_step_is_taken_back_and_a_wrong_appraisal_deleted(people, desk, phone, screen):
    suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    treat_as_letter(suggestion=suggestion, reason="不属于建议", by=people.insider)
    wrong = begin_appraisal(congress=people.town, year=timezone.localdate().year, scheme="rongchang", by=people.insider)
    clerk = (desk if screen == "desk" else phone)(people.insider)

    clerk.opens(reverse("suggestion", args=[suggestion.code])).presses("撤销上一步").sees("将撤销的步骤")
    clerk.writes("理由", "点错了按钮").presses("撤销上一步").sees("（已撤销）").sees("点错了按钮")
    suggestion.refresh_from_db()
    assert suggestion.state == "submitted"

    clerk.opens(reverse("appraisal", args=[wrong.code])).presses("删除考核").presses("删除考核")
    assert not Appraisal.objects.exists()
