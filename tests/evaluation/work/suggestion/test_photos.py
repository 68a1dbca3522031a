"""Photographs of the matter, and of what was promised and done."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.timezone import localdate
from PIL import Image

from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.raisers import rate, submit
from evaluation.work.suggestion.models import Suggestion
from tests.factories import hand_over, make_department
from tests.people import People


def photograph() -> SimpleUploadedFile:
    out = BytesIO()
    Image.new("RGB", (2400, 1200), "red").save(out, "JPEG", comment=b"SecretPhone")
    return SimpleUploadedFile("IMG_1.jpg", out.getvalue(), "image/jpeg")


@pytest.mark.slow
def test_photographs_stand_with_the_suggestion_and_with_the_kept_promise(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    deputy, roads = signed_in(people.deputy), make_department(people.insider)
    text = {"kind": "suggestion", "title": "关于路灯的建议", "situation": "路灯坏了七盏。", "proposal": "请更换。"}
    refused = deputy.post(
        reverse("write_suggestion"), text | {"photos": SimpleUploadedFile("a.jpg", b"%PDF", "image/jpeg")}
    )
    assert refused.status_code == 422
    assert "路灯坏了七盏。" in refused.content.decode(), "what was typed is still there"
    assert not Suggestion.objects.exists()
    deputy.post(reverse("write_suggestion"), text | {"photos": photograph()})
    one = Suggestion.objects.get()
    one = hand_over(submit(suggestion=one, by=people.deputy), people.insider, roads)
    one = answer(
        suggestion=one,
        by=roads,
        text="将更换。",
        contact="路平",
        answer_class="planned",
        promise="更换七盏路灯",
        due_on=localdate() + timedelta(days=9),
    )
    rate(suggestion=one, by=people.deputy, process="satisfied", result="satisfied")
    done = {"text": "已更换。", "photos": photograph()}
    assert signed_in(roads).post(reverse("move_suggestion", args=[one.code, "keep"]), done).status_code == 302

    first, last = one.photos.all()
    assert (first.promise, last.promise) == (None, one.promises.get())
    page = deputy.get(reverse("suggestion", args=[one.code])).content.decode()
    for photo in (first, last):
        address = reverse("suggestion_photo", args=[one.code, photo.pk])
        assert address in page
        shown = b"".join(deputy.get(address))
        assert b"SecretPhone" not in shown
        assert Image.open(BytesIO(shown)).size == (1600, 800)
        assert signed_in(people.strange_deputy).get(address).status_code == 404
