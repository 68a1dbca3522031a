import django.contrib.auth.models
import django.contrib.auth.validators
import django.db.models.deletion
import django.utils.timezone
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('auth', '0012_alter_user_first_name_max_length'),
    ]

    operations = [
        migrations.CreateModel(
            name='User',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('password', models.CharField(max_length=128, verbose_name='password')),
                ('last_login', models.DateTimeField(blank=True, null=True, verbose_name='last login')),
                ('is_superuser', models.BooleanField(default=False, help_text='Designates that this user has all permissions without explicitly assigning them.', verbose_name='superuser status')),
                ('username', models.CharField(error_messages={'unique': 'A user with that username already exists.'}, help_text='Required. 150 characters or fewer. Letters, digits and @/./+/-/_ only.', max_length=150, unique=True, validators=[django.contrib.auth.validators.UnicodeUsernameValidator()], verbose_name='username')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='email address')),
                ('is_staff', models.BooleanField(default=False, help_text='Designates whether the user can log into this admin site.', verbose_name='staff status')),
                ('is_active', models.BooleanField(default=True, help_text='Designates whether this user should be treated as active. Unselect this instead of deleting accounts.', verbose_name='active')),
                ('date_joined', models.DateTimeField(default=django.utils.timezone.now, verbose_name='date joined')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('phone', models.CharField(blank=True, max_length=30, verbose_name='phone')),
                ('must_change_password', models.BooleanField(default=False, verbose_name='must change password')),
                ('password_changed_at', models.DateTimeField(blank=True, null=True)),
                ('former_passwords', models.JSONField(blank=True, default=list, editable=False)),
                ('language', models.CharField(default='zh-hans', max_length=10, verbose_name='language')),
                ('large_text', models.BooleanField(default=False, verbose_name='large text')),
                ('groups', models.ManyToManyField(blank=True, help_text='The groups this user belongs to. A user will get all permissions granted to each of their groups.', related_name='user_set', related_query_name='user', to='auth.group', verbose_name='groups')),
                ('user_permissions', models.ManyToManyField(blank=True, help_text='Specific permissions for this user.', related_name='user_set', related_query_name='user', to='auth.permission', verbose_name='user permissions')),
            ],
            options={
                'verbose_name': 'user',
                'verbose_name_plural': 'users',
                'abstract': False,
            },
            managers=[
                ('objects', django.contrib.auth.models.UserManager()),
            ],
        ),
        migrations.CreateModel(
            name='Congress',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('code', models.SlugField(max_length=30, unique=True, verbose_name='code')),
                ('name', models.CharField(max_length=80, verbose_name='name')),
                ('level', models.CharField(choices=[('province', 'Province'), ('city', 'City'), ('district', 'District'), ('county', 'County'), ('town', 'Town')], max_length=10, verbose_name='level')),
                ('signed_by', models.CharField(blank=True, choices=[('committee', 'Standing committee'), ('presidium', 'Presidium'), ('office', 'General office')], max_length=10, verbose_name='Signing body')),
                ('seal_name', models.CharField(blank=True, max_length=80, verbose_name='Full name, as on the seal')),
                ('short_name', models.CharField(blank=True, max_length=80, verbose_name='Short name in body text')),
                ('staff_office', models.CharField(blank=True, max_length=80, verbose_name='Responsible office')),
                ('contact', models.CharField(blank=True, max_length=40, verbose_name='Contact person')),
                ('phone', models.CharField(blank=True, max_length=40, verbose_name='Office phone number')),
                ('letter_code', models.CharField(blank=True, max_length=20, verbose_name='Document number prefix')),
                ('copied_to', models.CharField(blank=True, max_length=200, verbose_name='Default copy recipients')),
                ('fonds_number', models.CharField(blank=True, max_length=20, verbose_name='Fonds number')),
                ('parent', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='subordinates', to='roster.congress', verbose_name='higher-level congress')),
            ],
            options={
                'ordering': ['code'],
            },
        ),
        migrations.CreateModel(
            name='Constituency',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='constituencies', to='roster.congress')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Deputy',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('sex', models.CharField(blank=True, choices=[('male', 'Male'), ('female', 'Female')], max_length=6, verbose_name='sex')),
                ('birth_month', models.CharField(blank=True, help_text='year and month, for example 1973-01', max_length=7, verbose_name='born')),
                ('party', models.CharField(blank=True, max_length=30, verbose_name='political affiliation')),
                ('employer_title', models.CharField(blank=True, max_length=120, verbose_name='employer and job title')),
                ('category', models.CharField(blank=True, max_length=40, verbose_name='category')),
                ('township', models.CharField(blank=True, max_length=60, verbose_name='township')),
                ('phone', models.CharField(blank=True, max_length=30, verbose_name='phone')),
                ('email', models.EmailField(blank=True, max_length=254, verbose_name='email')),
                ('mark', models.CharField(blank=True, editable=False, max_length=20)),
                ('pinyin', models.CharField(blank=True, editable=False, max_length=120)),
                ('initials', models.CharField(blank=True, editable=False, max_length=30)),
                ('lock_version', models.PositiveIntegerField(default=0)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='deputies', to='roster.congress')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Department',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='departments', to='roster.congress')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='DeputyGroup',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='order')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='groups', to='roster.congress')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='KnownColumn',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('word', models.CharField(max_length=60)),
                ('field', models.CharField(blank=True, max_length=20)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='known_columns', to='roster.congress')),
            ],
        ),
        migrations.CreateModel(
            name='KnownRepeat',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('digest', models.CharField(max_length=64)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='roster.congress')),
            ],
        ),
        migrations.CreateModel(
            name='Mandate',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('level', models.CharField(choices=[('province', 'Province'), ('city', 'City'), ('district', 'District'), ('county', 'County'), ('town', 'Town')], max_length=10, verbose_name='level')),
                ('group_role', models.CharField(choices=[('leader', 'Group leader'), ('deputy_leader', 'Assistant group leader'), ('member', 'Member')], default='member', max_length=14, verbose_name='role in group')),
                ('re_elected', models.BooleanField(blank=True, null=True, verbose_name='re-elected')),
                ('started_on', models.DateField(blank=True, null=True, verbose_name='start date')),
                ('ended_on', models.DateField(blank=True, null=True, verbose_name='end date')),
                ('end_reason', models.CharField(blank=True, max_length=200, verbose_name='reason for ending')),
                ('leave_reason', models.CharField(blank=True, max_length=200, verbose_name='reason for leave')),
                ('leave_until', models.DateField(blank=True, null=True, verbose_name='on leave until')),
                ('constituency', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='roster.constituency', verbose_name='constituency')),
                ('deputy', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='roster.deputy')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='roster.deputygroup', verbose_name='group')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='Membership',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('role', models.CharField(choices=[('administrator', 'Administrator'), ('organiser', 'Organiser'), ('group_leader', 'Group leader'), ('collector', 'Opinion collector'), ('deputy', 'Deputy'), ('teller', 'Teller or scrutineer'), ('presidium', 'Presidium member'), ('department', 'Suggestion handling unit'), ('keeper', "Station liaison officer"), ('auditor', 'Auditor'), ('system', 'System (automatic)')], max_length=14, verbose_name='role')),
                ('since', models.DateTimeField(auto_now_add=True)),
                ('ended_at', models.DateTimeField(blank=True, null=True)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='roster.congress')),
                ('department', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='roster.department')),
                ('deputy', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='roster.deputy')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='roster.deputygroup')),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='PersonalLink',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('digest', models.CharField(max_length=64, unique=True)),
                ('made_at', models.DateTimeField(auto_now_add=True)),
                ('expires_at', models.DateTimeField()),
                ('revoked_at', models.DateTimeField(blank=True, null=True)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='personal_links', to='roster.congress')),
                ('made_by', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='links_made', to=settings.AUTH_USER_MODEL)),
                ('user', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='personal_links', to=settings.AUTH_USER_MODEL)),
            ],
            options={
                'ordering': ['-pk'],
            },
        ),
        migrations.CreateModel(
            name='PriorReport',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('year', models.PositiveSmallIntegerField(verbose_name='year')),
                ('mandate', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='prior_reports', to='roster.mandate')),
            ],
            options={
                'ordering': ['year'],
            },
        ),
        migrations.CreateModel(
            name='RosterImport',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('made_at', models.DateTimeField(auto_now_add=True)),
                ('file_name', models.CharField(max_length=120)),
                ('created', models.JSONField(default=dict)),
                ('changed', models.JSONField(default=dict)),
                ('undone_at', models.DateTimeField(blank=True, null=True)),
                ('by', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.membership')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='imports', to='roster.congress')),
            ],
            options={
                'ordering': ['-pk'],
            },
        ),
        migrations.CreateModel(
            name='StandingMember',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('pinyin', models.CharField(blank=True, editable=False, max_length=120)),
                ('initials', models.CharField(blank=True, editable=False, max_length=30)),
                ('is_active', models.BooleanField(default=True, verbose_name='active')),
                ('votes', models.BooleanField(default=True, verbose_name='votes')),
                ('votes_in_table', models.BooleanField(editable=False, null=True, verbose_name='listed as voting in spreadsheet')),
                ('title', models.CharField(blank=True, max_length=120, verbose_name='post')),
                ('order', models.PositiveSmallIntegerField(default=0, verbose_name='order')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.congress')),
                ('deputy', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='as_%(class)s', to='roster.deputy')),
                ('other_deputies', models.ManyToManyField(blank=True, related_name='+', to='roster.deputy')),
            ],
            options={
                'ordering': ['order', 'pk'],
            },
        ),
        migrations.CreateModel(
            name='Term',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('number', models.PositiveSmallIntegerField(verbose_name='number')),
                ('started_on', models.DateField(verbose_name='start date')),
                ('ended_on', models.DateField(blank=True, null=True, verbose_name='end date')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='terms', to='roster.congress')),
            ],
            options={
                'ordering': ['congress', '-number'],
            },
        ),
        migrations.AddField(
            model_name='mandate',
            name='term',
            field=models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='mandates', to='roster.term'),
        ),
        migrations.CreateModel(
            name='UploadedTable',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('kind', models.CharField(blank=True, max_length=12)),
                ('file_name', models.CharField(max_length=120)),
                ('data', models.BinaryField()),
                ('answers', models.JSONField(default=dict)),
                ('made_at', models.DateTimeField(auto_now_add=True)),
                ('by', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='uploaded_tables', to='roster.congress')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.CreateModel(
            name='VoterRep',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60, verbose_name='name')),
                ('pinyin', models.CharField(blank=True, editable=False, max_length=120)),
                ('initials', models.CharField(blank=True, editable=False, max_length=30)),
                ('is_active', models.BooleanField(default=True, verbose_name='active')),
                ('votes', models.BooleanField(default=True, verbose_name='votes')),
                ('votes_in_table', models.BooleanField(editable=False, null=True, verbose_name='listed as voting in spreadsheet')),
                ('trade', models.CharField(blank=True, max_length=40, verbose_name='occupation')),
                ('village', models.CharField(blank=True, max_length=60, verbose_name='village')),
                ('sex', models.CharField(blank=True, choices=[('male', 'Male'), ('female', 'Female')], max_length=6, verbose_name='sex')),
                ('birth_month', models.CharField(blank=True, max_length=7, verbose_name='born')),
                ('phone', models.CharField(blank=True, max_length=30, verbose_name='phone')),
                ('congress', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='+', to='roster.congress')),
                ('deputy', models.OneToOneField(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='as_%(class)s', to='roster.deputy')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='voter_reps', to='roster.deputygroup')),
                ('other_deputies', models.ManyToManyField(blank=True, related_name='+', to='roster.deputy')),
            ],
            options={
                'ordering': ['pk'],
            },
        ),
        migrations.AddField(
            model_name='membership',
            name='voter_rep',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.PROTECT, related_name='memberships', to='roster.voterrep'),
        ),
        migrations.AddConstraint(
            model_name='constituency',
            constraint=models.UniqueConstraint(fields=('congress', 'name'), name='constituency_once'),
        ),
        migrations.AddConstraint(
            model_name='department',
            constraint=models.UniqueConstraint(fields=('congress', 'name'), name='department_once'),
        ),
        migrations.AddIndex(
            model_name='deputy',
            index=models.Index(fields=['congress', 'name'], name='deputy_name'),
        ),
        migrations.AddIndex(
            model_name='deputy',
            index=models.Index(fields=['congress', 'initials'], name='deputy_initials'),
        ),
        migrations.AddConstraint(
            model_name='deputygroup',
            constraint=models.UniqueConstraint(fields=('congress', 'name'), name='group_once'),
        ),
        migrations.AddConstraint(
            model_name='knowncolumn',
            constraint=models.UniqueConstraint(fields=('congress', 'word'), name='column_once'),
        ),
        migrations.AddConstraint(
            model_name='knownrepeat',
            constraint=models.UniqueConstraint(fields=('congress', 'digest'), name='repeat_once'),
        ),
        migrations.AddConstraint(
            model_name='priorreport',
            constraint=models.UniqueConstraint(fields=('mandate', 'year'), name='prior_once'),
        ),
        migrations.AddIndex(
            model_name='standingmember',
            index=models.Index(fields=['congress', 'name'], name='standing_name'),
        ),
        migrations.AddConstraint(
            model_name='term',
            constraint=models.UniqueConstraint(fields=('congress', 'number'), name='term_once'),
        ),
        migrations.AddConstraint(
            model_name='mandate',
            constraint=models.UniqueConstraint(fields=('deputy', 'term', 'level'), name='mandate_once'),
        ),
        migrations.AddIndex(
            model_name='voterrep',
            index=models.Index(fields=['congress', 'name'], name='voterrep_name'),
        ),
        migrations.AddIndex(
            model_name='membership',
            index=models.Index(fields=['user', 'ended_at'], name='membership_user'),
        ),
    ]
