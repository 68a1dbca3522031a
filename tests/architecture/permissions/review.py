"""A review is the organiser's, and the presidium reads it; `tests/architecture/test_permissions.py` explains this."""

from typing import Any

from tests.evaluation.cycle.review.reviews import running_review
from tests.people import People

TABLE = """
# name             method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
list_reviews       GET    200     404    404    404    404   404     404    200    404   | 200    404   200    | in
start_review       GET    200     404    404    404    404   404     404    404    404   | 200    404   200    | in
start_review       POST   422     404    404    404    404   404     404    404    404   | 422    404   422    | in
review             GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
rate_again         GET    200     404    404    404    404   404     404    404    404   | 404    404   404    | in
rate_again         POST   422     404    404    404    404   404     404    404    404   | 404    404   404    | in
review_subject     GET    200     404    404    404    404   404     404    200    404   | 404    404   404    | in
record_review_step POST   set     404    404    404    404   404     404    403    404   | 404    404   404    | in
"""


def arguments(people: People) -> dict[str, dict[str, Any]]:
    plan = running_review(people.insider)
    of_subject = {"code": plan.assessments.first().code}
    return {
        **{name: {"code": plan.code} for name in ("review", "rate_again")},
        **dict.fromkeys(("review_subject", "record_review_step"), of_subject),
    }
