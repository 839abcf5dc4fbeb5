package io.omerta.sim.network.session.check;

import io.omerta.protocol.language.model.ActorModel;
import io.omerta.protocol.language.model.StateModel;
import io.omerta.protocol.machine.MachineView;
import io.omerta.protocol.money.statement.StatementReader;
import io.omerta.protocol.session.SessionKey;
import io.omerta.protocol.transaction.ShippedTransactions;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Struct;
import io.omerta.protocol.wire.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Every machine ends, whatever is lost: two hours after its lock's end nothing can be claimed any more, and an hour
 * later everybody has given up asking. Those who make a lock do so until nobody's signature is needed any more, a day at most, and
 * another day if that is true of the lock before it. Time in which a machine's node was down, paused or asleep does not count.
 */
public final class MeteredEnds implements SessionCheck {
    /** From the latest time that a lock names to the last timer that can follow from it. */
    private static final long CLAIMED_NANOS = TimeUnit.HOURS.toNanos(4);

    private static final long WITHOUT_LOCK_NANOS = TimeUnit.HOURS.toNanos(48);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final long epochMillis;
    private final Findings findings = new Findings();

    /** When locks end under which a provider has ended its machine; it claims under the hash alone. */
    private final Map<Hash, Long> servedUntilNanos = new LinkedHashMap<>();

    /** @param epochMillis what clocks show when the run begins */
    public MeteredEnds(long epochMillis) {
        this.epochMillis = epochMillis;
    }

    @Override
    public String id() {
        return "ends-in-time";
    }

    @Override
    public String statement() {
        return "every state machine ends within four hours of its lock, or of the grace period if it awaits a closing";
    }

    @Override
    public Findings findings() {
        return findings;
    }

    @Override
    public Interest interest(String transaction, ActorModel role) {
        return Interest.arrivals(StateModel::terminal);
    }

    @Override
    public void ended(SessionBook book) {
        for (SessionBook.Entry entry : book.open()) {
            long endNanos = endNanos(entry);
            long latestNanos = endNanos < 0 ? entry.begunNanos() + WITHOUT_LOCK_NANOS : endNanos + CLAIMED_NANOS;
            findings.expect(
                    (entry.machine().state().idle() && endNanos < 0)
                            || book.horizonNanos() - entry.absentNanos() <= latestNanos,
                    book.nowNanos(),
                    () -> "node " + entry.node() + ", " + entry.key() + " is still in "
                            + entry.machine().state().name());
        }
    }

    /** The end of the lock that bounds a machine; below 0 if none does. */
    private long endNanos(SessionBook.Entry entry) {
        SessionKey key = entry.key();
        if (key.transaction().equals("00@2")) {
            // Its states have no lock yet, or wait for a provider.
            return -1;
        }
        boolean isClosing = key.transaction().equals(ShippedTransactions.CLOSING_V3.id());
        boolean claims = isClosing && key.role().equals("Provider");
        return claims ? servedUntilNanos.getOrDefault(key.session(), -1L) : endNanos(entry.machine(), isClosing);
    }

    /** When the service or the grace period of a lock ends, in virtual time; below 0 without a lock. */
    private long endNanos(MachineView machine, boolean withGrace) {
        Value lock = Variables.of(machine, "lock");
        if (!(lock instanceof Struct) && Variables.of(machine, "whole") instanceof Struct whole) {
            lock = whole.get("lock");
        }
        Value end = lock instanceof Struct known ? known.get("serve_until") : Variables.of(machine, "serve_until");
        if (!(end instanceof Value.Timestamp until)) {
            return -1;
        }
        long millis = !withGrace && lock instanceof Struct known ? StatementReader.endMillis(known) : until.millis();
        return (millis - epochMillis) * NANOS_PER_MILLI;
    }

    @Override
    public void stepped(SessionStep step) {
        if (step.machine().state().terminal()) {
            findings.expect(true, step.timeNanos(), () -> "");
            if (step.isOf("01@2") && step.key().role().equals("Provider")) {
                servedUntilNanos.put(step.key().session(), endNanos(step.machine(), false));
            }
        }
    }

    @Override
    public void retire(Hash session) {
        servedUntilNanos.remove(session);
    }
}
