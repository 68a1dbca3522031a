"""The checks of `browser.py` judge a page only when it has loaded."""

from django.urls import reverse


def test_a_page_that_comes_late_is_judged_with_its_styles(people, desk, monkeypatch):
    visitor = desk(people.insider)

    def slowly(route):
        visitor.page.wait_for_timeout(1500)
        route.continue_()

    def lead_on():
        visitor.page.goto(visitor.home + reverse("look_up"), wait_until="commit")
        visitor.page.wait_for_timeout(500)

    visitor.page.route("**/*.css", slowly)
    monkeypatch.setattr(visitor, "_comes_to_rest", lead_on)
    assert visitor.looks().page.evaluate("document.readyState") == "complete"
