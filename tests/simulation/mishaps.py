"""What the main button does not lead to: illness, resignation, slips, and what voters say unasked."""

from datetime import date
from functools import partial

from django.db import transaction
from django.test import Client

from evaluation.outcomes.succession.actions.seats import change_term
from tests.simulation import own_steps, public_matters, second_report
from tests.simulation.answers import note
from tests.simulation.model import ILLNESS, VOTERS_OWN_WORDS
from tests.simulation.page import Page, expect, words_of


def before_a_step(desk):
    """Let one thing happen whose time has come, and return the page at which it ends."""
    if desk.story.own_step != "no" and desk.office.is_first_year and desk.once("own step"):
        return own_steps.add(desk)
    if desk.story.opinions == "poster" and desk.once("poster"):
        return _voters_write(desk)
    return public_matters.happen(desk) or (_mishap(desk) if desk.office.is_first_year else None)


def _mishap(desk):
    story, year = desk.story, desk.year
    if all(turn.has_reported for turn in year.active):
        if story.deferral == "yes" and desk.once("deferral"):
            return _defer(desk, _can_be_spared(desk))
        if story.resignation == "before_meeting" and desk.once("resignation"):
            return _resign(desk, _can_be_spared(desk).deputy)
    if desk.mistyped:
        return _put_tally_right(desk)
    if story.slip == "feedback_taken_back" and desk.office.may_be_over("结果反馈") and desk.once("slip"):
        return _take_feedback_back(desk, year.rated[0])
    return None


def before_a_form(desk, person, page):
    """Return the page at which a detour ends: before the results go out, what was said in the hall is entered."""
    address = page.link("录入会上评议")
    if page.route == "telling_sheet" and address and _has_remarks_to_enter(desk) and desk.once("hall"):
        return desk.save(person, person.opens(address))
    if page.route == "report_upward" and desk.story.rectification == "no" and desk.once("problems"):
        _try_to_list_a_problem(desk, desk.year.rated[0])
    return second_report.hold(desk, page) if page.route == "second_report" else None


def _has_remarks_to_enter(desk):
    """All votes are counted, and something that was said in the hall has not come in by another page."""
    rated = desk.year.rated
    said = {remark.text for turn in rated for remark in desk.office.said_about(turn, "hall")}
    known = {remark.text for turn in rated for remark in turn.remarks}
    return all(turn.votes for turn in rated) and bool(said - known)


def after_the_year(desk):
    if desk.story.resignation == "between_years" and desk.office.is_first_year:
        _resign(desk, desk.office.deputies[-1])
    if desk.story.other_level == "outlasts" and desk.office.is_first_year:
        day, clerk = date(desk.year.number + 1, 9, 1), desk.clerk.membership
        desk.wait_until(day)
        change_term(congress=clerk.congress, number=16, started_on=day, keeping=True, by=clerk)


def _can_be_spared(desk):
    """Return the last who reports orally."""
    return [turn for turn in desk.year.active if not turn.is_written][-1]


def page_of(desk, turn):
    (code,) = (code for code, known in desk.turns.items() if known is turn)
    return desk.clerk.opens(f"/reporting/{code}/")


def _follow(desk, page, words):
    desk.last_page = page
    expect(page.link(words), f"{page.route} has no link {words}")
    return desk.clerk.opens(page.link(words))


def _turn_to(desk, page, words):
    desk.last_page = page
    expect(page.turn_to(words), f"{page.route} has no button {words}")
    return page


def _defer(desk, turn):
    page = _turn_to(desk, page_of(desk, turn), "登记缓述").fill("reason", ILLNESS)
    return desk.save(desk.clerk, page, [note(turn, takes_part=False)])


def _resign(desk, deputy):
    roster = desk.clerk.opens("/deputies/")
    (link,) = (
        link for link in roster.root.xpath("//main//tbody//a") if desk.office.named_in(words_of(link)) == [deputy]
    )
    page = _follow(desk, desk.clerk.opens(link.get("href")), "终止任期").fill("reason", "辞职")
    notes, turn = [note(deputy, is_seated=False)], desk.year.turn_of(deputy)
    if turn and not turn.is_heard and not desk.year.is_sealed:
        page.fill("ended_on", min(desk.today, desk.year.day("reports")))
        notes.append(note(turn, takes_part=False))
    return desk.save(desk.clerk, page, notes)


def _results_page(desk, turn):
    for address in desk.clerk.opens("/meetings/").links("meeting"):
        page = desk.clerk.opens(f"{address}results/")
        if turn in map(desk.turns.get, (link.split("/")[2] for link in page.links("result"))):
            return page
    raise LookupError(turn)


def _put_tally_right(desk):
    turn, desk.mistyped = desk.mistyped, None
    page = _results_page(desk, turn)
    if desk.story.slip == "tally_corrected":
        return desk.save(desk.clerk, _follow(desk, page, "更正票数"))
    heard = [desk.turns[link.split("/")[2]] for link in page.links("result")]
    page = _turn_to(desk, _follow(desk, page, "撤回计票结果"), "撤回")
    page.offer("reason", "抄错了一格")
    return desk.save(desk.clerk, page, [note(each, votes=None, is_heard=False, is_told=False) for each in heard])


def _take_feedback_back(desk, turn):
    """She takes back whatever the result's page offers: the reply, the letter's delivery, the feedback."""
    address, last = page_of(desk, turn).address.replace("reporting", "results"), None
    for _way_back in range(3):
        page = desk.clerk.opens(address)
        if page.turn_to("撤销确认"):
            last = desk.save(desk.clerk, page, [])
        elif page.link("撤销反馈意见书的送达登记"):
            page = _turn_to(desk, _follow(desk, page, "撤销反馈意见书的送达登记"), "撤销")
            page.offer("reason", "还没有送到")
            last = desk.save(desk.clerk, page, [note(turn, has_letter=False)])
        elif page.turn_to("/feedback/take-back/") or page.link("撤回结果反馈"):
            if not page.turn_to("/feedback/take-back/"):
                page = _turn_to(desk, _follow(desk, page, "撤回结果反馈"), "撤回")
            page.offer("reason", "还没有反馈")
            last = desk.save(desk.clerk, page, [note(turn, is_told=False, has_letter=False)])
    return last


def _try_to_list_a_problem(desk, turn):
    """Without rectification, save a deputy's problems unchanged and reworded. Nothing is kept.

    The page may refuse, but only for want of something that it shows.
    """
    about = page_of(desk, turn)
    result = desk.clerk.opens(about.address.replace("reporting", "results"))
    for address in result.links("decide_problems"):
        page = desk.clerk.opens(address)
        for name in page.fields("row.*-problem")[:1]:
            for wording in (page[name][0], f"{page[name][0]}，请重视"):
                with transaction.atomic():
                    is_saved, answer = page.fill(name, wording).save()
                    transaction.set_rollback(True)
                lacks_tick = "请勾选" in answer.words and not answer.fields(".*-listed")
                lacks_field = any(control is None for control in answer.faulty_controls())
                kind = f"{page.route} demands a field that it does not show"
                expect(is_saved or not (lacks_tick or lacks_field), kind, answer.refusal)


def _voters_write(desk):
    """A voter scans the poster and writes about the first deputy, saying who she is."""
    turn, clerk = desk.year.active[0], desk.clerk
    desk.wait_until(desk.year.day("reports"))
    sheet = clerk.opens(desk.year_address).links("opinion_sheet", within="//nav[@class='menu']")[0]
    page = desk.save(clerk, _turn_to(desk, clerk.opens(sheet), "海报"), [])
    form = Page(Client(), f"/say/{page.address.split('/')[2]}/")
    (remark,) = desk.office.said_about(turn, "poster")
    if form.fields("assessment"):  # a poster about one deputy offers no choice
        named = {key: desk.office.named_in(words) for key, words in form.choices("assessment").items()}
        form.fill("assessment", next(key for key in named if named[key] == [turn.deputy]))
    desk.save(
        clerk, form.fill("text", f"{VOTERS_OWN_WORDS}，{remark.text}"), [partial(desk.unread.append, (turn, remark))]
    )
    return page
