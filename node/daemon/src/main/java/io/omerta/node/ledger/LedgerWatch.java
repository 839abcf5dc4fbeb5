package io.omerta.node.ledger;

import io.omerta.node.config.ConfigKey;
import io.omerta.node.host.Recurring;
import io.omerta.node.ops.EventLog;
import io.omerta.node.peer.LivePeer;
import io.omerta.protocol.money.Invariant;
import io.omerta.protocol.money.InvariantViolation;
import io.omerta.protocol.peer.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Checks the ledger's invariants at the start and every hour. A violation is a defect of the program; it is reported until the node stops. */
public final class LedgerWatch {
    public static final Duration PERIOD = Duration.ofHours(1);

    private final EventLog log;

    /** The first violation of each invariant. */
    private final Map<Invariant, String> broken = new ConcurrentSkipListMap<>();

    public LedgerWatch(EventLog log) {
        this.log = log;
    }

    public AutoCloseable watch(LivePeer peer, Duration period) {
        return new Recurring("ledger invariants", Duration.ZERO, period, () -> {
            var unused = peer.look(this::check);
        });
    }

    /** Checks now, between two inputs, and returns whether no invariant was ever broken. */
    public boolean check(Peer peer) {
        try {
            // A whole check would read the history.
            peer.ledger().readings().checkSums().forEach(this::report);
        } catch (RuntimeException e) {
            report(new InvariantViolation(Invariant.MONEY_ADDS_UP, "the ledger cannot be added up: " + e));
        }
        return broken.isEmpty();
    }

    private void report(InvariantViolation violation) {
        String warning = violation.message()
                + "; the node goes on, but its balances may be wrong. Report this defect with the output of \"omerta node history --json\", and run \"omerta node doctor\"";
        if (broken.putIfAbsent(violation.invariant(), warning) == null) {
            log.log(ConfigKey.LogLevel.ERROR, warning);
        }
    }

    public boolean isBroken(Invariant invariant) {
        return broken.containsKey(invariant);
    }

    public List<String> warnings() {
        return List.copyOf(broken.values());
    }
}
