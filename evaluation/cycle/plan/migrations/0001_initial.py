import django.db.models.deletion
import evaluation.base.core.codes
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('roster', '0001_initial'),
    ]

    operations = [
        migrations.CreateModel(
            name='Plan',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', evaluation.base.core.codes.CodeField(default=evaluation.base.core.codes.public_code, editable=False, max_length=12, unique=True)),
                ('year', models.PositiveSmallIntegerField(verbose_name='year')),
                ('title', models.CharField(max_length=120, verbose_name='title')),
                ('scheme', models.CharField(max_length=30, verbose_name='scheme')),
                ('parameters', models.JSONField(default=dict, verbose_name='parameters')),
                ('state', models.CharField(choices=[('draft', 'Being drafted'), ('running', 'Under way'), ('sealed', 'Sealed, to be reported to higher level'), ('finished', 'Archived and reported'), ('cancelled', 'Cancelled')], default='draft', max_length=10, verbose_name='state')),
                ('lock_version', models.PositiveIntegerField(default=0)),
                ('steps_done', models.JSONField(default=list)),
                ('published_at', models.DateTimeField(blank=True, null=True)),
                ('frozen_digest', models.CharField(blank=True, max_length=64)),
                ('left_off', models.TextField(blank=True)),
                ('left_off_reason', models.CharField(blank=True, max_length=200)),
                ('finished_at', models.DateTimeField(blank=True, null=True)),
                ('cancelled_reason', models.TextField(blank=True)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='plans', to='roster.congress')),
                ('copied_from', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='copies', to='plan.plan')),
                ('published_by', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('term', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='plans', to='roster.term')),
            ],
            options={
                'ordering': ['-year', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='ContentItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('order', models.PositiveSmallIntegerField()),
                ('text', models.CharField(max_length=200)),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='content_items', to='plan.plan')),
            ],
            options={
                'ordering': ['order'],
            },
        ),
        migrations.CreateModel(
            name='Assessment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', evaluation.base.core.codes.CodeField(default=evaluation.base.core.codes.public_code, editable=False, max_length=12, unique=True)),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='order')),
                ('participation', models.CharField(choices=[('active', 'Taking part'), ('deferred', 'Deferred to a later year'), ('replaced', 'Replaced'), ('withdrawn', 'Mandate ended')], default='active', max_length=10, verbose_name='participation')),
                ('participation_reason', models.CharField(blank=True, max_length=200, verbose_name='reason')),
                ('reports_in', models.PositiveSmallIntegerField(blank=True, editable=False, null=True)),
                ('made_at', models.DateTimeField(auto_now_add=True)),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='assessments', to='roster.deputygroup')),
                ('mandate', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='assessments', to='roster.mandate')),
                ('replaced_by', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='replaces', to='plan.assessment')),
                ('reviewer', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='reviews', to='roster.membership', verbose_name='reviewer')),
                ('plan', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='assessments', to='plan.plan')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Approval',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('body', models.CharField(max_length=120, verbose_name='approved by')),
                ('number', models.PositiveSmallIntegerField(blank=True, null=True, verbose_name='meeting number')),
                ('decided_on', models.DateField(verbose_name='date')),
                ('draft', models.CharField(max_length=80)),
                ('recorded_at', models.DateTimeField(auto_now_add=True)),
                ('recorded_by', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='approvals', to='plan.plan')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Amendment',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('at', models.DateTimeField(auto_now_add=True)),
                ('reason', models.TextField()),
                ('before', models.JSONField()),
                ('after', models.JSONField()),
                ('by', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='amendments', to='plan.plan')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='ScheduleEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('stage', models.CharField(choices=[('deployment', 'Launch'), ('drafting', 'Report writing'), ('review', 'Report review'), ('opinions', 'Opinion collection'), ('meeting', 'Report and evaluation meeting'), ('feedback', 'Feedback'), ('rectification', 'Rectification'), ('archive', 'Archiving'), ('reporting', 'Report to higher level')], max_length=14)),
                ('starts_on', models.DateField()),
                ('due_on', models.DateField()),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='schedule', to='plan.plan')),
            ],
            options={
                'ordering': ['starts_on', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='SchemeText',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('text', models.TextField()),
                ('file_name', models.CharField(blank=True, max_length=120)),
                ('confirmed_at', models.DateTimeField(blank=True, null=True)),
                ('plan', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='scheme_text', to='plan.plan')),
            ],
        ),
        migrations.AddIndex(
            model_name='plan',
            index=models.Index(fields=['congress', 'year'], name='plan_year'),
        ),
        migrations.AddConstraint(
            model_name='contentitem',
            constraint=models.UniqueConstraint(fields=('plan', 'order'), name='content_order'),
        ),
        migrations.AddIndex(
            model_name='assessment',
            index=models.Index(fields=['plan', 'participation'], name='assessment_participation'),
        ),
        migrations.AddConstraint(
            model_name='assessment',
            constraint=models.UniqueConstraint(fields=('plan', 'mandate'), name='assessment_once'),
        ),
        migrations.AddConstraint(
            model_name='assessment',
            constraint=models.UniqueConstraint(fields=('mandate', 'reports_in'), name='assessment_once_a_year'),
        ),
        migrations.AddConstraint(
            model_name='assessment',
            constraint=models.CheckConstraint(condition=models.Q(('reports_in', None), ('participation', 'active'), _connector='OR'), name='assessment_reports'),
        ),
        migrations.AddConstraint(
            model_name='scheduleentry',
            constraint=models.UniqueConstraint(fields=('plan', 'stage'), name='schedule_once'),
        ),
        migrations.AddConstraint(
            model_name='scheduleentry',
            constraint=models.CheckConstraint(condition=models.Q(('due_on__gte', models.F('starts_on'))), name='schedule_order'),
        ),
    ]
