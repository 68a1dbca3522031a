"""What the command says when it is typed alone."""

from workflows.management.terminal import terminal_language

COMMANDS = {
    "serve": (
        "starts the site; add --without-demo for a real office",
        "启动网站；正式使用时加上 --without-demo",
    ),
    "back_up": ("saves all data as one encrypted file", "把全部数据备份为一个加密文件"),
    "restore": ("restores a backup into an empty or damaged installation", "把备份恢复到空的或数据已损坏的系统中"),
    "reset_password": ("resets a forgotten password and unlocks the account", "重设忘记的密码并解除锁定"),
    "create_congress": ("sets up an office without a browser", "不用浏览器建立单位"),
    "import_roster": ("imports a roster", "导入名册"),
    "hall_certificate": ("makes a certificate for https in the hall", "生成会场 https 所用的证书"),
    "read_table": ("shows how a spreadsheet is read", "查看表格的识别结果"),
    "count_votes": ("checks and grades a table of vote totals", "核对计票统计表并评定等次"),
    "replay_points": ("scores a duty ledger", "按履职台账试算积分"),
    "rehearse": ("plays a whole year with fictitious people", "用虚构人员演练一个年度"),
    "demo": ("loads the demonstration and prints its accounts", "装入演示数据并显示演示账号"),
    "prepare_site": ("prepares the data without starting the site", "只准备数据，不启动网站"),
    "move_data": ("copies a data folder into an empty database", "把数据文件夹的内容迁入空数据库"),
    "hold_keys": ("keeps the keys of open votes, for several machines", "多台服务器时保管投票密钥"),
    "check_packages": ("looks for known weaknesses in the packages", "检查软件包的已知漏洞"),
}
HEAD = ("Usage: {program} COMMAND", "用法：{program} 命令")
FOOT = (
    "{program} COMMAND --help explains one. Developers: {program} help --commands.",
    "查看某条命令的说明：{program} 命令 --help。供开发者使用的命令：{program} help --commands。",
)


def command_list(program: str) -> str:
    column = 0 if terminal_language() == "en" else 1
    rows = (f"  {name:<18}{purpose[column]}" for name, purpose in COMMANDS.items())
    return "\n".join([HEAD[column], "", *rows, "", FOOT[column], ""]).format(program=program)
