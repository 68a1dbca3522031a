"""The checks of the end-to-end tests can fail: each finds the fault that it is there for."""

import pytest

from tests.e2e.conftest import Opens
from tests.e2e.profiles import Profiles

PLANTED = {
    "button-name": "<button></button>",
    "text of 12 px": "<p id='small'>small</p>",
    "target of": "<button id='low'>low</button>",
    "wider than the screen": "<div id='wide'>wide</div>",
}
SET = """(html) => {
  document.querySelector("main").innerHTML = html;
  const set = (id, name, value) => { const found = document.getElementById(id); if (found) found.style[name] = value; };
  set("small", "fontSize", "12px");
  set("low", "minHeight", "0");
  set("low", "padding", "0");
  set("wide", "width", "2000px");
}"""


@pytest.mark.parametrize("fault", PLANTED)
def test_a_planted_fault_is_found(desk: Opens, fault: str) -> None:
    visitor = desk().opens("/components/")
    visitor.page.evaluate(SET, PLANTED[fault])
    with pytest.raises(AssertionError, match=fault):
        visitor.looks()


def test_a_fault_of_the_whole_page_is_found_though_all_else_is_known(desk: Opens) -> None:
    visitor = desk().opens("/components/")
    visitor.page.evaluate("document.title = ''")
    with pytest.raises(AssertionError, match="document-title"):
        visitor.looks()


def test_a_request_to_another_host_is_found(desk: Opens) -> None:
    visitor = desk().opens("/components/")
    visitor.page.evaluate(
        "new Promise(done => { const i = new Image(); i.onerror = done; i.src = 'http://192.0.2.1/x.png' })"
    )
    with pytest.raises(AssertionError, match=r"Content Security Policy|another host"):
        visitor.leaves()


def test_a_failing_script_is_found(desk: Opens) -> None:
    visitor = desk().opens("/components/")
    visitor.page.evaluate("setTimeout(() => missing())")
    with pytest.raises(AssertionError, match=r"script: .*missing"):
        visitor.looks()


@pytest.mark.django_db(transaction=True)
def test_nothing_of_one_visitor_reaches_the_next(profiles: Profiles) -> None:
    for _visitor in range(2):
        with profiles.lend() as page:
            page.goto(f"{profiles.home}/static/config/icons.svg")
            assert page.evaluate("[localStorage.length, sessionStorage.length, document.cookie]") == [0, 0, ""]
            assert page.evaluate("matchMedia('screen').matches")
            page.evaluate("localStorage.draft = sessionStorage.draft = document.cookie = 'a=b'")
            page.emulate_media(media="print")
            page.route("**", lambda route: route.abort())
            page.context.set_offline(True)
