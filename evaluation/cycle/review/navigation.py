from django.utils.translation import gettext_lazy as _

from evaluation.base.core.pages.site_map import EVALUATION, OVERVIEW, Chapter, add_guide, add_menu_entry, link_stage
from evaluation.base.roster.states import Role
from evaluation.cycle.review.queries import OVERSEERS

add_menu_entry(EVALUATION, "list_reviews", _("Work reviews"), OVERSEERS | {Role.DEPARTMENT}, order=65)
add_guide(Chapter.EVALUATION, "review-a-department", order=95, paths=["reviews"])
link_stage(OVERVIEW, paths=["reviews/-", "reviews/about"])
