from django.db import migrations, models


def mark_referrals(apps, _editor):
    """A released opinion with a reason was referred after its year had been sealed."""
    released = apps.get_model("opinion", "Opinion").objects.filter(state="kept")
    released.exclude(state_reason="").update(later_state="referred")


class Migration(migrations.Migration):

    dependencies = [
        ('opinion', '0006_wordings_and_reports'),
    ]

    operations = [
        migrations.AddField(
            model_name='opinion',
            name='later_state',
            field=models.CharField(blank=True, choices=[('quarantined', 'Held for review'), ('kept', 'Released'), ('set_aside', 'Set aside'), ('unread', 'Not read yet'), ('referred', 'Referred')], db_default='', default='', max_length=12),
        ),
        migrations.RunPython(mark_referrals, migrations.RunPython.noop),
    ]
