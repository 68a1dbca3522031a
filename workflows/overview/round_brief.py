"""Words the state of a round for a chat group, always in Chinese. It names nobody and tells of no result."""

from documents.speaking import in_chinese
from documents.statements.count import day_words
from evaluation.cycle.plan.states import PlanState
from workflows.overview.year_outcome import YearOutcome

FEWEST = 3  # the problems of fewer deputies would point at one of them


def brief_of(outcome: YearOutcome) -> str:
    """Return a few sentences with the round's counts, and the stage that comes next."""
    year, counts = outcome.year, outcome.year.counts
    progress = [
        f"本轮安排{counts['deputies']}名代表述职",
        f"已收到述职报告{counts['accepted']}份" if counts["accepted"] else "",
        f"已收集意见{outcome.opinions}条" if outcome.opinions else "",
        f"已测评{counts['graded']}人" if counts["graded"] else "",
    ]
    sentences = ["，".join(filter(None, progress)), _problems(outcome), _matters(outcome), _next_stage(outcome)]
    heading = f"{year.plan.congress.name}{year.plan.year}年度代表述职评议进展（截至{day_words(year.today)}）"
    return "\n".join([heading, *(f"{sentence}。" for sentence in sentences if sentence)])


def _problems(outcome: YearOutcome) -> str:
    if outcome.problems is None or outcome.year.counts["graded"] < FEWEST:
        return ""
    counts = outcome.problems.counts
    return f"评议中共提出问题{counts.raised}项" + (f"，已整改{counts.solved}项" if counts.solved else "")


def _matters(outcome: YearOutcome) -> str:
    handed = [matter for matter in outcome.matters.matters if matter.is_handed_over] if outcome.matters else []
    done = sum(matter.is_done for matter in handed)
    return f"公共事项已交办{len(handed)}件" + (f"，办结{done}件" if done else "") if handed else ""


def _next_stage(outcome: YearOutcome) -> str:
    if outcome.plan.state == PlanState.FINISHED:
        return "本轮工作已归档"
    with in_chinese():
        unfinished = (stage for stage in outcome.year.stages if stage["state"] != "done" and not stage["is_on_offer"])
        return next((f"当前环节：{stage['label']}" for stage in unfinished), "")
