"""A Windows of Debian's Wine in a folder."""

import os
import subprocess

# Windows 10 has this library, which packages written in Rust import; Wine 8 has not
RANDOM_NUMBERS = """
char SystemFunction036(void *, unsigned);
int ProcessPrng(void *buffer, unsigned long long length) { return SystemFunction036(buffer, length); }
"""
# mountmgr.sys would be asked about the disk for each file that Python imports
LEFT_OUT = "mscoree,mshtml,winebrowser.exe,winemenubuilder.exe,mountmgr.sys"


class Wine:
    def __init__(self, work):
        self.work, self.prefix = work, work / "wine"
        self.drive = self.prefix / "drive_c"
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(work),
            "LANG": "C.UTF-8",
            "WINEPREFIX": str(self.prefix),
            "WINEDEBUG": "-all",
            "WINEDLLOVERRIDES": f"{LEFT_OUT}=",
        }

    def install(self):
        library = self.drive / "windows" / "system32" / "bcryptprimitives.dll"
        self.prefix.mkdir(parents=True, exist_ok=True)
        subprocess.run(["wineserver", "--persistent"], env=self.environment, check=True)  # or each command boots anew
        subprocess.run(["wine", "wineboot", "--init"], env=self.environment, check=True, stderr=subprocess.DEVNULL)
        compiler = ["x86_64-w64-mingw32-gcc", "-shared", "-x", "c", "-", "-ladvapi32", "-o", library]
        subprocess.run(compiler, input=RANDOM_NUMBERS, text=True, check=True)

    def pretend(self, version):
        subprocess.run(["wine", "winecfg", "-v", version], env=self.environment, check=True, stderr=subprocess.DEVNULL)

    def start(self, folder, *command, **settings):
        """With pipes: Python under Wine cannot write to a file as its output."""
        return subprocess.Popen(
            ["wine", *command],
            cwd=folder,
            env=self.environment | settings,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )

    def shut_down(self):
        subprocess.run(["wineserver", "--kill"], env=self.environment, check=False)
