"""python3 host.py SCRIPT [ARGUMENT...]: runs one node after another on virtual time. Any Python can read this file."""

import sys

if sys.version_info < (3, 15):  # noqa: UP036
    sys.exit("this is Python " + sys.version.split()[0])

from omerta_shim import nodes

nodes.serve(sys.argv[1:])
