import django.db.models.deletion
import django.db.models.expressions
import uuid
import voting.models.packed
import voting.models.poll
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
    ]

    operations = [
        migrations.CreateModel(
            name='Officer',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('role', models.CharField(choices=[('organiser', 'Organiser'), ('host', 'Chair'), ('chief_scrutineer', 'Chief scrutineer'), ('scrutineer', 'Scrutineer'), ('teller', 'Teller')], max_length=20, verbose_name='role in the vote')),
                ('ref', models.CharField(blank=True, max_length=100)),
                ('pin_hash', models.CharField(blank=True, max_length=200)),
                ('wrong_pins', models.PositiveSmallIntegerField(default=0)),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Poll',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', models.CharField(default=voting.models.poll.new_code, editable=False, max_length=10, unique=True)),
                ('title', models.CharField(max_length=200, verbose_name='title')),
                ('hall_address', models.CharField(blank=True, max_length=200, verbose_name='hall web address')),
                ('state', models.CharField(choices=[('prepared', 'Prepared'), ('printed', 'Printed and locked'), ('trial', 'Trial'), ('open', 'Voting open'), ('ended', 'Voting ended'), ('closed', 'Box opened'), ('counted', 'Counted'), ('certified', 'Certified'), ('announced', 'Announced'), ('private', 'Held for private feedback'), ('void', 'Void')], default='prepared', max_length=10, verbose_name='state')),
                ('rules', models.JSONField(verbose_name='rules')),
                ('round', models.PositiveSmallIntegerField(default=1, verbose_name='round')),
                ('frozen_sha256', models.CharField(blank=True, max_length=64)),
                ('signatures', models.JSONField(blank=True, default=dict)),
                ('public_key', models.CharField(blank=True, max_length=64)),
                ('key_cards', models.CharField(blank=True, max_length=200)),
                ('tracker_key', models.CharField(blank=True, max_length=64)),
                ('printed_paper', models.PositiveIntegerField(default=0, verbose_name='paper ballots printed')),
                ('destroyed', models.PositiveIntegerField(default=0, verbose_name='spares destroyed')),
                ('paper_issued', models.PositiveIntegerField(default=0, verbose_name='paper ballots issued')),
                ('paper_returned', models.PositiveIntegerField(default=0, verbose_name='paper ballots in the box')),
                ('paper_moved', models.PositiveIntegerField(default=0, verbose_name='paper ballots cast with unused slips')),
                ('missing', models.IntegerField(default=0, verbose_name='missing')),
                ('missing_reason', models.CharField(blank=True, max_length=300, verbose_name='why they are missing')),
                ('due', models.PositiveIntegerField(default=0, verbose_name='expected')),
                ('present', models.PositiveIntegerField(default=0, verbose_name='present')),
                ('pruned_rows', models.FileField(blank=True, upload_to='votes/%Y')),
                ('pruned_slips_cast', models.PositiveIntegerField(default=0)),
                ('box_errors', models.PositiveIntegerField(default=0, verbose_name='unreadable or missing ballots')),
                ('totals', voting.models.packed.PackedText(blank=True)),
                ('book_sha256', models.CharField(blank=True, max_length=64)),
                ('printed', models.PositiveIntegerField(default=0, verbose_name='printed')),
                ('issued', models.PositiveIntegerField(default=0, verbose_name='issued')),
                ('returned', models.PositiveIntegerField(default=0, verbose_name='returned')),
                ('previous', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='next', to='voting.poll', verbose_name='voided round')),
            ],
            options={
                'verbose_name': 'vote',
                'verbose_name_plural': 'votes',
            },
        ),
        migrations.CreateModel(
            name='SignedBook',
            fields=[
                ('poll', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, primary_key=True, related_name='+', serialize=False, to='voting.poll')),
                ('text_in_row', voting.models.packed.PackedText()),
                ('text_in_file', models.FileField(blank=True, upload_to='texts/%Y')),
            ],
        ),
        migrations.CreateModel(
            name='PaperEntry',
            fields=[
                ('pk', models.CompositePrimaryKey('poll_id', 'number', 'turn', blank=True, editable=False, primary_key=True, serialize=False)),
                ('number', models.PositiveIntegerField(verbose_name='position in batch')),
                ('turn', models.PositiveSmallIntegerField(verbose_name='entry')),
                ('sealed', models.BinaryField()),
                ('officer', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='voting.officer')),
                ('poll', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='voting.poll')),
            ],
        ),
        migrations.AddField(
            model_name='officer',
            name='poll',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='officers', to='voting.poll'),
        ),
        migrations.CreateModel(
            name='Envelope',
            fields=[
                ('id', models.UUIDField(default=uuid.uuid4, editable=False, primary_key=True, serialize=False)),
                ('sealed', models.BinaryField()),
                ('poll', models.ForeignKey(db_constraint=False, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='voting.poll')),
            ],
        ),
        migrations.CreateModel(
            name='ChannelCount',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('channel', models.CharField(choices=[('slip', 'Slip'), ('paper', 'Paper ballot')], max_length=10, verbose_name='channel')),
                ('issued', models.PositiveIntegerField(verbose_name='issued')),
                ('returned', models.PositiveIntegerField(verbose_name='returned')),
                ('valid', models.PositiveIntegerField(verbose_name='valid')),
                ('invalid', models.PositiveIntegerField(verbose_name='invalid')),
                ('poll', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='channels', to='voting.poll')),
            ],
            options={
                'ordering': ['-channel'],
            },
        ),
        migrations.CreateModel(
            name='PollEvent',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('at', models.DateTimeField(auto_now_add=True)),
                ('action', models.CharField(max_length=40)),
                ('name', models.CharField(max_length=60)),
                ('role', models.CharField(choices=[('organiser', 'Organiser'), ('host', 'Chair'), ('chief_scrutineer', 'Chief scrutineer'), ('scrutineer', 'Scrutineer'), ('teller', 'Teller')], max_length=20)),
                ('ref', models.CharField(blank=True, max_length=100)),
                ('second', models.CharField(blank=True, max_length=60)),
                ('facts', models.JSONField(default=dict)),
                ('poll', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='events', to='voting.poll')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Question',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveSmallIntegerField(verbose_name='number')),
                ('title', models.CharField(max_length=200, verbose_name='title')),
                ('subtitle', models.CharField(blank=True, max_length=200, verbose_name='subtitle')),
                ('ref', models.CharField(blank=True, max_length=100)),
                ('recused', models.PositiveSmallIntegerField(default=0, verbose_name='voters who must leave the row blank')),
                ('recused_ref', models.CharField(blank=True, max_length=100)),
                ('recused_absent', models.PositiveSmallIntegerField(default=0)),
                ('poll', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='questions', to='voting.poll')),
            ],
            options={
                'ordering': ['number'],
            },
        ),
        migrations.CreateModel(
            name='Ballot',
            fields=[
                ('pk', models.CompositePrimaryKey('question_id', 'tracker', blank=True, editable=False, primary_key=True, serialize=False)),
                ('tracker', models.CharField(max_length=16)),
                ('grade', models.SmallIntegerField()),
                ('question', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='voting.question')),
            ],
        ),
        migrations.CreateModel(
            name='Remark',
            fields=[
                ('key', models.CharField(max_length=32, primary_key=True, serialize=False)),
                ('text', models.CharField(max_length=300)),
                ('question', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='+', to='voting.question')),
            ],
        ),
        migrations.CreateModel(
            name='RollEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('order', models.PositiveIntegerField(verbose_name='order')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('kind', models.CharField(blank=True, max_length=50, verbose_name='kind')),
                ('group', models.CharField(blank=True, max_length=50, verbose_name='group')),
                ('ref', models.CharField(blank=True, max_length=100)),
                ('may_vote', models.BooleanField(default=True, verbose_name='eligible to vote')),
                ('attendance', models.CharField(choices=[('absent', 'Absent'), ('present', 'Present'), ('left', 'Left')], default='absent', max_length=10, verbose_name='attendance')),
                ('drawn', models.BooleanField(default=False, verbose_name='collection status')),
                ('poll', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='roll', to='voting.poll')),
            ],
            options={
                'ordering': ['order'],
            },
        ),
        migrations.CreateModel(
            name='SlipBatch',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('count', models.PositiveIntegerField(verbose_name='slips')),
                ('trial', models.BooleanField(default=False)),
                ('confirmed', models.BooleanField(default=False, verbose_name='printed in full')),
                ('voided', models.BooleanField(default=False, verbose_name='void')),
                ('poll', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='batches', to='voting.poll')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Credential',
            fields=[
                ('public_key', models.CharField(max_length=64, primary_key=True, serialize=False)),
                ('status', models.PositiveSmallIntegerField(choices=[(0, 'Not active yet'), (1, 'Usable'), (2, 'Used'), (3, 'Not used')], default=0)),
                ('poll', models.ForeignKey(db_constraint=False, on_delete=django.db.models.deletion.CASCADE, related_name='credentials', to='voting.poll')),
                ('batch', models.ForeignKey(db_constraint=False, on_delete=django.db.models.deletion.CASCADE, related_name='credentials', to='voting.slipbatch')),
            ],
            options={
                'ordering': ['public_key'],
            },
        ),
        migrations.AddConstraint(
            model_name='poll',
            constraint=models.CheckConstraint(condition=models.Q(('round__gte', 1)), name='poll_round'),
        ),
        migrations.AddConstraint(
            model_name='poll',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('state__in', ('certified', 'announced', 'private')), _negated=True), models.Q(('box_errors', 0), ('issued__lte', models.F('present')), ('present__lte', models.F('due')), ('printed', django.db.models.expressions.CombinedExpression(django.db.models.expressions.CombinedExpression(models.F('issued'), '+', models.F('destroyed')), '+', models.F('missing'))), ('returned__lte', models.F('issued'))), _connector='OR'), name='poll_signed_adds_up'),
        ),
        migrations.AddConstraint(
            model_name='paperentry',
            constraint=models.UniqueConstraint(fields=('poll', 'number', 'officer'), name='voting_paper_two_people'),
        ),
        migrations.AddConstraint(
            model_name='paperentry',
            constraint=models.CheckConstraint(condition=models.Q(('turn__in', (1, 2, 3))), name='voting_paper_turn'),
        ),
        migrations.AddConstraint(
            model_name='officer',
            constraint=models.UniqueConstraint(fields=('poll', 'name'), name='voting_officer_name'),
        ),
        migrations.AddConstraint(
            model_name='channelcount',
            constraint=models.UniqueConstraint(fields=('poll', 'channel'), name='voting_channel_once'),
        ),
        migrations.AddConstraint(
            model_name='channelcount',
            constraint=models.CheckConstraint(condition=models.Q(('returned', django.db.models.expressions.CombinedExpression(models.F('valid'), '+', models.F('invalid')))), name='voting_channel_adds_up'),
        ),
        migrations.AddConstraint(
            model_name='question',
            constraint=models.UniqueConstraint(fields=('poll', 'number'), name='voting_question_number'),
        ),
        migrations.AddConstraint(
            model_name='ballot',
            constraint=models.CheckConstraint(condition=models.Q(('grade__gte', -2)), name='voting_ballot_grade'),
        ),
        migrations.AddConstraint(
            model_name='rollentry',
            constraint=models.UniqueConstraint(fields=('poll', 'order'), name='voting_roll_order'),
        ),
        migrations.AddConstraint(
            model_name='rollentry',
            constraint=models.CheckConstraint(condition=models.Q(('may_vote', True), ('drawn', False), _connector='OR'), name='voting_roll_guest_no_slip'),
        ),
        migrations.AddConstraint(
            model_name='rollentry',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('attendance', 'absent'), _negated=True), ('drawn', False), _connector='OR'), name='voting_roll_drawn_present'),
        ),
        migrations.AddConstraint(
            model_name='slipbatch',
            constraint=models.CheckConstraint(condition=models.Q(('confirmed', True), ('voided', True), _negated=True), name='voting_batch_one_end'),
        ),
    ]
