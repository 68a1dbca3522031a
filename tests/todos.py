"""Working out the to-dos anew, as a test needs it after it has changed rows directly."""

from django.db import transaction
from django.db.models import Model

from evaluation.base.core.todos import refresh


def refresh_all(model: type[Model]) -> bool:
    """Refresh the to-dos of every row of the model, and return whether any changed."""
    with transaction.atomic():
        return refresh(model, model._default_manager.values_list("pk", flat=True))
