from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("rectification", "0005_earlier_answers")]

    operations = [
        operation
        for model in ("item", "decision")
        for operation in (
            migrations.AddField(model, "is_borrowed", models.BooleanField(db_default=False, default=False)),
            migrations.AddField(model, "is_stale", models.BooleanField(db_default=False, default=False)),
            migrations.AddField(
                model, "source_digest", models.CharField(blank=True, db_default="", default="", max_length=16)
            ),
        )
    ]
