import base64
import socket
import threading

import pytest

from omerta import Node, NodeUnavailableError, OmertaError, _connection


def test_a_stopped_node_says_how_to_start_it(tmp_path):
    with pytest.raises(NodeUnavailableError, match="omerta node start"):
        Node(tmp_path)


def test_an_old_node_asks_for_an_upgrade_without_control_characters(fake):
    fake.answers["version"] = lambda request: [{"error": "no\x1b command"}]
    with pytest.raises(OmertaError, match=r"upgrade.*no command"):
        Node(fake.folder)


def test_the_folder_may_be_longer_than_a_socket_address(fake, tmp_path, monkeypatch):
    link = tmp_path / ("é" * 100)
    link.symlink_to(fake.folder)
    monkeypatch.setenv("OMERTA_DATA", str(link))
    Node()
    assert fake.requests["version"]["api"] == 1


def test_options_arrive_in_exact_units_and_a_cut_answer_is_an_error(fake):
    fake.answers["request"] = lambda request: [{"say": "booting"}, {"unknown_event": 1}]
    with pytest.raises(NodeUnavailableError, match="closed the connection"):
        Node(fake.folder).rent(price_max=2.01, minutes=1.5, allow="none")
    expected = {"micros_per_hour_max": 2_010_000, "seconds": 90, "allow": ["none"], "lent": True}
    assert expected.items() <= fake.requests["request"].items()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("memory", 1),
        ("memory_mib", "2GiB"),
        ("cpus", 1.5),
        ("cpus", 2**32 + 1),
        ("minutes", 0),
        ("minutes", "1h"),
        ("price_max", -1),
        ("price_max", "1,5"),
        ("price_max", float("nan")),
        ("price_max", float("inf")),
    ],
)
def test_a_bad_option_is_named_before_the_node_is_asked(fake, name, value):
    with pytest.raises((TypeError, ValueError), match=name):
        Node(fake.folder).rent(**{name: value})
    assert "request" not in fake.requests


def test_a_notice_is_logged_during_a_command_and_can_be_asked_for(fake, caplog):
    notice = {"reason": "owner", "seconds": 24, "text": "the VM a ends in 24 s"}
    fake.answers["find"] = lambda request: [{"done": {"id": "a", "provider": "b"}}]
    fake.answers["exec"] = lambda request: [{"notice": notice}, {"done": {"exit_code": 0, "timed_out": False}}]
    fake.answers["list"] = lambda request: [{"done": {"machines": [{"id": "c"}, {"id": "a", "notice": notice}]}}]
    vm = Node(fake.folder).vm("a")
    assert vm.run("true").stdout == ""
    assert [(each.levelname, each.message) for each in caplog.records] == [("WARNING", notice["text"])]
    assert vm.notice() == notice


def test_a_node_that_is_starting_is_unavailable(fake):
    fake.answers["images"] = lambda request: [{"error": "the node is not ready yet", "kind": "unavailable"}]
    with pytest.raises(NodeUnavailableError, match="not ready yet"):
        Node(fake.folder).images()


def test_a_frozen_node_ends_the_wait(fake, monkeypatch):
    monkeypatch.setattr(_connection, "_PATIENCE_SECONDS", 0.1)
    with socket.socket(socket.AF_UNIX) as frozen:
        frozen.bind(str(fake.folder / "frozen"))
        frozen.listen(1)
        for _ in range(3):  # until its backlog is full
            with pytest.raises(NodeUnavailableError, match=r"answers nothing|no node answers"):
                _connection.ask(fake.folder / "frozen", "list")


def test_a_long_request_goes_on_while_the_node_answers_others(fake, monkeypatch):
    monkeypatch.setattr(_connection, "_PATIENCE_SECONDS", 4.0)
    probed = threading.Event()
    fake.answers["alive"] = lambda request: probed.set() or [{"done": {}}]
    fake.answers["images"] = lambda request: probed.wait() and [{"done": {"images": []}}]
    assert Node(fake.folder).images() == []


def test_advice_names_pythons_arguments(fake):
    advice = 'raise --sum or --memory; see "omerta machine offers"'
    fake.answers["job_submit"] = lambda request: [{"error": advice}]
    with pytest.raises(OmertaError, match=r"^raise budget or memory_mib; see Node.offers\(\)$"):
        Node(fake.folder).submit("true")


def test_a_payment_without_an_answer_names_the_id_that_makes_it_safe_to_repeat(fake):
    fake.answers["pay"] = lambda request: []
    with pytest.raises(NodeUnavailableError) as unknown:
        Node(fake.folder).pay("ann", 1e-05)
    assert fake.requests["pay"]["amount"] == "0.00001"
    assert repr(fake.requests["pay"]["id"]) in unknown.value.__notes__[0]


def test_a_log_is_followed_across_a_split_character_and_a_new_attempt(fake):
    def piece(out, attempt, running):
        ends = {"next_offset": len(out), "next_error_offset": 0, "attempt": attempt}
        return [{"done": {"out": base64.b64encode(out).decode(), "err": "", "more": False, "running": running} | ends}]

    answers = iter([piece(b"a\xc3", 1, True), piece(b"\xa9", 1, True), piece(b"b", 2, False)])
    fake.answers["job"] = lambda request: [{"done": {"id": "j"}}]
    fake.answers["job_log"] = lambda request: next(answers)
    assert [each.text for each in Node(fake.folder).job("j").logs(0, follow=True)] == ["a", "é", "b"]
    assert {"attempt": 1, "offset": 1}.items() <= fake.requests["job_log"].items()
