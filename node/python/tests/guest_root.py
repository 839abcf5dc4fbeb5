"""`guest_root.py FOLDER` writes a root file system with this Python and its Dask, for DaskOnGuestsIT."""

import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

root = Path(sys.argv[1])
python = Path(sys.executable).resolve()
library = sysconfig.get_path("stdlib")
unused = shutil.ignore_patterns(
    "site-packages",
    "test",
    "tests",
    "config-3*",
    "*.opt-?.pyc",
    "*mypy*",
    "pip",
    "idlelib",
    "ensurepip",
    "_tkinter*",
    "_test*",
    "ast_serialize",
    "cryptography",
    "pygments",
    "setuptools",
    "_pytest",
    "lib2to3",
    "tkinter",
    "pydoc_data",
    "*.pth",
)

# Compiles the modules here, which is much faster than on an emulated guest.
subprocess.run([sys.executable, "-E", "-c", "import distributed"], check=True)
for source in (library, sysconfig.get_path("purelib")):
    shutil.copytree(source, f"{root}{library}", ignore=unused, dirs_exist_ok=True)
linked = subprocess.run(["ldd", python, "/bin/sh", *root.rglob("*.so")], capture_output=True, text=True).stdout
for file in {python, "/bin/sh", *re.findall(r"(/\S+) \(0x", linked)}:
    copy = Path(f"{root}{file}")
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(file, copy)
if shutil.which("strip"):
    subprocess.run(["strip", "--strip-debug", *root.rglob("*.so*")], capture_output=True)
(root / "bin/python3").symlink_to(python)
(root / "etc").mkdir()
(root / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
