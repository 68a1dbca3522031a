from itertools import count

import pytest
from django.http import HttpResponse
from django.test import RequestFactory

from evaluation.base.core.pages.per_page import middleware, once_per_page


@pytest.mark.parametrize(("method", "answers"), [("GET", ["001", "223"]), ("POST", ["012", "345"])])
def test_answer_is_shared_within_one_page_and_never_by_an_action(method: str, answers: list[str]) -> None:
    numbers = count()

    @once_per_page
    def ask(_about: str) -> int:
        return next(numbers)

    site = middleware(lambda _request: HttpResponse(f"{ask('a')}{ask('a')}{ask('b')}"))
    assert [site(RequestFactory().generic(method, "/")).text for _each in answers] == answers
    assert ask("a") != ask("a")
