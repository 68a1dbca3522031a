"""A stranger who has read nothing: from the demonstration's first page to a result on the wall and a paper in hand."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.demonstration import made_up_town
from tests.e2e.browser import COUNTING, Visitor
from tests.golden.reading_back import lines_of
from workflows.overview.tour import REPORTING

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_tour_takes_at_most_fifteen_clicks(desk, settings, tmp_path):
    made_up_town(settings, tmp_path)
    stranger, clicks = desk(first_visit=True), []
    tabs = stranger.page.context
    tabs.expose_function("count", lambda line: clicks.append(line))  # noqa: PLW0108 - Playwright takes no built-in
    tabs.add_init_script(f"{{{COUNTING}}}")

    def in_new_tab(words):
        with tabs.expect_page() as opened:
            stranger.presses(words)
        return Visitor(opened.value, stranger.home, stranger.clean).looks()

    stranger.opens("/").presses("开始导览").presses("开始开会")
    voter = in_new_tab("打开我的测评票")
    for number in range(1, len(REPORTING) + 1):
        voter.page.locator(f"#q{number}").get_by_label("满意", exact=True).click()
    voter.presses("核对并投票").presses("投出测评票").page.get_by_text("测评票已投入票箱").wait_for()
    expect(stranger.page.locator("main .primary")).to_have_text("结束投票并宣布结果", timeout=15_000)
    stranger.presses("结束投票并宣布结果")
    expect(in_new_tab("打开大屏").page.locator("#scene tbody tr")).to_have_count(len(REPORTING))
    with stranger.page.expect_download() as download:
        stranger.presses("结果报告单")
    paper = "".join(lines_of(Path(download.value.path()).read_bytes())).replace("\u3000", "")
    assert all(name in paper for name in REPORTING)
    assert "20 | 20 | 20 | 20" in paper  # due, present, issued and returned: the stranger's own among them
    assert len(clicks) == 11  # at most 15
