"""`guest_root.py FOLDER` writes a root file system with this Python and its Dask, for DaskOnGuestsIT."""

import re
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

root = Path(sys.argv[1])
python = Path(sys.executable).resolve()
library = Path(sysconfig.get_path("stdlib")).resolve()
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
    "tkinter",
    "pydoc_data",
    "*.pth",
)

# Compiles the modules here, which is much faster than on an emulated guest.
subprocess.run([sys.executable, "-E", "-c", "import distributed"], check=True)
for source in (library, sysconfig.get_path("purelib")):
    shutil.copytree(source, f"{root}{library}", ignore=unused, dirs_exist_ok=True)
# The standard library's modules may name their libraries relative to themselves, so the originals are asked too.
modules = [library / "lib-dynload" / copy.name for copy in root.rglob("lib-dynload/*.so")]
programs = [python, "/bin/sh", *modules, *root.rglob("*.so")]
linked = subprocess.run(["ldd", *programs], capture_output=True, text=True).stdout
for file in {python, "/bin/sh", *re.findall(r"(/\S+) \(0x", linked)}:
    copy = Path(f"{root}{file}")
    copy.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(file, copy)
if shutil.which("strip"):
    subprocess.run(["strip", "--strip-debug", *root.rglob("*.so*")], capture_output=True)
(root / "bin/python3").symlink_to(python)
(root / "etc").mkdir()
(root / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
