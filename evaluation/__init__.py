"""The subject: people, their duty and suggestions, and the yearly evaluation."""

from documents.moved import keep_names

keep_names({"evaluation.ground.audit": {"record": "evaluation.core.audit.log_event"}})
keep_names({"evaluation.plan.addressee": "evaluation.plan.parties"})
