import pytest

from omerta import Node


@pytest.fixture
def view(fake, tmp_path):
    end = {"argument": "a", "exit_code": 0, "given_up": False, "problem": "", "provider": "p", "seconds": 1}
    view = {"id": "abc", "state": "done", "tasks": 2, "credits": "0.2", "waiting_for": "", "providers": []}
    view |= {"lines": [], "results": str(tmp_path), "ends": [end | {"task": 1, "given_up": True}, end | {"task": 0}]}
    for command in ("job", "job_submit", "job_retry"):
        fake.answers[command] = lambda request: [{"done": view}]
    return view


def test_a_submission_has_defaults_and_a_retry_only_what_is_given(fake, view):
    job = Node(fake.folder).submit("./work", args=["a", "b"], inputs="work", queue=True, verify=0.5, cpus=2)
    job.retry(memory_mib=1024, providers=["ann"], repeat=["slow"])

    submitted = fake.requests["job_submit"]
    assert submitted["policy"] == {"default_tries": True, "queue": True, "verify": 0.5}
    assert (submitted["count"], submitted["files"]["paths"]) == (2, ["work"])
    assert (submitted["machine"]["cpus"], submitted["machine"]["image"]) == (2, "small")
    assert fake.requests["job_retry"] == {
        "api": 1,
        "command": "job_retry",
        "id": "abc",
        "machine": {"memory_bytes": 2**30, "from": ["ann"]},
        "policy": {"repeat_failed": False, "repeat_slow": True},
    }


def test_a_task_without_a_result_fails_the_job_and_the_others_are_downloaded(fake, view, tmp_path):
    (tmp_path / "0/out").mkdir(parents=True)
    for name in ("0.out", "0.err", "0/out/a"):
        (tmp_path / name).write_text(name)
    job = Node(fake.folder).job("a")
    assert [each.exit_code for each in job.wait().results] == [0, None]
    assert not job.status().succeeded
    job.download(tmp_path / "got")
    assert (tmp_path / "got/0/out/a").read_text() == "0/out/a"


def test_waiting_times_out(fake, view):
    view["state"] = "running"
    with pytest.raises(TimeoutError):
        Node(fake.folder).job("a").wait(0)


@pytest.mark.parametrize(("name", "value"), [("verify", 10), ("repeat", "all"), ("sum", 1), ("tries", 1.5)])
def test_a_bad_option_is_named_before_the_node_is_asked(fake, name, value):
    with pytest.raises((TypeError, ValueError), match=name):
        Node(fake.folder).submit("true", **{name: value})
