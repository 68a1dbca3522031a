"""The records of a plan's forums, all made at once."""

from evaluation.cycle.opinion.papers import forums_held


def forum_records(plan):
    return [make_record() for _place, make_record in forums_held(plan)]
