"""A plan and its returns travel between separate data folders, and give the same sum as on one site."""

import json
import shutil
import sys
from collections import Counter

import pytest
from django.urls import reverse

from tests.evaluation.outcomes.figures.county import story
from tests.throwaway import run_with_children

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def by_files(tmp_path_factory):
    top = tmp_path_factory.mktemp("laptops")
    mail = top / "mail"
    mail.mkdir()

    def run(folder, step):
        (top / folder).mkdir(exist_ok=True)
        command = [
            sys.executable,
            "-m",
            "tests.evaluation.outcomes.figures.county.laptop",
            str(top / folder),
            step,
            str(mail),
        ]
        done = run_with_children(command, seconds=300)
        assert done.returncode == 0, done.stderr

    run("empty", "install")
    for folder in ("county", *story.TOWNS):
        (top / folder).mkdir()
        for file in (top / "empty").glob("db.sqlite3*"):
            shutil.copy(file, top / folder)
    run("county", "down")
    for code in story.TOWNS:
        run(code, code)
    story.fill_in_by_hand(mail)
    run("county", "in")
    return json.loads((mail / "sum.json").read_text())


def released_votes():
    """Counted from the story alone: a private result is in the sum if its town sent two more with it."""
    votes, withheld = Counter({grade: story.HAND_VOTES[grade] for grade in story.SCALE}), 0
    for town in story.TOWNS.values():
        of_level = Counter(level for level, _row in town.private.values())
        for level, row in town.private.values():
            if of_level[level] >= 3 or (town.gives_names and level == "county"):
                votes.update(dict(zip(story.SCALE, row, strict=True)), 弃权=story.VALID - sum(row))
            else:
                withheld += 1
    return votes, withheld


def test_the_countys_figures_equal_an_independent_count(by_files):
    sheets, towns = by_files["sheets"], story.TOWNS.values()
    meetings = sum(1 + bool(town.public) for town in towns)
    reported = sum(len(town.private) + len(town.public) for town in towns)
    seats = sum(sum(town.seats.values()) for town in towns) + story.HAND_DEPUTIES["代表总数"]
    total = sheets["分单位"]["合计"]
    assert (total["会议场次"], total["参加选民人次"]) == (meetings + 2, meetings * story.PRESENT + 55)
    assert (total["代表总数"], total["本年述职"], total["本届已述职"]) == (seats, reported + 5, reported + 15)
    assert total["覆盖率（%）"] == pytest.approx(100 * (reported + 15) / seats, abs=0.05)
    assert set(sheets["分单位"][story.LATE].values()) == {None}
    votes, withheld = released_votes()
    added = sheets["、".join(story.SCALE)]["合计"]
    assert {grade: added[f"{grade}票"] for grade in story.SCALE} | {"弃权": added["弃权"]} == votes
    assert "、".join(story.OTHER_SCALE) not in sheets  # the county cannot tell that this one result is public
    assert (sheets["不予公开"]["合计"]["结果不予公开人数"], withheld) == (2, 1)
    report = by_files["report"]
    assert (
        f"已报送情况的3个乡镇（街道）共召开代表述职会议{meetings + 2}场，组织{reported + 5}名人大代表述职。" in report
    )
    assert f"{story.LATE}尚未报送，除按名册统计的人数外，未计入本报告。" in report
    assert not [name for town in towns for name in town.private if name in report]


@pytest.mark.django_db
def test_the_same_towns_on_one_site_give_the_same_sum(by_files, tmp_path):
    plan, county = story.hand_down(tmp_path)
    for code, town in story.TOWNS.items():
        clerk, browser = story.office(code, f"{town.name}人大", "town", parent="yunlan")
        browser.post(reverse("take_over_plan", args=[plan.code]))

        def release(_which, browser=browser, town=town):
            shown = story.with_corrections(browser, town).context
            assert browser.post(shown["page"].address, {"seen": shown["seen"]}).status_code == 302

        story.play_year(clerk, browser, town, release)
    story.list_towns(county)
    story.fill_in_by_hand(tmp_path)
    story.take_in(county, [tmp_path / "first-by-hand.xlsx"])
    story.confirm_names(county)
    on_one_site = story.read_the_sum(county)
    assert on_one_site["sheets"] == by_files["sheets"]
    assert on_one_site["report"].split("\n")[2:8] == by_files["report"].split("\n")[2:8]
