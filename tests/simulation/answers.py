"""What people type, by the names of the fields that a page shows. Any other field keeps what is proposed.

An answer fills in fields, and yields what the model is to note once the form has been saved.
"""

import re
from functools import partial

from tests.simulation.model import MOST_POINTS, VOTERS_OWN_WORDS
from tests.simulation.page import expect, words_of

ANSWERS = []
CODE = "[0-9A-Z]{10}"
CRITERIA = ("联系群众", "履职实绩")
NOBODY = "不针对代表"
REPORT = "一年来，我认真做好了各方面的工作。"


def answers(pattern, route=None):
    def register(function):
        ANSWERS.append((pattern, route, function))
        return function

    return register


def fill_in(desk, person, page):
    """Answer the page's form, and return what to note."""
    fitting = [function for pattern, route, function in ANSWERS if route in {None, page.route} and page.fields(pattern)]
    notes = [note for function in fitting for note in function(desk, person, page) or ()]
    notes += _notes_of_the_button(desk, page)
    for name in page.fields():
        if page.controls(name)[0].get("required") is not None and not any(page[name]):
            make_up(desk, page, name)
    return notes


def _notes_of_the_button(desk, page):
    """Return what is done by the button alone, whatever the fields hold."""
    match page.action:
        case "accept_report":
            return [note(_turn_at(desk, page), is_reviewed=True)]
        case "feed_back":
            return [note(_turn_at(desk, page), is_told=True, has_letter=True)]
        case "sign_off_item" | "finish_item":
            return [note(_problem_in(desk, page.words), is_done=True)]
        case "seal_bundle" | "report_upward":
            return [
                note(desk.year, is_sealed=True) if page.action == "seal_bundle" else note(desk.year, is_reported=True)
            ]
    return []


def make_up(desk, page, name):
    """Give a required field any sensible value."""
    control = page.controls(name)[0]
    if control.tag == "select" or control.get("type") in {"radio", "checkbox"}:
        page.fill(name, next(iter(page.choices(name)), ""))
    else:
        page.fill(name, desk.today if control.get("type") == "date" else "已核实")


def note(thing, **facts):
    return partial(vars(thing).update, facts)


def _ticks(is_on):
    return ("on",) if is_on else ()


def _turn_in(desk, words):
    named = desk.office.named_in(words, among=[turn.deputy for turn in desk.year.turns])
    expect(len(named) == 1, "a row does not say which deputy it is about", f"{words} names {named}")
    turn = desk.year.turn_of(named[0])
    expect(turn.takes_part, "work is asked for a deputy who takes no part", words)
    return turn


def _problem_in(desk, words):
    problems = [remark for remark in desk.office.remarks if remark.text in words]
    expect(len(problems) == 1 and problems[0].is_problem, "a measure is asked for what is no problem", words)
    return problems[0]


@answers("again")
def _new_password(desk, person, page):
    new = f"Rain-{desk.today}-x"
    page.fill("old", person.password).fill("new", new).fill("again", new)
    yield note(person, password=new)


# -- the plan


@answers("grading__known")
def _grading(desk, person, page):
    if desk.story.grading in page.choices("grading__known"):
        page.fill("grading__known", desk.story.grading)


@answers("ballot_kind")
def _ballot(desk, person, page):
    page.fill("ballot_kind", desk.story.ballot)
    if desk.story.ballot == "criteria":
        page.fill("criteria", "\n".join(CRITERIA)).fill("overall", "on")
    if desk.story.ballot == "score":
        page.fill("criteria", "\n".join(f"{name} {MOST_POINTS}" for name in CRITERIA))


def rules(desk, page):
    """Enter the scheme. She opens the folds for this, and only here."""
    story = desk.story
    stages = {"opinions": story.opinions, "feedback": story.feedback, "rectification": story.rectification}
    years, share = {"two_years": (2, "1/2"), "every_year": (1, "")}.get(story.coverage, (0, ""))
    values = {
        name: [getattr(story, name)] for name in ("evaluators", "held_by", "approved_by", "announce", "reviewed_by")
    }
    switches = ("peers_review", "published_later", "hands_over_letters", "objections", "sign_off", "commends")
    values |= {name: _ticks(getattr(story, name) != "no") for name in switches}
    values |= {
        "by_constituency": _ticks(story.constituency == "meets"),
        "own_constituency_only": _ticks(story.constituency == "rates_its_own"),
        "coverage__every_years": [years],
        "coverage__once_a_term": _ticks(story.coverage in {"two_years", "once_a_term"}),
        "coverage__share_a_year": [share],
        "written_on_ballot": _ticks(story.written != "unrated"),
        "stages": [stage for stage, value in stages.items() if value != "no"],
        "demanded": ["review", "archive", "reporting"] * (story.demanded == "all"),
        "channels": ["visit", "web"] if story.opinions == "poster" else ["visit"],
        "objection_days": [0 if story.objections == "no_deadline" else 5],
        "after_poor": [story.after_poor],
        "voters_about": [story.voters],
    }
    for name, typed in values.items():
        page.unfold(name)
        page.fill(name, *typed)


@answers("mandate", "choose_deputies")
def _list_of_deputies(desk, person, page):
    """She takes the proposal. Where it is everybody's turn at some time, the leaders wait for the second year."""
    office = desk.office
    offered = {office.named_in(words)[0]: value for value, words in page.choices("mandate").items()}
    proposed = [deputy for deputy, value in offered.items() if value in page["mandate"]]
    wrong = [each for each in office.deputies if office.must_be_proposed(each) not in {None, each in proposed}]
    expect(
        not wrong, "the proposed list does not follow the coverage rule", f"proposed {proposed}, wrong about {wrong}"
    )
    if office.is_first_year and desk.story.coverage in {"once_a_term", "unstated"}:
        proposed = [deputy for deputy in proposed if not deputy.leads]
    chosen = proposed or list(offered)[:1]
    page.fill("mandate", *(offered[deputy] for deputy in chosen))
    yield partial(office.put_on_list, sorted(chosen, key=lambda deputy: deputy.number))


@answers("written", "choose_delivery")
def _written_report(desk, person, page):
    turn = desk.year.turns[-1]
    page.fill("written", *(code for code, words in page.choices("written").items() if _turn_in(desk, words) is turn))
    yield note(turn, is_written=True, is_rated=desk.story.written == "rated")


@answers("decided_on")
def _approval(desk, person, page):
    if page.route == "commend":
        return
    expect(desk.story.approved_by != "nobody", "an approval is asked for that the scheme does not want")
    page.fill("decided_on", desk.year.day("plan"))
    yield note(desk.year, is_approved=True)


# -- reports and opinions


@answers(r"row\d+-decision", "report_sheet")
def _reports_on_paper(desk, person, page):
    page.offer("received", "paper")
    page.offer("day", desk.year.day("reports"))
    for name in page.fields(r"row\d+-decision"):
        yield note(_turn_in(desk, page.row_of(name)), has_reported=True, is_reviewed=True)


@answers(r"rowopinion-\d+-passes")
def _opinions_that_wait(desk, person, page):
    """She passes on what was said, without who said it."""
    for name in page.fields(r"rowopinion-\d+-passes"):
        if page[name]:
            continue
        text = name.replace("passes", "text")
        (words,) = page[text]
        for turn, remark in list(desk.unread):
            if remark.text in words and VOTERS_OWN_WORDS in words:
                nature = "履职问题" if remark.is_problem else "一般意见"
                page.fill(text, remark.text).fill(name.replace("passes", "nature"), nature).fill(name, "on")
                page.offer(name.replace("passes", "topic"), "")
                yield partial(desk.pass_on, turn, remark)
        for turn in desk.year.active:
            for remark in [remark for remark in turn.brought if remark.text == words]:
                page.fill(name, "on")
                page.offer(name.replace("passes", "topic"), "")
                yield partial(turn.brought.remove, remark)
                yield partial(turn.remarks.append, remark)


def names_offered(desk, page):
    """Return how the sheet of opinions names each deputy. It also offers the words for nobody."""
    names = [name for name in page.choices(f"{page.new_row()}about") if name != NOBODY]
    return {desk.office.named_in(name)[0]: name for name in names}


@answers(r"new\d+-nature")
def _opinions(desk, person, page):
    where = "hall" if page["channel"] == ["comment"] else "visits"
    expect(where == "hall" or desk.story.opinions != "no", "opinions are asked for that the scheme does not want")
    if where == "visits":
        page.offer("channel", "visit")
        page.offer("day", desk.year.day("reports"))
    offered = names_offered(desk, page)
    turns = [turn for turn in desk.year.rated if turn.votes] if where == "hall" else desk.year.active
    turns = [turn for turn in turns if person is desk.clerk or turn.deputy in offered]
    for turn in turns:
        expect(turn.deputy in offered, "a sheet does not offer a deputy", f"{turn.deputy} is not among {offered}")
        known = {remark.text for remark in turn.remarks}
        for remark in desk.office.said_about(turn, where):
            if remark.text not in known:
                row = page.new_row()
                page.fill(f"{row}about", offered[turn.deputy]).fill(f"{row}text", remark.text)
                page.fill(f"{row}nature", "履职问题" if remark.is_problem else "一般意见")
                yield partial(turn.remarks.append, remark)
    if page.fields("closes"):
        page.fill("closes", "on")
        yield from (note(turn, is_collected=True) for turn in turns)


# -- the meeting


@answers("reporting")
def _meeting(desk, person, page):
    turns = [_turn_in(desk, line) for line in page["reporting"][0].splitlines()]
    if desk.story.constituency != "no":
        areas = {turn.deputy.constituency for turn in turns}
        expect(len(areas) == 1, "a meeting mixes constituencies", page["reporting"][0])
    page.fill("day", desk.year.day("meeting")).fill("place", "镇政府礼堂")
    page.offer("voters", desk.story.voters)


@answers("returned")
def _tally(desk, person, page):
    office = desk.office
    page.offer("held_on", desk.year.day("meeting"))
    for name in ("due", "present", "issued", "returned"):
        page.fill(name, desk.story.voters)
    page.fill("scrutineers", "简票 王兰")
    page.offer("fault", "typing")
    page.offer("reason", "抄错了一格")
    cells = page.fields(rf"{CODE}(-c\d)?-\d")
    for code in dict.fromkeys(name[:10] for name in cells):
        turn = desk.turns[code]
        expect(turn.takes_part, "votes are asked for a deputy who takes no part", repr(turn.deputy))
        if not turn.is_rated:  # the row is there to say how they reported
            yield note(turn, is_heard=True)
            continue
        votes = office.true_votes(turn)
        if desk.will_mistype and turn is desk.year.rated[0]:
            votes = office.mistyped(votes)
            yield note(desk, will_mistype=False, mistyped=turn)
        for name in cells:
            if name.startswith(code):
                page.fill(name, votes[int(name[-1])])
        yield partial(office.count, turn, votes)


# -- what follows


@answers(r"row\d+-(text|told)", "telling_sheet")  # the row of a further letter has only the tick
def _feedback(desk, person, page):
    expect(
        desk.story.objections != "no" or not page.fields("reply"), "a reply is asked for that the scheme does not want"
    )
    turns = {name: _turn_in(desk, page.row_of(name)) for name in page.fields(r"row\d+-told")}
    # a leader with an account may have handed over the first letter later than the plan says
    may_follow_a_leader = desk.story.accounts == "yes" and any(turn.has_letter for turn in turns.values())
    page.offer("day", desk.today if may_follow_a_leader else desk.year.day("told"))
    page.offer("reply", "agrees")
    for name, turn in turns.items():
        page.fill(name, "on")
        yield note(turn, is_told=True, has_letter=True)


@answers(r"row.*-measure", "measures_sheet")
def _measures(desk, person, page):
    page.offer("day", desk.year.day("measures"))
    for name in page.fields(r"row.*-measure"):
        tick, words = re.sub("measure$", "listed", name), page.row_of(name)
        is_problem = any(each.is_problem and each.text in words for each in desk.office.remarks)
        if is_problem or page[tick] or not page.controls(tick):
            problem = _problem_in(desk, words)
            page.offer(tick, "on")  # nothing is proposed once the list has been begun
            page.fill(name, problem.measure)
            yield note(problem, has_measure=True)


@answers(r"row.*-reason", "decide_problems")
def _problems_of_a_leaver(desk, person, page):
    if not desk.turns[page.address.split("/")[3]].takes_part:
        for name in page.fields(r"row.*-reason"):
            page.fill(name, "代表已辞职，转镇政府办理")


@answers(r"new\d+-problem", "measures_sheet")
def _problem_of_a_poor_result(desk, person, page):
    for name in re.findall(r"请在空行中填写：(.+?)。", page.words):
        turn, row = _turn_in(desk, name), page.new_row()
        expect(desk.office.did_poorly(turn.deputy), "a problem is asked for where there is none", name)
        problem = desk.office.own_problem(turn)
        page.offer("day", desk.year.day("measures"))
        page.fill(f"{row}about", name).fill(f"{row}problem", problem.text).fill(f"{row}measure", problem.measure)
        yield partial(turn.remarks.append, problem)
        yield note(problem, has_measure=True)


@answers(r"row\d+-(verdict|done)", "progress_sheet")
def _progress(desk, person, page):
    expect(
        desk.story.sign_off == "yes" or not page.fields("verdict"),
        "a sign-off is asked for that the scheme does not want",
    )
    if page.fields("verdict"):
        page.fill("verdict", "signed_off")
    for name in page.fields(r"row\d+-(verdict|done)"):
        problem, row = _problem_in(desk, page.row_of(name)), name.partition("-")[0]
        if desk.office.may_finish(problem):
            page.offer(f"{row}-text", "已办好。")
            page.offer(f"{row}-done", "on")
            yield note(problem, is_done=True)


@answers("decided_by", "commend")
def _outstanding_deputy(desk, person, page):
    """The meeting chooses the first of the ranked list, who is not the one who did badly."""
    expect(desk.story.commends == "yes", "a choice is asked for that the scheme does not want")
    (value, words), *_others = page.choices("mandate").items()
    turn = _turn_in(desk, words)
    is_poor = desk.office.is_first_year and desk.office.did_poorly(turn.deputy)
    is_worst = is_poor and len(desk.year.rated) > 1
    expect(turn.votes and not is_worst, "the ranked list begins with the wrong deputy", words)
    if is_poor:  # nobody else was rated
        desk.true_doubts.add("本年度述职测评结果较差")
    page.fill("mandate", value).fill("decided_on", desk.today)
    yield note(desk.year, has_commended=True)


# -- those who have an account


def _turn_at(desk, page):
    return desk.turns[re.search(CODE, page.address)[0]]


@answers("text", "write_report")
def _own_report(desk, person, page):
    page.fill("text", REPORT)


@answers("problem", "list_of_items")
def _own_problem(desk, person, page):
    turn = _turn_at(desk, page)
    if "列入清单" in words_of(page.main) and not (page.fields("raised") and page["raised"]):
        expect(desk.office.did_poorly(turn.deputy), "a problem is asked for where there is none", repr(turn.deputy))
        problem = desk.office.own_problem(turn)
        page.fill("problem", problem.text)
        yield partial(turn.remarks.append, problem)


@answers("measure-measure", "item")
def _own_measure(desk, person, page):
    problem = _problem_in(desk, page.words)
    page.fill("measure-measure", problem.measure)
    yield note(problem, has_measure=True)


@answers(r"(\w+-)?text", "item")
def _progress_of_own_measure(desk, person, page):
    page.fill(page.fields(r"(\w+-)?text")[0], "已办好。")
    if page.action == "hand_in_item":
        yield note(_problem_in(desk, page.words), is_handed_in=True)


@answers("covered")
def _handing_in(desk, person, page):
    page.fill("covered", *page.choices("covered"))
    yield note(_turn_at(desk, page), has_reported=True, is_reviewed=desk.story.demanded == "none")
