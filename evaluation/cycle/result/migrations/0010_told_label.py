from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('result', '0009_handover_facts'),
    ]

    operations = [
        migrations.AlterField(
            model_name='result',
            name='state',
            field=models.CharField(choices=[('graded', 'Counted and graded'), ('announced', 'Announced'), ('fed_back', 'Result told'), ('acknowledged', 'Acknowledged by the deputy'), ('disputed', 'Objection raised'), ('answered', 'Objection answered')], default='graded', max_length=12),
        ),
    ]
