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
            name='Meeting',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', evaluation.base.core.codes.CodeField(default=evaluation.base.core.codes.public_code, editable=False, max_length=12, unique=True)),
                ('title', models.CharField(max_length=120, verbose_name='Meeting name')),
                ('place', models.CharField(blank=True, max_length=120, verbose_name='place')),
                ('starts_at', models.DateTimeField(verbose_name='start time')),
                ('host_name', models.CharField(blank=True, max_length=60, verbose_name='chair')),
                ('state', models.CharField(choices=[('preparing', 'Being prepared'), ('ready', 'Ready to start'), ('under_way', 'Meeting under way'), ('closed', 'Meeting ended'), ('cancelled', 'Cancelled')], default='preparing', max_length=10)),
                ('hall_address', models.CharField(blank=True, max_length=200, verbose_name="this computer's address in the hall")),
                ('poll_code', models.CharField(blank=True, max_length=40)),
                ('lock_version', models.PositiveIntegerField(default=0)),
                ('wall_page', models.PositiveSmallIntegerField(default=0)),
                ('cancelled_reason', models.CharField(blank=True, max_length=200)),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='meetings', to='roster.deputygroup')),
                ('plan', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='meetings', to='plan.plan')),
                ('practice_of', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='practice_run', to='meeting.meeting')),
            ],
            options={
                'ordering': ['starts_at', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='AgendaItem',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('order', models.PositiveSmallIntegerField()),
                ('clock', models.CharField(choices=[('waiting', 'Not yet speaking'), ('running', 'Speaking'), ('paused', 'Paused'), ('done', 'Finished speaking')], default='waiting', max_length=8)),
                ('used_seconds', models.PositiveIntegerField(default=0)),
                ('running_since', models.DateTimeField(blank=True, null=True)),
                ('assessment', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='agenda_items', to='plan.assessment')),
                ('meeting', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='deputies', to='meeting.meeting')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Remark',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(choices=[('question', 'Question'), ('comment', 'Comment'), ('leadership', "Leaders' remarks")], max_length=10)),
                ('text', models.TextField()),
                ('raised_by', models.CharField(blank=True, max_length=60, verbose_name='raised by')),
                ('answer', models.TextField(blank=True)),
                ('is_problem', models.BooleanField(default=False)),
                ('at', models.DateTimeField(auto_now_add=True)),
                ('agenda_item', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='remarks', to='meeting.agendaitem')),
                ('by', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='StepDone',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('step', models.CharField(max_length=40)),
                ('at', models.DateTimeField(auto_now_add=True)),
                ('facts', models.JSONField(default=dict)),
                ('undone_at', models.DateTimeField(blank=True, null=True)),
                ('by', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('meeting', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='steps_done', to='meeting.meeting')),
                ('undone_by', models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='HostWords',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('step', models.CharField(max_length=16)),
                ('text', models.CharField(max_length=500)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='host_words', to='roster.congress')),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('congress', 'step'), name='one_wording_a_step')],
            },
        ),
        migrations.CreateModel(
            name='Attendee',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('title', models.CharField(blank=True, max_length=120, verbose_name='post')),
                ('votes', models.BooleanField(default=False, verbose_name='Can vote')),
                ('staff', models.BooleanField(default=False, verbose_name='Staff')),
                ('presence', models.CharField(choices=[('expected', 'Not yet here'), ('present', 'Checked in'), ('leave', 'On leave'), ('absent', 'Missed meeting')], default='expected', max_length=8)),
                ('leave_reason', models.CharField(blank=True, max_length=200)),
                ('signed_in_at', models.DateTimeField(blank=True, null=True)),
                ('sign_in_method', models.CharField(blank=True, choices=[('list', 'From the list'), ('code', 'By invitation code'), ('paper', 'Entered from paper')], max_length=5)),
                ('late', models.BooleanField(default=False)),
                ('order', models.PositiveSmallIntegerField(default=0)),
                ('initials', models.CharField(blank=True, editable=False, max_length=30)),
                ('pinyin', models.CharField(blank=True, editable=False, max_length=120)),
                ('code', evaluation.base.core.codes.CodeField(default=evaluation.base.core.codes.public_code, editable=False, max_length=12, unique=True)),
                ('deputy', models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='roster.deputy')),
                ('member', models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='roster.standingmember')),
                ('others', models.ManyToManyField(to='meeting.attendee')),
                ('voter', models.ForeignKey(blank=True, db_index=False, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='roster.voterrep')),
                ('meeting', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='attendees', to='meeting.meeting')),
            ],
            options={
                'ordering': ['order', 'pk'],
                'constraints': [models.UniqueConstraint(condition=models.Q(('member__isnull', False)), fields=('member', 'meeting'), name='attendee_member_once'), models.UniqueConstraint(condition=models.Q(('voter__isnull', False)), fields=('voter', 'meeting'), name='attendee_voter_once'), models.UniqueConstraint(condition=models.Q(('deputy__isnull', False)), fields=('deputy', 'meeting'), name='attendee_deputy_once'), models.CheckConstraint(condition=models.Q(('staff', True), ('votes', True), _negated=True), name='attendee_staff_without_vote')],
            },
        ),
        migrations.AddConstraint(
            model_name='agendaitem',
            constraint=models.UniqueConstraint(fields=('meeting', 'assessment'), name='meetingdeputy_once_a_meeting'),
        ),
    ]
