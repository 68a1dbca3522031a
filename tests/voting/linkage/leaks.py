"""Planted leaks, each modelled on one of a real system. The attack must find every one of them.

Each leak has its own tables. Everything else in them is in random order, so that an attack that succeeds has found this
very leak.
"""

import logging
import random
from contextlib import contextmanager, nullcontext
from typing import TYPE_CHECKING, Any
from unittest import mock

from django.db import connection, transaction

from voting.actions import close_poll
from voting.codes import new_tracker, public_key
from voting.keys import folder as key_folder
from voting.keys import store as keys

if TYPE_CHECKING:
    from collections.abc import Iterator

log = logging.getLogger("linkage.leaky_box")


def run(sql: str, rows: list[Any] | None = None) -> None:
    with connection.cursor() as cursor:
        if rows is None:
            cursor.execute(sql)
        else:
            cursor.executemany(sql, rows)


class Leak:
    """No leak: the product as it is."""

    name = "none"
    databases: tuple[str, ...] = ("sqlite",)  # where it is planted: rows and logs say the same on both
    shows = ""  # the source that must reveal it

    def prepare(self) -> None:
        """Create the tables of the leak."""

    def after_cast(self, trackers: list[str]) -> None:
        """Called after each ballot."""

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield


def shuffled(rows: list[Any]) -> list[Any]:
    return random.sample(rows, len(rows))


class SerialId(Leak):
    """Ids in the order of casting (OpenSlides, LimeSurvey), in rows that lie in random order."""

    name = "serial id"
    shows = 'by "number"'
    counted = 0

    def prepare(self) -> None:
        run("CREATE TABLE leak_serial (id INTEGER PRIMARY KEY, tracker VARCHAR(16))")
        # SQLite stores rows by such an id; a second table shows the id without the order of rows
        run("CREATE TABLE leak_serial_copy (number INTEGER, tracker VARCHAR(16))")

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield
        rows: list[Any] = []
        for voter in truth:
            for tracker in voter:
                SerialId.counted += 1
                rows.append((SerialId.counted, tracker))
        run("INSERT INTO leak_serial_copy (number, tracker) VALUES (%s, %s)", shuffled(rows))


class PhysicalOrder(Leak):
    """Ballots are written in the physical order of the envelopes: the product without its sorting."""

    name = "physical order"
    shows = "voting_ballot by"
    databases: tuple[str, ...] = ("sqlite", "postgresql")  # each has an order of its own

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        with mock.patch.object(close_poll, "_unique_trackers", iter):
            yield


class Xmin(Leak):
    """One transaction a voter: `xmin` links and orders the rows."""

    name = "xmin"
    shows = "leak_xmin by xmin"
    databases: tuple[str, ...] = ("postgresql",)

    def prepare(self) -> None:
        run("CREATE TABLE leak_xmin (tracker VARCHAR(16) PRIMARY KEY)")

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield
        for voter in truth:
            with transaction.atomic():
                run("INSERT INTO leak_xmin VALUES (%s)", [(tracker,) for tracker in voter])
        run("CLUSTER leak_xmin USING leak_xmin_pkey")  # now sorted by tracker; xmin stays


class LogTime(Leak):
    """A line in a log for each ballot, with the receipt (web logs that hold tokens)."""

    name = "log time"
    shows = "product.log"

    def after_cast(self, trackers: list[str]) -> None:
        log.info("counted, receipt %s", " ".join(trackers))


class CredentialOrder(Leak):
    """Each ballot stores the digest of its slip, and the slips are stored in the order of use."""

    name = "credential order"
    shows = "through slips by leak_slips"

    def prepare(self) -> None:
        run("CREATE TABLE leak_token (tracker VARCHAR(16), digest VARCHAR(64))")

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        def rewrite_in_order_of_use(poll: object) -> None:
            run("CREATE TABLE IF NOT EXISTS leak_slips (digest VARCHAR(64))")
            run("INSERT INTO leak_slips VALUES (%s)", [(public_key(slip),) for slip in slips])

        with mock.patch.object(close_poll, "_rewrite_slips", rewrite_in_order_of_use):
            yield
        rows = [(tracker, public_key(slip)) for slip, voter in zip(slips, truth, strict=True) for tracker in voter]
        run("INSERT INTO leak_token VALUES (%s, %s)", shuffled(rows))


class Remarks(Leak):
    """A remark is stored beside the ballot of its author, whose style people recognise."""

    name = "remarks"
    shows = "remark beside ballot"

    def prepare(self) -> None:
        run("CREATE TABLE leak_remark (tracker VARCHAR(16), said VARCHAR(40))")

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield
        rows = [(tracker, remark) for remark, voter in zip(remarks, truth, strict=True) for tracker in voter]
        run("INSERT INTO leak_remark VALUES (%s, %s)", shuffled(rows))


class WayOnTheList(Leak):
    """Roll and ballots both store the channel by which a person voted; here each channel has one voter."""

    name = "way on the list"
    shows = "through the list by way"
    people = 0

    def prepare(self) -> None:
        run('CREATE TABLE leak_list ("order" INTEGER, way VARCHAR(40))')
        run("CREATE TABLE leak_way (tracker VARCHAR(16), way VARCHAR(40))")

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield
        ways = [new_tracker() for _voter in truth]
        first, WayOnTheList.people = WayOnTheList.people, WayOnTheList.people + len(truth)
        run("INSERT INTO leak_list VALUES (%s, %s)", shuffled(list(enumerate(ways, start=first))))
        rows = [(tracker, way) for way, voter in zip(ways, truth, strict=True) for tracker in voter]
        run("INSERT INTO leak_way VALUES (%s, %s)", shuffled(rows))


class OpenStaging(Leak):
    """Unsealed ballots are stored and deleted afterwards; the write-ahead log still contains them."""

    name = "open staging"
    shows = "pg_wal"
    databases: tuple[str, ...] = ("postgresql",)

    def prepare(self) -> None:
        run("CREATE TABLE leak_staging (tracker VARCHAR(16))")

    def after_cast(self, trackers: list[str]) -> None:
        run("INSERT INTO leak_staging VALUES (%s)", [(tracker,) for tracker in trackers])

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        yield
        run("TRUNCATE leak_staging")
        run("VACUUM FULL leak_staging")


class KeptKey(Leak):
    """The key is not destroyed at closing, and an earlier backup contains the sealed envelopes."""

    name = "kept key"
    shows = "keys left behind"

    @contextmanager
    def around_closing(self, truth: list[list[str]], slips: list[str], remarks: list[str]) -> Iterator[None]:
        with mock.patch.object(keys, "destroy_box", nullcontext), mock.patch.object(keys, "destroy_all", nullcontext):
            yield
            for left in key_folder.folder().glob("*.json"):
                left.rename(left.with_suffix(".old"))


LEAKS: dict[str, type[Leak]] = {
    leak.name: leak
    for leak in (
        Leak,
        SerialId,
        PhysicalOrder,
        Xmin,
        LogTime,
        CredentialOrder,
        Remarks,
        WayOnTheList,
        OpenStaging,
        KeptKey,
    )
}
