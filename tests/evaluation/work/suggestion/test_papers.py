"""The papers of a suggestion say what its page says."""

from collections.abc import Callable
from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.actions import departments, office, raisers
from tests.factories import department_of, hand_over, make_department, make_suggestion
from tests.golden.reading_back import lines_of
from tests.people import People


@pytest.mark.slow
def test_an_answer_names_its_promise_and_the_list_its_last_day(
    people: People, signed_in: Callable[[Membership], Client]
) -> None:
    with time_machine.travel("2026-03-02 09:00+08:00"):
        roads, power = make_department(people.insider), make_department(people.insider, "供电所", "电安")
        waits = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        office.accept(suggestion=waits, series="十五届人大三次会议", number=7, by=people.insider)
        lead, other = department_of(roads), department_of(power)
        office.hand_over(suggestion=waits, lead=lead, others=[other], by=people.insider)
        client = signed_in(people.insider)
        listed = lines_of(client.get(reverse("hand_over_list")).content)
        assert any("唐小溪 | 交通运输局 | 供电所 | 2026年6月2日" in line for line in listed)

        package = ZipFile(BytesIO(client.get(reverse("hand_over_files")).content))
        assert package.namelist() == ["交通运输局/00-交办清单.docx", "交通运输局/007-关于修复柳湾村路灯的建议.docx"]

        page = reverse("suggestion_paper", args=[waits.code, "reply"])
        assert client.get(page).status_code == 404, "nothing was answered yet"
        reminder = reverse("suggestion_paper", args=[waits.code, "reminder"])
        assert any("答复期限为2026年6月2日。" in line for line in lines_of(client.get(reminder).content))
        assert signed_in(people.deputy).get(reminder).status_code == 403, "the office signs it"
        departments.receive(suggestion=waits, by=roads)
        departments.answer(
            suggestion=waits,
            by=roads,
            text="已到现场查看。\n\n将更换线路。",
            contact="路平",
            answer_class="planned",
            promise="更换七盏路灯",
            due_on=date(2026, 5, 29),
        )
        said = lines_of(client.get(page).content)
        assert said[:2] == ["B类", "关于十五届人大三次会议第7号建议的答复"]
        assert "承诺事项：更换七盏路灯，2026年5月29日前完成。" in said
        assert "交通运输局" in said
        waits.replies.update(document_number="青交发〔2026〕8号")
        said = lines_of(client.get(page).content)
        assert said[:3] == ["B类", "交通运输局文件", "青交发〔2026〕8号"], "the department's own letterhead"


@pytest.mark.slow
def test_what_is_not_numbered_is_on_no_list(people: People, signed_in: Callable[[Membership], Client]) -> None:
    raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    received = raisers.submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
    hand_over(received, people.insider, make_department(people.insider))
    assert "共0件" in "".join(lines_of(signed_in(people.insider).get(reverse("hand_over_list")).content))
