"""The base of the commands that must start while the database is damaged."""

from typing import Any

from django.core.management import BaseCommand


class RepairingCommand(BaseCommand):
    def get_check_kwargs(self, options: dict[str, Any]) -> dict[Any, Any]:
        """Run the system checks without the database, which Django would open for them."""
        return super().get_check_kwargs(options) | {"databases": []}
