"""Where the names of earlier releases are today. Nothing new uses them."""

from documents.moved import keep_names, now_in

# whole modules
keep_names(
    {
        "workflows.account.runners": "workflows.jobs.runners.account",
        "workflows.appraisal.runners": "workflows.jobs.runners.appraisal",
        "workflows.archive.runners": "workflows.jobs.runners.archive",
        "workflows.chart": "workflows.overview.chart",
        "workflows.duty.runners": "workflows.jobs.runners.duty",
        "workflows.expiry": "workflows.jobs.runners.expiry",
        "workflows.handing_over": "workflows.overview.handing_over",
        "workflows.home": "workflows.overview.home",
        "workflows.inbox": "workflows.overview.inbox",
        "workflows.lists.runners": "workflows.jobs.runners.lists",
        "workflows.lists.urls": "workflows.jobs.urls",
        "workflows.lists.views": "workflows.jobs.views",
        "workflows.newcomer": "workflows.overview.newcomer",
        "workflows.notices.runners": "workflows.jobs.runners.notices",
        "workflows.onboarding": "workflows.overview.onboarding",
        "workflows.points.runners": "workflows.jobs.runners.points",
        "workflows.pruning.runners": "workflows.jobs.runners.pruning",
        "workflows.reminding.by_hand": "workflows.overview.reminding",
        "workflows.reminding.people": "workflows.overview.people",
        "workflows.reminding.runners": "workflows.jobs.runners.reminders",
        "workflows.reports.runners": "workflows.jobs.runners.reports",
        "workflows.results_table": "workflows.overview.results_table",
        "workflows.subordinates": "workflows.overview.subordinates",
        "workflows.tables": "workflows.overview.tables",
        "workflows.views": "workflows.overview.views",
        "workflows.waiting": "workflows.overview.waiting",
        "workflows.who": "workflows.flows.who",
        "workflows.year": "workflows.overview.year",
        "workflows.year_charts": "workflows.overview.year_charts",
        "workflows.year_page": "workflows.overview.year_page",
    }
)

# single names
keep_names(
    {
        "workflows.advancing": now_in("workflows.former", "advance") | now_in("workflows.position", "waiting"),
        "workflows.definitions": now_in("workflows.former", "actions_that_advance"),
        "workflows.conditions": now_in("workflows.former", "announced_on_the_spot", "collects_opinions", "rectifies"),
        "workflows.deployment": now_in("workflows.jobs.runners.deployment", "deploy_the_rest"),
        "workflows.jobs.registry": now_in("evaluation.core.jobs", "NotSent"),
        "workflows.rehearsal.paper_work": now_in("workflows.rehearsal.problems", "list_problems", "sign_off"),
    }
)
