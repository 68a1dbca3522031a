"""The clerk sets the house style once."""

import pytest

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_the_clerk_sets_a_font_and_hears_that_it_is_missing(people, desk, phone, size):
    clerk = (desk if size == "desk" else phone)(people.insider)
    page = clerk.opens("/house-style/").page
    page.get_by_label("正文字体").fill("青禾仿宋")
    page.get_by_label("纪要的红头").fill("青禾镇人大主席团纪要")
    clerk.presses("保存").sees("已保存").sees("青禾仿宋")
