package io.omerta.reports.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.omerta.reports.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ViewPageTest {
    private static final long MILLI = 1_000_000;
    private static final String ATTACK = "<img src=x onerror=say('robbed')>";

    /** News that goes from a to b and on to c, a message that is lost, and one session of two machines. */
    private static Recording recording(String name) {
        Recording recording = new Recording(new Recording.Stage(
                name,
                "replication 0",
                List.of("Europe", "Japan"),
                List.of("europe", "japan"),
                new int[] {0, 1, 1},
                List.of("a", "b", "c")));
        recording.message(10 * MILLI, 30 * MILLI, 0, 1, "news", 100, "");
        recording.message(30 * MILLI, 90 * MILLI, 1, 2, "news", 100, "");
        recording.message(95 * MILLI, 95 * MILLI, 2, 0, "echo", 50, "partition");
        int asked = recording.step(10 * MILLI, 0, "5e55", "00 Buyer", "begin", -1, "", "ASKING", "IDLE → ASKING");
        recording.sent(asked, 1, "ASK", name);
        recording.step(30 * MILLI, 1, "5e55", "00 Seller", "ASK", 0, name, "IDLE", "dropped ASK: guard false");
        recording.mark(new Recording.Mark("fault", "partition", 50 * MILLI, 80 * MILLI));
        return recording;
    }

    private static final String SEARCH =
            "const search = (text) => { const field = document.getElementById('search'); field.value = text;"
                    + " field.dispatchEvent(new Event('change')); return [...document.querySelectorAll('#detail button')]; };";

    private static String after(String html, String actions, Path folder) throws IOException, InterruptedException {
        return Browser.after(html, "await until(() => document.body.dataset.ready);" + actions, folder);
    }

    @Test
    void aReaderFindsOutWhyAMessageCameLate(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(recording("late news")),
                "document.getElementById('search').value = 'news';"
                        + "document.getElementById('search').dispatchEvent(new Event('change'));"
                        + "const found = [...document.querySelectorAll('#detail button')];"
                        + "say(found.length); found[2].click();"
                        + "[...document.querySelectorAll('#detail .list')][0].querySelectorAll('button').forEach("
                        + "hop => say(hop.textContent + ' ' + hop.className));",
                folder);

        assertEquals(List.of("3", "news b → c, took 60.0 ms slow", "news a → b, took 20.0 ms "), Browser.said(seen));
    }

    @Test
    void namesOfNodesThatStandTogetherDoNotCoverEachOther(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(recording("a crowd")),
                "map.labels([[100, 50], [101, 52], [99, 51], [300, 50]], [40, 40, 40, 40]).forEach(place => say(place.join(' ')));",
                folder);

        assertEquals(List.of("108 50", "109 62", "107 35", "308 50"), Browser.said(seen));
    }

    @Test
    void aStepLeadsToItsCauseAndTellsWhichGuardKeptItBack(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(recording("a session")),
                "const steps = document.querySelectorAll('#chart g[data-step]'); say(steps.length);"
                        + "say(document.querySelectorAll('#chart .arrow').length);"
                        + "steps[1].dispatchEvent(new MouseEvent('click', {bubbles: true}));"
                        + "say(document.querySelector('#detail pre').textContent);"
                        + "document.querySelector('#detail button').click();"
                        + "say(document.querySelector('#detail h2').textContent);",
                folder);

        assertEquals(List.of("2", "1", "dropped ASK: guard false", "00 Buyer: begin → ASKING"), Browser.said(seen));
    }

    @Test
    void aReaderJumpsToFaultsAndLostMessagesAndPlays(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(recording("jumps")),
                "const go = (what) => { document.getElementById('what').value = what; document.getElementById('next').click();"
                        + " say(document.getElementById('now').textContent + ' ' + document.querySelector('#detail h2').textContent); };"
                        + "go('fault'); go('dropped'); go('violation');"
                        + "document.getElementById('speed').value = '0'; document.getElementById('play').click();"
                        + "await until(() => document.getElementById('play').getAttribute('aria-pressed') === 'false');"
                        + "say(document.getElementById('now').textContent);",
                folder);

        assertEquals(
                List.of(
                        "00:00:00.050 partition",
                        "00:00:00.095 echo c → a",
                        "00:00:00.095 No violation after 00:00:00.095",
                        "00:00:00.095"),
                Browser.said(seen));
    }

    @ParameterizedTest
    @CsvSource({
        "Not so: hash:bad0ff gave up, 70, bad0",
        "Not so: somebody gave up, 70, 900d",
        "Not so: node 1 has lost, 70, bad0",
        "Not so: node 0 has lost, 70, 5e55",
        "Not so: too slow, 90, 5e55"
    })
    void thePageOpensWithTheSessionOfTheFirstViolation(String text, int atMillis, String session, @TempDir Path folder)
            throws Exception {
        Recording recording = recording("violated");
        recording.step(70 * MILLI, 1, "bad0", "00 Buyer", "timeout", -1, "", "GONE", "");
        recording.step(70 * MILLI + 200_000, 2, "900d", "00 Buyer", "timeout", -1, "", "GONE", "");
        recording.mark(new Recording.Mark("violation", "Not so: hash:900d, later", 95 * MILLI, 95 * MILLI));
        recording.mark(new Recording.Mark("violation", text, atMillis * MILLI, atMillis * MILLI));

        String seen = after(
                ViewPage.html(recording),
                "say(document.getElementById('sessions').selectedOptions[0].textContent.split(',')[0]);",
                folder);

        assertEquals(List.of(session), Browser.said(seen));
    }

    @Test
    void aViolationShowsTheDiagramFirstWithStatesAndCrashes(@TempDir Path folder) throws Exception {
        Recording recording = recording("crashed");
        recording.step(35 * MILLI, 2, "other", "00 Buyer", "start", -1, "", "IDLE", "");
        recording.status(40 * MILLI, 0, Recording.Status.CRASHED, "crashes");
        recording.status(80 * MILLI, 0, Recording.Status.UP, "restarts");
        recording.step(90 * MILLI, 0, "5e55", "00 Buyer", "timeout", -1, "", "GONE", "");
        recording.mark(new Recording.Mark("violation", "Violated: in session 5e55", 50 * MILLI, 50 * MILLI));

        String seen = after(
                ViewPage.html(recording),
                "document.querySelectorAll('#states tr').forEach(row => say([...row.cells].map(cell => cell.textContent).join('|')));"
                        + "say([...document.querySelectorAll('#chart .status')].map(text => text.textContent).join());"
                        + "say(document.querySelectorAll('#chart rect.crashed').length);"
                        + "say(document.getElementById('session').offsetTop < document.getElementById('network').offsetTop);",
                folder);

        assertEquals(
                List.of("a, 00 Buyer|ASKING|crashed", "b, 00 Seller|IDLE|up", "crashes,restarts,Violated", "1", "true"),
                Browser.said(seen));
    }

    @Test
    void aCrashFollowsTheStepOfItsInstantAndARestartPrecedesIt(@TempDir Path folder) throws Exception {
        Recording recording = recording("crashed");
        recording.step(40 * MILLI, 0, "5e55", "00 Buyer", "last", -1, "", "GONE", "");
        recording.status(40 * MILLI, 0, Recording.Status.CRASHED, "crashes");
        recording.status(80 * MILLI, 0, Recording.Status.UP, "restarts");
        recording.step(80 * MILLI, 0, "5e55", "00 Buyer", "first", -1, "", "IDLE", "");

        String seen = after(
                ViewPage.html(recording),
                "say([...document.querySelectorAll('#chart text')].sort((a, b) => a.getBBox().y - b.getBBox().y)"
                        + ".flatMap(text => text.textContent.match(/last|crashes|restarts|first/) || []).join());",
                folder);

        assertEquals(List.of("last,crashes,restarts,first"), Browser.said(seen));
    }

    @Test
    void whatPeopleWroteStaysText(@TempDir Path folder) throws IOException, InterruptedException {
        String html = ViewPage.html(recording(ATTACK));
        assertFalse(html.contains("<img"), "in the page itself");

        String seen = after(
                html,
                "document.querySelectorAll('#chart g[data-step]')[1].dispatchEvent(new MouseEvent('click', {bubbles: true}));"
                        + "say(document.querySelectorAll('img').length);",
                folder);

        assertEquals(List.of("0"), Browser.said(seen));
        assertTrue(seen.contains("&lt;img src=x"), "the text itself must be shown");
    }

    @Test
    void aLongSessionIsDrawnAroundItsViolationAndLeadsToItsOtherSteps(@TempDir Path folder) throws Exception {
        Recording recording = recording("long");
        for (int i = 100; i < 2_098; i++) {
            recording.step(i * MILLI, 1, "5e55", "00 Seller", "TICK", 0, "", "IDLE", "");
        }
        recording.mark(new Recording.Mark("violation", "Not so: hash:5e55", 1_098 * MILLI, 1_098 * MILLI));

        String seen = after(
                ViewPage.html(recording),
                "const summary = () => say(document.getElementById('summary').textContent);"
                        + "summary(); say(document.querySelector('#chart .chosen text').textContent);"
                        + "document.querySelector('#chart button').click(); summary();"
                        + "say(document.querySelector('#detail p.soft').textContent);",
                folder);

        assertEquals(
                List.of(
                        "2000 steps of 2 state machines, 551 to 1150 shown",
                        "00:00:01.098",
                        "2000 steps of 2 state machines, 100 to 699 shown",
                        "Omitted to limit the page's size; omerta view --from 0s shows it."),
                Browser.said(seen));
    }

    @Test
    void whatIsOnItsWayWhenAPageIsFullIsNotCalledLost(@TempDir Path folder) throws Exception {
        Recording recording = new Recording(recording("full").stage(), Stretch.from(1_000 * MILLI));
        recording.step(1_000 * MILLI, 1, "5e55", "00 Seller", "start", -1, "", "IDLE", "");
        for (int at : new int[] {1_100, 1_995}) {
            recording.sent(
                    recording.step(at * MILLI, 0, "5e55", "00 Buyer", "timeout", -1, "", "ASKING", ""), 1, "ASK", "");
        }
        for (int i = 0; i <= Recording.EVENTS_MAX; i++) {
            recording.message(1_980 * MILLI, 2_000 * MILLI, 0, 1, "more", 1, "");
        }

        String seen = after(
                ViewPage.html(recording),
                "document.querySelectorAll('#chart .cross').forEach(cross => say('lost ' + cross.parentNode.querySelector('text').textContent));"
                        + "document.getElementById('timeline').dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowLeft', shiftKey: true}));"
                        + "say(document.getElementById('now').textContent);",
                folder);

        assertEquals(List.of("lost 00:00:01.100", "00:00:01.930"), Browser.said(seen));
    }

    @Test
    void aMessageThatIsSentAgainLeadsToItsOwnSending(@TempDir Path folder) throws Exception {
        Recording recording = recording("ticks");
        for (int tick = 1; tick <= 3; tick++) {
            int step = recording.step(tick * 100 * MILLI, 0, "5e55", "00 Buyer", "timeout", -1, "", "ASKING", "");
            recording.sent(step, 1, "TICK", "number " + tick);
            if (tick != 2) {
                recording.step(
                        (tick * 100 + 20) * MILLI, 1, "5e55", "00 Seller", "TICK", 0, "number " + tick, "IDLE", "");
            }
        }

        String seen = after(
                ViewPage.html(recording),
                "document.querySelectorAll('#chart .cross').forEach(cross => say('lost ' + cross.parentNode.querySelector('text').textContent));"
                        + "[...document.querySelectorAll('#chart g[data-step]')].pop().dispatchEvent(new MouseEvent('click', {bubbles: true}));"
                        + "say(document.querySelector('#detail button').textContent);",
                folder);

        assertEquals(List.of("lost 00:00:00.200", "00:00:00.300 00 Buyer: timeout → ASKING"), Browser.said(seen));
    }

    @Test
    void aMessageMayTakeHours(@TempDir Path folder) throws Exception {
        Recording recording = recording("slow");
        recording.message(0, 7_200_000 * MILLI, 0, 2, "block", 100, "");

        String seen = after(
                ViewPage.html(recording),
                "document.getElementById('search').value = 'block';"
                        + "document.getElementById('search').dispatchEvent(new Event('change'));"
                        + "document.querySelector('#detail button').click();"
                        + "say(document.querySelector('#detail p').textContent); say(document.getElementById('now').textContent);",
                folder);

        assertEquals(List.of("sent at 00:00:00.000, took 7,200 s, 100 bytes", "02:00:00.000"), Browser.said(seen));
    }

    @Test
    void aNodeListsTheMessagesThatItReceived(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(recording("a node")),
                "document.getElementById('what').value = 'dropped'; document.getElementById('next').click();"
                        + SEARCH + "search('b, Japan')[0].click();"
                        + "say([...document.querySelectorAll('#detail .list')].pop().querySelector('button').textContent);",
                folder);

        assertEquals(List.of("00:00:00.030 news a → b"), Browser.said(seen));
    }

    /** A server answers once its flush is done. An earlier flush was lost in a crash. */
    private static Recording flushing() {
        Recording recording = new Recording(new Recording.Stage(
                "flush", "", List.of("Europe"), List.of("europe"), new int[] {0, 0}, List.of("client", "server")));
        recording.step(MILLI, 1, "all", "server", "start", -1, "", "", "write: cell\nflush");
        recording.status(2 * MILLI, 1, Recording.Status.CRASHED, "crashes");
        recording.step(2 * MILLI, 1, "all", "server", "crash", -1, "", "", "lost: cell");
        recording.status(3 * MILLI, 1, Recording.Status.UP, "restarts");
        recording.sent(
                recording.step(4 * MILLI, 0, "all", "client", "timer call", -1, "", "", ""), 1, "request", "seven");
        recording.step(5 * MILLI, 1, "all", "server", "request", 0, "seven", "", "write: cell\nflush");
        recording.sent(
                recording.step(6 * MILLI, 1, "all", "server", "timer flush", -1, "", "", "flushed"), 0, "reply", "ok");
        recording.step(7 * MILLI, 0, "all", "client", "reply", 1, "ok", "", "");
        recording.message(8 * MILLI, 8 * MILLI, 0, 1, "ping", 1, "partition");
        recording.mark(new Recording.Mark("fault", "slow disk", MILLI, 2 * MILLI));
        return recording;
    }

    @Test
    void theCausesOfAReplyLeadThroughAFlushToTheRequest(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(flushing()),
                SEARCH
                        + "search('client: reply')[0].click(); document.querySelectorAll('#detail button').forEach(cause => say(cause.textContent));",
                folder);

        assertEquals(
                List.of(
                        "00:00:00.006 server: timer flush",
                        "00:00:00.005 server: request",
                        "00:00:00.004 client: timer call"),
                Browser.said(seen));
    }

    @Test
    void theSearchFindsEveryKindOfText(@TempDir Path folder) throws Exception {
        String seen = after(
                ViewPage.html(flushing()),
                SEARCH
                        + "['lost', 'seven', 'restarts', 'slow', 'partition'].forEach(word => say(search(word).map(found => found.textContent).join(' | ')));",
                folder);

        assertEquals(
                List.of(
                        "00:00:00.002 server: lost: cell",
                        "00:00:00.005 server: seven",
                        "00:00:00.003 server restarts",
                        "00:00:00.001 slow disk",
                        "00:00:00.008 ping client → server, dropped: partition"),
                Browser.said(seen));
    }
}
