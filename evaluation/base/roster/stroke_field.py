"""The column by which names are sorted by strokes."""

from typing import Any

from django.db import models

from documents.strokes import LONGEST_KEY, stroke_key


class StrokesField(models.CharField):
    """Follows the row's `name` in `save` and `bulk_create`. Whoever writes the name by `update` writes this too."""

    def __init__(self, **options: Any) -> None:
        usual: dict[str, Any] = {
            "max_length": LONGEST_KEY,
            "blank": True,
            "editable": False,
            "default": "",
            "db_default": "",
        }
        super().__init__(**usual | options)

    def pre_save(self, model_instance: Any, add: bool) -> str:  # noqa: ARG002, FBT001 - Django's own signature
        key = stroke_key(model_instance.name) if model_instance.name else ""
        setattr(model_instance, self.attname, key)
        return key
