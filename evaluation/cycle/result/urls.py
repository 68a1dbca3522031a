from django.urls import path

from evaluation.cycle.result.follow_up import views as follow_up
from evaluation.cycle.result.own_steps.views import own_step
from evaluation.cycle.result.raised.ranking_page import ranked_topics
from evaluation.cycle.result.raised.views import opinion_sheet
from evaluation.cycle.result.second_report import views as second_report
from evaluation.cycle.result.telling import views as telling
from evaluation.cycle.result.views import decisions, hall_count, joint_file, one_result, results, tally

urlpatterns = [
    path("opinions/of/<slug:code>/", opinion_sheet, name="opinion_sheet"),
    path("opinions/of/<slug:code>/topics/", ranked_topics, name="ranked_topics"),
    path("results/", results.list_results, name="list_results"),
    path("results/<slug:code>/", one_result.result, name="result"),
    path("results/<slug:code>/feedback/", one_result.feed_back, name="feed_back"),
    path("results/<slug:code>/letter/", one_result.write_letter, name="write_letter"),
    path("results/<slug:code>/acknowledge/", one_result.acknowledge_result, name="acknowledge_result"),
    path("results/<slug:code>/object/", one_result.raise_objection, name="raise_objection"),
    path("results/<slug:code>/reply/", one_result.record_reply, name="record_reply"),
    path(
        "results/<slug:code>/reply/take-back/", one_result.take_back_acknowledgement, name="take_back_acknowledgement"
    ),
    path("results/<slug:code>/object/take-back/", one_result.take_back_objection, name="take_back_objection"),
    path("results/<slug:code>/feedback/take-back/", one_result.take_back_feedback, name="take_back_feedback"),
    path("results/<slug:code>/answer/", one_result.answer_objection, name="answer_objection"),
    path("results/<slug:code>/correction/waive/", telling.waive_corrected_result, name="waive_corrected_result"),
    path("meetings/held/record/", tally.record_held_meeting, name="record_held_meeting"),
    path("meetings/<slug:code>/tally/", tally.record_tally, name="record_tally"),
    path("meetings/<slug:code>/count/", hall_count.count_ballots, name="count_ballots"),
    path("meetings/<slug:code>/tally/upload/", tally.upload_tally, name="upload_tally"),
    path("meetings/<slug:code>/tally/correct/", tally.correct_tally, name="correct_tally"),
    path("results/<slug:code>/talks/", follow_up.talks, name="talks"),
    path("results/<slug:code>/talks/<int:number>/correct/", follow_up.correct_talk, name="correct_talk"),
    path("results/<slug:code>/talks/<int:number>/delete/", follow_up.delete_talk, name="delete_talk"),
    path("results/<slug:code>/second-report/", second_report.second_report, name="second_report"),
    path("results/<slug:code>/second-report/waive/", second_report.waive_second_report, name="waive_second_report"),
    path(
        "results/publish/<slug:code>/<int:number>/take-back/",
        follow_up.take_back_publication,
        name="take_back_publication",
    ),
    path("results/publish/<slug:code>/", follow_up.publish_results, name="publish_results"),
    path("meetings/<slug:code>/results/", results.results, name="results"),
    path("meetings/<slug:code>/results/joint/", joint_file.joint_count_file, name="joint_count_file"),
    path("results/of-plan/<slug:code>/telling/", telling.telling_sheet, name="telling_sheet"),
    path("steps/<slug:code>/", own_step, name="own_step"),
    path("plans/<slug:code>/decision/", decisions.awaited_decision, name="awaited_decision"),
    path("meetings/<slug:code>/decision/", decisions.decide_shortfalls, name="decide_shortfalls"),
    path("meetings/<slug:code>/results/announce/", results.announce_results, name="announce_results"),
    path("meetings/<slug:code>/results/keep-private/", results.keep_results_private, name="keep_results_private"),
]
