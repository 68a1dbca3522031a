from django.urls import path

from evaluation.archive.views import letters, papers, reading, sealing, wording

urlpatterns = [
    path("templates/", wording.list_templates, name="list_templates"),
    path("templates/<slug:kind>/", wording.template, name="template"),
    path("templates/<slug:kind>/download/", wording.download_template, name="download_template"),
    path("templates/<slug:kind>/preview/", wording.preview_template, name="preview_template"),
    path("templates/<slug:kind>/upload/", wording.take_template, name="take_template"),
    path("templates/<slug:kind>/standard/", wording.give_up_template, name="give_up_template"),
    path("papers/<slug:code>/", papers.list_papers, name="list_papers"),
    path("papers/<slug:code>/<slug:key>/", papers.paper, name="paper"),
    path("letters/", letters.letters, name="letters"),
    path("letters/<slug:code>/<slug:key>/", letters.letter, name="letter"),
    path("letters/<slug:code>/<slug:key>/sheet/", letters.letter_sheet, name="letter_sheet"),
    path("letters/<slug:code>/<slug:key>/issue/", letters.issue_letter, name="issue_letter"),
    path("letters/<slug:code>/<slug:key>/withdraw/", letters.withdraw_letter, name="withdraw_letter"),
    path("kits/<slug:code>.zip", papers.kit, name="kit"),
    path("kits/<slug:code>/make/", papers.make_kit, name="make_kit"),
    path("kits/<slug:code>/progress/", papers.kit_progress, name="kit_progress"),
    path("retention/", reading.retention, name="retention"),
    path("archive/", reading.list_archives, name="list_archives"),
    path("archive/<slug:code>/", reading.archive, name="archive"),
    path("archive/<slug:code>/index.xlsx", reading.export_archive_index, name="export_archive_index"),
    path("archive/<slug:code>/papers.xlsx", reading.export_filed_papers, name="export_filed_papers"),
    path("archive/<slug:code>/progress/", reading.archive_progress, name="archive_progress"),
    path("archive/<slug:code>/papers/", sealing.file_papers, name="file_papers"),
    path("archive/<slug:code>/seal/", sealing.seal_bundle, name="seal_bundle"),
    path("archive/<slug:code>/report-upward/", sealing.report_upward, name="report_upward"),
    path("archive/<slug:code>/destroy/", sealing.destroy_material, name="destroy_material"),
    path("bundles/<int:number>/", reading.bundle, name="bundle"),
    path("bundles/<int:number>/correct/", sealing.correct_bundle, name="correct_bundle"),
]
