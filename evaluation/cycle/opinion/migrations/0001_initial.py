import django.db.models.deletion
import evaluation.base.core.codes
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('plan', '0001_initial'),
        ('roster', '0001_initial'),
    ]

    operations = [
        migrations.CreateModel(
            name='OpinionPoster',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', evaluation.base.core.codes.CodeField(default=evaluation.base.core.codes.public_code, editable=False, max_length=12, unique=True)),
                ('closed_at', models.DateTimeField(blank=True, null=True)),
                ('assessment', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='posters', to='plan.assessment')),
                ('constituency', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='posters', to='roster.constituency')),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='posters', to='plan.plan')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='OpinionTopic',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('title', models.CharField(max_length=200, verbose_name='title')),
                ('order', models.PositiveSmallIntegerField(default=0)),
                ('assessment', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='topics', to='plan.assessment')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='CollectionClosing',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('turn', models.PositiveSmallIntegerField()),
                ('closed_at', models.DateTimeField()),
                ('reopened_at', models.DateTimeField(blank=True, null=True)),
                ('reason', models.CharField(blank=True, max_length=200)),
                ('assessment', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='%(class)ss', to='plan.assessment')),
                ('closed_by', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('reopened_by', models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
            ],
            options={
                'ordering': ['turn'],
                'abstract': False,
                'constraints': [models.UniqueConstraint(fields=('assessment', 'turn'), name='collectionclosing_turn'), models.CheckConstraint(condition=models.Q(models.Q(('reason', ''), ('reopened_at', None), ('reopened_by', None)), models.Q(('reopened_at__isnull', False), ('reopened_by__isnull', False), models.Q(('reason', ''), _negated=True)), _connector='OR'), name='collectionclosing_whole')],
            },
        ),
        migrations.CreateModel(
            name='Opinion',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('channel', models.CharField(choices=[('visit', 'Visit'), ('forum', 'Forum'), ('station', 'Liaison station'), ('telephone', 'Phone'), ('web', 'Anonymous web form'), ('meeting', 'At the meeting')], max_length=10, verbose_name='channel')),
                ('heard_on', models.DateField(verbose_name='date')),
                ('place', models.CharField(blank=True, max_length=80, verbose_name='place')),
                ('text', models.TextField(verbose_name='opinion')),
                ('tags', models.JSONField(default=list, verbose_name='tags')),
                ('is_problem', models.BooleanField(default=False, verbose_name='raises a problem')),
                ('state', models.CharField(choices=[('quarantined', 'Held for review'), ('kept', 'Counted'), ('set_aside', 'Set aside')], default='kept', max_length=12)),
                ('state_reason', models.CharField(blank=True, max_length=200)),
                ('code_digest', models.CharField(blank=True, db_index=True, max_length=64)),
                ('resolved', models.BooleanField(blank=True, null=True)),
                ('resolved_note', models.CharField(blank=True, max_length=300)),
                ('made_on', models.DateField(auto_now_add=True)),
                ('assessment', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='opinions', to='plan.assessment')),
                ('collector', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('topic', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='opinions', to='opinion.opiniontopic')),
            ],
            options={
                'ordering': ['pk'],
                'indexes': [models.Index(fields=['assessment', 'state'], name='opinion_state')],
            },
        ),
    ]
