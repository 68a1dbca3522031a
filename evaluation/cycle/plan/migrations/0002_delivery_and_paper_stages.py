from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('plan', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='assessment',
            name='delivery',
            field=models.CharField(choices=[('oral', 'Oral report'), ('written', 'Written report only')], db_default='oral', default='oral', max_length=10, verbose_name='form of report'),
        ),
        migrations.AddField(
            model_name='assessment',
            name='delivery_reason',
            field=models.CharField(blank=True, db_default='', default='', max_length=200, verbose_name='reason'),
        ),
        migrations.AddField(
            model_name='plan',
            name='on_paper',
            field=models.JSONField(db_default={}, default=dict),
        ),
        migrations.AddField(
            model_name='schemetext',
            name='file',
            field=models.FileField(blank=True, db_default='', default='', upload_to='schemes/%Y'),
        ),
        migrations.AddField(
            model_name='schemetext',
            name='pasted',
            field=models.TextField(blank=True, db_default='', default=''),
        ),
        migrations.AddField(
            model_name='schemetext',
            name='is_of_record',
            field=models.BooleanField(null=True),
        ),
    ]
