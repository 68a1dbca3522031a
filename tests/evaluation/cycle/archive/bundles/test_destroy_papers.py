"""When papers may be destroyed, by whom, and what is kept of them."""

import io
from collections.abc import Callable
from datetime import date
from typing import Any

import pytest
import time_machine
from django.db import transaction
from django.test import Client
from django.urls import reverse
from openpyxl import load_workbook

from documents.bundle import RETAINED
from evaluation.base.core.errors import ReasonMissing
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.bundles.retention import RetainedMaterial
from evaluation.cycle.archive.errors import (
    TooEarly,
    WitnessNeeded,
)
from evaluation.cycle.archive.models import Destruction, Paper
from evaluation.cycle.plan.models import Assessment
from tests.people import People

SignIn = Callable[[Membership], Client]
BASES_ZH = "系统默认；未取自方案原文"


@pytest.fixture
def finished(finished: Assessment, people: People, signed_in: SignIn) -> Assessment:
    """With a notice that was printed."""
    assert signed_in(people.insider).get(reverse("paper", args=[finished.plan.code, "mobilisation"])).status_code == 200
    return finished


@pytest.mark.slow
def test_the_years_of_the_plan_decide_when_papers_may_be_destroyed(finished: Assessment, people: People) -> None:
    plan = finished.plan
    plan.parameters["retention"]["value"]["notice"] = 3
    plan.save()
    file_papers(plan=plan, by=people.insider, pdf=False)

    def destroy() -> Destruction:
        who = {"witness": people.presidium, "by": people.insider}
        return destroy_material(plan=plan, retention_class="notice", reason="期满", **who)

    with time_machine.travel(date(2029, 12, 31)), pytest.raises(TooEarly):
        destroy()
    with time_machine.travel(date(2030, 1, 1)):
        assert destroy().what


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_files_stay_when_their_destruction_fails(finished: Assessment, people: People) -> None:
    file_papers(plan=finished.plan, by=people.insider, pdf=False)

    def fail() -> None:
        with transaction.atomic():
            destroy_material(
                plan=finished.plan, retention_class="notice", reason="期满", witness=people.presidium, by=people.insider
            )
            raise RuntimeError

    with time_machine.travel(date(2037, 1, 1)), pytest.raises(RuntimeError):
        fail()
    assert all(paper.file.storage.exists(paper.file.name) for paper in Paper.objects.all())


@pytest.mark.slow
def test_destruction_waits_for_its_year_and_a_witness(finished: Assessment, people: People) -> None:
    file_papers(plan=finished.plan, by=people.insider, pdf=False)

    def destroy(kind: str, witness: Membership, reason: str = "保管期满") -> Destruction:
        return destroy_material(
            plan=finished.plan, retention_class=kind, reason=reason, witness=witness, by=people.insider
        )

    with time_machine.travel(date(2036, 12, 31)), pytest.raises(TooEarly):
        destroy("notice", people.presidium)
    with time_machine.travel(date(2037, 1, 1)):
        for witness in (people.insider, people.stranger):
            with pytest.raises(WitnessNeeded):
                destroy("notice", witness)
        with pytest.raises(ReasonMissing):
            destroy("notice", people.presidium, " ")
        with pytest.raises(TooEarly):
            destroy("plan", people.presidium)
        gone = destroy("notice", people.presidium)
    assert "动员部署通知.docx" in gone.what
    assert not Paper.objects.filter(kind="mobilisation_notice").exists()
    assert Paper.objects.filter(kind="duty_report").exists()


@pytest.mark.slow
def test_what_may_be_destroyed_when(finished: Assessment, people: People, signed_in: SignIn, settings: Any) -> None:
    settings.PASSWORD_MAX_AGE_DAYS = 9999  # it is about papers of ten years ago
    file_papers(plan=finished.plan, by=people.insider, pdf=False)

    def lines() -> dict[str, tuple[object, ...]]:
        answer = signed_in(people.insider).get(reverse("retention"), {"format": "xlsx"})
        sheet = load_workbook(io.BytesIO(answer.content)).worksheets[0]
        return {str(row[0]): row for row in sheet.iter_rows(values_only=True)}

    notices = RETAINED["notice"]
    with time_machine.travel(date(2036, 12, 31)):
        assert "现在可以销毁" not in signed_in(people.presidium).get(reverse("retention")).content.decode()
    with time_machine.travel(date(2037, 1, 1)):
        assert "现在可以销毁" in signed_in(people.presidium).get(reverse("retention")).content.decode()
        assert lines()[notices][2:6] == (10, BASES_ZH, 1, 2037)
        destroy_material(
            plan=finished.plan, retention_class="notice", reason="期满", witness=people.presidium, by=people.insider
        )
        gone = lines()[notices]
    assert gone[4] == 0
    assert str(gone[6]).startswith("2037-01-01")
    assert gone[9] == "期满"
    assert lines()[RETAINED["plan"]][5] is None


@pytest.mark.parametrize(
    ("today", "is_due"), [(date(2036, 12, 31), False), (date(2037, 1, 1), True), (date(2038, 1, 1), True)]
)
def test_destruction_is_offered_from_the_first_day_of_its_year(today, is_due):
    assert RetainedMaterial(None, None, files=1, first=2037, destroyed=None, today=today).due is is_due
