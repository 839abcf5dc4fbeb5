package io.omerta.cli.swarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.omerta.cli.terminal.ProgressLine;
import io.omerta.cli.terminal.Terminal;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Shows how far a job is, and says the reason for each of its waits once and in full. */
final class JobProgress {
    /** A note that stands for so long is no step that passes by. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Terminal terminal;
    private final LongSupplier nanoClock;
    private String note = "";
    private long noteSinceNanos;
    private String told = "";
    private String logged = "";

    JobProgress(Terminal terminal, LongSupplier nanoClock) {
        this.terminal = terminal;
        this.nanoClock = nanoClock;
    }

    /** @param waitingFor that field of the view, for people */
    void show(JsonNode view, int tasksDone, String waitingFor, ProgressLine line) {
        int machines = view.path("machines").asInt();
        int coming = view.path("machines_coming").asInt();
        String counts = tasksDone + " of " + view.path("tasks").asInt() + " tasks done, "
                + view.path("running").asInt() + " running on "
                + machines + (machines == 1 ? " VM" : " VMs")
                + (coming == 0 ? "" : ", " + coming + " more on their way");
        if (!waitingFor.equals(note)) {
            note = waitingFor;
            noteSinceNanos = nanoClock.getAsLong();
        }
        if (note.isEmpty() && machines > 0) {
            told = ""; // the next wait is a new one, even for the same reason
        }
        boolean isQueued = view.has("waiting_since");
        String whole = note.isEmpty() || isQueued ? counts : counts + "; " + note;
        boolean isTerminal = terminal.err().interactive();
        boolean isClipped = isTerminal
                && whole.length() >= terminal.widthColumns()
                && nanoClock.getAsLong() - noteSinceNanos >= LASTING_NANOS;
        if ((isQueued || isClipped) && isNew()) {
            told = note;
            line.println(note);
        }
        if (isTerminal) {
            line.update(() -> whole);
        } else if (isNew() || !counts.equals(logged)) {
            line.update(() -> {
                String text = isNew() ? whole : counts;
                told = isNew() ? note : told;
                logged = counts;
                return text;
            });
        }
    }

    private boolean isNew() {
        return !note.isEmpty() && !note.equals(told);
    }
}
