"""The variants of Chinese for other subjects (`documents.speaking`) write dates and numbers as Chinese does."""

from django.conf.locale.zh_Hans.formats import *  # type: ignore[import-untyped]  # noqa: F403

MONTH_DAY_FORMAT = "n月j日"  # Django's writes 06月5日
