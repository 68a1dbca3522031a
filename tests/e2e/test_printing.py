"""A poster is one sheet, also in a browser that knows neither `:has()` nor named pages, such as Chrome 83."""

import io

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from pypdf import PdfReader

from evaluation.base.roster import requests
from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.outcomes.public.actions import save_profile
from tests.documents.test_photographs import photograph
from tests.factories import make_assessment, make_plan, make_station

AS_CHROME_83 = """() => {
  const forget = (parent) => {
    for (let place = parent.cssRules.length - 1; place >= 0; place--) {
      const rule = parent.cssRules[place];
      if (/:has\\(|^whole$/.test(rule.selectorText || "")) parent.deleteRule(place);
      else if (rule instanceof CSSConditionRule) forget(rule);
      else if (rule.style) rule.style.removeProperty("page");
    }
  };
  [...document.styleSheets].forEach(forget);
}"""


@pytest.mark.parametrize("is_old", [False, True])
def test_a_poster_is_printed_on_one_sheet(is_old, people, desk):
    about = make_assessment(make_plan(people.town, channels=["web"]), people.deputy_mandate)
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider)
    page = desk(people.insider).opens(reverse("poster", args=[poster.code])).page
    if is_old:
        page.evaluate(AS_CHROME_83)
    assert len(PdfReader(io.BytesIO(page.pdf(prefer_css_page_size=True))).pages) == 1


def test_eight_contact_cards_fit_on_a_sheet_with_the_sentence_about_the_network(people, desk, monkeypatch, settings):
    settings.LISTENS_ON = "0.0.0.0"  # noqa: S104 - as if open to phones
    monkeypatch.setattr(requests, "own_addresses", lambda: ["192.168.1.5"])
    make_station(people.insider, people.deputy_mandate)
    photo = SimpleUploadedFile("photo.jpg", photograph((300, 400)))
    deputy = people.deputy_mandate.deputy
    save_profile(deputy=deputy, by=people.deputy, words="", shows_post=True, photo=photo, phone="0300-5550177")
    page = desk(people.deputy).opens(reverse("contact_cards")).sees("须连本单位无线网络").page
    assert len(PdfReader(io.BytesIO(page.pdf(prefer_css_page_size=True))).pages) == 1
