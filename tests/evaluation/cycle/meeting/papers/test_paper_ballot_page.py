"""The ballot on the vote's page is the ballot that is printed."""

import pytest
from django.utils.html import escape

from documents.preview import preview_of
from tests.evaluation.cycle.archive.signed import PDF, upload
from tests.evaluation.cycle.meeting.views import Make

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.slow
def test_the_page_shows_every_word_of_the_word_ballot(hall: Make, signed_in) -> None:
    here = hall("county").prepare().call()
    client, meeting = signed_in(here.by), here.fresh()
    filed = client.get(f"/papers/{meeting.plan.code}/ballot-{meeting.code}/").content
    address = f"/votes/{here.poll.code}/ballot/"
    assert client.get(f"{address}?as=word").content == filed
    page, blocks = client.get(address).content.decode(), preview_of(filed)
    words = [block.text for block in blocks] + [cell for block in blocks for row in block.rows for cell in row]
    assert {"民主测评票", *here.poll.vote_rules.grades} <= set(words)
    assert all(escape(text) in page for text in words)
    upload(client, meeting.plan.code, f"ballot-{meeting.code}", PDF)
    assert ("（定稿）.pdf" in client.get(address).text, client.get(f"{address}?as=word").content) == (True, PDF)
