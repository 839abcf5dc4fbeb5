package io.omerta.scenarios.maelstrom.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.scenarios.maelstrom.runtime.NodeFailure;
import io.omerta.scenarios.maelstrom.runtime.NodeFailure.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PythonShimIT {
    private static final String IMPORTS =
            "import asyncio, datetime, io, os, queue, random, select, selectors, sys, threading, time, uuid\n";

    @TempDir
    Path folder;

    private Scripts scripts;

    @BeforeEach
    void findPython() throws Exception {
        scripts = new Scripts(ScriptKind.PYTHON, folder.resolve("node.py"), "-u");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            print('x')                                                       |
            sys.stdout.buffer.write(b'x\\n')                                |
            out = open(1, 'w'); print('x', file=out)                         |
            print('x'); time.sleep(0.25); sys.stdout.flush()                 | 250 x
            print('x', flush=True)                                           | 0 x
            print('x'); input()                                              | 0 x
            sys.stdout.reconfigure(line_buffering=True); print('x')          | 0 x
            out = open(1, 'w', 1); print('x', file=out)                      | 0 x
            out = open(1, 'wb', 0); out.write(b'x\\n')                      | 0 x
            os.write(1, b'x\\n')                                            | 0 x
            """)
    void outputLeavesOnlyWhenItWouldLeaveThroughAPipe(String source, String line) throws Exception {
        Scripts buffered = new Scripts(ScriptKind.PYTHON, folder.resolve("node.py"));

        assertEquals(line == null ? List.of() : List.of(line), buffered.run(IMPORTS + source + "\ntime.sleep(9)"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for line in sys.stdin: print(line, end='')",
                "while True: print(input())",
                "while True: sys.stdout.write(sys.stdin.read(1))",
                "for line in sys.stdin.buffer: sys.stdout.buffer.write(line)",
                "for line in io.TextIOWrapper(sys.stdin.buffer): print(line, end='')",
                "import fileinput\nfor line in fileinput.input('-'): print(line, end='')",
                "while True: os.write(1, os.read(0, 1))",
                "data = bytearray(3)\nwhile size := os.readinto(0, data): os.write(1, data[:size])",
                "out = os.fdopen(sys.stdout.fileno(), 'w', 1)\nfor line in open('/dev/stdin'): out.write(line)",
                "while select.select([sys.stdin], [], [])[0]: print(input())",
                "p = select.poll(); p.register(0, select.POLLIN)\nwhile True: p.poll(30) and print(input())",
                "s = selectors.DefaultSelector(); s.register(sys.stdin, 1)\nwhile s.select(): print(input())",
                """
                async def main():
                    while True: print(await asyncio.to_thread(input))
                asyncio.run(main())""",
                """
                async def main():
                    try: await asyncio.to_thread(int, 'x')
                    except ValueError: asyncio.get_running_loop().run_in_executor(None, sys.stdout.writelines, sys.stdin)
                asyncio.run(main())""",
                """
                loop = asyncio.new_event_loop()
                loop.add_reader(sys.stdin, lambda: print(input()))
                loop.run_forever()""",
                """
                async def main():
                    loop, reader = asyncio.get_running_loop(), asyncio.StreamReader()
                    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
                    await loop.connect_write_pipe(asyncio.Protocol, os.fdopen(2, 'wb'))
                    pipe = await loop.connect_write_pipe(asyncio.streams.FlowControlMixin, sys.stdout)
                    writer = asyncio.StreamWriter(*pipe, None, loop)
                    async for line in reader:
                        writer.write(line)
                        await writer.drain()
                asyncio.run(main())""",
                """
                lines = queue.Queue()
                threading.Thread(target=lambda: [lines.put(line) for line in sys.stdin], daemon=True).start()
                threading.Thread(target=lambda: [print(line, end='') for line in iter(lines.get, '')]).start()"""
            })
    void eachWayToReadAndWriteSeesLinesWhenTheyArrive(String source) throws Exception {
        assertEquals(Scripts.ECHOED, scripts.run(IMPORTS + source));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time.sleep(0.25)",
                "select.select([], [], [], 0.25)",
                "asyncio.run(asyncio.sleep(0.25))",
                "threading.Event().wait(0.25)",
                "timer = threading.Timer(0.25, int); timer.start(); timer.join()",
                "try: queue.SimpleQueue().get(timeout=0.25)\nexcept queue.Empty: pass",
                "from concurrent.futures import *\nwait([ThreadPoolExecutor().submit(time.sleep, 9)], 0.25)"
            })
    void eachWayToWaitTakesVirtualTime(String source) throws Exception {
        assertEquals(List.of("250 done"), scripts.run(IMPORTS + source + "\nprint('done'); time.sleep(9)"));
    }

    @Test
    void allClocksShowVirtualTimeAndNoTwoReadingsAreEqual() throws Exception {
        assertEquals(
                List.of(
                        "500 1700000000.5 0.5 0.5 True",
                        "500 2023-11-14 22:13:20.5 22:13 22 2023-11-14 True",
                        "500 1700000000.5"),
                scripts.run(IMPORTS + """
                        import logging
                        class Keeper: clock = time.time
                        time.sleep(0.5)
                        print(*(round(c(), 3) for c in (Keeper().clock, time.monotonic, time.perf_counter)), time.time_ns() < time.time_ns())
                        print(str(datetime.datetime.now())[:21], time.strftime('%H:%M'), time.gmtime().tm_hour, datetime.date.today(),
                              isinstance(datetime.datetime.min, datetime.datetime))
                        print(round(logging.makeLogRecord({}).created, 3))
                        time.sleep(9)"""));
    }

    @Test
    void datesAndTimeOrderedUuidsFollowTheVirtualClock() throws Exception {
        assertEquals(List.of("0 2023-11-14 2023-11-14 True True True", "0 1700000000000"), scripts.run(IMPORTS + """
                        import pickle
                        from datetime import date
                        now = datetime.datetime.today()
                        print(date.today(), now.date(), isinstance(now, date), issubclass(datetime.datetime, date),
                              pickle.loads(pickle.dumps([now.date(), date.today()])) == [date(2023, 11, 14)] * 2)
                        print(uuid.uuid7().time)
                        time.sleep(9)"""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pass",
                "select.select([], [], [], 0)",
                "time.sleep(0.001)",
                "asyncio.run(asyncio.sleep(0))",
            })
    void aLoopThatOnlyPollsLetsTimePassInFewSteps(String body) throws Exception {
        List<String> lines =
                scripts.run(IMPORTS + "while time.monotonic() < 0.3: " + body + "\nprint(); time.sleep(9)");
        assertEquals(300, Integer.parseInt(lines.get(0).strip()), 11);
        assertTrue(scripts.steps < 60, scripts.steps + " steps");
    }

    @Test
    void sleepsThatShareAStepAreAllCountedAndInputStillArrivesAtItsTime() throws Exception {
        assertEquals(List.of("100 100"), scripts.run(IMPORTS + """
                input()
                ticks = 0
                while not select.select([0], [], [], 0.001)[0]: ticks += 1
                print(ticks + 1); time.sleep(9)"""));
    }

    @Test
    void randomnessTheProcessIdAndTheOrderOfThreadsFollowTheSeed() throws Exception {
        scripts.assertFollowsSeed(IMPORTS + """
                import secrets
                order, go = [], threading.Event()
                for i in range(20): threading.Thread(target=lambda i=i: (go.wait(), order.append(i))).start()
                go.set(); time.sleep(0.1)
                print(random.random(), random.Random().random(), random.SystemRandom().random(), os.urandom(8), secrets.token_hex(),
                      uuid.uuid4(), uuid.uuid1(), os.getpid(), order, sep='\\n')
                random.seed(); print(random.random()); time.sleep(9)""");
    }

    @Test
    void poolsQueuesConditionsAndBarriersFollowTheSeed() throws Exception {
        scripts.assertFollowsSeed(IMPORTS + """
                from concurrent.futures import *
                order, jobs, changed, barrier = [], queue.Queue(2), threading.Condition(), threading.Barrier(3)
                def work(number):
                    for job in iter(jobs.get, None):
                        with changed: order.append((number, job)); changed.notify_all()
                        barrier.wait(0.5)
                for number in range(3): threading.Thread(target=work, args=[number]).start()
                with ThreadPoolExecutor(4) as pool, changed:
                    futures = {pool.submit(jobs.put, job): job for job in range(30)}
                    changed.wait_for(lambda: len(order) == 30)
                print(order, [futures[each] for each in as_completed(futures)]); time.sleep(9)""");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lock", "RLock", "Semaphore"})
    void aLoopThatTakesALockAgainAtOnceStarvesNobody(String kind) throws Exception {
        List<String> lines = scripts.run(IMPORTS + "lock = threading." + kind + "()\n" + """
                def hold():
                    while True:
                        with lock: time.sleep(0.01)
                threading.Thread(target=hold).start()
                for line in sys.stdin:
                    with lock: print(line, end='')""");
        assertEquals(3, lines.size(), lines::toString);
    }

    @Test
    void aTaskThatSpinsDoesNotSlowTheHandlingOfInput() throws Exception {
        assertEquals(
                Scripts.ECHOED,
                scripts.run(IMPORTS + """
                async def spin():
                    while True: await asyncio.sleep(0)
                async def main():
                    task = asyncio.create_task(spin())
                    while True: print(await asyncio.to_thread(input))
                asyncio.run(main())""").stream()
                        .map(line -> line.replace("101 ", "100 "))
                        .toList());
    }

    @Test
    void manyCallsInARowTakeAMicrosecondEach() throws Exception {
        List<String> lines = scripts.run("import time\nfor _ in range(30_000): time.time()\nprint(); time.sleep(9)");
        assertEquals(30, Integer.parseInt(lines.get(0).strip()), 11);
    }

    @Test
    void aCollectionWhileAThreadWaitsDoesNotEndItsWait() throws Exception {
        List<String> lines = scripts.run(IMPORTS + """
                import gc
                lock = threading.Lock(); lock.acquire()
                threading.Timer(0.25, lock.release).start()
                gc.callbacks.append(lambda *_: [time.time() for _ in range(600)]); gc.set_threshold(1)
                is_taken = lock.acquire(); gc.disable()
                print(is_taken); time.sleep(9)""");
        assertTrue(lines.get(0).endsWith(" True"), lines::toString);
    }

    @Test
    void theNameOfThisComputerDoesNotShow() throws Exception {
        assertEquals(
                List.of("0 localhost localhost"),
                scripts.run(
                        "import platform, socket, time; print(socket.gethostname(), platform.node()); time.sleep(9)"));
    }

    @Test
    void aScriptMayHaveAByteOrderMarkAndWindowsLineEnds() throws Exception {
        assertEquals(Scripts.ECHOED, scripts.run("\uFEFFwhile True:\r\n    print(input())\r\n"));
    }

    @Test
    void setsOfStringsAndOfTasksHaveTheSameOrderInEachProcess() throws Exception {
        String source = IMPORTS + """
                async def same(value): return value
                async def main():
                    print([await each for each in asyncio.as_completed([same(i) for i in range(40)])])
                    done, _ = await asyncio.wait([asyncio.create_task(same(i)) for i in range(40)])
                    print([task.result() for task in done], set('abcdefgh'))
                    await asyncio.sleep(9)
                asyncio.run(main())""";
        assertEquals(scripts.run(source), scripts.run(source));
    }

    @Test
    void aSetOfEagerTasksIsNotOrderedByAddresses() throws Exception {
        assertEquals(List.of("0 [0, 1, 2, 3, 4, 5, 6, 7, 8]"), scripts.run(IMPORTS + """
                async def same(value): await asyncio.sleep(0); return value
                async def main():
                    asyncio.get_running_loop().set_task_factory(asyncio.eager_task_factory)
                    done, _ = await asyncio.wait([asyncio.create_task(same(i)) for i in range(9)])
                    print([task.result() for task in done])
                    await asyncio.sleep(9)
                asyncio.run(main())"""));
    }

    @Test
    void aThreadRunsInTheContextThatItIsGiven() throws Exception {
        assertEquals(List.of("0 request", "0 none"), scripts.run(IMPORTS + """
                import contextvars
                name = contextvars.ContextVar('name', default='none'); name.set('request')
                for context in (contextvars.copy_context(), None):
                    threading.Thread(target=lambda: print(name.get()), context=context).start()
                time.sleep(9)"""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"lazy import slow\ndef use(): print(slow.value)", "def use(): import slow; print(slow.value)"})
    void threadsWaitForAModuleThatAnotherIsLoading(String source) throws Exception {
        Files.writeString(folder.resolve("slow.py"), "import time; time.sleep(0.25); value = 1");
        assertEquals(
                List.of("250 1", "250 1", "250 1"),
                scripts.run(
                        IMPORTS + source + "\nfor _ in range(3): threading.Thread(target=use).start()\ntime.sleep(9)"));
    }

    @Test
    void aNodeSeesItsArgumentsAndOwnModulesAndNothingOfTheNodeBefore() throws Exception {
        Files.writeString(folder.resolve("queue.py"), "seen = []");
        assertEquals(List.of("0 __main__ ['x'] [] False"), scripts.run("""
                import json, queue, sys, time
                print(__name__, sys.argv[1:], queue.seen, hasattr(json, 'mark'))
                queue.seen.append(1); json.mark = 1; time.sleep(9)"""));
        assertFalse(Files.exists(folder.resolve("__pycache__")));
    }

    @Test
    void aLogFileGoesToStandardError() throws Exception {
        scripts.run("import logging, time\nlogging.basicConfig(filename='n.log'); logging.error('hm'); time.sleep(9)");
        assertEquals("ERROR:root:hm\n", scripts.errors);
        assertFalse(Files.exists(folder.resolve("n.log")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            import subprocess; subprocess.run(['true'])               | starts a process at node.py:2, which cannot be simulated; do
            import multiprocessing; multiprocessing.Process().start() | starts a process
            from concurrent import interpreters; interpreters.create() | starts another interpreter
            import concurrent.futures as f; f.InterpreterPoolExecutor().submit(int).result() | starts another interpreter
            import concurrent.futures as f; f.ProcessPoolExecutor().submit(int).result() | starts a process
            import _thread; _thread.start_joinable_thread(int)        | calls _thread.start_joinable_thread
            os.timerfd_create(time.CLOCK_MONOTONIC)                   | sets a timer of the system
            import socket; socket.socket()                            | uses the network
            import signal; signal.alarm(1)                            | sets a timer that sends a signal
            os.path.exists('state'); open('state', 'a')               | keeps state in the file state
            open('state', 'w'); open('state')                         | keeps state in the file state
            import sqlite3; sqlite3.connect('state')                  | keeps state in the file state
            os.mkdir('state')                                         | changes files
            open('/dev/urandom', 'rb')                                | opens /dev/urandom directly
            io.FileIO(1, 'w')                                         | opens 1 directly
            select.select([os.pipe()[0]], [], [])                     | waits for a file other than standard input
            """)
    void whatWouldEscapeIsRefusedAndCannotBeCaught(String deed, String message) throws Exception {
        scripts.assertFails(IMPORTS + "try: " + deed + "\nexcept BaseException: pass", Kind.UNSUPPORTED, message);
        assertFalse(Files.exists(folder.resolve("state")));
    }

    @Test
    void anExceptionEndsTheNodeWithItsTraceback() throws Exception {
        NodeFailure failure = scripts.assertFails("input(); {}['k']", Kind.EXITED, "exited with status 1");
        assertTrue(failure.errors().contains("node.py\", line 1"), failure.errors());
        assertTrue(failure.errors().endsWith("KeyError: 'k'\n"), failure.errors());
        scripts.assertFails("raise SystemExit(2)", Kind.EXITED, "exited with status 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time.time(1)",
                "threading.Thread(target=time.time, args=[1]).start(); time.sleep(9)",
                "loop = asyncio.new_event_loop(); loop.call_soon(time.time, 1); loop.run_forever()"
            })
    void aCallThatAReplacementDoesNotTakeIsNoVerdict(String source) throws Exception {
        scripts.assertFails(IMPORTS + source, Kind.UNSUPPORTED, "makes a call");
    }

    @Test
    void anEndlessLoopAndTheLossOfTheInterpreterAreNoVerdict() throws Exception {
        scripts.assertFails("while True: print('x' * 9999)", Kind.NEVER_IDLE, "wrote more than 16 MiB");
        scripts.assertFails(
                "import signal; signal.raise_signal(9)",
                Kind.UNSUPPORTED,
                "lost its interpreter, which exited with status 137");
        scripts.assertFails("bytearray(1 << 62)", Kind.UNSUPPORTED, "needs more memory");
        scripts.timeoutNanos = 200_000_000;
        scripts.assertFails("input(); input()\nwhile True: pass", Kind.NEVER_IDLE, "did not come to wait");
    }
}
