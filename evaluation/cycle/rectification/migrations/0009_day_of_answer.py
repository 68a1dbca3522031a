from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("rectification", "0008_early_disputes"),
    ]

    operations = [
        migrations.AddField(
            model_name="dispute",
            name="answered_on",
            field=models.DateField(blank=True, null=True),
        ),
    ]
