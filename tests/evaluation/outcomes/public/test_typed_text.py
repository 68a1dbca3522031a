"""What users type stays text in feeds, calendars, pictures, mail headers and ZIP names."""

import io
import zipfile
from datetime import time
from xml.etree.ElementTree import fromstring

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from documents.characters import UNPRINTABLE
from evaluation.base.core.notices import announce
from evaluation.base.core.wording import format_message
from evaluation.base.roster.models import Department
from evaluation.outcomes.public.actions import approve_suggestion, switch_parts, write_article
from evaluation.outcomes.public.states import Part
from evaluation.work.station.actions.rota import announce_rota, plan_rota
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.actions.office import handle_again
from evaluation.work.suggestion.actions.raisers import rate, submit
from evaluation.work.suggestion.papers.suggestions import hand_over_files
from tests.factories import hand_over, make_department, make_station, make_suggestion
from workflows.notices.mail import message

TYPED = "甲\x0b乙\x01\x7f\ufffe<b>&"
ATOM = "{http://www.w3.org/2005/Atom}"


@pytest.mark.slow
def test_feeds_calendars_and_posters_carry_any_typed_text(people, signed_in) -> None:
    by, unit = people.insider, make_department(people.insider)
    switch_parts(congress=people.town, by=by, parts=Part.values)
    blank = dict.fromkeys(("issuer", "index_number", "document_number", "fulfils"), "")
    write_article(
        congress=people.town,
        by=by,
        kind="news",
        title=TYPED,
        text=TYPED,
        dated_on=None,
        in_force=True,
        is_public=True,
        **blank,
    )
    suggestion = submit(suggestion=make_suggestion(people.deputy, title=TYPED), by=people.deputy)
    hand_over(suggestion, by, unit)
    answer(suggestion=suggestion, by=unit, text=TYPED, contact="路平")
    rate(suggestion=suggestion, by=people.deputy, process="not", result="not", reason="没修")
    handle_again(suggestion=suggestion, by=by, reason="重办")
    answer(suggestion=suggestion, by=unit, text=TYPED, contact="路平")
    approve_suggestion(suggestion=suggestion, by=by)
    station = make_station(by, people.deputy_mandate, name=TYPED)
    day = {"first": timezone.localdate(), "begins": time(9), "ends": time(23, 59)}
    plan_rota(station=station, by=by, every="month", times=1, people=1, **day)
    announce_rota(station=station, by=by)

    ids = []
    for name in ("news_feed", "suggestions_feed", "receptions_feed"):
        feed = fromstring(Client().get(reverse(name, args=[people.town.code])).content)  # noqa: S314
        assert feed.findtext(f"{ATOM}author/{ATOM}name") == str(people.town)
        assert "甲 乙<b>&" in feed.findtext(f"{ATOM}entry/{ATOM}title")
        assert "甲<br>乙&lt;b&gt;&amp;" in feed.findtext(f"{ATOM}entry/{ATOM}summary")
        ids += [element.text for element in feed.iter(f"{ATOM}id")]
    assert len(set(ids)) == len(ids) == 7
    assert all(address.startswith("http://") for address in ids)

    calendar = Client().get(reverse("rota_file", args=[station.code])).text
    assert "SUMMARY:甲\\n乙<b>&" in calendar
    assert not UNPRINTABLE.search(calendar)
    poster = signed_in(by).get(reverse("station_poster_picture", args=[station.code, "svg"]))
    assert "甲 乙<b>&" in "".join(fromstring(poster.content).itertext())  # noqa: S314


def test_a_mail_has_one_line_as_its_subject_and_times_in_its_readers_language(people) -> None:
    (notice,) = announce(
        congress_id=people.town.pk,
        to=[people.deputy.user_id],
        key="k",
        text="%(title)s",
        facts={"title": f"{TYPED}\r\nBcc: x"},
    )
    mail = message(notice, "deputy@example.org")
    assert mail.subject == "甲 乙<b>& Bcc: x"
    assert "Bcc" not in mail.message()
    assert format_message("%(when)s", {"when": "2026-12-29T09:00"}).startswith("2026年12月29日")


@pytest.mark.slow
def test_each_unit_gets_one_safe_folder(people) -> None:
    suggestions = []
    for name in ("..", "..\\..\\局", "局", "监管局:食品科|A*?", "CON"):
        unit = make_department(people.insider)
        Department.objects.filter(pk=unit.department_id).update(name=name)
        submitted = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        suggestions.append(hand_over(submitted, people.insider, unit, number=submitted.pk))
    names = zipfile.ZipFile(io.BytesIO(hand_over_files(people.town, suggestions))).namelist()
    assert {name.rpartition("/")[0] for name in names} == {"_", "局（1）", "局（2）", "监管局_食品科_A", "_CON"}
