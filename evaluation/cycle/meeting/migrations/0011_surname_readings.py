from django.db import migrations

from evaluation.base.roster.pinyin import initials_of, pinyin_of

NAMED = ("roster.Deputy", "roster.StandingMember", "roster.VoterRep", "plan.Assessment", "meeting.Attendee")


def respell(apps, schema_editor):
    """Search keys that were stored before surnames had their own readings."""
    for model in NAMED:
        rows = apps.get_model(model).objects.using(schema_editor.connection.alias).exclude(pinyin="")
        for name, stored in set(rows.values_list("name", "pinyin")):
            if (pinyin := pinyin_of(name)) not in {"", stored}:
                rows.filter(name=name).update(pinyin=pinyin, initials=initials_of(name))


class Migration(migrations.Migration):

    dependencies = [
        ('meeting', '0010_decisions'),
        ('plan', '0008_joined_meetings'),
        ('roster', '0007_withdrawn_congress'),
    ]

    operations = [migrations.RunPython(respell, migrations.RunPython.noop)]
