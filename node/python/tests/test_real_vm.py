"""Against the node in OMERTA_TEST_NODE, which ClientsIT starts with a free provider."""

import io
import os
import random

import pytest
from conftest import until

from omerta import CommandError, Node, OmertaError, Output, Result
from omerta._connection import ask

pytestmark = pytest.mark.skipif("OMERTA_TEST_NODE" not in os.environ, reason="needs OMERTA_TEST_NODE")
DATA = random.Random(1).randbytes(100_000)


@pytest.fixture(scope="module")
def node():
    return Node(os.environ["OMERTA_TEST_NODE"])


@pytest.fixture(scope="module")
def vm(node):
    held = node.rent(memory_mib=192, allow="none", price_max=0, providers=[node.offers()[0].provider])
    found = node.vm(held.id[:8])
    yield found
    del held  # closes its connection, as the end of a program does
    until(lambda: [each.state for each in node.rentals() if each.id == found.id] == ["over"])
    found.release()


def until_rented(node, **options):
    """A released VM keeps its place for a moment."""
    until(lambda: node.offers()[0].available)
    return node.rent(**options)


def test_an_unknown_api_version_is_refused(node):
    with pytest.raises(OmertaError, match="version 1 of the local API, not 2"):
        ask(node._socket, "list", api=2)


@pytest.mark.parametrize(
    ("command", "fields", "message"),
    [
        ("extend", {"id": "ab", "micros_per_hour_max": "2 credits"}, '"micros_per_hour_max" must be an integer'),
        ("pool", {"line": "true", "micros_max": "0,5"}, '"micros_max" must be an integer'),
        ("pool", {"line": "true", "micros_max": 0}, '"machine" is missing'),
    ],
)
def test_a_malformed_request_is_refused(node, command, fields, message):
    with pytest.raises(OmertaError, match=message):
        ask(node._socket, command, **fields)


def test_a_pool_checks_its_image_and_size_and_ends_with_its_connection(node):
    assert "small" in node.images()
    with pytest.raises(OmertaError, match="no image"):
        node.pool("true", budget=0, image="absent")
    with node.pool("true", budget=0, memory_mib=192) as pool, pytest.raises(OmertaError, match="0 to 200"):
        pool.scale(201)
    until(lambda: ask(node._socket, "job", id=pool.status.id)["state"] == "ended")


def test_arguments_and_bytes_pass_unchanged(vm):
    assert vm.run(["printf", "%s|", "it's $HOME", "ü *"]).stdout == "it's $HOME|ü *|"
    out = io.BytesIO()
    vm.run("cat", input=DATA, stdout=out)
    assert out.getvalue() == DATA


def test_failures_and_timeouts_are_reported(vm):
    with pytest.raises(CommandError, match="status 3\nwhy"):
        vm.run("echo why >&2; exit 3")
    assert vm.run("sleep 500", timeout=1, check=False).timed_out


@pytest.mark.parametrize("prefix", ["", "env -i"])
def test_an_interrupt_kills_the_command(vm, prefix):
    class Interrupting(io.BytesIO):
        def write(self, data):
            raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        vm.run(f"{prefix} sh -c 'sleep 500 & echo $! >pid; echo started; wait'", stdout=Interrupting())
    vm.run("while grep -q sleep /proc/$(cat pid)/cmdline; do sleep 1; done", timeout=60)


def test_files_and_folders_make_the_round_trip(vm, tmp_path):
    script = tmp_path / "in/a b/.ü"
    script.parent.mkdir(parents=True)
    script.write_bytes(DATA)
    script.chmod(0o755)
    (tmp_path / "in/.env").write_text("KEY=1")
    assert vm.upload(tmp_path / "in", "-it's") == [".env"]
    vm.upload(script, "~/-it's/new/file")
    vm.download("-it's", tmp_path / "out")
    vm.download("-it's/new/file", tmp_path / "file")
    assert sorted(os.listdir(tmp_path / "out")) == ["a b", "new"]
    for name in ("out/a b/.ü", "out/new/file", "file"):
        assert (tmp_path / name).read_bytes() == DATA
        assert os.access(tmp_path / name, os.X_OK)
    with pytest.raises(OmertaError, match="is a folder"):
        vm.upload(script, "/tmp")


@pytest.mark.parametrize(("remote", "message"), [("absent", "No such file"), ("/dev/zero", "more than 1048576 bytes")])
def test_a_failed_download_changes_nothing(vm, tmp_path, remote, message):
    (tmp_path / "file").write_text("old")
    with pytest.raises(OmertaError, match=message):
        vm.download(remote, tmp_path / "file", mib_max=1)
    assert [each.read_text() for each in tmp_path.iterdir()] == ["old"]


def test_a_rental_can_be_extended(vm):
    assert vm.extend(5)


def test_a_command_has_a_folder_variables_and_any_length(vm):
    text = io.StringIO()
    vm.run('echo "$PWD $A"', cwd="/tmp", env={"A": "é 'b'"}, stdout=text)
    assert text.getvalue() == "/tmp é 'b'\n"
    assert vm.run("echo ran", cwd="missing", check=False).exit_code == 126
    with pytest.raises(OmertaError, match="not a variable name"):
        vm.run("true", env={"A; B": ""})
    long = f"echo '{'x' * 200_000}' | wc -c"
    assert [vm.run(long).stdout, vm.start(long).wait().stdout] == ["200001\n"] * 2


def test_files_are_written_and_read(vm):
    vm.write("a b/data", DATA)
    assert vm.read_bytes("a b/data") == DATA
    assert vm.read_bytes("a b/data", offset=99_990, length=20) == DATA[-10:]
    assert vm.read_text("/proc/version").startswith("Linux")
    with pytest.raises(OmertaError, match="not a readable file"):
        vm.read_text("missing")


def test_a_background_command_is_followed_awaited_and_killed(vm):
    process = vm.start("cat; until [ -f go ]; do sleep 0.1; done; echo $A >&2; exit 7", input="one", env={"A": "two"})
    logs = vm.process(process.id).logs(follow=True)
    assert (next(logs), process.poll()) == (Output("stdout", "one"), None)
    with pytest.raises(TimeoutError):
        process.wait(0.1)
    vm.write("go", "")
    assert list(logs) == [Output("stderr", "two\n")]
    assert process.wait(check=False) == Result(7, "one", "two\n", False)
    assert vm.start("sleep 900").kill() == 137
    with pytest.raises(OmertaError, match="16 hexadecimal digits"):
        vm.process("; reboot").poll()


def test_a_program_reads_the_status_and_pays_once(node):
    assert node.status()["ready"]
    payee = node.offers()[0].provider
    first, again = (node.pay(payee, "0.25", id="invoice 7") for _ in range(2))
    assert (first["paid_before"], again["paid_before"]) == (False, True)
    assert len(list(node.history())) == len(node.wallet()["payments"]) == 1


def test_the_small_image_has_an_awk_with_mathematics_and_a_wget_with_timeouts(vm):
    assert vm.run("awk 'BEGIN { print sqrt(2) }'; echo 1 | xargs awk 'BEGIN { print 2 ^ 3 }'").stdout == "1.41421\n8\n"
    vm.run("mkdir www; echo page >www/index.html; httpd -p 8081 -h www; sleep 60 | nc -l -p 8082 >/dev/null &")
    for options in ("-q -T 4", "-qT4", "--timeout=4 -q", "-q"):
        assert vm.run(f"wget {options} -O - http://127.0.0.1:8081/").stdout == "page\n"
    assert vm.run("busybox wget -qO - http://127.0.0.1:8081/").stdout == "page\n"
    silent = vm.run("wget -qT 1 -O - http://127.0.0.1:8082/", check=False, timeout=30)
    assert (silent.exit_code, silent.stderr) == (1, "wget: download timed out\n")
    assert "whole number" in vm.run("wget -T", check=False).stderr


CHANGES = r"""
    set -e; mkdir -p 'a b/sub' empty; echo 1 >'a b/sub/é \ file'; ln 'a b/sub/é \ file' hard; ln -s /etc/passwd link
    chmod 750 'a b'; echo 2 >/tmp/kept; head -c 3000000 /dev/urandom >large
"""
LISTING = (
    "find . /tmp/kept | sort | while read -r f; do stat -c '%f %u %h %N' \"$f\"; done; cat hard; cat large | wc -c"
)


@pytest.mark.parametrize(("base", "gone"), [("small", "/bin/vi"), ("app", "/app/file")])
def test_a_saved_vm_comes_back_with_its_changes_and_can_be_saved_again(node, base, gone):
    options = {"memory_mib": 192, "allow": "none"}
    with until_rented(node, image=base, **options) as first:
        first.run(f"rm {gone}; mkdir work")
        first.run(CHANGES, cwd="work")
        listing = first.run(LISTING, cwd="work").stdout
        saved = first.save(f"{base}-1", note="three megabytes")
        with pytest.raises(OmertaError, match=r"already; choose another name.*remove_image"):
            first.save(f"{base}-1")
        first.run("touch 'line\nbreak'")
        with pytest.raises(OmertaError, match="not saved: a file name has a line break"):
            first.save("broken")
    assert (saved.saved_from, saved.note, saved.saved_bytes // 100_000) == (base, "three megabytes", 30)
    assert node.image(saved.name) == saved

    with until_rented(node, image=saved.name, **options) as second:
        assert second.run(LISTING, cwd="work").stdout == listing
        second.run(f"[ ! -e {gone} ] && rm -r large 'a b' && echo 3 >'a b'", cwd="work")
        with pytest.raises(OmertaError, match=f"could not be saved without it: {second.id}"):
            node.remove_image(saved.name)
        again = second.save(f"{base}-2")
    node.remove_image(saved.name)
    with until_rented(node, image=again.name, **options) as third:
        assert third.run(f"[ ! -e {gone} ] && ls && cat 'a b'", cwd="work").stdout == "a b\nempty\nhard\nlink\n3\n"
    assert (again.saved_from, again.saved_bytes < 100_000) == (base, True)
    node.remove_image(again.name)
    assert node.images() == ["app", "small"]
