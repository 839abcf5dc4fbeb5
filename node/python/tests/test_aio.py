import asyncio
import threading

import pytest

from omerta import VM, Job, Node, Process
from omerta.aio import AsyncJob, AsyncNode, AsyncProcess, AsyncVM


@pytest.mark.parametrize(
    ("sync", "awaited"), [(Node, AsyncNode), (VM, AsyncVM), (Job, AsyncJob), (Process, AsyncProcess)]
)
def test_every_method_can_be_awaited(sync, awaited):
    assert {name for name in vars(sync) if name[0] != "_"} - {"pool"} <= vars(awaited).keys()


def test_more_commands_run_at_once_than_the_loop_has_threads(fake):
    all_begun = threading.Barrier(40)
    fake.answers["find"] = lambda request: [{"done": {"id": "a", "provider": "b"}}]
    fake.answers["exec"] = lambda request: [{"done": {"exit_code": all_begun.wait(30), "timed_out": False}}]

    async def main():
        vm = await (await AsyncNode.connect(fake.folder)).vm("a")
        return await asyncio.gather(*(vm.run("true", check=False) for _ in range(40)))

    assert sorted(each.exit_code for each in asyncio.run(main())) == list(range(40))


def test_a_cancelled_call_closes_its_connection(fake):
    begun, closed = threading.Event(), threading.Event()

    def booting(request):
        begun.set()
        try:
            while not closed.wait(0.01):
                yield {"say": "booting"}
        finally:
            closed.set()

    fake.answers["request"] = booting

    async def main():
        renting = asyncio.create_task((await AsyncNode.connect(fake.folder)).rent())
        await asyncio.to_thread(begun.wait)
        renting.cancel()
        assert await asyncio.to_thread(closed.wait, 30)

    asyncio.run(main())


def test_the_history_is_read_page_by_page(fake):
    pages = {"": {"payments": [{"n": 2}], "next": "ab"}, "ab": {"payments": [{"n": 1}]}}
    fake.answers["history"] = lambda request: [{"done": pages[request["from"]]}]

    async def main():
        return [each async for each in (await AsyncNode.connect(fake.folder)).history()]

    assert asyncio.run(main()) == [{"n": 2}, {"n": 1}]
