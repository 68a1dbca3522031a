"""`duty-evaluation reset_password USER`: for an administrator whom nobody else can let in again."""

import sys
from argparse import ArgumentParser
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand, CommandError

from evaluation.administration.account import second_factor
from evaluation.administration.account.recovery import administrators, recover_account
from evaluation.base.core.installation.schema import lacks_migrations
from evaluation.base.roster.models import User

NO_DATA = (
    "{folder} holds no data of this version. Check DATA_DIR; after an upgrade, start the site once.\n"
    "{folder} 中没有本版本的数据。请核对 DATA_DIR；刚升级的，请先启动一次网站。"
)
ADMINISTRATORS = "Administrators / 管理员账号："
WHICH = "Username / 请输入要重设密码的用户名，再按回车键："
UNKNOWN = (
    "Nothing was changed: “{typed}” is not the username of an open account. Enter it as on the sign-in page.\n"
    "未作任何改动：没有“{typed}”这个用户名，或者该账号已停用。请输入登录时使用的用户名。"
)
PHONE_LOST = "Is the phone with the sign-in codes lost too? / 生成动态码的手机是否也已丢失？(y/N) "
DONE = (
    "{name} ({username}) is unlocked and signed out everywhere. Sign in with this password, then choose your own.\n"
    "{name}（{username}）的账号已解除锁定，各处的登录均已退出。请用下面的初始密码登录，再设置自己的密码。\n\n"
    "    {password}\n"
)
CODE_REMOVED = "No code is asked for at sign-in. Set it up again.\n动态码登录已停用，请登录后重新启用。"
CODE_KEPT = (
    "The code from the phone is still asked for. If the phone is lost, repeat this with --second-factor.\n"
    "登录时仍需输入动态码。手机丢失的，请加上 --second-factor 再运行一次。"
)


class Command(BaseCommand):
    help = "Gives an account a new initial password, unlocks it and ends its sign-ins. The site may be running."
    requires_system_checks = []  # a warning about something else would only be in the way

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("user", nargs="?", help="the username; without it, administrators are listed and it asks")
        parser.add_argument("--second-factor", action="store_true", help="also remove the second factor")

    def handle(self, *_args: Any, **options: Any) -> None:
        if lacks_migrations("default"):
            raise CommandError(NO_DATA.format(folder=settings.DATA_DIR))
        user = _account(options["user"] or self._ask_which())
        has_code, removes = second_factor.is_used(user), options["second_factor"]
        if has_code and not removes and not options["user"]:
            removes = self._ask(PHONE_LOST).lower() in {"y", "yes", "是"}
        password = recover_account(user, removes_second_factor=removes)
        self.stdout.write(DONE.format(name=user.name, username=user.username, password=password))
        if has_code:
            self.stdout.write(CODE_REMOVED if removes else CODE_KEPT)

    def _ask_which(self) -> str:
        self.stdout.write(ADMINISTRATORS)
        for role in administrators():
            self.stdout.write(f"  {role.user.username}  {role.user.name}  {role.congress}")
        return self._ask(WHICH)

    def _ask(self, question: str) -> str:
        self.stdout.write(question, ending="")
        self.stdout.flush()
        return sys.stdin.readline().strip()


def _account(typed: str) -> User:
    user = User.objects.filter(is_active=True, username=User.normalize_username(typed)).first()
    if user is None:
        raise CommandError(UNKNOWN.format(typed=typed))
    return user
