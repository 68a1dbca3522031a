"""What the poster for opinions tells voters."""

from documents.pictures.poster import Poster, draw_poster


def test_the_poster_gives_the_last_day_and_promises_no_delivery():
    """The office refers some opinions and sets others aside, so not all of them reach the deputy."""
    address = "https://example.org/"
    poster = Poster(office="青禾镇人大", about="请您说句话", opinion_url=address, look_up=address, until="1月6日")
    drawn = draw_poster(poster)
    assert "不用留姓名。征求意见到1月6日为止。" in drawn
    assert "送到" not in drawn
