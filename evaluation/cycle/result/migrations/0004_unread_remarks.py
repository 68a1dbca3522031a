from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("result", "0003_follow_up")]

    operations = [
        migrations.AlterField(
            model_name="voterremark",
            name="state",
            field=models.CharField(
                choices=[
                    ("passed_on", "Shared with the deputy"),
                    ("quarantined", "Names someone: needs checking"),
                    ("withheld", "Not shared with the deputy"),
                    ("unread", "Not read yet"),
                ],
                max_length=12,
            ),
        ),
    ]
