from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('result', '0013_results_of_publications'),
    ]

    operations = [
        migrations.AddField(
            model_name='result',
            name='corrected_at',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='result',
            name='correction_given_on',
            field=models.DateField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='result',
            name='correction_waiver',
            field=models.CharField(blank=True, db_default='', default='', max_length=200),
        ),
    ]
