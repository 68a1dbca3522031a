"""The log, notices and jobs: stored names and sentences that format 2 words differently."""

from config.format_one.rows import Row, Tables, with_keys

ACTIONS = {
    "archive.keep_paper": "archive.file_paper",
    "notices.settle": "notices.resolve_job",
    "report.keep_version": "report.save_version",
    "result.hold_results": "result.keep_results_private",
    "roster.keep_table": "roster.store_table",
    "roster.note_leave": "roster.grant_leave",
}
TARGETS = {
    "ground.call": "core.call",
    "ground.errand": "core.job",
    "ground.groupchat": "core.groupchat",
    "meeting.meetingdeputy": "meeting.agendaitem",
}
# stored in English and translated when read: a sentence that the catalogue lacks would stay English
SENTENCES = {
    "%(what)s: due on %(date)s, %(days)s days from now.": "%(what)s: due on %(date)s. Days left: %(days)s.",
    "%(what)s: was due on %(date)s and is %(days)s days late.": (
        "%(what)s: was due on %(date)s. Days overdue: %(days)s."
    ),
    "%(step)s: due on %(date)s. You are asked to see to it. %(about)s": (
        "%(step)s: due on %(date)s. This needs your prompt attention. %(about)s"
    ),
    "This version of the product does not know this kind of work. Ask your administrator.": (
        "This version of the system cannot run this type of job. Contact your administrator."
    ),
    "A fault in the program stopped this work. Your administrator finds the details in the log.": (
        "A system error stopped this job. Your administrator can find the details in the log."
    ),
    "Nothing was sent: the other side did not answer or refused. Check the address and the network.": (
        "Nothing was sent. The receiving server did not respond or rejected it. Check the address and the network."
    ),
    "It was interrupted while sending, and nobody knows whether it arrived. Ask the receiver before sending again.": (
        "Sending was interrupted and the message may not have arrived. Check with the recipient before sending it "
        "again."
    ),
}
REMINDERS = ("deadline.remind", "matter.deadline")  # format 2 works them out every morning


def convert(tables: Tables) -> list[Row]:
    """Returns the jobs that format 2 has no use for."""
    for event in tables["core_auditevent"]:
        event["action"] = ACTIONS.get(event["action"], event["action"])
        event["target_type"] = TARGETS.get(event["target_type"], event["target_type"])
        event["facts"] = with_keys(event["facts"], {"session": "poll"})
    for notice in tables["core_notice"]:
        del notice["key"]  # `about` and the user
        notice["text"] = _sentence(notice["text"])
    jobs = tables["core_job"]
    tables["core_job"] = [job for job in jobs if job["kind"] not in REMINDERS]
    for job in tables["core_job"]:
        job["kind"] = "archive.file_papers" if job["kind"] == "archive.keep_papers" else job["kind"]
        job["error"] = _sentence(job["error"])
        if "text" in job["facts"]:
            job["facts"] = job["facts"] | {"text": _sentence(job["facts"]["text"])}
    return [job for job in jobs if job["kind"] in REMINDERS]


def _sentence(old: str) -> str:
    return SENTENCES.get(old, old)
