import pytest

from documents.registry import Registry


def first():
    return 1


def second():
    return 2


def test_functions_are_listed_once_by_their_path_in_the_order_of_registration():
    registry = Registry()
    assert [registry.register(function) for function in (second, first, second)] == [second, first, second]
    assert list(registry.items()) == [(f"{__name__}.second", second), (f"{__name__}.first", first)]


def test_two_functions_of_one_name_are_refused():
    registry = Registry()
    registry.register(lambda: 1)
    with pytest.raises(ValueError, match="already registered"):
        registry.register(lambda: 2)


def test_the_default_answers_until_a_function_is_registered():
    registry = Registry(default=first)
    assert registry.answer() == 1
    registry.register(second)
    assert registry.answer() == 2


@pytest.mark.parametrize("functions", [(), (first, second)])
def test_a_hook_with_no_answer_or_with_two_is_an_error(functions):
    registry = Registry()
    for function in functions:
        registry.register(function)
    with pytest.raises(LookupError, match="exactly one answer"):
        registry.answer()
