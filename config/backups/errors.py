from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal

NOT_RESTORED = _("Nothing was restored.")


class NoKey(Refusal):
    code = "backup.no_key"
    what = _("No backup was made.")
    why = _("There is no backup key yet.")
    now = _("Create the backup key first.")


class FilesMissing(Refusal):
    code = "backup.files_missing"
    what = _("No backup was made.")
    why = _("Some stored files cannot be found (%(count)s in all), such as “%(name)s”.")
    now = _("Put them back from an older backup, or tick the box below to go on without them.")


class DatabaseDamaged(Refusal):
    code = "backup.database_damaged"
    what = _("No backup was made.")
    why = _("The database is damaged (%(detail)s).")
    now = _("Keep all earlier backups. Open the system on its own computer: it offers to restore one.")


class NoRoom(Refusal):
    code = "backup.no_room"
    what = _("No backup was made.")
    why = _("The disk has no room for the automatic backup.")
    now = _("Free up space on the disk with the data folder, or contact your IT department.")


class PlaceMissing(Refusal):
    code = "backup.place_missing"
    status = 422
    what = _("Nothing was saved.")
    why = _("There is no folder “%(place)s”.")
    now = _("Plug in the drive, or enter the whole path of a folder that exists.")


class PlaceInsideData(Refusal):
    code = "backup.place_inside_data"
    status = 422
    what = _("Nothing was saved.")
    why = _("This folder is part of the system's own data, and would be lost with it.")
    now = _("Choose another drive or a USB stick.")


class PlaceUnwritable(Refusal):
    code = "backup.place_unwritable"
    status = 422
    what = _("Nothing was saved.")
    why = _("“%(place)s” is full or cannot be written to.")
    now = _("Choose another drive or a USB stick.")


class NothingToCarry(Refusal):
    code = "backup.nothing_to_carry"
    what = _("Nothing was saved.")
    why = _("There is no backup file for the key in use yet.")
    now = _("Save a backup, and copy it to a USB stick first.")


class KeyKeptByServer(Refusal):
    code = "backup.key_kept_by_server"
    what = _("The key was not replaced.")
    why = _("This server's nightly backups use the same key.")
    now = _("Ask the person who looks after the server to replace it.")


class KeyOutdated(Refusal):
    code = "backup.key_outdated"
    what = _("This key was not put into use.")
    why = _("Another key has been created since, or you signed in again.")
    now = _("Destroy this copy and create a new key.")


class OtherKey(Refusal):
    code = "backup.other_key"
    what = NOT_RESTORED
    why = _("Key %(mark)s does not open this backup.")
    now = _("Use the key that was in use on the day of the backup. Its number is usually in the name of the file.")


class Damaged(Refusal):
    code = "backup.damaged"
    what = NOT_RESTORED
    why = _("The file is not a backup of this system, or it is damaged or incomplete.")
    now = _("Copy the file again, or choose another backup. Its name ends in “.tar.gz.age”.")


class OfServers(Refusal):
    code = "backup.of_servers"
    what = NOT_RESTORED
    why = _("This page restores only a backup of one computer, on one computer.")
    now = _("Ask the person who looks after the server to run the “restore” command.")


class OfOtherVersion(Refusal):
    code = "backup.of_other_version"
    what = NOT_RESTORED
    why = _("The backup was made by a newer version, or by a trial version.")
    now = _("Install the version that made it, or a later one, and restore it there.")


class UnfinishedVotes(Refusal):
    code = "backup.unfinished_votes"
    what = NOT_RESTORED
    why = _("The backup holds votes of version 0.1.0 that this version cannot continue: %(votes)s")
    now = _(
        "Choose a backup from before or after these votes. If there is none, ask the person who installed the system "
        "to run the “restore” command and void them in version 0.1.0."
    )


class NotEmpty(Refusal):
    code = "backup.not_empty"
    what = NOT_RESTORED
    why = _("This installation already holds data.")
    now = _("Restore the backup in a new installation.")


class NoSecretKey(Refusal):
    code = "backup.no_secret_key"
    what = NOT_RESTORED
    why = _("This backup does not hold the system's key file.")
    now = _("Choose an older backup of this office.")
