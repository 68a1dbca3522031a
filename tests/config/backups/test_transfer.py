from typing import Any

import pytest
from django.test import Client

from config.backups import transfer
from evaluation.base.roster.models import Congress
from tests.voting.hall import make_poll
from voting.models.ballot import Ballot
from workflows.jobs.run import run_due
from workflows.jobs.sweeper import sweep


@pytest.mark.django_db
def test_a_table_with_a_composite_key_is_carried_by_its_columns(settings: Any, tmp_path: Any) -> None:
    settings.DATA_DIR = tmp_path
    question = make_poll().questions.order_by("number")[0]
    empty = transfer.checksum_of(Ballot, "default")
    Ballot.objects.create(question=question, tracker="A", grade=1)
    (row,) = transfer.rows(Ballot, "default")
    assert set(row) == {question.pk, "A", 1}
    assert (empty.rows, transfer.checksum_of(Ballot, "default").rows) == (0, 1)


@pytest.mark.django_db
def test_every_table_can_be_read() -> None:
    sums = {model._meta.label: transfer.checksum_of(model, "default") for model in transfer.tables()}
    assert "roster.Deputy" in sums
    assert "core.Notice" in sums


@pytest.mark.django_db
def test_a_new_site_is_empty_until_it_has_a_congress(client: Client) -> None:
    sweep(lambda _jobs: None)
    run_due()
    client.session.save()
    client.post("/sign-in/", {"username": "miao", "password": "too early"})
    assert transfer.occupied_tables("default") == []
    Congress.objects.create(code="qinghe", level="town")
    assert "roster_congress" in transfer.occupied_tables("default")
