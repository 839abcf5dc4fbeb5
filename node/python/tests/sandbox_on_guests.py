"""`sandbox_on_guests.py NODE MARKER [MCP_COMMAND...]` prepares an image and runs a job from it, for SandboxIT.

It uses only the MCP server if one is given, and otherwise only the Python package. It serves a registry and a package
index on loopback, and creates the file "kill" when both providers work.
"""

import ensurepip
import hashlib
import http.server
import io
import itertools
import json
import os
import re
import subprocess
import sys
import sysconfig
import tarfile
import threading
import time
import zipfile
from pathlib import Path

from omerta import Node, OmertaError

folder, marker, *mcp_command = sys.argv[1:]
pages = {}


def python_layer():
    python = Path(sys.executable).resolve()
    library = Path(sysconfig.get_path("stdlib")).resolve()
    unused = re.compile(r"/(site-packages|test|idlelib|tkinter|pydoc_data|ensurepip|config-3.*|_test.*)$|\.opt-.\.pyc")
    linked = subprocess.run(["ldd", python, "/bin/sh", *library.glob("lib-dynload/*.so")], capture_output=True).stdout
    layer = io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w", dereference=True) as tar:
        tar.add(library, filter=lambda entry: None if unused.search(entry.name) else entry)
        for file in {str(python), "/bin/sh", *re.findall(r"(/\S+) \(0x", linked.decode())}:
            tar.add(file, os.path.normpath(file))
        tar.add("/etc/os-release")
        tar.add(next(Path(ensurepip.__file__).parent.glob("_bundled/pip-*.whl")), "pip.whl")
        link = tarfile.TarInfo("bin/python3")
        link.type, link.linkname = tarfile.SYMTYPE, str(python)
        tar.addfile(link)
    return layer.getvalue()


def blob(content):
    digest = "sha256:" + hashlib.sha256(content).hexdigest()
    pages[f"/v2/python/blobs/{digest}"] = content
    return {"digest": digest, "size": len(content)}


def publish():
    layer = blob(python_layer())
    config = {"os": "linux", "architecture": "amd64", "rootfs": {"diff_ids": [layer["digest"]]}}
    manifest = {"schemaVersion": 2, "config": blob(json.dumps(config).encode()), "layers": [layer]}
    pages["/v2/python/manifests/3"] = json.dumps(manifest).encode()
    wheel = io.BytesIO()
    with zipfile.ZipFile(wheel, "w") as files:
        files.writestr("cubes.py", f"# {marker}\ndef cube(n):\n    return n**3\n")
        files.writestr("cubes-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: cubes\nVersion: 1\n")
        files.writestr("cubes-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n")
        files.writestr("cubes-1.dist-info/RECORD", "")
    pages["/cubes-1-py3-none-any.whl"] = wheel.getvalue()
    pages["/simple/cubes/"] = b'<!DOCTYPE html><a href="/cubes-1-py3-none-any.whl">cubes</a>'


class Pages(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        content = pages.get(self.path, b"")
        self.send_response(200 if content else 404)
        self.send_header("Content-Type", "text/html")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *arguments):
        pass


class ThroughPython:
    def __init__(self):
        self.node = Node(folder)

    def rent(self):
        self.vm = self.node.rent(image=image, allow=[f"local:{port}"], minutes=15)
        return self.node.image(image).contents

    def run(self, line):
        self.vm.run(line)

    def save(self, name):
        self.vm.save(name)

    def images(self):
        return self.node.images()

    def submit(self, line):
        self.vm.release()
        self.job = self.node.submit(line, image="prepared", args=range(12), machines=2, budget=3, minutes=15)

    def working(self):
        return sum(each.tasks > 0 for each in self.job.status().providers)

    def outputs(self):
        assert self.job.wait().succeeded
        return [row.stdout for row in self.job.table()]


class ThroughMcp:
    def __init__(self):
        command = [*mcp_command, "--data", folder, "--spend", "5", "--allow", f"local:{port}"]
        self.server = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.ids = itertools.count()

    def text(self, tool, **arguments):
        request = {"jsonrpc": "2.0", "id": next(self.ids), "method": "tools/call"}
        print(json.dumps(request | {"params": {"name": tool, "arguments": arguments}}), file=self.server.stdin)
        self.server.stdin.flush()
        result = json.loads(self.server.stdout.readline())["result"]
        if result["isError"]:
            raise OmertaError(result["content"][0]["text"])
        return result["content"][0]["text"]

    def call(self, tool, **arguments):
        return json.loads(self.text(tool, **arguments))

    def rent(self):
        handle = self.call("machine_rent", image=image, minutes=15, background=True)["handle"]
        vm = self.call("machine_output", handle=handle, wait_seconds=900)["result"]
        self.vm = vm["id"]
        return vm["image_contents"]

    def run(self, line):
        result = self.call("machine_run", machine=self.vm, command=line)
        assert result["exit_code"] == 0, result

    def save(self, name):
        self.call("machine_save", machine=self.vm, name=name)

    def images(self):
        return [each["name"] for each in self.call("machine_images")]

    def submit(self, line):
        self.text("machine_release", machine=self.vm)
        assert "only the node's owner" in refusal(lambda: self.call("machine_image_remove", name=image))
        arguments = {"image": "prepared", "args": list(range(12)), "machines": 2, "sum": 3, "background": True}
        self.job = self.call("swarm_run", command=line, **arguments)["job"]

    def working(self):
        return sum(each["tasks"] > 0 for each in self.call("swarm_status", job=self.job)["providers"])

    def outputs(self):
        return [row["output"] for row in self.call("swarm_status", job=self.job, wait_seconds=900)["rows"]]


def refusal(action):
    try:
        action()
    except OmertaError as error:
        return str(error)
    raise AssertionError("it was not refused")


def configure(renting):
    file = Path(folder, "omerta.yaml")
    file.write_text(re.sub(r"renting: .*\n", "", file.read_text()) + f"renting: {json.dumps(renting)}\n")


publish()
server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Pages)
threading.Thread(target=server.serve_forever, daemon=True).start()
port = server.server_address[1]
registry = f"127.0.0.1:{port}"
image = f"{registry}/python:3"
client = ThroughMcp() if mcp_command else ThroughPython()

assert "add it to renting.registries" in refusal(client.rent)
configure({"registries": [registry], "image_quota": "32 MiB"})
assert "renting.image_quota" in refusal(client.rent)
configure({"registries": [registry]})
contents = client.rent()
assert contents.endswith(": sh, python3"), contents
client.run(f"python3 /pip.whl/pip install -q --trusted-host consumer -i http://consumer:{port}/simple cubes")

configure({"image_quota": "1 MiB"})
assert "renting.image_quota" in refusal(lambda: client.save("prepared"))
assert client.images() == [image, "small"]
configure({})
client.save("prepared")

client.submit("sleep 3; python3 -c 'import sys, cubes; print(cubes.cube(int(sys.argv[1])))' $OMERTA_ARG")
while client.working() < 2:
    time.sleep(0.5)
Path("kill").touch()
outputs = client.outputs()
assert outputs == [f"{n**3}\n" for n in range(12)], outputs
