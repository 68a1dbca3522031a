from django.db import migrations, models

STATES = [
    ("open", "Opened, no step recorded"),
    ("talked", "Talk held"),
    ("decided", "Decided to advise resignation"),
    ("advised", "Advised to resign"),
    ("resigned", "Resignation received"),
    ("accepted", "Resignation accepted"),
    ("closed", "Closed without resignation"),
    ("ended", "Mandate ended by law"),
]


class Migration(migrations.Migration):
    dependencies = [("succession", "0001_initial")]

    operations = [
        migrations.AddField("exitcase", "ends_by_law", models.BooleanField(db_default=False, default=False)),
        migrations.AlterField("exitcase", "state", models.CharField(choices=STATES, default="open", max_length=10)),
        migrations.AlterField("exitstep", "kind", models.CharField(choices=STATES, max_length=10)),
    ]
