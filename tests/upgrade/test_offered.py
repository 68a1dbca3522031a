"""What a release offered to its users is still there. `offered.py` says how a release is recorded."""

import runpy

import pytest

from config.background.settings import QUEUES
from config.celery import app as celery_app
from tests.once import ROOT
from tests.upgrade.offered import offered
from tests.upgrade.stored import RELEASES
from workflows.jobs import registry

pytestmark = pytest.mark.gate


@pytest.mark.parametrize("recorded", sorted(RELEASES.glob("*/offered.txt")), ids=lambda file: file.parent.name)
def test_all_that_a_release_offered_is_there(recorded):
    lines = set(recorded.read_text("utf-8").splitlines())
    kinds = {line.split()[0] for line in lines}
    assert kinds == {"route", "command", "flag", "choice", "setting", "make", "program", "placeholder"}
    gone = sorted(lines - offered(ROOT))
    assert not gone, "Keep these, or take them off the list and give the upgrade step in the changelog."


def test_a_worker_that_names_no_queues_takes_all():
    queues = celery_app.amqp.queues.consume_from
    assert set(queues) == set(QUEUES) >= {"sweep", registry.URGENT, registry.BULK, registry.OUTGOING}
    assert all(queue.exchange.name == queue.routing_key == name for name, queue in queues.items())


def test_the_first_name_of_the_lease_is_read(monkeypatch):
    monkeypatch.delenv("JOB_LEASE_SECONDS", raising=False)
    monkeypatch.setenv("ERRAND_LEASE_SECONDS", "7")
    assert runpy.run_path(str(ROOT / "config/settings.py"))["JOB_LEASE_SECONDS"] == 7
