from django.db import migrations, models

CHOICES = [('satisfied', 'Satisfied'), ('basically', 'Basically satisfied'), ('not', 'Not satisfied')]


class Migration(migrations.Migration):

    dependencies = [
        ('suggestion', '0005_intake'),
    ]

    operations = [
        migrations.AlterField(
            model_name='rating',
            name='process',
            field=models.CharField(blank=True, choices=CHOICES, max_length=10, verbose_name='How it was handled'),
        ),
        migrations.AlterField(
            model_name='rating',
            name='result',
            field=models.CharField(blank=True, choices=CHOICES, max_length=10, verbose_name='What was achieved'),
        ),
    ]
