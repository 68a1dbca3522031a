from evaluation.cycle.opinion.actions.add_opinion import add_opinion
from evaluation.cycle.opinion.actions.arrange_opinions import Placing, arrange_opinions
from evaluation.cycle.opinion.actions.carry_over import carry_over_opinions
from evaluation.cycle.opinion.actions.close_collection import close_collection, reopen_collection
from evaluation.cycle.opinion.actions.correct_opinion import correct_opinion
from evaluation.cycle.opinion.actions.import_opinions import OpinionRow, import_opinions
from evaluation.cycle.opinion.actions.look_up import look_up
from evaluation.cycle.opinion.actions.make_poster import make_poster, show_reports
from evaluation.cycle.opinion.actions.moderate_opinion import (
    put_back_opinion,
    refer_opinion,
    release_opinions,
    restore_opinion,
    reword_opinion,
    set_aside_opinion,
)
from evaluation.cycle.opinion.actions.post_opinion import Posted, post_opinion
from evaluation.cycle.opinion.actions.topic_words import add_topic_words, remove_topic_words

__all__ = [
    "OpinionRow",
    "Placing",
    "Posted",
    "add_opinion",
    "add_topic_words",
    "arrange_opinions",
    "carry_over_opinions",
    "close_collection",
    "correct_opinion",
    "import_opinions",
    "look_up",
    "make_poster",
    "post_opinion",
    "put_back_opinion",
    "refer_opinion",
    "release_opinions",
    "remove_topic_words",
    "reopen_collection",
    "restore_opinion",
    "reword_opinion",
    "set_aside_opinion",
    "show_reports",
]
