"""What the settings of an office change on its papers."""

import io

import pytest
from django.core.management import call_command
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.base.roster.office import organiser_of, signature_of, staff_office_of
from evaluation.cycle.plan.papers.facts import round_of
from tests.evaluation.cycle.plan.selection.test_choose_deputies import SignedIn
from tests.factories import make_plan
from tests.people import People

OFFICE = {
    "name": "青禾镇人大",
    "contact": "何清",
    "phone": "0571-0000 0000",
    "staff_office": "青禾镇人大办公室",
    "seal_name": "青禾镇人民代表大会主席团",
}


@pytest.mark.parametrize(
    ("facts", "organiser", "signature", "staff"),
    [
        ({"name": "云岚县人大", "level": "county"}, "云岚县人大常委会", "云岚县人大常委会", "云岚县人大常委会办公室"),
        (
            {"name": "云岚县人民代表大会", "level": "county"},
            "云岚县人民代表大会常务委员会",
            "云岚县人民代表大会常务委员会",
            "云岚县人民代表大会常务委员会办公室",
        ),
        ({"name": "青禾镇人大", "level": "town"}, "青禾镇人大主席团", "青禾镇人大主席团", "青禾镇人大主席团"),
        (
            {"name": "青禾镇人大", "level": "town", "signed_by": "office", "staff_office": "青禾镇人大办公室"},
            "青禾镇人大主席团",
            "青禾镇人大办公室",
            "青禾镇人大办公室",
        ),
    ],
)
def test_no_body_is_printed_that_does_not_exist(
    facts: dict[str, str], organiser: str, signature: str, staff: str
) -> None:
    congress = Congress(code="x", **facts)
    assert (organiser_of(congress), signature_of(congress), staff_office_of(congress)) == (organiser, signature, staff)


def test_settings_of_the_office_stand_on_its_papers(people: People, signed_in: SignedIn) -> None:
    browser = signed_in(people.insider)
    assert browser.post(reverse("set_office"), OFFICE).status_code == 302
    assert "0571-0000 0000" in browser.get(reverse("set_office")).content.decode()
    people.town.refresh_from_db()
    printed = round_of(make_plan(people.town))
    assert (printed.issuer, printed.work_office, printed.contact, printed.phone) == (
        "青禾镇人民代表大会主席团",
        "青禾镇人大办公室",
        "何清",
        "0571-0000 0000",
    )


def test_the_command_takes_the_office_with_the_congress(people: People) -> None:
    call_command(
        "create_congress",
        "wuli",
        "五里镇人大",
        "--level=town",
        "--term=15",
        "--since=2026-01-10",
        "--administrator=wuli",
        "--phone=0571-0000 0001",
        "--staff-office=五里镇人大办公室",
        stdout=io.StringIO(),
    )
    office = Congress.objects.get(code="wuli")
    assert (office.phone, office.staff_office) == ("0571-0000 0001", "五里镇人大办公室")
