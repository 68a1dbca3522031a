from django.apps import AppConfig


class AccountConfig(AppConfig):
    name = "evaluation.administration.account"
    label = "account"

    def ready(self) -> None:
        """Subscribe to sign-ins and password resets. Models cannot be imported any earlier."""
        from django.contrib.auth.signals import user_logged_in  # noqa: PLC0415

        from evaluation.administration.account import limits, second_factor, signing_in  # noqa: PLC0415
        from evaluation.base.core import audit  # noqa: PLC0415

        user_logged_in.connect(signing_in.begun, dispatch_uid="account")
        audit.on_event(second_factor.on_event)
        audit.on_event(limits.unlock_on_reset)
