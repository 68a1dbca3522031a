"""A paper is drawn on the page from the file of its download, in a frame that can reach nothing."""

import base64
import hashlib

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.cycle.archive.models import KeptCopy, Paper
from tests.architecture.private_facts.crawling import DRAWN_FILE
from tests.architecture.reading import Page
from tests.architecture.test_templates import FRAME_LIBRARIES
from tests.factories import make_assessment, make_plan
from tests.people import sign_in

PUBLISHED = {  # docx-preview 0.4.1 and JSZip 3.10.2, as their makers publish them
    "docx-preview.min.js": "c4a133c65a112799e35b143c572dfff9e923a3bf39b5fd3b07a06aa0f8f530c2",
    "jszip.min.js": "7f839b2d4688b845c105ebf5d2f9803075f91ea0fe72bdaac176c3a04dd3d2c1",
}


@pytest.fixture
def plan(people):
    plan = make_plan(people.town)
    make_assessment(plan, people.deputy_mandate)
    return plan


def drawn_file(answer):
    return base64.b64decode(DRAWN_FILE.search(answer.content)[1])


def standing(client, plan):
    root = Page("/", client.get(reverse("list_papers", args=[plan.code]), {"paper": "plan"}).text).root
    return root.xpath("string(//li[@aria-current]//span[starts-with(@class, 'state')])")


def test_the_libraries_are_unchanged():
    shipped = {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in FRAME_LIBRARIES.glob("*.js")}
    assert shipped == PUBLISHED


@pytest.mark.slow
def test_viewing_draws_the_download_and_keeps_nothing(people, plan):
    clerk = sign_in(people.insider)
    frame = clerk.get(reverse("view_paper", args=[plan.code, "plan"]))
    assert (KeptCopy.objects.count(), Paper.objects.count()) == (0, 0)
    assert drawn_file(frame) == clerk.get(reverse("paper", args=[plan.code, "plan"])).getvalue()
    assert frame["Content-Security-Policy"].startswith("sandbox allow-scripts; default-src 'none'; script-src 'self';")
    pages = (clerk.get(reverse(name, args=[plan.code])) for name in ("list_papers", "plan"))
    assert ["frame-src 'self'" in page["Content-Security-Policy"] for page in pages] == [True, False]


@pytest.mark.slow
def test_a_plan_that_was_given_out_is_drawn_from_its_copy_until_it_is_corrected(people, plan):
    clerk, view = sign_in(people.insider), reverse("view_paper", args=[plan.code, "plan"])
    first = drawn_file(clerk.get(view))
    assert standing(clerk, plan) == "草稿"
    clerk.post(reverse("give_out", args=[plan.code, "plan"]))
    Congress.objects.filter(pk=people.town.pk).update(name="金穗镇人大")
    make_assessment(plan, people.other_mandate)
    copy = KeptCopy.objects.get()
    assert standing(clerk, plan) == "已发出"
    assert drawn_file(clerk.get(view)) == drawn_file(clerk.get(reverse("view_kept_copy", args=[copy.code]))) == first
    clerk.post(reverse("correct_copy", args=[copy.code]))
    assert (standing(clerk, plan), drawn_file(clerk.get(view)) == first) == ("已更正", False)
