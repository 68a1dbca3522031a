import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('plan', '0002_delivery_and_paper_stages'),
        ('roster', '0003_table_imports'),
    ]

    operations = [
        migrations.AddField(
            model_name='assessment',
            name='initials',
            field=models.CharField(blank=True, db_default='', default='', editable=False, max_length=30),
        ),
        migrations.AddField(
            model_name='assessment',
            name='kind',
            field=models.CharField(choices=[('deputy', 'Deputy'), ('name', 'Name')], db_default='deputy', default='deputy', max_length=12),
        ),
        migrations.AddField(
            model_name='assessment',
            name='name',
            field=models.CharField(blank=True, db_default='', default='', max_length=60, verbose_name='name'),
        ),
        migrations.AddField(
            model_name='assessment',
            name='pinyin',
            field=models.CharField(blank=True, db_default='', default='', editable=False, max_length=120),
        ),
        migrations.AddField(
            model_name='assessment',
            name='post',
            field=models.CharField(blank=True, db_default='', default='', max_length=120, verbose_name='post'),
        ),
        migrations.AlterField(
            model_name='assessment',
            name='mandate',
            field=models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='assessments', to='roster.mandate'),
        ),
        migrations.AddConstraint(
            model_name='assessment',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('kind', 'deputy'), ('mandate__isnull', False), ('name', ''), ('post', '')), models.Q(('kind', 'name'), models.Q(('name', ''), _negated=True)), _connector='OR'), name='assessment_subject'),
        ),
        migrations.AddConstraint(
            model_name='assessment',
            constraint=models.UniqueConstraint(condition=models.Q(('name', ''), _negated=True), fields=('plan', 'name'), name='assessment_name_once'),
        ),
    ]
