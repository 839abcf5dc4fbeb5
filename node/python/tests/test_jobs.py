import os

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


def test_a_job_that_has_stopped_says_why(fake, view):
    view |= {"state": "ended", "stopped_because": "the limit is spent"}
    assert Node(fake.folder).job("a").wait().stopped_because == "the limit is spent"


def test_a_download_sets_the_files_from_before_a_retry_aside_and_writes_the_table(fake, view, tmp_path):
    view["ends"][1] |= {"argument": "=1+1", "provider_name": "lab", "problem": "a, b"}
    view["ends"][0] |= {"argument": "-3 dB"}
    got = tmp_path / "got"
    for name in ("0.out", "0.err", "0/result", "got/0/deep/partial", "got/0.out", "got/notes.txt"):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(name)

    with pytest.raises(FileExistsError, match="another job"):
        Node(fake.folder).job("a").download(got)
    assert (got / "0.out").read_text() == "got/0.out"
    os.utime(got / "0.out", (0, 0))
    (got / ".omerta-job").write_text("abc\n")

    moved = Node(fake.folder).job("a").download(got)

    assert moved == [got / "earlier/0/deep/partial"]
    assert moved[0].exists()
    assert [each.name for each in (got / "0").rglob("*") if each.is_file()] == ["result"]
    (got / "0/plot").write_text("the user's")
    assert Node(fake.folder).job("a").download(got) == []
    assert (got / "tasks.csv").read_text().splitlines() == [
        "task,exit_code,seconds,begun,machine,provider,provider_name,argument,problem",
        '0,0,1,,,p,lab,\'=1+1,"a, b"',
        "1,,1,,,p,,-3 dB,",
    ]


def test_a_folder_with_the_results_of_another_job_is_refused(fake, view, tmp_path):
    for name in ("0.out", "0.err"):
        (tmp_path / name).write_text(name)
    Node(fake.folder).job("a").download(tmp_path / "got")
    Node(fake.folder).job("a").download(tmp_path / "got")
    view["id"] = "def"
    with pytest.raises(FileExistsError, match="the job abc"):
        Node(fake.folder).job("d").download(tmp_path / "got")


def test_private_files_are_named_and_a_retry_can_ask_for_the_stored_inputs(fake, view, caplog):
    view |= {"left_out": ["project/.env"], "left_out_count": 1}
    job = Node(fake.folder).submit("true", inputs="project")
    assert job.left_out == ["project/.env"]
    assert "project/.env" in caplog.text
    job.retry(stored_inputs=True)
    assert fake.requests["job_retry"]["stored_inputs"] is True


def test_an_offer_has_its_rank_and_complaints(fake):
    complaint = {"accuser_id": "00112233aabbccdd", "accuser_name": "ann", "at": "2027-01-04T15:00:00Z"}
    offer = {"provider": "ab" * 32, "free": 1, "cpus": 1, "memory_bytes": 2**30, "credits_per_hour": "1"}
    offer |= {"rank": 2, "rank_reason": "moved down", "complaints": [complaint | {"weight": 0.5, "own": False}]}
    fake.answers["offers"] = lambda request: [{"done": {"offers": [offer]}}]

    [seen] = Node(fake.folder).offers()

    [heard] = seen.complaints
    assert (seen.rank, seen.rank_reason) == (2, "moved down")
    assert (heard.accuser_name, heard.at.timestamp(), heard.weight, heard.own) == ("ann", 1799074800, 0.5, False)


def test_jobs_are_listed_and_offers_and_results_name_a_provider_alike(fake, view):
    lab = {"provider_id": "00112233aabbccdd", "provider_name": "lab"}
    offer = {"provider": "ab" * 32, "free": 1, "cpus": 1, "memory_bytes": 2**30, "credits_per_hour": "1"} | lab
    view["ends"][1] |= lab
    fake.answers["job_list"] = lambda request: [{"done": {"jobs": [view]}}]
    fake.answers["offers"] = lambda request: [{"done": {"offers": [offer]}}]
    node = Node(fake.folder)

    [job] = node.jobs()

    for each in (node.offers()[0], job.status().results[0]):
        assert (each.provider_id, each.provider_name) == ("00112233aabbccdd", "lab")


def test_inputs_are_cached_only_on_request(fake, view):
    job = Node(fake.folder).submit("./work", inputs="work")
    job.retry(cache_inputs=True)
    assert "cache_inputs" not in fake.requests["job_submit"]["plan"]
    assert fake.requests["job_retry"]["plan"] == {"cache_inputs": True}


def test_a_repeated_line_of_progress_is_logged_once(fake, view, caplog):
    fake.answers["job"] = lambda request: [{"say": "waiting"}, {"say": "waiting"}, {"say": "boots"}, {"done": view}]
    with caplog.at_level("INFO"):
        Node(fake.folder).job("a")
    assert caplog.messages == ["waiting", "boots"]


def test_waiting_times_out(fake, view):
    view["state"] = "running"
    with pytest.raises(TimeoutError):
        Node(fake.folder).job("a").wait(0)


@pytest.mark.parametrize(("name", "value"), [("verify", 10), ("repeat", "all"), ("sum", 1), ("tries", 1.5)])
def test_a_bad_option_is_named_before_the_node_is_asked(fake, name, value):
    with pytest.raises((TypeError, ValueError), match=name):
        Node(fake.folder).submit("true", **{name: value})
