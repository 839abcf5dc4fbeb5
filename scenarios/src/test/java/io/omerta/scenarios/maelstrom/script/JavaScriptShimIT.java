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

class JavaScriptShimIT {
    private static final String IMPORTS =
            "const fs = require('fs'), readline = require('readline'), log = console.log; setTimeout(log, 9000);\n";

    @TempDir
    Path folder;

    private Scripts scripts;

    @BeforeEach
    void findNode() throws Exception {
        scripts = new Scripts(ScriptKind.JAVASCRIPT, folder.resolve("node.js"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "readline.createInterface(process.stdin, process.stdout).on('line', (line) => log(line))",
                "(async () => { for await (const line of readline.createInterface(process.stdin)) console.info(line) })()",
                "process.stdin.setEncoding('utf8').on('data', (text) => fs.writeSync(1, text))",
                "(async () => { for await (const data of process.stdin) process.stdout.write(data) })()",
                "process.stdin.on('readable', () => fs.writeFileSync('/dev/stdout', process.stdin.read()))",
                "process.stdin.on('data', (data) => fs.writevSync(1, [data.subarray(0, 1), data.subarray(1)]))",
                "process.stdin.on('data', (data) => fs.writev(1, [data], () => {}))",
                "fs.createReadStream(null, {fd: 0}).pipe(process.stdout)",
                "for (const byte = Buffer.alloc(1); fs.readSync(0, byte); ) fs.writeSync(1, byte)"
            })
    void eachWayToReadAndWriteSeesLinesWhenTheyArrive(String source) throws Exception {
        assertEquals(Scripts.ECHOED, scripts.run(IMPORTS + source));
    }

    @Test
    void anEsModuleImportsAndAwaitsAtItsTopLevel() throws Exception {
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        Files.writeString(folder.resolve("late.js"), "export { setTimeout as sleep } from 'node:timers/promises'");
        assertEquals(List.of("0 a", "150 b", "300 ü"), scripts.run("""
                import { stdin, stdout } from 'node:process';
                import { createInterface } from 'node:readline/promises';
                const { sleep } = await import('./late.js');
                for await (const line of createInterface({ input: stdin })) { stdout.write(line + '\\n'); await sleep(150); }"""));
    }

    @Test
    void timersFireInTheOrderOfNodeJs() throws Exception {
        assertEquals(
                List.of(
                        "0 tick",
                        "0 promise",
                        "0 immediate",
                        "20 first",
                        "20 its promise",
                        "20 second",
                        "30 promisified",
                        "40 AbortError",
                        "50 interval",
                        "60 iterated",
                        "90 refreshed",
                        "100 interval"),
                scripts.run(IMPORTS + """
                        const promises = require('timers/promises');
                        setImmediate(log, 'immediate'); Promise.resolve('promise').then(log); process.nextTick(log, 'tick');
                        setTimeout(() => { log('first'); Promise.resolve('its promise').then(log); late.refresh(); }, 20);
                        require('timers').setTimeout(log, 20, 'second');
                        clearTimeout(+setTimeout(log, 20, 'cleared')); clearImmediate(setImmediate(log, 'cleared'));
                        require('util').promisify(setTimeout)(30, 'promisified').then(log);
                        promises.setTimeout(45, 0, { signal: AbortSignal.timeout(40) }).catch((error) => log(error.name));
                        const interval = setInterval(log, 50, 'interval'); setTimeout(clearInterval, 120, interval);
                        promises.setInterval(60, 'iterated').next().then((next) => log(next.value));
                        const late = setTimeout(log, 70, 'refreshed');"""));
    }

    @Test
    void aTimerEndsWithTheBlockThatUsesIt() throws Exception {
        assertEquals(List.of("9 kept"), scripts.run(IMPORTS + """
                { using timer = setTimeout(log, 5, 'disposed'), immediate = setImmediate(log, 'disposed'); }
                setTimeout(log, 9, 'kept')"""));
    }

    @Test
    void temporalAndDateFormatsShowVirtualTime() throws Exception {
        assertEquals(
                List.of(
                        "500 1700000000500 7 2023-11-15 22:13:20.5 2023-11-14T22:13:20.5",
                        "500 11/14/2023 2023 1/1/1970"),
                scripts.run(IMPORTS + """
                setTimeout(() => {
                  const now = Temporal.Now, format = new Intl.DateTimeFormat('en-US'), tenths = { fractionalSecondDigits: 1 };
                  log('%d %d %s %s %s', now.instant().epochMilliseconds, now.zonedDateTimeISO('Asia/Tokyo').hour,
                    now.plainDateISO('Asia/Tokyo').toString(), now.plainTimeISO().toString(tenths), now.plainDateTimeISO().toString(tenths));
                  log(format.format(), format.formatToParts().at(-1).value, format.format(0));
                }, 500)"""));
    }

    @Test
    void marksMeasuresAndEventsShowVirtualTime() throws Exception {
        assertEquals(List.of("500 300 300 500 500"), scripts.run(IMPORTS + """
                setTimeout(() => performance.mark('begun'), 200);
                setTimeout(() => log(...[performance.measure('a', 'begun'), performance.measure('b', { start: 'begun' }),
                  performance.measure('c')].map(span => Math.round(span.duration)), Math.round(new Event('e').timeStamp)), 500)"""));
    }

    @Test
    void aDatabaseInMemoryWorks() throws Exception {
        assertEquals(List.of("0 1"), scripts.run(IMPORTS + """
                log(new (require('node:sqlite').DatabaseSync)(':memory:').prepare('select 1 as one').get().one)"""));
    }

    @Test
    void anErrorThatACaptureCallbackTakesDoesNotEndTheNode() throws Exception {
        String thrown = "; setTimeout(() => { throw 'caught' }, 5)";
        assertEquals(
                List.of("5 caught"),
                scripts.run(IMPORTS + "process.setUncaughtExceptionCaptureCallback((e) => log(e))" + thrown));
        scripts.assertFails(
                "process.addUncaughtExceptionCaptureCallback(() => false)" + thrown,
                Kind.EXITED,
                "exited with status 1");
    }

    @Test
    void aTimerKeepsTheContextInWhichItWasSet() throws Exception {
        assertEquals(List.of("5 request"), scripts.run(IMPORTS + """
                const local = new (require('async_hooks').AsyncLocalStorage)();
                local.run('request', () => setTimeout(() => log(structuredClone(local.getStore())), 5))"""));
    }

    @Test
    void manyCallsInARowTakeAMicrosecondEach() throws Exception {
        List<String> lines = scripts.run(IMPORTS + "for (let i = 0; i < 30000; i++) Date.now(); log()");
        assertEquals(30, Integer.parseInt(lines.get(0).strip()), 11);
    }

    @Test
    void theNameOfThisComputerDoesNotShow() throws Exception {
        assertEquals(List.of("0 localhost"), scripts.run(IMPORTS + "log(require('os').hostname())"));
    }

    @Test
    void aCallThatOnlyOurWorkerLacksIsNoVerdict() throws Exception {
        scripts.assertFails("process.chdir('.')", Kind.UNSUPPORTED, "calls process.chdir()");
    }

    @Test
    void allClocksShowVirtualTime() throws Exception {
        assertEquals(
                List.of("500 1700000000500 2023-11-14T22:13:20.500Z true 500 500 true 0"), scripts.run(IMPORTS + """
                        setTimeout(() => log('%d %s %s %d %d %s %d', Date.now(), new Date().toISOString(), new Date(0) instanceof Date,
                          Math.floor(require('perf_hooks').performance.now()), Math.floor(process.hrtime()[1] / 1e6),
                          process.hrtime.bigint() < process.hrtime.bigint(), new (class extends Date {})(0).getHours()), 500)"""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "while (performance.now() < 300); log()",
                "(function poll() { performance.now() < 300 ? setImmediate(poll) : log() })()",
                "let ticks = 0; setInterval(() => ++ticks === 300 && log(), 1).unref(); setTimeout(() => {}, 1)",
                "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300); log()"
            })
    void aLoopThatOnlyPollsLetsTimePassInFewSteps(String source) throws Exception {
        assertEquals(300, Integer.parseInt(scripts.run(IMPORTS + source).get(0).strip()), 11);
        assertTrue(scripts.steps < 130, scripts.steps + " steps");
    }

    @Test
    void randomnessAndTheProcessIdFollowTheSeed() throws Exception {
        scripts.assertFollowsSeed(IMPORTS + """
                const c = require('crypto');
                [Math.random(), c.randomUUID(), c.randomBytes(8), c.randomInt(1e9), c.randomFillSync(Buffer.alloc(8)), process.pid,
                  c.getRandomValues(new Uint32Array(2)), globalThis.crypto.randomUUID()].forEach((value) => log(value));
                c.randomBytes(8, log)""");
    }

    @Test
    void aTimeOrderedUuidFollowsTheVirtualClockAndTheSeed() throws Exception {
        String source = IMPORTS + "log(require('crypto').randomUUIDv7())";
        scripts.assertFollowsSeed(source);
        String id = scripts.run(source).get(0);
        assertTrue(id.matches("0 018bcfe5-6800-7...-[89ab].{16}"), id);
    }

    @Test
    void aNodeSeesItsArgumentsAndOwnModulesAndNothingOfTheNodeBefore() throws Exception {
        Files.writeString(folder.resolve("state.js"), "module.exports = []");
        assertEquals(List.of("0 true [ 'x' ] [] undefined undefined undefined"), scripts.run(IMPORTS + """
                log(require.main === module, process.argv.slice(2), require('./state'), fs.mark, globalThis.mark, process.env.MARK);
                require('./state').push(1); fs.mark = globalThis.mark = process.env.MARK = 1"""));
    }

    /** One read may end within a turn of the event loop by chance; hundreds do not. */
    @Test
    void timeStandsDuringEachOfManyReads() throws Exception {
        assertEquals(List.of("0 read", "0 ENOENT", "1 timer"), scripts.run(IMPORTS + """
                setTimeout(log, 1, 'timer');
                (async () => {
                  for (let i = 0; i < 500; i++) await fs.promises.readFile(__filename);
                  log('read');
                  fs.readFile('missing', (error) => log(error.code));
                })()"""));
    }

    @Test
    void timeStandsWhileAFileIsReadAndALogFileGoesToStandardError() throws Exception {
        assertEquals(List.of("0 const"), scripts.run(IMPORTS + """
                fs.promises.readFile(__filename, 'utf8').then((text) => log(text.slice(0, 5)));
                fs.appendFileSync('n.log', 'a'); fs.createWriteStream('n.log').write('b'); console.error('c')"""));
        assertEquals("abc\n", scripts.errors);
        assertFalse(Files.exists(folder.resolve("n.log")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            require('child_process').execSync('true')              | starts a process at node.js:2, which cannot be simulated; do
            new (require('worker_threads').Worker)(__filename)     | starts a worker thread
            require('dgram').createSocket('udp4')                  | uses the network
            require('crypto').pbkdf2('a', 'b', 1, 8, 'sha1', log)  | starts work that runs in real time (PBKDF2REQUEST)
            fs.existsSync('state'); fs.writeFileSync('state', '')  | keeps state in the file state
            new (require('node:sqlite').DatabaseSync)('state')     | keeps state in the file state
            require('node:ffi').dlopen('libm.so.6')                | calls C through node:ffi
            process.execve('/bin/true')                            | starts a process
            Atomics.waitAsync(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5) | calls Atomics.waitAsync
            fs.mkdtempDisposableSync('state')                      | changes files
            fs.mkdirSync('state')                                  | changes files
            fs.openSync('/dev/urandom')                            | opens /dev/urandom directly
            """)
    void whatWouldEscapeIsRefusedAndCannotBeCaught(String deed, String message) throws Exception {
        scripts.assertFails(IMPORTS + "try { " + deed + " } catch {}", Kind.UNSUPPORTED, message);
        assertFalse(Files.exists(folder.resolve("state")));
    }

    @Test
    void aNodeEndsWhereItsProcessWould() throws Exception {
        NodeFailure failure = scripts.assertFails(
                "setTimeout(async () => { throw new RangeError('no') })", Kind.EXITED, "exited with status 1");
        assertTrue(failure.errors().contains("node.js:1"), failure.errors());
        scripts.assertFails("process.exit(2)", Kind.EXITED, "exited with status 2");
        scripts.assertFails("setInterval(() => {}, 9).unref()", Kind.EXITED, "exited with status 0");
        assertEquals(
                List.of("5 caught"),
                scripts.run(IMPORTS
                        + "process.on('uncaughtException', (e) => log(e)); setTimeout(() => { throw 'caught' }, 5)"));
    }

    @Test
    void anEndlessLoopIsNoVerdict() throws Exception {
        scripts.assertFails("for (;;) console.log('x'.repeat(9999))", Kind.NEVER_IDLE, "wrote more than 16 MiB");
        scripts.timeoutNanos = 200_000_000;
        scripts.assertFails("setTimeout(async () => { for (;;) await 0 }, 5)", Kind.NEVER_IDLE, "did not come to wait");
    }
}
