package io.omerta.reports.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.omerta.reports.Browser;
import io.omerta.reports.view.Conflict.Event;
import io.omerta.reports.view.Conflict.Fate;
import io.omerta.reports.view.Conflict.Kind;
import io.omerta.reports.view.Conflict.Message;
import io.omerta.reports.view.Conflict.Operation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConflictPageTest {
    private static final long MILLI = 1_000_000;
    private static final String MARKUP = "<img src=x onerror=say('robbed')>";

    /** The client c writes at a, which crashes before b has the copy. Then c reads nothing. */
    private static String page() {
        Recording recording = new Recording(new Recording.Stage(
                "lost", "", List.of("Europe"), List.of("europe"), new int[3], List.of("a", "b", "c")));
        int call = recording.step(10 * MILLI, 2, "all nodes", "c", "timer call", -1, "", "", "");
        recording.sent(call, 0, "request", "write 7");
        recording.step(20 * MILLI, 0, "all nodes", "a", "request", 2, "write 7", "", "write: cell\nprint: " + MARKUP);
        recording.step(40 * MILLI, 0, "all nodes", "a", "crash", -1, "", "", "lost: cell");
        recording.step(60 * MILLI, 1, "all nodes", "b", "request", 2, "read", "", "print: no fault here");
        recording.explain(new Conflict(
                "the register is linearizable",
                MARKUP,
                36,
                List.of(
                        new Operation(2, "write(7)", 10 * MILLI, 30 * MILLI),
                        new Operation(2, "read() = null", 50 * MILLI, 70 * MILLI)),
                List.of(
                        new Message(0, 2, 0, "request", "write 7", 10 * MILLI, 20 * MILLI, Fate.ARRIVED, ""),
                        new Message(0, 0, 1, "copy", MARKUP, 20 * MILLI, Conflict.NONE, Fate.LATE, "delayed by 9 s")),
                List.of(
                        new Event(20 * MILLI, 0, Kind.WRITE, "cell"),
                        new Event(40 * MILLI, 0, Kind.DOWN, "crashes; lost: cell"),
                        new Event(41 * MILLI, 0, Kind.UP, "restarts")),
                70 * MILLI,
                0));
        return ViewPage.html(recording);
    }

    @ParameterizedTest
    @CsvSource({"36 operations (at the end), 0", "at a, 1"})
    void aCheckAtTheEndBlamesNoStep(String evidence, String blamed, @TempDir Path folder) throws Exception {
        Recording recording = new Recording(
                new Recording.Stage("late", "", List.of("Europe"), List.of("europe"), new int[1], List.of("a")));
        recording.step(10 * MILLI, 0, "all nodes", "a", "timer tick", -1, "", "", "");
        recording.mark(new Recording.Mark("violation", "Violated: all is well. " + evidence, 10 * MILLI, 10 * MILLI));
        String seen = Browser.after(
                ViewPage.html(recording),
                """
                await until(() => document.body.dataset.ready);
                say(document.querySelectorAll('#chart .chosen').length);
                """,
                folder);
        assertEquals(List.of(blamed), Browser.said(seen));
    }

    @Test
    void theFirstScreenTellsTheConflictAndEveryPrintedLineHasItsStep(@TempDir Path folder) throws Exception {
        String seen = Browser.after(
                page(),
                """
                await until(() => document.body.dataset.ready);
                const all = (selector) => [...document.querySelectorAll(selector)];
                const texts = (selector) => say(all(selector).map((each) => each.textContent).join('|'));
                texts('#lanes .call');
                const [write, read] = all('#lanes .bar').map((bar) => bar.getBoundingClientRect());
                say(write.right < read.left && read.right < innerWidth && read.bottom < 400);
                texts('#lanes text.harm');
                texts('#story span:last-child');
                texts('#chart .names text');
                say(all('#chart .step.bad').length);
                all('#story button')[2].click();
                say(all('#picked pre')[0].textContent.startsWith('<img'));
                all('#log button')[1].click();
                texts('#detail pre');
                """,
                folder);

        assertEquals(
                List.of(
                        "write(7)|read() = null",
                        "true",
                        "crashes; lost: cell|copy delayed by 9 s",
                        "c calls write(7)|a writes cell, sends copy|copy from a to b is delayed by 9 s (still on its way at the end)|c completes write(7)"
                                + "|a crashes for 1.00 ms; lost: cell|c calls read()|c completes read() = null",
                        "a|b|c",
                        "1",
                        "true",
                        "00:00:00.060 b: no fault here|read"),
                Browser.said(seen));
    }
}
