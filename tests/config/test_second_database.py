from tests.second_database import nothing_new, shape_of


def test_only_tests_whose_statements_others_send_are_left_out() -> None:
    sent = {"a": {1, 2}, "b": {2, 3}, "c": {1, 3}, "d": {4}, "e": {4}, "f": {4, 5}, "g": {6}, "h": {6}}
    assert nothing_new(sent, {"a": 1, "b": 3, "c": 2, "d": 1, "e": 1, "f": 9, "g": 1, "h": 2}) == ["b", "d", "e", "h"]


def test_more_rows_are_the_same_statement_and_texts_that_postgresql_may_refuse_are_not() -> None:
    assert shape_of("VALUES (%s, %s)", [1, "a"]) == shape_of("VALUES (%s, %s), (%s, %s)", [1, "a", 2, "b"])
    assert len({shape_of("VALUES (%s)", [text]) for text in ("a", "a" * 61, "a" * 301, "\0")}) == 4
