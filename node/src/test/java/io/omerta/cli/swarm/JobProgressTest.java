package io.omerta.cli.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.omerta.cli.Transcript;
import io.omerta.cli.terminal.ProgressLine;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class JobProgressTest {
    private static final String TURN = "waiting for a turn" + ", and so on".repeat(20);

    private long nowNanos;

    /** Shows a job, and lets six seconds pass before each look. */
    private final class Watcher {
        final Transcript said;
        final JobProgress progress;
        final ProgressLine line;

        Watcher(Transcript said) {
            this.said = said;
            this.progress = new JobProgress(said.terminal(), () -> nowNanos);
            this.line = new ProgressLine(said.terminal(), () -> nowNanos);
        }

        void look(int tasksDone, int machines, String note, boolean isQueued) {
            nowNanos += TimeUnit.SECONDS.toNanos(6);
            ObjectNode view = JsonNodeFactory.instance
                    .objectNode()
                    .put("tasks", 9)
                    .put("running", machines)
                    .put("machines", machines);
            progress.show(isQueued ? view.put("waiting_since", "") : view, tasksDone, note, line);
        }

        long times(String text) {
            return said.err().lines().filter(each -> each.endsWith(text)).count();
        }
    }

    @Test
    void aLogDoesNotRepeatAReasonWithEachFinishedTask() {
        Watcher log = new Watcher(Transcript.ofFiles());

        log.look(0, 1, TURN, false);
        log.look(0, 1, TURN, false);
        log.look(1, 1, TURN, false);

        assertEquals(
                List.of("0 of 9 tasks done, 1 running on 1 VM; " + TURN, "1 of 9 tasks done, 1 running on 1 VM"),
                log.said.err().lines().toList());
    }

    @Test
    void aSecondWaitForTheSameReasonIsExplainedAgain() {
        Watcher log = new Watcher(Transcript.ofFiles());

        log.look(0, 0, "paused", true);
        log.look(0, 0, "", false);
        log.look(0, 0, "paused", true);
        assertEquals(1, log.times("paused"));

        log.look(0, 1, "", false);
        log.look(0, 0, "paused", true);
        assertEquals(2, log.times("paused"));
    }

    @Test
    void aTerminalGetsALastingReasonInFullIfItsLineIsTooShort() {
        Watcher terminal = new Watcher(Transcript.ofScreen(80));

        terminal.look(0, 1, TURN, false);
        terminal.look(0, 1, TURN, false);
        assertEquals(0, terminal.times(TURN));

        terminal.look(0, 1, TURN, false);
        terminal.look(1, 1, TURN, false);
        assertEquals(1, terminal.times(TURN));
    }
}
