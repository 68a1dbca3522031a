"""What is looked at after every move of a walk, and what is compared at its end."""

import re
from collections.abc import Iterator
from zipfile import ZipFile

from django.urls import reverse

from documents.papers import render
from evaluation.base.core import todos
from evaluation.base.core.transitions import allowed
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.catalogue import entries
from evaluation.cycle.archive.queries import current_bundle
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.plan.transitions import PUBLISH
from evaluation.cycle.rectification.todos import follow_mandates
from evaluation.cycle.result.todos import TELL_AGAIN
from evaluation.outcomes.figures.views import CHAPTERS
from tests.golden.reading_back import lines_of
from tests.walker.undoing import read
from tests.walker.winter.story import REASON, YEAR, Office
from workflows.jobs.runners.expiry import escalate_overdue, expire_answers
from workflows.overview.inbox import lines, todos_of

LISTS = ("meetings", "list_plans", "list_results", "list_reviews", "list_archives", "deputies", "figures", "year")
# sentences that a correction adds or rewords: its reason, the officers' decision, who was told, the time to object
NOTES = (
    REASON,
    "少于规定的",
    "重新组织投票",
    "更正",
    "已当场宣布",
    "由主持人当场宣布",
    "均已告知代表本人",
    "会后反馈结果",
    "反馈了测评结果",
    "（一）会上当面述职",  # a step that stands alone has no heading
    "对测评结果有异议的",
)
OWN_DATE = r"(?:^|(?<=\u3000))[\d\u3000]+年[\d\u3000]+月[\d\u3000]+日$"  # a corrected paper bears the correction's day
NOTE = re.compile(f"[^。]*(?:{'|'.join(NOTES)})[^。]*。?|{OWN_DATE}")


def a_night_passes() -> None:
    expire_answers()
    escalate_overdue()


def asked_in(plan: Plan) -> list[str]:
    asked = lines(todos.todos_in(period_of(plan)))
    return [
        plan.state,
        *sorted(f"{line.todo.kind} {line.about} of {line.todo.role} by {line.todo.due_on}" for line in asked),
    ]


def asked_beside_corrections(plan: Plan) -> list[str]:
    """A corrected tally rightly leaves a to-do behind, as it leaves a note in the papers."""
    is_corrected = plan.meetings.filter(tallies__corrects__isnull=False).exists()
    return [line for line in asked_in(plan) if not (is_corrected and line.startswith(f"{TELL_AGAIN.name} "))]


def dead_ends(office: Office, strand: str) -> Iterator[str]:
    """No to-do is stale, and each plan is finished, or somebody who can sign in is asked or offered something."""
    follow_mandates()  # as the sweep does every few seconds
    for plan in Plan.objects.exclude(state=PlanState.CANCELLED):
        if plan.pk in {pk for other, pk in office.plans.items() if other not in {strand, "again"} and strand != "term"}:
            continue  # nothing has touched it
        if plan.state == PlanState.DRAFT:
            if not allowed(office.by, PUBLISH, plan):
                yield f"{plan.title} cannot be published"
            continue
        stored = asked_in(plan)
        todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))
        todos.refresh(Plan, [plan.pk])
        if stored != (fresh := asked_in(plan)):
            yield f"the to-dos of {plan.title} were {stored}, not {fresh}"
        if not (_somebody_is_asked(plan) or _is_finished(plan)):
            yield f"nobody has a next step in {plan.title}"


def _is_finished(plan: Plan) -> bool:
    """A single meeting asks for nothing beyond its results; a review waits for its further rating."""
    if plan.is_single_meeting:
        return not plan.assessments.filter(result=None).exists()
    further = Plan.objects.filter(copied_from=plan, state=PlanState.RUNNING)
    return plan.state == PlanState.FINISHED or any(map(_somebody_is_asked, further))


def _somebody_is_asked(plan: Plan) -> bool:
    members = Membership.objects.filter(congress=plan.congress_id, ended_at=None)
    return any(todos_of(member).filter(period=period_of(plan)).exists() for member in members)


def failing_pages(office: Office, strand: str, turn: int) -> Iterator[str]:
    """The home page, and in turn a page of what was touched, the page of a to-do, or a list."""
    plan = Plan.objects.filter(pk=office.plans.get(strand, 0)).first()
    own = list(_pages_of(plan)) if plan else [reverse("term_change"), reverse("terms")]
    asked = [line.url for line in lines(todos_of(office.by))] if turn % 4 == 1 else own
    pages = [reverse(name) for name in LISTS] if turn % 4 == 3 else asked or own
    for address in ("/", pages[turn // 4 % len(pages)]):
        if (status := office.clerk.get(address, follow=True).status_code) != 200:
            yield f"{address} answers {status}"


def _pages_of(plan: Plan) -> Iterator[str]:
    yield from (reverse("meeting", args=[meeting.code]) for meeting in plan.meetings.order_by("-pk"))
    yield reverse("plan", args=[plan.code])
    if plan.state != PlanState.DRAFT:
        yield from (reverse(name, args=[plan.code]) for name in ("year_of", "list_papers", "archive"))
    yield from (reverse("result", args=[about.code]) for about in plan.assessments.filter(result__isnull=False)[:1])


def figures_and_papers(office: Office) -> dict[str, list[str]]:
    """Without the notes about corrections. Of a bundle only the tables: it also keeps what was printed wrongly."""
    said = {name: read(office.clerk, reverse(name)).split() for name in ("list_results", "deputies", "terms")}
    for query in (f"?year={year}&about={chapter.key}" for year in (YEAR, YEAR + 1) for chapter in CHAPTERS):
        said[query] = read(office.clerk, reverse("figures") + query).split()
    for strand in office.plans:
        plan = office.plan(strand)
        for entry in entries(plan):
            name = f"{strand}: {entry.kind} {entry.assessment.subject.name if entry.assessment else ''}"
            said.setdefault(name, []).extend(lines_of(render(entry.facts())))
        if bundle := current_bundle(plan):
            with bundle.file.open("rb") as file, ZipFile(file) as archive:
                for name in archive.namelist():
                    is_trail = "撤回和作废记录" in name or "计票修改记录" in name
                    if "数据表/" in name and name.endswith(".csv") and not is_trail:
                        said[f"{strand}: {name}"] = archive.read(name).decode("utf-8-sig").splitlines()
    return {name: _without_notes(text) for name, text in said.items()}


def _without_notes(text: list[str]) -> list[str]:
    """A note in brackets leaves the closing one behind."""
    return [left for line in text if (left := NOTE.sub("", line)) not in {"", "）"}]
