"""The S3-compatible file storage. It stands apart because only servers have its library."""

from storages.backends.s3 import S3Storage  # type: ignore[import-untyped]

from documents.rollback import NotesNewFiles


class BucketFiles(NotesNewFiles, S3Storage):  # type: ignore[misc]  # the library has no types
    """Forgets the files of a refused save, as the folder does."""
