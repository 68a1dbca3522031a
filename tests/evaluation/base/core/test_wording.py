from evaluation.base.core.wording import format_message


def test_text_that_only_looks_like_a_date_is_shown_as_typed() -> None:
    assert format_message("%(a)s %(b)s", {"a": "2026-12-05", "b": "2026-13-45"}) == "2026年12月5日 2026-13-45"
