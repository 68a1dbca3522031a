from documents.moved import keep_names

keep_names({"evaluation.meeting.papers.shared": "evaluation.meeting.paper_facts"})
