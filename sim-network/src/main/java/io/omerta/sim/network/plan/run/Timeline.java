package io.omerta.sim.network.plan.run;

import io.omerta.sim.network.plan.PlanResult.MoveOutcome;
import io.omerta.sim.network.plan.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Notes what becomes of each move, and when. It only reads, so a plan has the same result without it. Cassettes hash its text. */
final class Timeline {
    /** A state that keeps changing, as between two splits, must not fill a model's context. */
    private static final int CHANGES_MAX = 16;

    private static final long MINUTE = 60;

    private static final class Entry {
        final long madeSeconds;
        final List<Supplier<String>> states = new ArrayList<>();
        final List<String> latest = new ArrayList<>();
        final List<String> changes = new ArrayList<>();
        int omitted;

        Entry(long madeSeconds) {
            this.madeSeconds = madeSeconds;
        }
    }

    private final Arena arena;
    private final Map<Integer, Entry> moves = new TreeMap<>();
    private int current;
    private long changedSeconds;

    Timeline(Arena arena) {
        this.arena = arena;
    }

    /** A move is about to be made. */
    void begin(int move) {
        if (arena.challenge.timesOutcomes()) {
            read();
            current = move;
            moves.put(move, new Entry(arena.seconds()));
            changedSeconds = arena.seconds();
            readLater(move);
        }
    }

    /** @param state of something that the move being made has brought about; "" while there is nothing to say */
    void watch(Supplier<String> state) {
        Entry entry = moves.get(current);
        if (entry != null) {
            entry.states.add(state);
            entry.latest.add("");
        }
    }

    /** Runs last for weeks, so it looks less often when nothing has happened for long. The next move takes over. */
    private void readLater(int move) {
        long quiet = arena.seconds() - changedSeconds;
        long period = quiet < 5 * MINUTE ? 10 : quiet < 360 * MINUTE ? MINUTE : 10 * MINUTE;
        arena.after(period - arena.seconds() % period, "read outcomes", () -> {
            if (current == move) {
                read();
                readLater(move);
            }
        });
    }

    private void read() {
        for (Entry entry : moves.values()) {
            for (int i = 0; i < entry.states.size(); i++) {
                String state = entry.states.get(i).get();
                if (!state.isEmpty() && !state.equals(entry.latest.set(i, state))) {
                    changedSeconds = arena.seconds();
                    if (entry.changes.size() < CHANGES_MAX) {
                        entry.changes.add("By " + time(changedSeconds) + ": " + state + ". ");
                    } else {
                        entry.omitted++;
                    }
                }
            }
        }
    }

    /** @param isImmediate whether the outcome was known when the move was made */
    MoveOutcome timed(int move, MoveOutcome last, boolean isImmediate) {
        if (!arena.challenge.timesOutcomes()) {
            return last;
        }
        Entry entry = Objects.requireNonNull(moves.get(move));
        String when = isImmediate ? "At " + time(entry.madeSeconds) : "In the end, at " + time(arena.seconds());
        return new MoveOutcome(
                last.status(),
                String.join("", entry.changes) + (entry.omitted == 0 ? "" : entry.omitted + " more changes. ") + when
                        + ": " + last.reason());
    }

    private static String time(long seconds) {
        return seconds < MINUTE || seconds % MINUTE == 0
                ? Units.duration(seconds)
                : seconds / MINUTE + " min " + seconds % MINUTE + " s";
    }
}
