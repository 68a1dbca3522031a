from django.urls import path

from evaluation.suggestion.views import answers, bulk, cases, intake, meeting, paper, papers, promises, report, rules

urlpatterns = [
    path("suggestions/", cases.suggestions, name="suggestions"),
    path("suggestions/rules/", rules.handling_rules, name="handling_rules"),
    path("suggestions/rules/change/", rules.change_rules, name="change_handling_rules"),
    path("suggestions/promises/", promises.promises, name="promises"),
    path("suggestions/report/", report.handling_report, name="handling_report"),
    path("suggestions/answers/", answers.answer_several, name="answer_several"),
    path("suggestions/answers/table/", answers.answer_by_table, name="answer_by_table"),
    path("suggestions/hand-over/", meeting.hand_over_meeting, name="hand_over_meeting"),
    path("suggestions/hand-over-list/", papers.print_hand_over_list, name="hand_over_list"),
    path("suggestions/hand-over-files/", papers.hand_over_package, name="hand_over_files"),
    path("suggestions/import/", intake.import_suggestions, name="import_suggestions"),
    path("suggestions/import/reading/", intake.reading_suggestions, name="reading_suggestions"),
    path("suggestions/accept/", bulk.accept_several, name="accept_several"),
    path("suggestions/receive/", bulk.receive_several, name="receive_several"),
    path("suggestions/ratings/", bulk.rate_several, name="rate_several"),
    path("suggestions/write/", cases.write_suggestion, name="write_suggestion"),
    path("suggestions/on-paper/", paper.record_paper_suggestion, name="record_paper_suggestion"),
    path("suggestions/<slug:code>/on-paper/", paper.record_revised_suggestion, name="record_revised_suggestion"),
    path("suggestions/<slug:code>/", cases.suggestion, name="suggestion"),
    path("suggestions/<slug:code>/photo/<int:number>/", cases.suggestion_photo, name="suggestion_photo"),
    path("suggestions/<slug:code>/edit/", cases.edit_suggestion, name="edit_suggestion"),
    path("suggestions/<slug:code>/do/<slug:name>/", cases.move_suggestion, name="move_suggestion"),
    path("suggestions/<slug:code>/paper/<slug:name>/", papers.suggestion_paper, name="suggestion_paper"),
]
