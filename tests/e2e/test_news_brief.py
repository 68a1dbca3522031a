"""After a meeting the clerk writes its brief, and makes it a news item."""

import pytest

from tests.evaluation.cycle.single.test_news_brief import POOR, brief_page

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_the_brief_is_written_beside_its_preview(settings, tmp_path, people, signed_in, desk, phone, size):
    settings.MEDIA_ROOT = tmp_path
    page = brief_page(signed_in(people.insider))
    clerk = (desk if size == "desk" else phone)(people.insider)
    clerk.opens(page).writes("会议亮点和群众关切", f"{POOR}谈了养老。").presses("保存并预览").sees("请删去姓名")
    clerk.writes("会议亮点和群众关切", "选民最关心村道照明。").presses("保存并转为新闻稿").sees("新闻稿已存为草稿")
    clerk.opens(page.replace("news_brief", "meeting_summary")).writes("会议认为", "会议认为，述职实在。")
    clerk.presses("保存并预览").sees("二、评议意见")
