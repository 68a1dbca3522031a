"""Which router a network has, from made-up tables of both systems, and the rule for Windows' firewall."""

import ctypes
import sys
from unittest.mock import ANY, Mock

import pytest

from evaluation.base.core.installation import firewall, routers

LINUX = {
    "route": "Iface\tDestination\tGateway\neth0\t00000000\t0100000A\nwlan0\t0001A8C0\t00000000\n"
    "wlan0\t00000000\t0101A8C0\n",
    "arp": "IP address  HW type  Flags  HW address  Mask  Device\n"
    "192.168.1.12  0x1  0x2  02:00:00:00:00:12  *  wlan0\n192.168.1.1  0x1  0x2  02:00:00:00:00:01  *  wlan0\n"
    "10.0.0.1  0x1  0x0  00:00:00:00:00:00  *  eth0\n",
}
WINDOWS = {
    "route": "网络目标  网络掩码  网关  接口  跃点数\r\n  0.0.0.0  0.0.0.0  10.0.0.1  10.0.0.7  25\r\n"
    "  0.0.0.0  0.0.0.0  192.168.1.1  192.168.1.5  35\r\n",
    "arp": "接口: 192.168.1.5 --- 0x5\r\n  192.168.1.12  02-00-00-00-00-12  动态\r\n"
    "  192.168.1.1  02-00-00-00-00-01  动态\r\n",
}


@pytest.mark.parametrize(("is_linux", "router"), [(True, "02:00:00:00:00:01"), (False, "02-00-00-00-00-01")])
def test_the_router_is_that_of_the_address_and_unknown_until_it_answers(monkeypatch, tmp_path, is_linux, router):
    for name, table in LINUX.items():
        (tmp_path / name).write_text(table)
    monkeypatch.setattr(routers, "UNIX", is_linux)
    monkeypatch.setattr(routers, "LINUX_TABLES", tmp_path)
    monkeypatch.setattr(routers, "interfaces", lambda: [("eth0", "10.0.0.7"), ("wlan0", "192.168.1.5")])
    monkeypatch.setattr("subprocess.run", lambda command, **_options: Mock(stdout=WINDOWS[command[0]].encode("gbk")))
    assert [routers.router_of(own) for own in ("192.168.1.5", "10.0.0.7", "192.168.1.50")] == [router, "", ""]


@pytest.mark.parametrize(("answer", "is_set"), [(42, True), (5, False)])
def test_the_programs_firewall_rules_are_replaced_by_one_that_allows_its_ports(monkeypatch, answer, is_set):
    monkeypatch.setattr(ctypes, "windll", windll := Mock(), raising=False)
    monkeypatch.setattr(sys, "_base_executable", r"C:\张 三\python.exe")
    monkeypatch.setenv("SYSTEMROOT", r"C:\Windows")
    windll.shell32.ShellExecuteW.return_value = answer
    windll.user32.GetForegroundWindow.return_value = 7
    assert firewall.set_rule(8000) is is_set
    assert windll.shell32.ShellExecuteW.call_args.args[0].value == 7
    netsh = r'"C:\Windows\System32\netsh.exe" advfirewall firewall'
    windll.shell32.ShellExecuteW.assert_called_once_with(
        ANY,
        "runas",
        r"C:\Windows\System32\cmd.exe",
        rf'/d /s /c "{netsh} delete rule name=all dir=in program="C:\张 三\python.exe" & {netsh} add rule '
        r'name=duty-evaluation dir=in action=allow program="C:\张 三\python.exe" protocol=tcp localport=8000,8443 '
        'profile=any"',
        None,
        0,
    )
