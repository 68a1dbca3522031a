from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('appraisal', '0005_checked_result'),
    ]

    operations = [
        migrations.AddField(
            model_name='appraisal',
            name='decisions',
            field=models.JSONField(blank=True, db_default={}, default=dict),
        ),
        migrations.AddField(
            model_name='deputyappraisal',
            name='honour',
            field=models.CharField(blank=True, choices=[('within', 'For commendation'), ('tied', 'Tied for the last place: for the office to decide'), ('chosen', 'Tied for the last place: commended'), ('passed', 'Tied for the last place: not commended')], db_default='', default='', max_length=10),
        ),
        migrations.AddField(
            model_name='deputyappraisal',
            name='unreported',
            field=models.CharField(blank=True, choices=[('open', 'Was due to report and did not: for the office to decide'), ('zero', 'Was due to report and did not: that part counts as 0'), ('left_out', 'Was due to report and did not: appraised by the other sources')], db_default='', default='', max_length=10),
        ),
    ]
