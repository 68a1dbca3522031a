import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("figures", "0004_stated_figures"), ("roster", "0001_initial")]

    operations = [
        migrations.CreateModel(
            name="GivenTable",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                ("entered_at", models.DateTimeField(auto_now_add=True)),
                (
                    "term",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.PROTECT, related_name="given_tables", to="roster.term"
                    ),
                ),
            ],
            options={"ordering": ["pk"]},
        )
    ]
