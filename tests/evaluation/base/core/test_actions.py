"""What `@action` does for every action."""

from copy import copy

import pytest

from evaluation.base.core.errors import DeletedMeanwhile
from evaluation.work.library.actions import add_text, remove_text
from tests.people import People


def test_action_on_a_row_that_somebody_has_just_deleted_is_refused(people: People) -> None:
    text = add_text(congress=people.town, shelf="law", text="办法\n第一条 内容", by=people.insider)
    remove_text(text=copy(text), by=people.insider)
    with pytest.raises(DeletedMeanwhile):
        remove_text(text=text, by=people.insider)
