"""Opinions of every kind and the matters made of them, as stored rows."""

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.states import fields_of
from evaluation.cycle.rectification.models import MatterEntry, PublicMatter
from evaluation.cycle.rectification.states import MatterState
from tests.evaluation.cycle.result.raised.town import MET
from tests.evaluation.cycle.result.sheets import days_ago

GOVERNMENT = "镇人民政府"
VILLAGE = "示例坳村"


def said(town, text, nature, *about, **fields):
    """Store an opinion about these deputies, or about nobody, and return its first row."""
    fields = {"text": text, "channel": "visit", "heard_on": days_ago(MET + 5), "place": VILLAGE, **fields}
    fields |= fields_of(nature) | {"joint_code": text * (len(about) > 1)}
    subjects = [{"assessment": assessment} for assessment in about] or [{"in_plan": town.plan}]
    return Opinion.objects.bulk_create(Opinion(**subject, **fields) for subject in subjects)[0]


def matter(town, *opinions, unit=GOVERNMENT, **fields):
    """Store a matter that holds these opinions. With a unit, it is handed over."""
    handed = {"unit": unit, "handed_on": days_ago(4), "state": MatterState.HANDED_OVER} if unit else {}
    row = PublicMatter.objects.create(plan=town.plan, congress=town.plan.congress, **(handed | fields))
    MatterEntry.objects.bulk_create(MatterEntry(matter=row, opinion=opinion) for opinion in opinions)
    return row


def done(town, *opinions):
    day = days_ago(2)
    return matter(town, *opinions, state=MatterState.DONE, reply="已修好", replied_on=day, done_on=day)
