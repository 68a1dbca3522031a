from django.urls import path

from evaluation.cycle.report.views import batches, on_paper, originals, reading, reviewing, sheet, writing

urlpatterns = [
    path("reports/", reading.list_reports, name="list_reports"),
    path("plans/<slug:code>/reports/", batches.upload_reports, name="upload_reports"),
    path("plans/<slug:code>/reports/sheet/", sheet.report_sheet, name="report_sheet"),
    path("plans/<slug:code>/reports/blank/", sheet.blank_reports, name="blank_reports"),
    path("plans/<slug:code>/reports/<int:number>/progress/", batches.batch_progress, name="batch_progress"),
    path("reports/<slug:code>/", reading.report, name="report"),
    path("reports/<slug:code>/versions/<int:old>/<int:new>/", reading.compare_versions, name="compare_versions"),
    path("reports/<slug:code>/beside/", reading.report_beside, name="report_beside"),
    path("reports/<slug:code>/original/", originals.add_original, name="add_original"),
    path("reports/<slug:code>/original/<int:number>/", originals.report_original, name="report_original"),
    path("reports/<slug:code>/write/", writing.write_report, name="write_report"),
    path("reports/<slug:code>/autosave/", writing.autosave_report, name="autosave_report"),
    path("reports/<slug:code>/merge/", writing.merge_texts, name="merge_texts"),
    path("reports/<slug:code>/hand-in/", writing.submit_report, name="submit_report"),
    path("reports/<slug:code>/on-paper/", on_paper.record_paper_report, name="record_paper_report"),
    path("reports/<slug:code>/on-paper/take-back/", on_paper.take_back_submission, name="take_back_submission"),
    path("reports/<slug:code>/receipt/", writing.receipt, name="receipt"),
    path("reports/<slug:code>/take-back/", writing.withdraw_report, name="withdraw_report"),
    path("reports/<slug:code>/review/", reviewing.review_report, name="review_report"),
    path("reports/<slug:code>/remark/", reviewing.remark_on_passage, name="remark_on_passage"),
    path("reports/<slug:code>/accept/", reviewing.accept_report, name="accept_report"),
    path("reports/<slug:code>/return/", reviewing.return_report, name="return_report"),
    path("reports/<slug:code>/extend/", reviewing.extend_report, name="extend_report"),
    path("reports/<slug:code>/waive/", reviewing.waive_revision, name="waive_revision"),
]
