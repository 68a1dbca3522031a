from django.apps import AppConfig

from evaluation.base.core.signals import event_logged


class AccountConfig(AppConfig):
    name = "evaluation.administration.account"
    label = "account"

    def ready(self) -> None:
        """Subscribe to sign-ins and password resets. Models cannot be imported any earlier."""
        from django.contrib.auth.signals import user_logged_in  # noqa: PLC0415

        from evaluation.administration.account import limits, second_factor, signing_in  # noqa: PLC0415

        user_logged_in.connect(signing_in.begun, dispatch_uid="account")
        event_logged.connect(second_factor.on_event)
        event_logged.connect(limits.unlock_on_reset)
