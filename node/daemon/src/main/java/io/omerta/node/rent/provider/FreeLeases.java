package io.omerta.node.rent.provider;

import io.omerta.node.compute.Machines;
import io.omerta.node.compute.Rentals;
import io.omerta.node.rent.offer.Note;
import io.omerta.node.rent.offer.Offer;
import io.omerta.protocol.wire.ByteString;
import io.omerta.protocol.wire.Hash;
import io.omerta.protocol.wire.Value;
import java.util.HashMap;
import java.util.Map;

/**
 * The provider's side of free leases. A VM runs for as long as its consumer has last asked, whether or not that stays online, and at
 * most {@code machines.hours} beyond the last keepalive that the provider accepted. Guarded by its {@link ProviderService}.
 */
final class FreeLeases {

    /** The consumer ends a lease on time; the provider does so only for one that is away. */
    private static final long SLACK_MILLIS = 30_000;

    private static final class Lease {
        final long termSeconds;

        /** The latest end that the provider has agreed to; 0 until the consumer knows that the VM runs. */
        long limitMillis;

        long untilMillis;

        Lease(long termSeconds, long untilMillis) {
            this.termSeconds = termSeconds;
            this.untilMillis = untilMillis;
        }
    }

    private final Rentals rentals;
    private final Map<Hash, Lease> leases = new HashMap<>();

    FreeLeases(Rentals rentals) {
        this.rentals = rentals;
    }

    /** Creates the VM of a reservation. */
    void begin(Hash machine, long termSeconds, long nowMillis) {
        leases.put(machine, new Lease(termSeconds, nowMillis + Offer.BOOT_MILLIS));
        rentals.lend(machine);
    }

    /**
     * Answers a keepalive.
     *
     * @param seconds for which the VM is still wanted; 0 ends it
     * @param renewedSeconds how far the lease may reach from now; 0 if it is not renewed any more
     */
    Note keep(Hash machine, long seconds, long renewedSeconds, long nowMillis) {
        endOverdue(nowMillis);
        Lease lease = leases.get(machine);
        if (lease == null || seconds <= 0 || !rentals.isLent(machine)) {
            end(machine);
            return Note.refusal("the lease is over");
        }
        Machines.Running running = rentals.running(machine).orElse(null);
        if (running == null) {
            return Note.about("lease");
        }
        long termSeconds = lease.limitMillis == 0 ? lease.termSeconds : renewedSeconds;
        lease.limitMillis = Math.max(lease.limitMillis, termSeconds == 0 ? 0 : nowMillis + termSeconds * 1_000);
        long granted = Math.min(seconds, Math.max(0, lease.limitMillis - nowMillis + 999) / 1_000);
        lease.untilMillis = Math.min(lease.limitMillis, nowMillis + granted * 1_000) + SLACK_MILLIS;
        return Note.about("lease")
                .with("key", ByteString.of(running.key().toByteArray()))
                .with("made_of", running.madeOf())
                .with("seconds", granted)
                .with("renews", new Value.Bool(renewedSeconds > 0));
    }

    void endOverdue(long nowMillis) {
        Map.copyOf(leases).forEach((machine, lease) -> {
            if (nowMillis >= lease.untilMillis) {
                end(machine);
            }
        });
    }

    private void end(Hash machine) {
        if (leases.remove(machine) != null) {
            rentals.takeBack(machine);
        }
    }
}
