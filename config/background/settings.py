"""Settings of the background work: which broker carries the queue, and how often the sweeper comes."""

import os
from hashlib import sha256
from pathlib import Path
from typing import Any

import environ

EMBEDDED = "folder://localhost"  # needs no server
QUEUES = ("sweep", "jobs", "bulk", "outgoing")


def celery_settings(env: environ.Env, data: Path, broker: str, secret: str) -> dict[str, Any]:
    """CELERY_* settings for this broker; the embedded one lives in a folder of the data folder."""
    if broker == EMBEDDED:
        transport: dict[str, Any] = dict(folder_options(data / "queue"))
    else:
        # a page must not wait for a broker that is down: the row is written, the sweeper queues it
        transport = {"socket_connect_timeout": 2, "socket_timeout": 10} if broker.startswith("redis") else {}
        if transport:  # two installations may share one Redis; on RabbitMQ each has a virtual host
            transport["global_keyprefix"] = f"duty-{sha256(f'queues {secret}'.encode()).hexdigest()[:12]}:"
    every = env.float("SWEEP_SECONDS", default=15.0)
    return {
        "CELERY_BROKER_TRANSPORT_OPTIONS": transport,
        "CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP": True,
        "CELERY_BROKER_CONNECTION_TIMEOUT": 2,
        "CELERY_TASK_DEFAULT_QUEUE": "jobs",
        # a worker that is started without --queues takes them all
        "CELERY_TASK_QUEUES": {name: {"exchange": name, "routing_key": name} for name in QUEUES},
        "CELERY_TASK_IGNORE_RESULT": True,  # the row knows
        "CELERY_TASK_ACKS_LATE": False,  # a lost message is sent again by the sweeper
        "CELERY_TASK_SERIALIZER": "json",
        "CELERY_ACCEPT_CONTENT": ["json"],
        "CELERY_WORKER_PREFETCH_MULTIPLIER": 1,
        "CELERY_WORKER_ENABLE_REMOTE_CONTROL": False,
        "CELERY_WORKER_SEND_TASK_EVENTS": False,
        "CELERY_WORKER_HIJACK_ROOT_LOGGER": False,
        "CELERY_WORKER_REDIRECT_STDOUTS": False,
        "CELERY_TIMEZONE": "Asia/Shanghai",
        # what is due stands in the database: the beat keeps no file that a crash could spoil
        "CELERY_BEAT_SCHEDULER": "config.background.clock:SteadyScheduler",
        "CELERY_BEAT_SCHEDULE": {
            # sweeps that nobody fetched must not pile up; a minute, because the clocks of two machines may differ
            "sweep": {"task": "jobs.sweep", "schedule": every, "options": {"queue": "sweep", "expires": every + 60}},
        },
    }


def folder_options(folder: Path) -> dict[str, str | float]:
    """Transport options for a broker in this folder, which is made."""
    messages, control = folder / "messages", folder / "control"
    for part in (messages, control):
        part.mkdir(parents=True, exist_ok=True)
    return {
        "data_folder_in": os.fspath(messages),
        "data_folder_out": os.fspath(messages),
        "control_folder": os.fspath(control),
        "polling_interval": 0.05,  # seconds; an idle worker looks twenty times a second, which costs next to nothing
    }
