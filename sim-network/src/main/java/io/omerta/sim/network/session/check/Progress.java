package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.wire.Hash;
import io.omerta.sim.network.workload.Recovery;
import io.omerta.sim.network.workload.SessionsSpec.Reach;
import io.omerta.sim.stats.Observation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * After the last fault, every session between honest parties comes to its end (liveness on a healed network): the lock is made,
 * and if the run goes on to them, the session is attested and settled.
 */
public final class Progress implements SessionCheck {
    private static final long NOT_YET = -1;

    private final Recovery recovery;
    private final Reach reach;
    private final long boundNanos;

    /** Times at which sessions came to their end, or {@link #NOT_YET}. */
    private final Map<Hash, Long> ends = new TreeMap<>();

    private final Map<Hash, Long> begun = new TreeMap<>();
    private final Map<Hash, String> failures = new TreeMap<>();
    private final Findings findings = new Findings();
    private int overslept;

    /** @param boundNanos how long a session may take */
    public Progress(Recovery recovery, Reach reach, long boundNanos) {
        this.recovery = recovery;
        this.reach = reach;
        this.boundNanos = boundNanos;
    }

    /** A session begins between honest parties. */
    public void begins(Hash session, long nowNanos) {
        if (nowNanos >= recovery.healedNanos()) {
            begun.put(session, nowNanos);
            ends.put(session, NOT_YET);
        }
    }

    @Override
    public String id() {
        return "progress";
    }

    @Override
    public String statement() {
        return "every session that starts after the last fault completes";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public boolean applies() {
        return true;
    }

    @Override
    public String idle() {
        if (overslept > 0) {
            return overslept + " of " + ends.size()
                    + " sessions did not complete, but laptops were suspended meanwhile";
        }
        if (findings.checked() > 0) {
            return "";
        }
        return ends.isEmpty()
                ? "no session between honest peers began after the last fault"
                : "the run ended before the sessions after the last fault could complete";
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return role.name().equals("Consumer") ? Interest.ARRIVALS : Interest.NONE;
    }

    @Override
    public void stepped(SessionStep step) {
        boolean isEnd =
                switch (reach) {
                    case LOCK -> isIn(step, "00@2", "LOCKED");
                    case ATTESTATION -> isIn(step, "01@2", "ENDED");
                    case SETTLEMENT -> isIn(step, "02@3", "PAID");
                };
        if (step.failsLock()) {
            failures.put(step.key().session(), ": " + step.lockFailure());
        }
        if (isEnd) {
            ends.computeIfPresent(
                    step.key().session(), (session, end) -> end == NOT_YET ? (Long) step.timeNanos() : end);
        }
    }

    private static boolean isIn(SessionStep step, String transaction, String state) {
        return step.isOf(transaction) && step.enters("Consumer", state);
    }

    /** Sessions that the end of the run has cut off say nothing, nor do those that may have missed a sleeper. */
    @Override
    public void ended(SessionBook book) {
        ends.forEach((session, end) -> {
            long sinceNanos = begun.getOrDefault(session, 0L);
            boolean hasFailed = end == NOT_YET && isOver(session, sinceNanos, book);
            if (hasFailed && book.absences().anybodySleptAfter(sinceNanos)) {
                overslept++;
            } else if (hasFailed || end != NOT_YET) {
                findings.expect(
                        !hasFailed,
                        book.nowNanos(),
                        () -> session + ", which began at " + sinceNanos / 1_000_000_000 + " s, has not completed"
                                + failures.getOrDefault(session, ""));
            }
        });
    }

    private boolean isOver(Hash session, long sinceNanos, SessionBook book) {
        return book.horizonNanos() - sinceNanos > boundNanos
                || book.open().stream().noneMatch(entry -> entry.key().session().equals(session));
    }

    /** How many there were, how many ended, and how long that took. */
    public List<Observation> observations() {
        long ended = ends.values().stream().filter(end -> end != NOT_YET).count();
        double seconds = ends.entrySet().stream()
                .filter(entry -> entry.getValue() != NOT_YET)
                .mapToDouble(entry -> (entry.getValue() - begun.getOrDefault(entry.getKey(), 0L)) / 1e9)
                .average()
                .orElse(Double.NaN);
        return List.of(
                new Observation("recovery.sessions", "sessions begun after the last fault", "", ends.size()),
                new Observation("recovery.completed", "sessions begun after the last fault that completed", "", ended),
                new Observation(
                                "recovery.time",
                                "mean time to the end of a session begun after the last fault",
                                "s",
                                seconds)
                        .ofFinished(ended, ends.size()));
    }
}
