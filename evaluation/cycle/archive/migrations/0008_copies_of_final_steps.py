import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("archive", "0007_number_issuer")]

    operations = [
        migrations.AddField(
            model_name="keptcopy",
            name="congress",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="copies_kept",
                to="roster.congress",
            ),
        ),
        migrations.AlterField(
            model_name="keptcopy",
            name="plan",
            field=models.ForeignKey(
                blank=True,
                db_index=False,
                null=True,
                on_delete=django.db.models.deletion.PROTECT,
                related_name="copies_kept",
                to="plan.plan",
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
