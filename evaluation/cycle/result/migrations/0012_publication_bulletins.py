from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("result", "0011_handover_entered")]

    operations = [
        migrations.AddField(
            model_name="publication", name="number", field=models.PositiveSmallIntegerField(db_default=1, default=1)
        ),
        migrations.AddField(
            model_name="publication", name="assessments", field=models.JSONField(db_default=[], default=list)
        ),
    ]
