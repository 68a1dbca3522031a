"""The year's process, to-do lists and background jobs."""

from documents.moved import keep_names, now_in

_OVERVIEW = (
    "chart", "handing_over", "home", "inbox", "newcomer", "onboarding", "results_table", "subordinates", "tables",
    "views", "waiting", "year", "year_charts", "year_page",
)  # fmt: skip
_RUNNERS = ("account", "appraisal", "archive", "duty", "lists", "notices", "points", "pruning", "reports")
keep_names(
    {f"workflows.{name}": f"workflows.overview.{name}" for name in _OVERVIEW}
    | {f"workflows.{name}.runners": f"workflows.jobs.runners.{name}" for name in _RUNNERS}
    | {
        "workflows.conditions": now_in("workflows.former", "announced_on_the_spot", "collects_opinions", "rectifies"),
        "workflows.deployment": now_in("workflows.jobs.runners.deployment", "deploy_the_rest"),
        "workflows.jobs.registry": now_in("evaluation.core.jobs", "NotSent"),
        "workflows.rehearsal.paper_work": now_in("workflows.rehearsal.problems", "list_problems", "sign_off"),
        "workflows.expiry": "workflows.jobs.runners.expiry",
        "workflows.lists.urls": "workflows.jobs.urls",
        "workflows.lists.views": "workflows.jobs.views",
        "workflows.reminding.by_hand": "workflows.overview.reminding",
        "workflows.reminding.people": "workflows.overview.people",
        "workflows.reminding.runners": "workflows.jobs.runners.reminders",
        "workflows.who": "workflows.flows.who",
    }
)
