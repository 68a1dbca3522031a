"""Settings. Everything that differs between a laptop and a city comes from the environment."""

import importlib.util
from pathlib import Path
from secrets import token_hex
from typing import Any

from django.utils.translation import gettext_lazy as _

from config.background.settings import EMBEDDED, celery_settings
from config.options.databases import database, direct_database
from config.options.environment import Environment, preparing, reading
from config.options.logs import log_settings
from config.options.mail import mail_settings
from config.options.secret_key import secret_key
from config.options.security import directory_settings, security_settings
from config.options.storage import file_storage
from config.places import ROOT, default_data_folder
from config.version import VERSION

BASE_DIR = ROOT
env = Environment()

DATA_DIR = Path(env("DATA_DIR", default=str(default_data_folder()))).resolve()
with preparing(DATA_DIR):
    DATA_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
    _secret_key = secret_key(env, DATA_DIR)
# While the key is lost, the site shows only the page that explains it. Nothing is signed with the stand-in.
SECRET_KEY_IS_LOST = not _secret_key
SECRET_KEY = _secret_key or token_hex()

RELEASE = VERSION
DEBUG = env.bool("DEBUG", default=False)
ALLOWED_HOSTS: list[str] = env.list("ALLOWED_HOSTS", default=["*"])

INSTALLED_APPS = [
    "config",
    "workflows",
    "evaluation.outcomes.public",
    "evaluation.cycle.archive",
    "evaluation.outcomes.succession",
    "evaluation.outcomes.appraisal",
    "evaluation.outcomes.points",
    "evaluation.cycle.rectification",
    "evaluation.outcomes.figures",
    "evaluation.administration.account",
    "evaluation.administration.recording",
    "evaluation.administration.log",
    "evaluation.work.station",
    "evaluation.work.library",
    "evaluation.administration.holiday",
    "evaluation.cycle.single",
    "evaluation.cycle.review",
    "evaluation.cycle.result",
    "evaluation.cycle.meeting",
    "evaluation.cycle.opinion",
    "evaluation.cycle.report",
    "evaluation.cycle.plan",
    "evaluation.work.suggestion",
    "evaluation.base.cases",
    "evaluation.work.duty",
    "evaluation.base.roster",
    "evaluation.base.core",
    "voting",
    "viewflow",
    "viewflow.workflow",
    "django_htmx",
    "axes",
    "django_otp",
    "django_otp.plugins.otp_totp",
    "django_otp.plugins.otp_static",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.messages",
    "django.contrib.humanize",
    "django.contrib.staticfiles",
]
# checks for developers; not on an office's machine
INSTALLED_APPS += filter(importlib.util.find_spec, ("django_linear_migrations", "django_migration_linter"))

AUTH_USER_MODEL = "roster.User"
PASSWORD_HASHERS = ["config.web.passwords.Argon2id", "django.contrib.auth.hashers.PBKDF2PasswordHasher"]
LOGIN_URL = "sign_in"
LOGIN_REDIRECT_URL = "/"
AUTHENTICATION_BACKENDS = [
    "axes.backends.AxesStandaloneBackend",
    "evaluation.base.roster.backend.Accounts",
]

MIDDLEWARE = [
    "voting.workers.middleware",
    "workflows.health.HealthMiddleware",  # before the name of the host is looked at
    "config.web.phone_access.PhoneAccess",
    "evaluation.cycle.meeting.live.NothingNew",  # a thousand times a second
    "django.middleware.security.SecurityMiddleware",
    "config.web.middleware.ContentSecurityPolicy",
    "config.backups.damage_page.DamagedDatabase",  # before anything that needs the database
    "voting.middleware.FastPath",  # before anything that could set a cookie
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.locale.LocaleMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "documents.forms.stale_pages.MergeStalePages",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
    "evaluation.base.roster.middleware.MembershipMiddleware",
    "evaluation.administration.account.middleware.Safeguards",
    "documents.forms.kept_uploads.KeptUploads",
    "axes.middleware.AxesMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "django_htmx.middleware.HtmxMiddleware",
    "evaluation.cycle.review.middleware.SubjectWords",
    "config.web.middleware.Refusals",
    "config.web.file_arrivals.middleware",
    "config.web.sendings.Sendings",
    "evaluation.base.core.pages.per_page.middleware",
]
CSRF_FAILURE_VIEW = "config.web.views.csrf_failure"
FORM_RENDERER = "config.web.renderers.UiRenderer"  # every form in the rows of the design system

ROOT_URLCONF = "config.urls"
WSGI_APPLICATION = "config.wsgi.application"
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.template.context_processors.i18n",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
            ],
        },
    },
]

DATABASES = {"default": database(env, DATA_DIR)}
DIRECT_DATABASE = direct_database(env)
# `serve` runs the site on a database in a file: it then keeps copies by itself, and offers one after damage
KEEPS_COPIES: bool = env.bool("RUN_BY_SERVE", default=False) and "sqlite" in DATABASES["default"]["ENGINE"]
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

LANGUAGE_CODE = "zh-hans"
LANGUAGES = [("zh-hans", _("Simplified Chinese")), ("en", _("English"))]
FORMAT_MODULE_PATH = "config.formats"
TIME_ZONE = "Asia/Shanghai"
USE_TZ = True

# the layer `documents` is no Django app, so its catalogue is named here
LOCALE_PATHS = [BASE_DIR / "documents" / "locale"]

STATIC_URL = "/static/"
STATIC_ROOT = DATA_DIR / "static"
STATICFILES_FINDERS = ["config.web.static_files.OwnFilesFinder", "config.web.static_files.JoinedStylesFinder"]
STORAGES = {
    "default": file_storage(env),
    "staticfiles": {"BACKEND": "config.web.static_files.HashedFiles"},
}
MEDIA_ROOT = DATA_DIR / "files"
FILE_UPLOAD_HANDLERS = [
    "config.web.uploads.LimitedUploadHandler",  # keeps photos off the disk, and drops files past a limit
    "django.core.files.uploadhandler.MemoryFileUploadHandler",
    "django.core.files.uploadhandler.TemporaryFileUploadHandler",
]
# above the limits of single forms, so that those refuse first, and show what was typed
DATA_UPLOAD_MAX_MEMORY_SIZE = 20 * 1024 * 1024
DATA_UPLOAD_MAX_NUMBER_FIELDS = 10_000
DATA_UPLOAD_MAX_NUMBER_FILES = 1_000
FILE_UPLOAD_MAX_MEMORY_SIZE = 64 * 1024 * 1024
FILE_UPLOAD_PERMISSIONS = 0o600
FILE_UPLOAD_DIRECTORY_PERMISSIONS = 0o700

LIVE_PAGES_SECONDS = 0.5  # how old the news may be of which walls and run sheets hear

# how the site is reached from outside, for links in mails and on papers
PUBLIC_URL: str = env("PUBLIC_URL", default="http://127.0.0.1:8000").rstrip("/")

# `manage.py serve` says on which address it listens; then a button can open the site to the phones of a hall
LISTENS_ON: str = env("LISTENS_ON", default="")
# set for its second web server alone, which answers those phones
PHONE_ACCESS_ADDRESS: str = env("DOOR_ADDRESS", default="")
# set for its third alone, which answers cards by https: the port on which the second answers voters by http
VOTERS_PORT: int = env.int("VOTERS_PORT", default=0)

# Without EMAIL_URL no mail leaves, and people are listed for a call instead.
MAIL_LEAVES = bool(env("EMAIL_URL", default=""))
MAILERS: dict[str, dict[str, Any]]  # set by `mail_settings`
with reading("EMAIL_URL", ("like smtp+ssl://user:code@host:465", "形如 smtp+ssl://账号:授权码@主机:465 的地址")):
    vars().update(mail_settings(env))

# redis://… or amqp://…; without it the queue is a folder and needs no server
CELERY_BROKER_URL: str = env("CELERY_BROKER_URL", default=EMBEDDED)
with preparing(DATA_DIR):
    vars().update(celery_settings(env, DATA_DIR, CELERY_BROKER_URL, SECRET_KEY))
# a worker that gives no sign of life for so long is dead, and its job free again
JOB_LEASE_SECONDS: float = env.float("JOB_LEASE_SECONDS", default=env.float("ERRAND_LEASE_SECONDS", default=90.0))

TLS: bool = env.bool("TLS", default=False)  # yes where browsers reach the site by https
BEHIND_PROXY: bool = env.bool("BEHIND_PROXY", default=False)  # yes where a proxy of the office stands in front
if BEHIND_PROXY:
    MIDDLEWARE.insert(0, "config.web.middleware.AddressBehindProxy")
vars().update(security_settings(env, tls=TLS, behind_proxy=BEHIND_PROXY))
if VOTERS_PORT:  # two ports share their cookies, and a page on http can neither read nor replace a secure one
    SESSION_COOKIE_NAME, CSRF_COOKIE_NAME = "sessionid_https", "csrftoken_https"
OIDC_RP_CLIENT_ID: str = env("OIDC_CLIENT_ID", default="")  # given by the city's directory of people, if there is one
OIDC_USERNAME_CLAIM: str = env("OIDC_USERNAME_CLAIM", default="preferred_username")
vars().update(directory_settings(env))
if OIDC_RP_CLIENT_ID:
    AUTHENTICATION_BACKENDS.append("evaluation.administration.account.directory.Directory")
# GB/T 22239-2019 level 2 asks for a timeout and for passwords that change; the figures are what assessors expect
IDLE_MINUTES: int = env.int("IDLE_MINUTES", default=30)
AXES_FAILURE_LIMIT: int = env.int("SIGN_IN_FAILURES", default=5)
PASSWORD_MAX_AGE_DAYS: int = env.int("PASSWORD_MAX_AGE_DAYS", default=90)  # 0: never
PASSWORD_AGAIN_MINUTES: int = env.int("PASSWORD_AGAIN_MINUTES", default=120)  # 0: never
SECURITY_CONTACT: str = env("SECURITY_CONTACT", default="")  # whom to tell of a weakness: mailto:… or https://…
SECOND_FACTOR: bool = env.bool("SECOND_FACTOR", default=False)  # yes: everybody of the office must have one (level 3)
# machines that keep the keys of open votes in memory: docs/operate/keys-on-several-machines.md
KEY_HOLDERS: list[str] = env.list("KEY_HOLDERS", default=[])
KEY_HOLDERS_CERTIFICATE: str = env("KEY_HOLDERS_CERTIFICATE", default="/etc/duty-keys.pem")
LOGGING = log_settings(env)
