import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("archive", "0007_number_issuer")]

    operations = [
        migrations.AddField(
            model_name="keptcopy",
            name="congress",
            field=models.ForeignKey(
                null=True, on_delete=django.db.models.deletion.PROTECT, related_name="copies_kept", to="roster.congress"
            ),
        ),
        migrations.AddField(
            model_name="keptcopy",
            name="final_step",
            field=models.CharField(blank=True, db_default="", default="", max_length=80),
        ),
        migrations.AddField(
            model_name="keptcopy", name="downloaded_at", field=models.DateTimeField(blank=True, null=True)
        ),
        migrations.AddField(model_name="keptcopy", name="names", field=models.JSONField(db_default={}, default=dict)),
    ]
