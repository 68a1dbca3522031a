import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("archive", "0009_congress_of_copies")]

    operations = [
        migrations.AlterField(
            model_name="keptcopy",
            name="congress",
            field=models.ForeignKey(
                on_delete=django.db.models.deletion.PROTECT, related_name="copies_kept", to="roster.congress"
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
        migrations.AddConstraint(
            model_name="keptcopy",
            constraint=models.UniqueConstraint(
                condition=models.Q(("is_replaced", False), ("is_sent", True), ("plan", None)),
                fields=("congress", "key"),
                name="copy_without_plan_sent_once",
            ),
        ),
    ]
