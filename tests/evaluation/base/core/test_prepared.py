from django.db.models import Q

from evaluation.base.core.prepared import prepared, subquery
from evaluation.base.roster.models import Congress, Membership


def test_a_module_written_with_prepared_and_subquery_still_gets_its_rows(people):
    @prepared
    def congresses(name, *, whose):
        return Congress.objects.filter(whose, name=name)

    own = people.insider.congress
    whose = Q(pk__in=subquery(Membership, Q(pk=people.insider.pk), "congress"))
    assert congresses(own.name, whose=whose) == [own]
    assert congresses(people.stranger.congress.name, whose=whose) == []
