import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('meeting', '0004_way_of_voting'),
        ('plan', '0003_subjects'),
        ('roster', '0003_table_imports'),
    ]

    operations = [
        migrations.AddField(
            model_name='attendee',
            name='assessment',
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='plan.assessment'),
        ),
        migrations.AddConstraint(
            model_name='attendee',
            constraint=models.UniqueConstraint(condition=models.Q(('assessment__isnull', False)), fields=('assessment', 'meeting'), name='attendee_assessment_once'),
        ),
    ]
