from django.urls import path

from evaluation.outcomes.figures import views
from evaluation.outcomes.figures.county import urls as county
from evaluation.outcomes.figures.returns import urls as returns
from evaluation.outcomes.figures.term import views as term

urlpatterns = [
    path("figures/", views.figures, name="figures"),
    path("term-table/", term.term_table, name="term_table"),
    path("term-table/<int:number>/give/", term.give_table, name="give_table"),
    path("term-table/import/", term.import_reports, name="import_reports"),
    *returns.urlpatterns,
    *county.urlpatterns,
]
