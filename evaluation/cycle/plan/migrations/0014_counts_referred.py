from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("plan", "0013_own_steps")]

    operations = [
        migrations.AddField(
            model_name="plan",
            name="counts_referred",
            field=models.BooleanField(db_default=True, default=True),
        ),
    ]
